<script lang="ts">
// An operator: the row that it has just received, and what it holds or has counted.
import type { OperatorState, QueryState } from '../../query/projection.ts';
import HeldRows from './HeldRows.svelte';
import JoinedRows from './JoinedRows.svelte';
import PairGrid from './PairGrid.svelte';

let { operator, now }: { operator: OperatorState; now: QueryState } = $props();

const { kind, name, detail, row, isDiscarded, receivedCount } = $derived(operator);
/** The join's condition is in the query, and an aggregate's function heads the result. */
const shownDetail = $derived(kind === 'join' ? '' : detail.replace(/^\((.*)\)$|^sum\S* /, '$1'));
/** A square for each row that a filter has tested, or for which a limit has room. */
const marks = $derived(
  kind === 'filter'
    ? now.verdicts
    : Array.from({ length: Number(detail) }, (_, position) => position < receivedCount),
);
/** The aggregation after a join needs neither the order's ID nor its customer's. */
const cells = $derived(
  Object.entries(row ?? {}).filter(
    ([column]) => !(kind === 'group' && row?.name && column === 'customer_id'),
  ),
);
</script>

<div class={['operator', { active: now.active === kind }]} data-part={kind}>
  <p class="ui-spread"><b>{name}</b> <span class="detail">{shownDetail}</span></p>
  <div class="slot">
    <p class={['row', { empty: !row, discarded: isDiscarded }]} data-part="{kind}-row">
      {#each cells as [column, value] (column)}
        <span><span class="ui-soft">{column}</span> <b>{value}</b></span>
      {/each}
    </p>
    {#if isDiscarded}<b class="ui-bad">✗ {kind === 'filter' ? 'discarded' : 'dropped'}</b>{/if}
    {#if kind === 'limit' && now.isStopped}<b class="ui-bad">full</b>{/if}
  </div>
  {#if kind === 'filter' || kind === 'limit'}
    <p class="marks">
      {marks.filter(Boolean).length} of {marks.length}
      {kind === 'filter' ? 'passed' : 'rows'}
      {#each marks as isFilled, position (position)}<i class={{ filled: isFilled }}></i>{/each}
    </p>
  {:else if kind !== 'join'}
    <HeldRows {kind} {now} />
  {:else if now.operators.length === 1}
    <PairGrid {now} />
  {:else}
    <JoinedRows {now} />
  {/if}
</div>

<style>
.operator {
  position: relative;
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 3px;
  padding: 3px var(--space-2) var(--space-1);
  background: var(--surface);
  border: var(--stroke) solid var(--line-strong);
  border-radius: 6px;
}

.active {
  border-color: var(--ink);
}

.ui-spread {
  flex-wrap: nowrap;
  column-gap: var(--space-1);
  white-space: nowrap;
}

.detail {
  font-size: var(--text-min);
  color: var(--ink-soft);
}

.slot,
.row,
.marks {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  white-space: nowrap;
}

.row {
  z-index: 2;
  min-width: 3.5rem;
  height: 1.375rem;
  padding-inline: var(--space-1);
  background: var(--c-current-wash);
  border: 2px solid var(--c-current);
  border-radius: var(--radius);
  font-size: var(--text-min);
}

.row b {
  font-family: var(--font-mono);
}

.empty {
  background: none;
  border: 1px dotted var(--line-strong);
}

.discarded {
  background: none;
  border-color: var(--line-strong);
  text-decoration: line-through;
}

.marks {
  gap: 2px;
}

i {
  width: 0.625rem;
  height: 0.625rem;
  border: 1px solid var(--line-strong);
}

i:first-of-type {
  margin-inline-start: auto;
}

.filled {
  background: var(--right);
  border-color: var(--right);
}
</style>
