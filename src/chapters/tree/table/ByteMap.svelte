<script lang="ts">
// A map of every byte in a table file, 32 per row, colored by field type. It is not keyboard
// focusable, because Tree.svelte presents the same information as text.
import { leavesOf, tintOf } from '../../../kit/draw/hex-grid.ts';
import { bytesOfId, idAt, type TableShape } from './shape.ts';

interface Props {
  shape: TableShape;
  /** The ID of the part under the pointer, in this map or in the tree. */
  lit: string | undefined;
  /** The parts that the current event refers to. `read` lists the parts read from the file. */
  current: readonly string[];
  read: readonly string[];
  narrow: boolean;
  onpoint: (id: string | undefined) => void;
}
let { shape, lit, current, read, narrow, onpoint }: Props = $props();

const CELL = 10;
const COLUMNS = 32;

/** Narrow screens scale the drawing down, so rows are shorter and labels relatively larger. */
const rowPx = $derived(narrow ? 14 : 16);
const labelsPx = $derived(narrow ? 96 : 84);
const rows = $derived(Math.ceil(shape.bytes.length / COLUMNS));

interface Run {
  readonly row: number;
  readonly column: number;
  readonly count: number;
}

/** Splits a byte range into one piece per row. */
function runsOf(from: number, to: number): Run[] {
  const runs: Run[] = [];
  for (let at = from; at < to;) {
    const row = Math.floor(at / COLUMNS);
    const end = Math.min(to, (row + 1) * COLUMNS);
    runs.push({ row, column: at - row * COLUMNS, count: end - at });
    at = end;
  }
  return runs;
}

const tinted = $derived(
  leavesOf(shape.regions.map(({ span }) => span)).flatMap(({ span }) =>
    runsOf(span.offset, span.offset + span.size).map((run) => ({
      ...run,
      tint: tintOf(span.kind),
    })),
  ),
);
const runsOfIds = (ids: readonly string[]) =>
  ids.flatMap((id) => {
    const range = bytesOfId(shape, id);
    return range ? runsOf(range.from, range.to) : [];
  });

/** Places each region's label at the free row nearest to its start. */
const labels = $derived.by(() => {
  const taken = new Set<number>();
  return shape.regions.map(({ id, name, span }) => {
    let row = Math.round(span.offset / COLUMNS);
    while (taken.has(row)) row++;
    taken.add(row);
    return { id, name, row };
  });
});

function onpointermove(event: PointerEvent): void {
  const box = (event.currentTarget as Element).getBoundingClientRect();
  const scale = box.width / (COLUMNS * CELL + labelsPx);
  const column = Math.floor((event.clientX - box.left) / scale / CELL);
  const row = Math.floor((event.clientY - box.top) / scale / rowPx);
  onpoint(column < COLUMNS ? idAt(shape, row * COLUMNS + column) : labelAt(row));
}

const labelAt = (row: number) => labels.find((label) => label.row === row)?.id;
</script>

{#snippet outlines(runs: readonly Run[], name: string)}
  {#each runs as { row, column, count }, at (at)}
    <rect class={name} x={column * CELL} y={row * rowPx} width={count * CELL} height={rowPx - 1} />
  {/each}
{/snippet}

<!-- svelte-ignore a11y_no_static_element_interactions (the tree beside it is the way for the keyboard) -->
<svg
  viewBox="0 0 {COLUMNS * CELL + labelsPx} {rows * rowPx}"
  data-narrow={narrow ? '' : undefined}
  aria-hidden="true"
  {onpointermove}
  onpointerleave={() => onpoint(undefined)}
>
  {#each tinted as { row, column, count, tint } (`${row}:${column}`)}
    <rect
      class="bytes"
      data-field={tint}
      x={column * CELL}
      y={row * rowPx}
      width={count * CELL - 1}
      height={rowPx - 1}
    />
  {/each}
  {@render outlines(runsOfIds(read), 'read')}
  {@render outlines(lit ? runsOfIds([lit]) : [], 'lit')}
  {@render outlines(runsOfIds(current), 'current')}
  {#each labels as { id, name, row } (id)}
    <text x={COLUMNS * CELL + 8} y={row * rowPx + 12} data-lit={id === lit ? '' : undefined}>
      {name}
    </text>
  {/each}
</svg>

<style>
svg {
  width: 100%;
  max-width: 26rem; /* keeps the labels the same size as the surrounding text */
  cursor: crosshair;
}

.bytes {
  fill: var(--tint);
  stroke: var(--tint-ink);
  stroke-width: 0.6;
}

.read {
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.6;
}

.lit {
  fill: var(--ink);
  fill-opacity: 0.28;
  stroke: var(--ink);
  stroke-width: 1;
}

.current {
  fill: var(--c-current);
  fill-opacity: 0.3;
  stroke: var(--c-current);
  stroke-width: 2;
}

text {
  font-family: var(--font-mono) !important;
  font-size: 12px !important;
}

[data-narrow] text {
  font-size: 14px !important;
}

text[data-lit] {
  font-weight: 700;
}
</style>
