<script lang="ts">
// The stage of the indexes figure: a query, its plan, and the keys of the index and of the table.
import { grouped } from '../../../kit/ui/format.ts';
import { bare, idOf, keysRead, rangesIn } from '../../../kit/worlds/sql/events.ts';
import IndexedTable from '../../../kit/worlds/sql/IndexedTable.svelte';
import { covers, stretchesOf } from '../../../kit/worlds/sql/key-strip.ts';
import PlanTree from '../../../kit/worlds/sql/PlanTree.svelte';
import type { Row, RowListData } from '../../../kit/worlds/sql/row-list.ts';
import Statement from '../../../kit/worlds/sql/Statement.svelte';
import { orderRows } from '../../../kit/worlds/sql/shop.ts';
import { CONDITIONS, type IndexesState, indexName, queryText, SMALL } from './world.ts';

let { now }: { now: IndexesState } = $props();

const ORDERS = orderRows(SMALL);

const { query, plan, reads, returned } = $derived(now);
const rowFrames = $derived(stretchesOf(now.rows, rangesIn(reads, 'orders')));
const entryFrames = $derived(stretchesOf(now.entries, rangesIn(reads, 'orders', indexName(query))));

function stateOf(id: number, isRead: boolean): Row['state'] {
  if (!isRead) return undefined;
  return returned?.includes(String(id)) ? 'match' : 'read';
}

const table: RowListData = $derived({
  name: 'Table orders',
  part: 'table',
  columns: ['id', 'status', 'day', 'total'],
  slots: SMALL.orders,
  frames: rowFrames,
  rows: now.rows.map((key, position) => ({
    key: key.hex,
    id: idOf(key),
    cells: ORDERS[position]?.toSpliced(1, 1) ?? [],
    state: stateOf(idOf(key), covers(rowFrames, position)),
  })),
});

const index: RowListData = $derived({
  name: 'Index',
  note: `(${query.index})`,
  part: 'index',
  columns: [...query.index.split(', '), 'id'],
  slots: SMALL.orders,
  frames: entryFrames,
  rows: now.entries.map((key, position) => {
    const [id, isRead] = [idOf(key), covers(entryFrames, position)];
    const isFollowed = isRead && covers(rowFrames, id - 1);
    return {
      key: key.hex,
      id,
      cells: key.values.map(bare),
      state: stateOf(id, isRead),
      isFollowed,
    };
  }),
});
</script>

<div class="stage ui-stack">
  <Statement
    text={queryText(query).replace(' WHERE', '\nWHERE')}
    highlight={CONDITIONS[query.where]}
  />
  <div class="keys">
    <IndexedTable {table} indexes={[query.index === 'none' ? undefined : index]} />
  </div>
  <div class="cost ui-spread">
    <p class="tally" data-part="tally">
      <span><b>{grouped(keysRead(reads))}</b> keys read</span>
      <span><b class="ui-good">{grouped(now.rowCount)}</b> rows returned</span>
    </p>
    {#if plan}<PlanTree {plan} />{/if}
  </div>
</div>

<style>
.stage {
  --list-height: 18rem;
}

.tally {
  display: grid;
  padding-inline: var(--space-2);
  line-height: 1.25;
}

.tally b:not(.ui-good) {
  color: var(--accent);
}

@container figure (width < 44rem) {
  .cost {
    height: 2.5rem;
  }

  .cost :global(.detail) {
    display: none;
  }
}

@container figure (width >= 44rem) {
  .stage {
    --list-height: 21.375rem;
    grid-template: auto 1fr / minmax(0, 2fr) minmax(0, 3fr);
    gap: var(--space-6);
  }

  .keys {
    grid-area: 1 / 2 / 3;
  }

  .cost {
    display: grid;
    gap: var(--space-6);
    align-content: start;
  }

  .tally b {
    font-size: var(--text-h1);
  }
}
</style>
