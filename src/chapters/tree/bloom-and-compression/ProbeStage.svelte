<script lang="ts">
// A Bloom filter's bits, above the disk reads that it has saved. Lines lead from a key to its bits,
// which it sets when it is added and tests when it is queried.
import { easeCubicInOut, interpolateObject, scaleLinear } from 'd3';
import CostBars from '../../../kit/draw/CostBars.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { grouped, plural } from '../../../kit/text/format.ts';
import { cellsOf, setCount } from './projection.ts';
import type { bloom } from './scenario.ts';

let { player, onkey }: { player: PlayerOf<typeof bloom>; onkey?: (key: string) => void } = $props();

const COLUMNS = 20;
const ROWS_MIN = 6;
/** The height of the space between the key and the bits, as a percentage of the drawing. */
const FAN_PERCENT = 14;
/** Set bits are only tinted, so that the probed ones stand out. */
const SET_TINT_PERCENT = 35;
/** The share of a step that one line takes to reach its bit. The lines start one after another. */
const FLIGHT_SHARE = 0.35;

const between = $derived(player.between);
const now = $derived(between?.after ?? player.state);
const progress = $derived(between?.progress ?? 1);
/** The totals and the bits change only when the lines have arrived. */
const settled = $derived(between && progress < 1 ? between.before : now);

const shown = $derived(now.shown);
const { cells, perCell } = $derived(cellsOf(now));
const earlierCells = $derived(cellsOf(settled).cells);
const keys = $derived(now.keys + now.ownKeys);
const perKey = $derived(keys && Math.round(now.bitCount / keys));
const rows = $derived(Math.max(ROWS_MIN, Math.ceil(cells.length / COLUMNS)));
const cellOf = (place: number) => Math.floor(place / perCell);
const probes = $derived([...new Set(shown?.places.map(cellOf))]);
const zeros = $derived(new Set(shown?.zeros.map(cellOf)));

/** Returns the part of its way that the line to a probed cell has covered. */
function flightTo(cell: number): number {
  const start = (probes.indexOf(cell) / probes.length) * (1 - FLIGHT_SHARE);
  return easeCubicInOut(scaleLinear([start, start + FLIGHT_SHARE], [0, 1]).clamp(true)(progress));
}

function tipOf(cell: number): { x: number; y: number } {
  const x = (((cell % COLUMNS) + 0.5) / COLUMNS) * 100;
  const y = FAN_PERCENT + ((Math.floor(cell / COLUMNS) + 0.5) / rows) * (100 - FAN_PERCENT);
  return interpolateObject({ x: 50, y: 0 }, { x, y })(flightTo(cell));
}
</script>

<div class="ui-stack">
  <Medium
    kind="memory"
    name="Filter"
    note="{grouped(now.bits.length)} bytes for {grouped(keys)} keys, {plural(
      perKey,
      'bit',
    )} per key"
  >
    <p class="request" translate="no">
      {#if shown}
        {shown.verdict === 'added' ? 'add' : 'query'}
        <b
          class="ui-ellipsis"
          style:cursor={onkey && 'pointer'}
          role="presentation"
          onclick={() => onkey?.(shown.key)}
        >
          {shown.key}
        </b>
        {#if shown.verdict !== 'added'}→ <b>{progress < 1 ? '?' : shown.verdict}</b>{/if}
      {:else if perCell > 1}Each cell is {perCell} bits; bluer means more 1s.{/if}
    </p>
    <div class="drawing" role="img" aria-label="{setCount(now)} of {now.bitCount} bits are set">
      <div
        class="bits ui-mono"
        style:--columns={COLUMNS}
        style:--rows={rows}
        style:top="{FAN_PERCENT}%"
      >
        {#each cells as latest, cell (cell)}
          {const isProbed = $derived(probes.includes(cell))}
          {const isReached = $derived(isProbed && flightTo(cell) === 1)}
          {const isZero = $derived(zeros.has(cell) && shown?.verdict !== 'added')}
          {const count = $derived(isReached ? latest : (earlierCells[cell] ?? 0))}
          <b
            class={['ui-center', { probe: isReached, zero: isReached && isZero }]}
            data-part={isProbed ? `probe ${zeros.has(cell) ? 'zero' : ''}` : undefined}
            style:--share="{(count / perCell) * (perCell === 1 ? SET_TINT_PERCENT : 75)}%"
          >
            {#if isReached}{isZero ? 0 : 1}{:else if perCell === 1}{count}{/if}
          </b>
        {/each}
      </div>
      <svg class="ui-overlay" overflow="visible" aria-hidden="true">
        {#each probes.filter((cell) => flightTo(cell) > 0) as cell (cell)}
          {const { x, y } = $derived(tipOf(cell))}
          <line x1="50%" x2="{x}%" y2="{y}%" />
          {#if flightTo(cell) < 1}<circle cx="{x}%" cy="{y}%" r="6" />{/if}
        {/each}
      </svg>
    </div>
  </Medium>
  <CostBars
    unit="Disk reads for missing keys"
    max={settled.missingAsked}
    bars={[
      { name: 'No filter', count: settled.missingAsked, part: 'unfiltered' },
      { name: 'This filter', count: settled.falsePositives, part: 'filtered' },
    ]}
  />
</div>

<style>
.request {
  display: flex;
  gap: 0.3em;
  justify-content: center;
  min-height: 1.4em;
  white-space: nowrap;
}

.drawing {
  position: relative;
  height: 11.5rem;
}

.bits {
  position: absolute;
  inset: 0;
  display: grid;
  grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
  grid-template-rows: repeat(var(--rows), minmax(0, 1fr));
  gap: 2px;
}

.bits b {
  font-weight: 400;
  line-height: 1;
  background: color-mix(in oklab, var(--c-durable) var(--share), var(--surface));
}

/* A probed bit covers the lines, so that its digit stays legible. */
.bits .probe {
  z-index: 1;
  font-weight: 700;
  background: var(--c-durable);
  color: var(--on-solid);
}

.bits .zero {
  background: var(--surface);
  border: var(--stroke) solid var(--ink);
  color: var(--ink);
}

circle {
  fill: var(--c-current);
}

line {
  stroke: var(--c-current);
  stroke-width: 1.5px;
  opacity: 0.5;
}
</style>
