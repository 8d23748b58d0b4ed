<script lang="ts">
// Figure: a WHERE clause selects a range of an index, or reads the whole table.

import { Player } from '../../../kit/play/player.svelte.ts';
import { grouped } from '../../../kit/text/format.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import IndexedTable from '../../../systems/sql/draw/IndexedTable.svelte';
import { covers, stretchesOf } from '../../../systems/sql/draw/key-strip.ts';
import PlanTree from '../../../systems/sql/draw/PlanTree.svelte';
import type { Row, RowListData } from '../../../systems/sql/draw/row-list.ts';
import Statement from '../../../systems/sql/draw/Statement.svelte';
import { bare, idOf, keysRead, rangesIn } from '../../../systems/sql/events.ts';
import { orderRows } from '../../../systems/sql/shop.ts';
import { indexes } from './scenario.ts';
import {
  CONDITIONS,
  INDEXES,
  indexName,
  type QueryAction,
  queryText,
  SMALL,
  WHERES,
} from './world.ts';

const player = new Player(indexes);
// The first event loads the table, which the drawing needs at every position.
const now = $derived(player.stateAt(Math.max(player.cursor, 1)));

const ORDERS = orderRows(SMALL);

const { query, plan, reads, returned } = $derived(now);
const rowFrames = $derived(stretchesOf(now.rows, rangesIn(reads, 'orders')));
const entryFrames = $derived(stretchesOf(now.entries, rangesIn(reads, 'orders', indexName(query))));

/** An unused index also marks its matches, to show that they are not one range. */
const isScattered = $derived(entryFrames.length === 0 && query.where !== 'lower(status)');

function stateOf(id: number, isRead: boolean, marksMatch = isRead): Row['state'] {
  if (marksMatch && returned?.includes(String(id))) return 'match';
  return isRead ? 'read' : undefined;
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
      state: stateOf(id, isRead, isRead || isScattered),
      isFollowed,
    };
  }),
});

function rerun(where: QueryAction['where'], index: QueryAction['index']): void {
  player.actInstead([{ do: 'query', where, index }]);
}
</script>

<Figure {player} question="Can the query use this index?" storyPresses={2}>
  {#snippet stage()}
    <div class="stage ui-stack">
      <Statement text={queryText(query)} highlight={CONDITIONS[query.where]} />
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
  {/snippet}
  {#snippet controls()}
    <RadioRow
      label="Index"
      options={INDEXES.map((name) => [name, name] as const)}
      value={query.index}
      suggested={query.index === 'none' ? INDEXES[1] : INDEXES[2]}
      onchoose={(name) => rerun(query.where, name)}
    />
    <RadioRow
      label="WHERE"
      options={WHERES.map((name) => [name, name] as const)}
      value={query.where}
      onchoose={(name) => rerun(name, query.index)}
    />
  {/snippet}
</Figure>

<style>
.stage {
  --list-height: 15.75rem;
}

.tally {
  display: grid;
  padding-inline: var(--space-2);
  line-height: 1.25;
}

.tally b:not(.ui-good) {
  color: var(--c-current);
}

@container figure (width < 40rem) {
  .cost {
    height: 2.5rem;
  }

  .cost :global(.detail) {
    display: none;
  }
}

@container figure (width >= 40rem) {
  .stage {
    --list-height: min(var(--stage-room, 100rem) - 4.5rem, 21rem);
    --text-ui: var(--text-label);
    grid-template: auto 1fr / minmax(0, 2fr) minmax(0, 3fr);
    gap: var(--space-4);
  }

  .stage :global(.statement .highlighted) {
    white-space: pre-wrap;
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
