<script lang="ts">
// The rows of the table and the entries of its index, as two grids of cells in key order. An entry
// waits unseen over its row, and moves to its place in the index when it is written.
import '../../../../systems/sql/draw/key-states.css';
import Table from '../../../../kit/draw/Table.svelte';
import { cssPercent, listText } from '../../../../kit/text/format.ts';
import { orderRows } from '../../../../systems/sql/shop.ts';
import type { ScatteredState } from './scenario.ts';
import { SIZE } from './world.ts';

let { now }: { now: ScatteredState } = $props();

const ORDERS = orderRows(SIZE);
const COLUMNS = 20;
const LINES = SIZE.orders / COLUMNS;
/** The distance between the grids, which leaves two lines for a title. */
const PITCH_LINES = LINES + 2;

const { customer, entries, read } = $derived(now);
const matches = $derived(ORDERS.filter((order) => order[1] === customer).map(([id]) => id));
const entryCount = $derived(Object.keys(entries).length);

/** A column and a line, counted from the first cell of the index. */
type Place = readonly [x: number, y: number];
const placeOf = (position: number): Place => [position % COLUMNS, Math.floor(position / COLUMNS)];

function rowPlace(id: number): Place {
  const [x, y] = placeOf(id - 1);
  return [x, y - PITCH_LINES];
}

const translate = ([x, y]: Place): string => `translate(${100 * x}%, ${100 * y}%)`;

function stateOf(id: number, source: 'table' | 'index'): string | undefined {
  if (matches.includes(id)) return 'match';
  return read[source].includes(id) ? 'read' : undefined;
}
</script>

<div class="grids" style:--columns={COLUMNS} style:--lines={LINES} style:--pitch={PITCH_LINES}>
  <div>
    <Table name="Table orders" note="each row’s customer_id, by order ID" part="table">
      <div
        class="cells"
        role="img"
        aria-label="Of {SIZE.orders} rows, orders {listText(matches)} match"
      >
        {#each ORDERS as [id, customerId] (id)}
          <span
            data-action={JSON.stringify({ do: 'choose', customer: customerId })}
            data-key-state={stateOf(id, 'table')}
            data-part={matches.includes(id) && read.table.includes(id) ? 'found' : undefined}
            style:transform={translate(placeOf(id - 1))}
          >
            {customerId}
          </span>
        {/each}
      </div>
    </Table>
  </div>
  {#if entryCount === 0}<p class="placeholder ui-note ui-center" data-part="index">No index</p>{/if}
  <div class={['index', { absent: entryCount === 0 }]}>
    <Table name="Index" note="sorted by customer_id" part="index">
      <div
        class="cells"
        role="img"
        aria-label="{entryCount} entries, of which {read.index.length} were read"
      >
        {#each ORDERS as [id, customerId] (id)}
          {const position = $derived(entries[id])}
          <span
            data-moves
            data-action={JSON.stringify({ do: 'choose', customer: customerId })}
            data-key-state={stateOf(id, 'index')}
            data-part={read.index.includes(id) ? 'range' : undefined}
            style:opacity={position === undefined ? 0 : 1}
            style:transform={translate(position === undefined ? rowPlace(id) : placeOf(position))}
          >
            {customerId}
          </span>
        {/each}
        <svg class="ui-overlay">
          {#each matches as id (id)}
            {const position = $derived(entries[id])}
            {#if position !== undefined}
              {const [[x1, y1], [x2, y2]] = $derived([placeOf(position), rowPlace(id)])}
              <line
                class={{ followed: read.table.includes(id) }}
                x1={cssPercent(x1 + 0.5, COLUMNS)}
                y1={cssPercent(y1, LINES)}
                x2={cssPercent(x2 + 0.5, COLUMNS)}
                y2={cssPercent(y2 + 1, LINES)}
              />
            {/if}
          {/each}
        </svg>
      </div>
    </Table>
  </div>
</div>

<style>
.grids {
  --cell-height: clamp(1rem, (var(--stage-room, 23rem) - 7.25rem) / 14, 1.375rem);
  display: grid;
  grid-template: calc(var(--pitch) * var(--cell-height)) auto / minmax(0, 1fr);
}

.index,
.placeholder {
  grid-area: 2 / 1;
}

.placeholder {
  outline: var(--stroke) dotted var(--line-strong);
  outline-offset: -1px;
}

.absent {
  visibility: hidden;
}

.cells {
  position: relative;
  height: calc(var(--lines) * var(--cell-height));
}

span {
  position: absolute;
  inset: 0 auto auto 0;
  width: calc(100% / var(--columns));
  background: var(--fill, var(--band));
  box-shadow: inset -1px -1px 0 var(--surface);
  font: clamp(var(--text-min), 2cqw, var(--text-label)) / var(--cell-height) var(--font-mono);
  letter-spacing: -0.04em;
  text-align: center;
}

[data-key-state='match'] {
  z-index: 2;
}

.grids .cells svg {
  z-index: 1;
  overflow: visible;
  pointer-events: none;
}

line {
  stroke: var(--right);
  stroke-width: var(--stroke);
}

.followed {
  stroke: var(--c-current);
  stroke-width: 2.5;
}
</style>
