<script lang="ts">
// The console of the hash table figure: a form for making calls, and the results of recent calls.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import TextField from '../../../kit/ui/TextField.svelte';
import { type hashTable, KEY_CHARACTERS_MAX, VALUE_CHARACTERS_MAX, whyFull } from './scenario.ts';

let { player }: { player: PlayerOf<typeof hashTable> } = $props();

let key = $state('eve');
let value = $state('70');

const unavailable = $derived(whyFull(player.state));

function put(event: SubmitEvent): void {
  event.preventDefault();
  player.act({ do: 'put', key, value });
}
</script>

<div class="ui-columns">
  <form class="ui-stack" onsubmit={put}>
    <div class="ui-row">
      <TextField label="key" bind:value={key} maxlength={KEY_CHARACTERS_MAX} characters={10} />
      <TextField label="value" bind:value maxlength={VALUE_CHARACTERS_MAX} />
    </div>
    <div class="ui-row full-rows">
      <button class="action" disabled={unavailable !== undefined} title={unavailable}>Put</button>
      <button class="action" type="button" onclick={() => player.act({ do: 'get', key })}>
        Get
      </button>
      <button class="action" type="button" onclick={() => player.act({ do: 'delete', key })}>
        Delete
      </button>
      <button class="action" type="button" onclick={() => player.act({ do: 'list' })}>List</button>
      <button
        class="action"
        type="button"
        data-kind="fault"
        onclick={() => player.act({ do: 'cut' })}
      >
        Restart the program
      </button>
    </div>
  </form>
  <ol class="ledger calls ui-break" aria-label="Calls and results">
    {#each player.state.calls as { id, call, answer } (id)}
      <li class="ui-spread"><span>{call}</span><b>{answer}</b></li>
    {/each}
  </ol>
</div>

<style>
.calls {
  min-height: 8.75rem;
}
</style>
