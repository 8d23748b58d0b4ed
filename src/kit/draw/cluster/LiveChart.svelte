<script lang="ts">
// Throughput and latency over the last few simulated seconds, with the reader's actions marked.
import { TICKS_PER_MS } from '../../engine.ts';
import type { Sample } from '../../worlds/database/meter.ts';
import { axisMax, type Mark, positionOf, throughputOf } from './chart.ts';

interface Props {
  samples: readonly Sample[];
  sampleTicks: number;
  actions: readonly Mark[];
  /** The index of the displayed sample. */
  index: number;
}
let { samples, sampleTicks, actions, index }: Props = $props();

/** A label needs this much of the width before the next mark. */
const LABEL_WIDTH = 28;

const xOf = (atTicks: number): number =>
  100 * Math.min(positionOf(atTicks, samples, sampleTicks), 1);
const xs = $derived(samples.map(({ atTicks }) => xOf(atTicks).toFixed(1)));

const rates = $derived(throughputOf(samples, sampleTicks));
const rateMax = $derived(axisMax(rates));
const rateLine = $derived(
  rates.map((rate, i) => `${xs[i]} ${(1 - rate / rateMax).toFixed(2)}`).join('L'),
);

const latencies = $derived(samples.map(({ latencyTicks = 0 }) => latencyTicks / TICKS_PER_MS));
const latencyMax = $derived(axisMax(latencies));
const latencyBars = $derived(
  latencies
    .map((ms, i) => (ms === 0 ? '' : `M${xs[i]} 1V${(1 - ms / latencyMax).toFixed(2)}`))
    .join(''),
);
/** The newest points have neighbors on one side only, so the readout is a mean of several. */
const shownRates = $derived(rates.slice(Math.max(index - 2, 0), index + 1));
const rate = $derived(
  shownRates.reduce((sum, one) => sum + one, 0) / Math.max(shownRates.length, 1),
);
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
  <p class="rate"><span>Throughput</span> <b>{rate.toFixed(0)} per second</b></p>
  <svg class="rate" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true">
    {#if samples.length > 0}
      <path class="area" d="M{xs[0]} 1L{rateLine}V1Z" />
      <path d="M{rateLine}" />
    {/if}
  </svg>
  <p class="latency">
    <span>Latency</span>
    <b>{rate >= 0.5 && latencyMs ? `${latencyMs.toFixed(0)} ms` : 'no commits'}</b>
  </p>
  <svg class="latency" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true">
    <path d={latencyBars} />
  </svg>
  <div class="marks">
    {#each marks as { x, name }, place (place)}
      <span class="mark" style:right="{100 - x}%">{name}</span>
    {/each}
    {#if index < samples.length - 1}<span class="cursor" style:left="{xs[index]}%"></span>{/if}
  </div>
</div>

<style>
.chart {
  display: grid;
  grid-template: 1.1rem 1fr 1fr / 6rem minmax(0, 1fr);
  gap: 2px var(--space-2);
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

svg {
  grid-column: 2;
  width: 100%;
  height: 100%;
  min-height: 0;
  overflow: visible;
  border-bottom: 1px solid var(--line-strong);
}

path {
  fill: none;
  stroke: currentColor;
  stroke-width: 2;
  stroke-linejoin: round;
  vector-effect: non-scaling-stroke;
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

.mark,
.cursor {
  position: absolute;
  inset-block: 0;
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
    grid-template: 1.1rem auto 1fr auto 1fr / minmax(0, 1fr);
    height: 100%;
    min-height: 12rem;
  }

  p {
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

  svg.rate {
    grid-row: 3;
  }

  p.latency {
    grid-row: 4;
  }

  svg.latency {
    grid-row: 5;
  }
}
</style>
