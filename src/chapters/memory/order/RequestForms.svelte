<script lang="ts">
// The forms that send the reader's requests to both the hash table and the sorted list.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import TextField from '../../../kit/ui/TextField.svelte';
import { RANGE } from './keys.ts';
import type { order } from './scenario.ts';
import { KEY_CHARACTERS_MAX, KEYS_MAX } from './world.ts';

let { player }: { player: PlayerOf<typeof order> } = $props();

let key = $state('fay');
let from: string = $state(RANGE.from);
let to: string = $state(RANGE.to);

const isFull = $derived(player.state.sorted.length >= KEYS_MAX);

function put(event: SubmitEvent): void {
  event.preventDefault();
  player.act({ do: 'put', key });
}

function scan(event: SubmitEvent): void {
  event.preventDefault();
  player.act({ do: 'scan', from, to });
}
</script>

<form class="ui-row" onsubmit={put}>
  <TextField label="key" bind:value={key} maxlength={KEY_CHARACTERS_MAX} />
  <button
    class="action"
    disabled={isFull}
    title={isFull ? 'The figure can’t hold more keys.' : undefined}
  >
    Put
  </button>
  <button class="action" type="button" onclick={() => player.act({ do: 'get', key })}>Get</button>
</form>
<form class="ui-row" onsubmit={scan}>
  <TextField label="from" bind:value={from} maxlength={KEY_CHARACTERS_MAX} />
  <TextField label="up to" bind:value={to} maxlength={KEY_CHARACTERS_MAX} />
  <button class="action">Scan</button>
  <button class="action" type="button" onclick={() => player.act({ do: 'back', from, to })}>
    Reverse scan
  </button>
</form>
