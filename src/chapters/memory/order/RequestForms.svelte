<script lang="ts">
// The forms that send the reader's requests to both the hash table and the sorted list.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { type order, RANGE } from './scenario.ts';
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

<div class="asking">
  <form onsubmit={put}>
    <label>
      key<input
        bind:value={key}
        maxlength={KEY_CHARACTERS_MAX}
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
      />
    </label>
    <button
      class="action"
      disabled={isFull}
      title={isFull ? 'The figure can’t hold more keys.' : undefined}
    >
      Put
    </button>
    <button class="action" type="button" onclick={() => player.act({ do: 'get', key })}>Get</button>
  </form>
  <form onsubmit={scan}>
    <label>
      from<input
        bind:value={from}
        maxlength={KEY_CHARACTERS_MAX}
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
      />
    </label>
    <label>
      up to<input
        bind:value={to}
        maxlength={KEY_CHARACTERS_MAX}
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
      />
    </label>
    <button class="action">Scan</button>
    <button class="action" type="button" onclick={() => player.act({ do: 'back', from, to })}>
      Reverse scan
    </button>
  </form>
</div>

<style>
.asking,
form {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  align-items: end;
}

.asking {
  justify-content: space-between;
  gap: var(--space-2) var(--space-6);
}

label {
  display: grid;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

input {
  width: 5.5rem;
  min-height: var(--target);
  padding: 0 var(--space-2);
  background: var(--ground);
  border: 0;
  border-bottom: var(--stroke) solid var(--ink);
  border-radius: 0;
  font-family: var(--font-mono);
  font-size: 1rem;
  color: var(--ink);
}

.action {
  padding-inline: var(--space-3);
}

@container figure (width < 34rem) {
  input {
    width: 4.25rem;
  }
}
</style>
