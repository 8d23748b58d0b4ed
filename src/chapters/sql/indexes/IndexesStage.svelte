<script lang="ts">
// The stage of the indexes figure: a query, its plan, and the keys of the index and of the table.
import { scriptOf } from '../../../kit/play/history.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { plural } from '../../../kit/ui/format.ts';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import {
  bare,
  keysRead,
  rangesIn,
  readsIn,
  type ShownKey,
} from '../../../kit/worlds/sql/events.ts';
import KeyStrip from '../../../kit/worlds/sql/KeyStrip.svelte';
import PlanTree from '../../../kit/worlds/sql/PlanTree.svelte';
import Statement from '../../../kit/worlds/sql/Statement.svelte';
import type { IndexesScenario } from './scenario.ts';
import { CONDITIONS, INDEXES, indexName, type QueryAction, queryText } from './world.ts';

let { player }: { player: PlayerOf<IndexesScenario> } = $props();

const { query, plan, rows, entries, reads, returned } = $derived(player.state);
const isDayFirst = $derived(query.index === 'day, status');

const WHERE_OPTIONS = (Object.keys(CONDITIONS) as QueryAction['where'][]).map(
  (name) => [name, name] as const,
);
const INDEX_OPTIONS = INDEXES.map((columns) => [columns, columns] as const);

function rerun(changed: Partial<QueryAction>): void {
  const action = { ...query, ...changed };
  const history = { ...scriptOf(player.scenario), actions: [action] };
  player.replace(history, player.scenario.label(action), Number.POSITIVE_INFINITY);
}

function note(index?: string): string {
  const count = keysRead(readsIn(reads, 'orders', index));
  return count === 0 ? 'not read' : `${plural(count, 'key')} read`;
}

/** Both a row's key and an index entry end with the order's ID. */
function stateOf({ values }: ShownKey): 'match' | undefined {
  return returned?.includes(values.at(-1) ?? '') ? 'match' : undefined;
}
</script>

<div class="stage">
  <div class="controls">
    <RadioRow
      label="WHERE"
      options={WHERE_OPTIONS}
      value={query.where}
      onchoose={(where) => rerun({ where })}
    />
    <RadioRow
      label="Index"
      options={INDEX_OPTIONS}
      value={query.index}
      onchoose={(index) => rerun({ index })}
    />
  </div>
  <div class="query">
    <Statement
      text={queryText(query).replace(' WHERE', '\nWHERE')}
      highlight={CONDITIONS[query.where]}
    />
    <div class="plan">
      <span>Plan</span>{#if plan}<PlanTree {plan} />{/if}
    </div>
  </div>
  <div class="index">
    {#if query.index === 'none'}
      <p class="none">No index</p>
    {:else}
      <KeyStrip
        label="Index, sorted by {query.index.replace(', ', ', then ')}"
        note={note(indexName(query))}
        keys={entries}
        reads={rangesIn(reads, 'orders', indexName(query))}
        {stateOf}
        cellLabel={({ values }) => bare(values[1]).charAt(0)}
        groupLabel={({ values }) => (isDayFirst ? `day ${values[0]}` : bare(values[0]))}
      />
    {/if}
  </div>
  <KeyStrip
    label="Table, sorted by id"
    note={note()}
    keys={rows}
    reads={rangesIn(reads, 'orders')}
    {stateOf}
    cellLabel={({ values }) => values[0] ?? ''}
  />
  <p class="tally">
    <span class="read"><b>{keysRead(reads)}</b> keys read</span>
    <span class="matching"><b>{returned?.length ?? 0}</b> matching rows</span>
  </p>
</div>

<style>
.stage {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-4);
}

.controls,
.query {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: var(--space-1) var(--space-6);
  align-items: center;
}

.plan {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  gap: var(--space-2);
  align-items: baseline;
}

.plan > span {
  color: var(--ink-soft);
  font-size: var(--text-label);
}

.index {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  min-height: 4.9rem;
}

.none {
  display: grid;
  place-content: center;
  margin: 0;
  border: var(--stroke) dotted var(--line-strong);
  color: var(--ink-soft);
}

.tally {
  display: flex;
  gap: var(--space-6);
  justify-content: center;
  margin: 0;
  line-height: 1.3;
}

.tally span::before {
  display: inline-block;
  box-sizing: border-box;
  width: 0.85em;
  height: 0.85em;
  margin-inline-end: 0.4em;
  content: '';
  vertical-align: -0.08em;
}

.read::before {
  background: var(--accent-wash);
  border: 2px solid var(--c-current);
}

.matching::before {
  background: var(--right);
}

@container figure (width < 40rem) {
  .stage {
    gap: var(--space-2);
  }

  .controls,
  .query {
    grid-template-columns: minmax(0, 1fr);
  }

  .plan {
    min-height: 4.6rem;
  }

  .index {
    min-height: 4.3rem;
  }
}
</style>
