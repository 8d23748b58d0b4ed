<script lang="ts">
// Line charts of write, read and space amplification over time, with one line per compaction
// policy.
import '../../../kit/draw/line-charts.css';
import { scaleOf } from '../../../kit/sweep/scale.ts';
import { factor } from './caption.ts';
import { COST_NAMES, COST_TITLES, type CostName, type Point } from './projection.ts';
import { POLICIES, type Policy } from './world.ts';

interface Props {
  /** The points up to the cursor. `all` covers the whole run and sets the scales. */
  points: readonly Point[];
  all: readonly Point[];
}
let { points, all }: Props = $props();

let tableOpen = $state(false);
const width = $derived(Math.max(all.length - 1, 1));
const last = $derived(points.at(-1));
const scales = $derived(
  Object.fromEntries(
    COST_NAMES.map((cost) => [
      cost,
      scaleOf(all.flatMap(({ leveled, tiered }) => [leveled[cost], tiered[cost]])),
    ]),
  ) as Record<CostName, ReturnType<typeof scaleOf>>,
);

function pathOf(policy: Policy, cost: CostName): string {
  const { place } = scales[cost];
  return points
    .map((point, at) => `${at === 0 ? 'M' : 'L'}${at} ${1 - place(point[policy][cost])}`)
    .join('');
}
</script>

<div class="line-charts" style:--scale-width="1.8rem">
  {#each COST_NAMES as cost (cost)}
    <div data-chart={cost}>
      <p class="name">{COST_TITLES[cost]}</p>
      <p class="now">
        {#each POLICIES as policy (policy)}
          <span data-line={policy}>{policy} <b>{factor(last?.[policy][cost])}</b></span>
        {/each}
      </p>
      <div class="plot" aria-hidden="true">
        <div class="scale">
          {#each scales[cost].ticks as tick (tick)}
            <span style:bottom="{scales[cost].place(tick) * 100}%">{factor(tick)}</span>
          {/each}
        </div>
        <svg viewBox="0 0 {width} 1" preserveAspectRatio="none">
          {#each scales[cost].ticks as tick (tick)}
            <path class="grid" d="M0 {1 - scales[cost].place(tick)}H{width}" />
          {/each}
          {#if points.length > 0}
            <path class="moment" d="M{points.length - 1} 0V1" />
          {/if}
          {#each POLICIES as policy (policy)}
            <path class="line" d={pathOf(policy, cost)} />
          {/each}
        </svg>
      </div>
    </div>
  {/each}
</div>
<details class="line-charts-table" bind:open={tableOpen}>
  <summary>Show as a table</summary>
  {#if tableOpen}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
    <div class="scroll" tabindex="0" role="region" aria-label="Costs after each batch">
      <table>
        <thead>
          <tr>
            <th scope="col">batch</th>
            {#each COST_NAMES as cost (cost)}
              {#each POLICIES as policy (policy)}<th scope="col">{cost}, {policy}</th>{/each}
            {/each}
          </tr>
        </thead>
        <tbody>
          {#each points as point (point.batch)}
            <tr>
              <th scope="row">{point.batch}</th>
              {#each COST_NAMES as cost (cost)}
                {#each POLICIES as policy (policy)}<td>{factor(point[policy][cost])}</td>{/each}
              {/each}
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
  {/if}
</details>

<style>
.scroll {
  max-height: 16rem;
  overflow: auto;
}

table {
  font-size: var(--text-min);
}

td,
tbody th {
  font-family: var(--font-mono);
  text-align: end;
}
</style>
