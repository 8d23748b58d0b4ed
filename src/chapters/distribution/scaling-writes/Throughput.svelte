<script module lang="ts">
import recording from '../../../../content/recorded/scaling-writes/load-tests.json' with { type: 'json' };
import { cacheResults } from './results.ts';
import type { Measurement } from './trial.ts';

cacheResults(recording as Measurement[]);
</script>

<script lang="ts">
// A chart of throughput against the number of servers, and the CPU usage of the current cluster.
import { line as linePath, scaleLinear } from 'd3';
import ChartFrame from '../../../kit/draw/ChartFrame.svelte';
import Server from '../../../kit/draw/Server.svelte';
import { grouped } from '../../../kit/ui/format.ts';
import { nodeOf, percentOf, type ScalingState } from './scenario.ts';
import { type Chart, SIZES } from './series.ts';

/** With `grows`, a press on a vacant slot adds servers. */
let { view, chart, grows }: { view: ScalingState; chart: Chart; grows?: boolean } = $props();

const growth = $derived(grows ? JSON.stringify({ do: 'measure', line: view.cluster.line }) : null);

const SATURATED_PERCENT = 90;

const { line: current, servers, result } = $derived(view.cluster);
const column = scaleLinear([0, SIZES.length - 1], [10, 90]);
const x = (size: number) => column(SIZES.indexOf(size));
const y = $derived(scaleLinear([0, chart.perSecondMax], [100, 0]));
const ticks = $derived(
  [0, chart.perSecondMax / 2, chart.perSecondMax].map((value) => ({
    percent: y(value),
    text: grouped(value),
  })),
);
const lines = $derived.by(() => {
  const measured = Object.entries(view.points).map(([line, bySize]) => {
    const points = Object.entries(bySize).map(([size, value]) => ({
      size,
      value,
      left: x(Number(size)),
      top: y(value),
    }));
    return { line: Number(line), points, end: points.at(-1)?.top ?? 0, labelTop: '' };
  });
  // Each label is at the end of its line, or just above the label below it.
  let below = '200%';
  for (const one of measured.toSorted((a, b) => b.end - a.end)) {
    one.labelTop = `min(${one.end}%, ${below} - 1em)`;
    below = one.labelTop;
  }
  return measured;
});
</script>

<div class="throughput">
  <div class="plot ui-small" data-part="chart">
    <p class="ui-note">Commits per second</p>
    <ChartFrame {ticks} columns={SIZES.map(x)}>
      {#snippet marks()}
        {#each lines as { line, points } (line)}
          <path
            class={{ current: line === current }}
            d={linePath()(points.map(({ left, top }) => [left, top]))}
          />
        {/each}
      {/snippet}
      {#each lines as { line, points, labelTop } (line)}
        <div class={{ current: line === current }}>
          <span class="name" style:top={labelTop}>{chart.series[line]?.name}</span>
          {#each points as { size, value, left, top } (size)}
            <span class="point" style:left="{left}%" style:top="{top}%">
              <span class="sr-only">{size} servers:</span>
              <b class={line === current ? 'value ui-mono' : 'sr-only'}>{grouped(value)}</b>
            </span>
          {/each}
        </div>
      {/each}
      <div aria-hidden="true">
        {#each SIZES as size (size)}<span class="size ui-mono" style:left="{x(size)}%">
            {size}
          </span>{/each}
        <span class="size" style:left="calc(100% + 1.5rem)">servers</span>
      </div>
    </ChartFrame>
  </div>
  <div>
    <p class="ui-note">CPU usage of each server</p>
    <ul data-part="servers">
      {#each { length: Math.max(...SIZES) }, index (index)}
        {const load = $derived(result?.servers[index])}
        {const percent = $derived(percentOf(load?.busy ?? 0))}
        {#if index < servers}
          <li>
            <Server node={nodeOf(index)} isLeader={load?.role === 'leader'} isCompact>
              <p class="ui-mono">{percent}%</p>
              <i class={{ saturated: percent >= SATURATED_PERCENT }} style:width="{percent}%"></i>
            </Server>
          </li>
        {:else}
          <li class="vacant" aria-hidden="true" data-action={growth}></li>
        {/if}
      {/each}
    </ul>
  </div>
</div>

<style>
.throughput {
  display: grid;
  grid-template-columns: 5fr 4fr;
  gap: var(--space-1) var(--space-3);
}

.plot {
  --chart-height: 14rem;
  --scale-width: 2.9rem;
  padding: 0 4.5rem 1.4rem 0;
}

.plot > p {
  margin-bottom: var(--space-3);
}

path {
  stroke: currentColor;
}

.current {
  color: var(--c-current);
  font-weight: 600;
  stroke-width: 3px;
}

.name,
.point,
.value,
.size {
  position: absolute;
  line-height: 1;
  white-space: nowrap;
}

.name {
  left: calc(100% + var(--space-1));
  translate: 0 -50%;
}

.point {
  padding: 3px;
  background: currentColor;
  border-radius: 50%;
  translate: -50% -50%;
}

.value {
  bottom: 0.6rem;
  background: var(--surface);
  color: var(--ink);
  translate: -50%;
}

.size {
  top: calc(100% + 6px);
  translate: -50%;
}

ul {
  display: grid;
  grid-template-columns: repeat(6, minmax(0, 1fr));
  grid-auto-rows: 2.75rem;
  gap: 6px 4px;
  padding-top: 14px;
  text-align: center;
}

ul :global(.light) {
  display: none;
}

.vacant {
  border: 1px solid var(--line);
  border-radius: 6px;
}

i {
  display: block;
  height: 6px;
  background: var(--ink-soft);
}

.saturated {
  background: var(--wrong);
}

@container figure (width < 34rem) {
  .throughput {
    grid-template-columns: minmax(0, 1fr);
  }

  .plot {
    --chart-height: 7.5rem;
  }

  ul {
    grid-template-columns: repeat(8, minmax(0, 1fr));
    grid-auto-rows: 2.5rem;
    gap: 4px 3px;
    padding-top: 13px;
  }

  i {
    height: 3px;
  }
}
</style>
