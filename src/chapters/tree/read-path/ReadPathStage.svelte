<script lang="ts">
// The detailed view of the read path: the levels with a read's statistics, the store's options, and
// the cache's queues.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import CacheStage from './CacheStage.svelte';
import Levels from './Levels.svelte';
import { sumsOf } from './layout.ts';
import type { readPath } from './scenario.ts';
import type { ReadAction } from './world.ts';

interface Props {
  player: PlayerOf<typeof readPath>;
  /** Shows the controls for lookups and for the store's options. */
  open?: boolean;
}
let { player, open = true }: Props = $props();

const CACHES = [0, 2, 4, 8, 16, 32];
const BITS = [1, 2, 4, 6, 10, 16];
const uid = $props.id();
let typed = $state('');

const now = $derived(player.state);
const withCurrent = (values: readonly number[], value: number) =>
  values.includes(value) ? values : [...values, value].sort((a, b) => a - b);

function ask(event: SubmitEvent): void {
  event.preventDefault();
  if (typed !== '') player.act({ do: 'get', key: typed });
}

/** Reruns the same reads with different store options. */
function reopen(change: { cacheBlocks?: number; bitsPerKey?: number }): void {
  const { history } = player.run;
  const actions = history.actions.map((action): ReadAction =>
    action.do === 'open' ? { ...action, ...change } : action,
  );
  player.replace({ ...history, actions }, 'another store');
  player.seek(player.length);
}
</script>

{#if open}
  <div class="knobs">
    <label>
      <span>Cache, blocks</span>
      <select
        class="control control-mono"
        value={now.setup.cacheBlocks}
        onchange={({ currentTarget }) => reopen({ cacheBlocks: Number(currentTarget.value) })}
      >
        {#each withCurrent(CACHES, now.setup.cacheBlocks) as value (value)}<option {value}>
            {value}
          </option>{/each}
      </select>
    </label>
    <label>
      <span>Filter bits</span>
      <select
        class="control control-mono"
        value={now.setup.bitsPerKey}
        onchange={({ currentTarget }) => reopen({ bitsPerKey: Number(currentTarget.value) })}
      >
        {#each withCurrent(BITS, now.setup.bitsPerKey) as value (value)}<option {value}>
            {value}
          </option>{/each}
      </select>
    </label>
    <form onsubmit={ask}>
      <label for="{uid}-key">Any key</label>
      <input
        class="control control-mono"
        id="{uid}-key"
        type="text"
        maxlength="24"
        pattern="[ -~]+"
        placeholder="order 017"
        autocomplete="off"
        spellcheck="false"
        autocapitalize="off"
        bind:value={typed}
      />
      <button class="action" type="submit" disabled={now.floors.tables.length === 0}>Get</button>
    </form>
  </div>
{/if}

<Levels {now} />
<p class="note">Each box is a block. A dot marks a block in the cache.</p>
<dl class="sums">
  {#each sumsOf(now) as [name, value] (name)}
    <div>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>
  {/each}
</dl>
{#if open}
  <Actions {player} />
  <div class="cache"><CacheStage {player} hasActions={false} /></div>
{/if}

<style>
.knobs {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2) var(--space-6);
  margin-bottom: var(--space-3);
}

.knobs label,
form {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

input {
  width: 9rem;
  min-width: 0;
}

.note {
  margin: var(--space-3) 0 0;
  font-size: var(--text-min);
  color: var(--ink-soft);
}

.cache {
  margin-top: var(--space-4);
  padding-top: var(--space-3);
  border-top: 1px solid var(--line);
}

@container figure (width < 40rem) {
  form {
    width: 100%;
  }

  input {
    flex: 1;
  }
}
</style>
