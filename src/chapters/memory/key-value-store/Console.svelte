<script lang="ts">
// The console of the hash table figure: a form for making calls, and the results of recent calls.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Icon from '../../../kit/ui/Icon.svelte';
import { hashCount } from '../../../kit/worlds/projections/hash.ts';
import {
  type HashAction,
  type hashTable,
  KEY_CHARACTERS_MAX,
  KEYS_MAX,
  VALUE_CHARACTERS_MAX,
} from './scenario.ts';

let { player }: { player: PlayerOf<typeof hashTable> } = $props();

let key = $state('eve');
let value = $state('70');

const shown = $derived(player.state);
const isFull = $derived(!shown.gone && hashCount(shown.table) >= KEYS_MAX);

const act = (action: HashAction) => player.act(action);

function put(event: SubmitEvent): void {
  event.preventDefault();
  act({ do: 'put', key, value });
}
</script>

<div class="console">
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
    <label>
      value<input
        bind:value
        maxlength={VALUE_CHARACTERS_MAX}
        autocomplete="off"
        spellcheck="false"
      />
    </label>
    <div class="buttons">
      <button
        class="action"
        disabled={isFull}
        title={isFull ? 'The figure can’t hold more keys.' : undefined}
      >
        Put
      </button>
      <button class="action" type="button" onclick={() => act({ do: 'get', key })}>Get</button>
      <button class="action" type="button" onclick={() => act({ do: 'delete', key })}>
        Delete
      </button>
      <button class="action" type="button" onclick={() => act({ do: 'list' })}>List</button>
      <button
        class="action reload"
        type="button"
        data-kind="fault"
        onclick={() => act({ do: 'cut' })}
      >
        <Icon name="crash" size={18} />Reload the page
      </button>
    </div>
  </form>
  <div class="calls" aria-label="Calls and results" role="group">
    {#each shown.calls as { id, call, answer } (id)}
      <p>
        <span>{call}</span>{#if answer !== undefined}<b>{answer}</b>{/if}
      </p>
    {:else}
      <p class="quiet">{shown.gone ? 'The page has reloaded.' : 'No calls yet.'}</p>
    {/each}
  </div>
</div>

<style>
.console {
  display: grid;
  gap: var(--space-3);
  align-content: start;
}

form {
  display: grid;
  grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
  gap: var(--space-2) var(--space-3);
}

label {
  display: grid;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

input {
  min-width: 0;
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

.buttons {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: repeat(4, minmax(0, auto));
  gap: var(--space-2);
}

.buttons .action {
  justify-content: center;
  padding-inline: var(--space-2);
}

.buttons .reload {
  grid-column: 1 / -1;
  padding-inline-start: var(--space-6);
}

.calls {
  min-height: 8.5rem;
  font-family: var(--font-mono);
  font-size: var(--text-label);
}

.calls p {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-3);
  justify-content: space-between;
  min-height: 1.6rem;
  margin: 0;
  padding: 1px var(--space-2);
  overflow-wrap: anywhere;
}

.calls p:nth-child(odd) {
  background: var(--band);
}

.calls b {
  font-weight: 600;
}

.calls .quiet {
  font-family: var(--font-ui);
  color: var(--ink-soft);
}
</style>
