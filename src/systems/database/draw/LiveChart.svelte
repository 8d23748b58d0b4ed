<script lang="ts">
// Throughput and latency over the last few simulated seconds, with the reader's actions marked.
import { area } from 'd3';
import { untrack } from 'svelte';
import { TICKS_PER_MS } from '../../../kit/engine.ts';
import type { ActionMark } from '../../../kit/play/live-player.svelte.ts';
import type { Sample } from '../meter.ts';
import { axisMax, positionOf, scalesOf, throughputOf, windowOf } from './chart.ts';

interface Props {
  samples: readonly Sample[];
  sampleTicks: number;
  actions: readonly ActionMark[];
  /** The index of the displayed sample. */
  index: number;
}
let { samples, sampleTicks, actions, index }: Props = $props();

/** A label needs this much of the width before the next mark. */
const LABEL_WIDTH = 28;

/** The oldest samples are not drawn, because their windows are incomplete. */
const skipped = $derived(Math.min(windowOf(sampleTicks) - 1, samples.length >> 1));
const drawn = $derived(samples.slice(skipped));
const seconds = $derived((drawn.length * sampleTicks) / (1_000 * TICKS_PER_MS));
const xOf = (atTicks: number): number => 100 * Math.min(positionOf(atTicks, drawn, sampleTicks), 1);
const xs = $derived(drawn.map(({ atTicks }) => xOf(atTicks).toFixed(1)));

/** The scales are chosen once for each run, so that heights before and after a fault compare. */
const scales = $derived(
  scalesOf(
    untrack(() => samples),
    sampleTicks,
  ),
);

const rates = $derived(throughputOf(samples, sampleTicks));
/** This scale grows if throughput exceeds it, but never shrinks. */
const rateMax = $derived.by(() => {
  scales.rate = axisMax(Math.max(scales.rate, ...rates));
  return scales.rate;
});
const rateArea = $derived(
  area<number>()
    .x((_, i) => Number(xs[i]))
    .y0(1)
    .y1((rate) => 1 - rate / rateMax),
);

const latencies = $derived(samples.map(({ latencyTicks = 0 }) => latencyTicks / TICKS_PER_MS));
const latencyBars = $derived(
  latencies
    .slice(skipped)
    .map((ms, i) => (ms ? `M${xs[i]} 1V${Math.max(1 - ms / scales.latencyMs, 0).toFixed(2)}` : ''))
    .join(''),
);
/** A plus sign means that some bars are cut off at the top. */
const latencyTop = $derived.by(() => {
  const max = scales.latencyMs;
  const plus = latencies.slice(skipped).some((ms) => ms > max) ? '+' : '';
  return max < 1_000 ? `${max}${plus} ms` : `${max / 1_000}${plus} s`;
});

const rate = $derived(rates[index] ?? 0);
const latencyMs = $derived(latencies.slice(0, index + 1).findLast((ms) => ms > 0));

const marks = $derived.by(() => {
  const all = actions.map(({ atTicks, name }) => ({ x: xOf(atTicks), name }));
  // A label ends at its mark. Newer labels take precedence.
  let freeX = Number.POSITIVE_INFINITY;
  return all
    .filter(({ x }) => x >= 0)
    .reverse()
    .map(({ x, name }) => {
      const isLabeled = x <= freeX && x > LABEL_WIDTH;
      if (isLabeled) freeX = x - LABEL_WIDTH;
      return { x, name: isLabeled ? name : '' };
    });
});
</script>

<div class="chart" role="group" aria-label="Throughput and latency">
  <p class="rate">
    <span>Throughput</span> <b>{rate > 0 ? Math.max(Math.round(rate), 1) : 0} per second</b>
  </p>
  <svg class="rate" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true">
    {#if samples.length > 0}
      <path class="area" d={rateArea(rates.slice(skipped))} />
      <path d={rateArea.lineY1()(rates.slice(skipped))} />
    {/if}
  </svg>
  <p class="rate scale" aria-hidden="true"><span>{rateMax}/s</span><span>0</span></p>
  <p class="latency">
    <span>Latency</span>
    <b>{rate > 0 && latencyMs ? `${latencyMs.toFixed(0)} ms` : 'no commits'}</b>
  </p>
  <svg class="latency" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true">
    <path d={latencyBars} />
  </svg>
  <p class="latency scale" aria-hidden="true">
    <span>{latencyTop}</span>
    <span>0</span>
  </p>
  <p class="period"><span>Last {seconds.toFixed(1)} s</span></p>
  <div class="marks">
    {#each marks as { x, name }, place (place)}
      <span class="mark ui-extent" style:right="{100 - x}%">{name}</span>
    {/each}
    {#if index < samples.length - 1}
      <span class="cursor ui-extent" style:left="{xs[index - skipped] ?? 0}%"></span>
    {/if}
  </div>
</div>

<style>
.chart {
  display: grid;
  grid-template: 1.1rem 1fr 1fr / 5.75rem minmax(0, 1fr) 2.9rem;
  gap: 4px;
  height: 6rem;
  contain: strict;
  font-size: var(--text-label);
  line-height: 1.2;
}

.rate {
  grid-row: 2;
  color: var(--x-committed);
}

.latency {
  grid-row: 3;
  color: var(--s-replicated);
}

p {
  display: grid;
  grid-column: 1;
  align-self: end;
  white-space: nowrap;
}

p span {
  color: var(--ink-soft);
}

.scale {
  grid-column: 3;
  align-content: space-between;
  align-self: stretch;
  font-size: var(--text-min);
  line-height: 1;
}

.period {
  grid-row: 1;
  font-size: var(--text-min);
}

svg {
  grid-column: 2;
  width: 100%;
  height: 100%;
  min-height: 0;
  overflow: visible;
  border-top: 1px dotted var(--line-strong);
  border-bottom: 1px solid var(--line-strong);
}

path {
  fill: none;
  stroke: currentColor;
  stroke-width: 2;
  stroke-linejoin: round;
}

.area {
  fill: currentColor;
  fill-opacity: 0.16;
  stroke: none;
}

.marks {
  position: relative;
  grid-area: 1 / 2 / -1;
}

.mark {
  padding-right: 4px;
  border-right: var(--stroke) dashed var(--wrong);
  font-size: var(--text-min);
  font-weight: 600;
  white-space: nowrap;
  color: var(--wrong);
}

.mark:empty {
  top: 1.1rem;
}

.cursor {
  border-left: 2px solid var(--c-current);
}

/* In the side panel, each label is above its plot. */
@container figure (width >= 48rem) {
  .chart {
    grid-template: 1.1rem auto 1fr auto 1fr auto / minmax(0, 1fr) 2.9rem;
    gap: 2px 4px;
    height: 100%;
    min-height: 10rem;
  }

  p:not(.scale) {
    z-index: 1;
    display: block;
    justify-self: start;
    padding-top: 2px;
    background: var(--surface);
  }

  svg,
  .marks {
    grid-column: 1;
  }

  .marks {
    grid-row: 1 / 6;
  }

  .scale {
    grid-column: 2;
  }

  svg.rate,
  p.rate.scale {
    grid-row: 3;
  }

  p.latency {
    grid-row: 4;
  }

  svg.latency,
  p.latency.scale {
    grid-row: 5;
  }

  .period {
    grid-row: 6;
  }
}
</style>
