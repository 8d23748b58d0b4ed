<script lang="ts" module>
/** An interval during which a node is in some state. */
export interface LaneBar {
  readonly node: number;
  readonly fromTicks: number;
  /** Undefined while the interval lasts. */
  readonly toTicks: number | undefined;
  readonly label: string;
  /** Bars that can overlap under one lane need different tracks. Default: 0. */
  readonly track?: number;
  readonly isDashed: boolean;
  /** The bar has the color of this node or concept. */
  readonly color: { readonly 'data-node': number } | { readonly 'data-concept': string };
}
</script>

<script lang="ts">
// Draws labeled bars under the lanes of a space-time diagram.
//
//     A ━━━━━━━━━━━━━━━━━━━━━━━
//             ╌╌╌╌╌╌╌╌╌╌╌╌╌
//             in doubt
import { lanePlace, type Sheet } from './space-time.ts';

interface Props {
  bars: readonly LaneBar[];
  sheet: Sheet;
  nowTicks: number;
}
let { bars, sheet, nowTicks }: Props = $props();

const INDENT = 5;

const BELOW_LANE = 11;
const TRACK_GAP = 7;
/** The labels of neighboring tracks are staggered by the width of two characters. */
const STAGGER = 18;
/** Keeps a very brief interval visible. */
const LENGTH_MIN = 3;

const visibleFrom = $derived((nowTicks - sheet.pastTicks) * sheet.scale);
</script>

{#each bars as { node, fromTicks, toTicks = nowTicks, label, track = 0, isDashed, color }}
  {const from = $derived(fromTicks * sheet.scale)}
  {const to = $derived(Math.max(toTicks * sheet.scale, from + LENGTH_MIN))}
  {const lane = $derived(lanePlace(sheet, node) + BELOW_LANE + TRACK_GAP * track)}
  {const labelAt = $derived(Math.max(from, visibleFrom) + INDENT + STAGGER * track)}
  {#if to > visibleFrom}
    <g class={['lane-bar', { dashed: isDashed }]} {...color}>
      {#if sheet.direction === 'across'}
        <path d="M{from} {lane}H{to}" />
        <text x={labelAt} y={lane + 13}>{label}</text>
      {:else}
        <path d="M{lane} {from}V{to}" />
        <text x={lane + 4} y={labelAt + 10}>{label}</text>
      {/if}
    </g>
  {/if}
{/each}

<style>
.lane-bar path {
  fill: none;
  stroke: var(--tone);
  stroke-width: 4;
}

.dashed path {
  stroke-dasharray: 3 3;
}

g.lane-bar text {
  font-size: 12px;
  font-weight: 600;
  fill: var(--ink);
  paint-order: stroke;
  stroke: var(--surface);
  stroke-width: 3px;
}
</style>
