<script lang="ts">
// Figure: an INSERT becomes keys, and the keys become one log record.
import Medium from '../../../kit/draw/Medium.svelte';
import IndexedTable from '../../../kit/draw/sql/IndexedTable.svelte';
import type { Row, RowListData } from '../../../kit/draw/sql/row-list.ts';
import Statement from '../../../kit/draw/sql/Statement.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import { bare, idOf } from '../../../kit/worlds/sql/events.ts';
import LogRecord from './LogRecord.svelte';
import type { RowsState } from './projection.ts';
import { firstInsert, rows } from './scenario.ts';
import { INDEXED_COLUMNS, ORDERS_AT_START } from './world.ts';

/** The columns that no index uses are omitted, so that a phone fits the table and both indexes. */
const COLUMNS = ['id', ...INDEXED_COLUMNS];

/** Returns the keys of the index on `column`, or of the table. */
function rowsOf(state: RowsState, column?: string): Row[] {
  return [...state.keys, ...state.added]
    .filter((key) => key.column === column)
    .sort((a, b) => (a.hex < b.hex ? -1 : 1))
    .map((key) => ({
      key: key.hex,
      id: idOf(key),
      cells: [...key.values, ...key.stored].slice(0, COLUMNS.length).map(bare),
      ...(state.added.includes(key) && {
        concept: state.fate,
        part: column ? 'new-entry' : 'new-row',
        isFollowed: state.fate !== 'lost',
      }),
    }));
}

function listOf(state: RowsState, column?: string): RowListData {
  const slots = Math.max(rowsOf(state).length, ORDERS_AT_START + 1);
  const list = { rows: rowsOf(state, column), slots };
  return column
    ? { ...list, name: 'Index', part: 'index', columns: [column, 'id'] }
    : { ...list, name: 'Table orders', note: 'key: id', part: 'table', columns: COLUMNS };
}
</script>

<Figure scenario={rows} question="Where does a row go?" storyPresses={3} stageHeight="21rem">
  {#snippet stage({ state })}
    <div class="ui-stack" style:--gap="5px">
      <!-- Non-breaking spaces keep the values on one line. -->
      <Statement text={state.statement.replaceAll(', ', ',\u00a0')} />
      <Medium kind="memory" isOff={state.isOff}>
        <IndexedTable
          table={listOf(state)}
          indexes={INDEXED_COLUMNS.map((column, place) =>
            place < state.indexCount ? listOf(state, column) : undefined,
          )}
        />
      </Medium>
      <LogRecord {state} />
    </div>
  {/snippet}
  {#snippet controls(player)}
    <RadioRow
      label="Indexes"
      options={[0, 1, 2].map((count) => [count, String(count)] as const)}
      value={player.state.indexCount}
      onchoose={(count) => player.actInstead(firstInsert(count))}
    />
  {/snippet}
</Figure>

<style>
div {
  --list-height: clamp(6rem, var(--stage-room, 23rem) - 15rem, 10.5rem);
  --absent-width: 15;
}

@container figure (width < 26rem) {
  div :global(.indexed-table.indexed-table) {
    --between: 0.625rem;
    letter-spacing: -0.02em;
  }
}
</style>
