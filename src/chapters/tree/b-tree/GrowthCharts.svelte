<script lang="ts">
// Line charts of bytes written, bytes read and disk space over time, with one line per structure.
import '../../../kit/draw/line-charts.css';
import { shortBytes } from '../../../kit/draw/level-tree.ts';
import Lazy from '../../../kit/ui/Lazy.svelte';
import type { Counted } from './counted-files.ts';
import type { Point } from './projection.ts';
import { SIDES, type SideName } from './sides.ts';

interface Props {
  /** The points up to the cursor. `all` covers the whole run and sets the scales. */
  points: readonly Point[];
  all: readonly Point[];
}
let { points, all }: Props = $props();

const CHARTS: readonly (readonly [keyof Counted, string])[] = [
  ['writtenBytes', 'Written'],
  ['readBytes', 'Read'],
  ['spaceBytes', 'On disk'],
];
const NAMES: Record<SideName, string> = { lsm: 'LSM tree', btree: 'B-tree' };

let tableOpen = $state(false);
const width = $derived(Math.max(all.at(-1)?.operations ?? 1, 1));
const last = $derived(points.at(-1));
/** The top of each chart's scale: the highest value of the run, rounded up. */
const tops = $derived(
  Object.fromEntries(
    CHARTS.map(([chart]) => [
      chart,
      roundUp(Math.max(1, ...all.map(({ lsm, btree }) => Math.max(lsm[chart], btree[chart])))),
    ]),
  ) as Record<keyof Counted, number>,
);

/** Rounds up to two significant digits, the second of which is even. */
function roundUp(value: number): number {
  const step = 2 * 10 ** (String(Math.ceil(value)).length - 2);
  return Math.max(Math.ceil(value / step) * step, 2);
}

function pathOf(side: SideName, chart: keyof Counted): string {
  return points
    .map(
      (point, at) =>
        `${at === 0 ? 'M' : 'L'}${point.operations} ${1 - point[side][chart] / tops[chart]}`,
    )
    .join('');
}
</script>

<div class="line-charts" style:--scale-width="3.4rem">
  {#each CHARTS as [chart, title] (chart)}
    <div data-chart={chart}>
      <p class="name">{title}</p>
      <p class="now">
        {#each SIDES as side (side)}
          <span data-line={side}>
            {NAMES[side]} <b>{last ? shortBytes(last[side][chart]) : '–'}</b>
          </span>
        {/each}
      </p>
      <div class="plot" aria-hidden="true">
        <div class="scale">
          {#each [0, 0.5, 1] as part (part)}
            <span style:bottom="{part * 100}%">
              {shortBytes(tops[chart] * part).replace('.0', '')}
            </span>
          {/each}
        </div>
        <svg viewBox="0 0 {width} 1" preserveAspectRatio="none">
          <path class="grid" d="M0 0H{width}M0 .5H{width}M0 1H{width}" />
          {#if last}<path class="moment" d="M{last.operations} 0V1" />{/if}
          {#each SIDES as side (side)}
            <path class="line" d={pathOf(side, chart)} />
          {/each}
        </svg>
      </div>
    </div>
  {/each}
</div>
<details class="line-charts-table" bind:open={tableOpen}>
  <summary>Show as a table</summary>
  {#if tableOpen}
    <Lazy load={() => import('./GrowthTable.svelte')} props={{ points }} />
  {/if}
</details>
