<script lang="ts">
// One client of the pagination figure: its query, the keys that it read, and its pages so far.
import { plural } from '../../../kit/ui/format.ts';
import type { ShownKey } from '../../../kit/worlds/sql/events.ts';
import KeyStrip from '../../../kit/worlds/sql/KeyStrip.svelte';
import Statement from '../../../kit/worlds/sql/Statement.svelte';
import { type PaginationState, repeatedIds } from './scenario.ts';
import { type Method, PAGES_MAX } from './world.ts';

let { method, state }: { method: Method; state: PaginationState } = $props();

const pages = $derived(state.pages[method]);
const page = $derived(pages.at(-1));
const current = $derived(state.hasChanged ? undefined : page);
const arrivals = $derived(state.inserted.length > 0 ? ` (new: ${state.inserted.join(', ')})` : '');

function stateOf({ values: [id = ''] }: ShownKey): 'match' | 'written' | undefined {
  if (current?.ids.includes(id)) return 'match';
  return state.inserted.includes(id) ? 'written' : undefined;
}
</script>

<div class="lane" data-method={method}>
  <b class="method">{method === 'offset' ? 'OFFSET' : 'Cursor'}</b>
  <Statement text={page?.statement ?? ''} highlight={page?.clause} lines={2} />
  <div class="keys">
    <KeyStrip
      label="Orders, newest first{arrivals}"
      note={current && `${plural(current.keyCount, 'key')} read`}
      keys={state.keys}
      reads={current?.ranges ?? []}
      {stateOf}
      cellLabel={({ values }) => values[0] ?? ''}
      isReversed
    />
  </div>
  <ol aria-label="Pages received" style:--pages={PAGES_MAX}>
    {#each pages as { number, ids } (number)}
      {@const repeated = repeatedIds(pages.slice(0, number))}
      <li class:repeats={repeated.length > 0}>
        <span class="number">{repeated.length > 0 ? 'duplicate' : `page ${number}`}</span>
        <span class="ids">
          {#each ids as id (id)}<span class:repeated={repeated.includes(id)}>{id}</span>{/each}
        </span>
      </li>
    {/each}
  </ol>
</div>

<style>
.lane {
  display: grid;
  grid-template-columns: 4rem minmax(0, 1fr);
  gap: var(--space-2);
  align-items: center;
}

.keys,
ol {
  grid-column: 2;
}

ol {
  display: grid;
  grid-template-columns: repeat(var(--pages), minmax(0, 1fr));
  gap: var(--space-1);
  height: 2.4rem;
  margin: 0;
  padding: 0;
  list-style: none;
}

li {
  display: grid;
  place-content: center;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  line-height: 1.25;
  text-align: center;
}

.number {
  color: var(--ink-soft);
  font-size: var(--text-min);
}

.ids {
  display: flex;
  gap: 0.6em;
  justify-content: center;
  font: var(--text-label) / 1.25 var(--font-mono);
}

.repeats {
  border-color: var(--wrong);
}

.repeats .number {
  color: var(--wrong);
  font-weight: 600;
}

.repeated {
  background: var(--wrong);
  box-shadow: 0 0 0 1px var(--wrong);
  color: var(--on-solid);
}

@container figure (width < 40rem) {
  .lane {
    grid-template-columns: 3.4rem minmax(0, 1fr);
    gap: 6px var(--space-1);
  }

  .keys,
  ol {
    grid-column: 1 / -1;
  }

  .ids {
    gap: 0.35em;
    font: var(--text-min) / 1.25 var(--font-ui);
  }
}
</style>
