<script lang="ts">
// The stage of the rows figure, from top to bottom: the statement, its keys and its log record.
import Medium from '../../../kit/draw/Medium.svelte';
import { bare, idOf } from '../../../kit/worlds/sql/events.ts';
import IndexedTable from '../../../kit/worlds/sql/IndexedTable.svelte';
import type { Row, RowListData } from '../../../kit/worlds/sql/row-list.ts';
import Statement from '../../../kit/worlds/sql/Statement.svelte';
import LogRecord from './LogRecord.svelte';
import type { RowsState } from './projection.ts';
import { INDEXED_COLUMNS, ORDERS } from './world.ts';

let { state }: { state: RowsState } = $props();

/** The columns that no index uses are omitted, so that a phone fits the table and both indexes. */
const COLUMNS = ['id', 'customer', 'status'];

/** Returns the keys of the index on `column`, or of the table. */
function rowsOf(column?: string): Row[] {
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

function indexOn(column: string, place: number): RowListData | undefined {
  if (place >= state.indexCount) return undefined;
  const columns = [COLUMNS[place + 1] as string, 'id'];
  return { name: 'Index', part: 'index', columns, rows: rowsOf(column), slots: ORDERS.length };
}
</script>

<div class="ui-stack" style:--list-height="clamp(8rem, 20cqw, 10.5rem)" style:--absent-width="15">
  <!-- Non-breaking spaces keep the values on one line. -->
  <Statement text={state.statement.replaceAll(', ', ',\u00a0')} />
  <Medium kind="memory" isOff={state.isOff}>
    <IndexedTable
      table={{
        name: 'Table orders',
        part: 'table',
        columns: COLUMNS,
        rows: rowsOf(),
        slots: ORDERS.length,
      }}
      indexes={INDEXED_COLUMNS.map(indexOn)}
    />
  </Medium>
  <LogRecord {state} />
</div>
