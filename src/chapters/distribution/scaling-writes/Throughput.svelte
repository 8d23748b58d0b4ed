<script lang="ts">
// A chart of throughput against the number of servers, and the CPU usage of the current cluster.
import ChartFrame from '../../../kit/draw/ChartFrame.svelte';
import Server from '../../../kit/draw/Server.svelte';
import { grouped } from '../../../kit/ui/format.ts';
import { nodeOf, percentOf, type ScalingState } from './scenario.ts';
import { type Chart, SIZES } from './series.ts';

let { view, chart }: { view: ScalingState; chart: Chart } = $props();

/** The height of a label, as a percentage of the chart. */
const LABEL_PERCENT = 9;
const SATURATED_PERCENT = 90;

const { line: current, servers, result } = $derived(view.cluster);
const x = (size: number) => 10 + (80 * SIZES.indexOf(size)) / (SIZES.length - 1);
const y = (perSecond: number) => 100 - (100 * perSecond) / chart.perSecondMax;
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
    return { line: Number(line), points, labelTop: points.at(-1)?.top ?? 0 };
  });
  let below = Number.POSITIVE_INFINITY;
  for (const one of measured.toSorted((a, b) => b.labelTop - a.labelTop)) {
    one.labelTop = Math.min(one.labelTop, below - LABEL_PERCENT);
    below = one.labelTop;
  }
  return measured;
});
</script>

<div class="ui-columns">
  <div class="plot ui-small" data-part="chart">
    <p class="ui-note">Commits per second</p>
    <ChartFrame {ticks} columns={SIZES.map(x)}>
      {#snippet marks()}
        {#each lines as { line, points } (line)}
          <path
            class:current={line === current}
            d="M{points.map(({ left, top }) => `${left} ${top}`).join('L')}"
          />
        {/each}
      {/snippet}
      {#each lines as { line, points, labelTop } (line)}
        <div class:current={line === current}>
          <span class="name" style:top="{labelTop}%">{chart.series[line]?.name}</span>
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
    <ul data-part="servers" aria-label="CPU usage of each server">
      {#each { length: Math.max(...SIZES) }, index (index)}
        {@const load = result?.servers[index]}
        {@const percent = percentOf(load?.busy ?? 0)}
        {#if index < servers}
          <li>
            <Server node={nodeOf(index)} isLeader={load?.role === 'leader'} isCompact>
              <p class="ui-mono">{load ? `${percent}%` : 'CPU'}</p>
              <i class:saturated={percent >= SATURATED_PERCENT} style:width="{percent}%"></i>
            </Server>
          </li>
        {:else}
          <li class="vacant" aria-hidden="true"></li>
        {/if}
      {/each}
    </ul>
    <p class="ui-note">
      Latency:
      {#if result}<b>{result.idleMs.toFixed(1)} ms</b> when idle,
        <b>{Math.round(result.medianMs)} ms</b> under load{:else}not measured yet{/if}
    </p>
  </div>
</div>

<style>
.ui-columns {
  --column: 19rem;
}

.plot {
  --chart-height: 12.5rem;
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
  color: var(--accent);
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
  gap: 6px;
  margin-bottom: var(--space-2);
  padding-top: 14px;
  text-align: center;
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

@container figure (width < 40rem) {
  .plot {
    --chart-height: 9rem;
  }
}
</style>
