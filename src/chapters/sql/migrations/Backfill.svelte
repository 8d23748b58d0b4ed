<script lang="ts">
// The table and its half-built index. The open batch's entries are dashed, and a line marks the
// saved position. Each order has an Update button, and these share one tab stop.
import { rove } from '../../../kit/draw/roving.ts';
import { cssPercent } from '../../../kit/ui/format.ts';
import IndexedTable from '../../../kit/worlds/sql/IndexedTable.svelte';
import type { Row, RowListData } from '../../../kit/worlds/sql/row-list.ts';
import { BATCH_ROWS, type BuildAction, type BuildState, SHOP } from './build-world.ts';

interface Props {
  now: BuildState;
  /** The order whose button is the suggested press. */
  suggested: number | undefined;
  onact: (action: BuildAction) => void;
}
let { now, suggested, onact }: Props = $props();

let root: HTMLElement | undefined = $state.raw();
let focusedId: number | undefined = $state();

const isOpen = $derived(now.batchIs === 'open');
const pending = $derived(now.batchIs && now.batchIs !== 'committed' ? now.batch : []);

function entryOf(id: number, total: number, isCommitted: boolean): Row & { total: number } {
  const entry = { key: `${total} ${id}`, id, total, cells: [`$${total}`, id] };
  if (isCommitted) {
    const isNew = now.batchIs === 'committed' && now.batch.includes(id);
    return {
      ...entry,
      part: `order-${id}${isNew ? ' batch' : ''}`,
      isFollowed: id === now.updated,
    };
  }
  const marked = (mark: string) => ({
    ...entry,
    cells: [...entry.cells, mark],
    part: `batch ${mark}`,
    isFollowed: isOpen,
  });
  if (!isOpen) return { ...marked(now.batchIs ?? ''), concept: 'lost' };
  return total === now.orders[id - 1]?.total
    ? { ...marked('pending'), concept: 'volatile' }
    : { ...marked('stale'), state: 'conflict' };
}

const index: RowListData = $derived.by(() => {
  const committed = now.orders.flatMap(({ id, entries }) =>
    entries.map((total) => entryOf(id, total, true)),
  );
  const uncommitted = pending
    .map((id, place) => entryOf(id, now.batchTotals[place] as number, false))
    .filter(({ key }) => !committed.some((entry) => entry.key === key));
  return {
    name: 'Index',
    note: `${committed.length} of ${SHOP.orders} entries`,
    part: 'index',
    columns: ['total', 'id', 'in batch'],
    rows: [...committed, ...uncommitted].sort(
      (a, b) => a.total - b.total || Number(a.id) - Number(b.id),
    ),
    slots: SHOP.orders + BATCH_ROWS,
  };
});

const table: RowListData = $derived({
  name: 'Table orders',
  part: 'table',
  columns: ['id', 'total', 'client'],
  rows: now.orders.map(({ id, total }) => ({
    key: String(id),
    id,
    cells: [id, `$${total}`],
    state: isOpen && pending.includes(id) ? 'read' : undefined,
    part: `order-${id}${now.batch.includes(id) && now.batchIs === 'open' ? ' read' : ''}`,
  })),
  slots: SHOP.orders,
});
</script>

<div class="backfill" bind:this={root}>
  <IndexedTable --absent-width="23" {table} indexes={[now.state === 'absent' ? undefined : index]}>
    {#snippet tool(row)}
      {@const id = Number(row.id)}
      <button
        class="action"
        type="button"
        aria-label="Update order {id}"
        data-primary={id === suggested ? '' : undefined}
        tabindex={id === (focusedId ?? suggested ?? 1) ? 0 : -1}
        onfocus={() => (focusedId = id)}
        onkeydown={(event) => rove(event, root, 'column')}
        onclick={() => onact({ do: isOpen && pending.includes(id) ? 'race' : 'update', id })}
      >
        Update
      </button>
    {/snippet}
    {#if now.position !== undefined}
      <span style:top={cssPercent(now.position, SHOP.orders)}><b>saved position</b></span>
    {/if}
  </IndexedTable>
</div>

<style>
.backfill {
  --list-height: calc(8 * var(--target));
}

button {
  padding-inline: var(--space-2);
  border-color: transparent;
  background: none;
  font-size: var(--text-label);
  text-decoration: underline;
}

span {
  position: absolute;
  inset-inline: 0;
  z-index: 2;
  border-block-start: 3px solid var(--c-durable);
  translate: 0 -1px;
  pointer-events: none;
}

b {
  position: absolute;
  padding-inline: var(--space-1);
  background: var(--c-durable);
  line-height: 1.2;
  color: var(--on-solid);
  translate: 0 -60%;
}
</style>
