<script lang="ts">
// A chart of latency against load. Each point comes from a separate run at build time.
import ChartFrame from '../../../kit/draw/ChartFrame.svelte';
import ChartKey from '../../../kit/draw/ChartKey.svelte';
import { axisTicks, scaleOf } from '../../../kit/sweep/scale.ts';
import type { CurvePoint } from './facts.ts';
import { shortMs } from './scenario.ts';

let { curve, perSecond }: { curve: readonly CurvePoint[]; perSecond: number } = $props();

const LABEL_EVERY = 100;
const LINES = [
  { id: 'p99', name: 'p99 latency' },
  { id: 'p50', name: 'median latency' },
] as const;
const scale = $derived(scaleOf([500, ...curve.map(({ p99 }) => p99)]));
const selected = $derived(curve.findIndex((point) => point.perSecond === perSecond));
const at = (index: number) => `${((index + 0.5) / curve.length) * 100}%`;
const pathOf = (id: 'p50' | 'p99') =>
  curve
    .map((point, i) => `${i === 0 ? 'M' : 'L'}${i + 0.5} ${1 - scale.place(point[id])}`)
    .join('');
</script>

<div class="curve">
  <p class="names">
    {#each LINES as { id, name }, line (id)}
      <ChartKey {line}>{name} <b>{shortMs(curve[selected]?.[id] ?? 0)}</b></ChartKey>
    {/each}
  </p>
  <ChartFrame
    ticks={axisTicks(scale, (tick) => `${tick} ms`)}
    lines={LINES.map(({ id }) => pathOf(id))}
    width={curve.length}
    height={1}
  >
    <span class="now" style:left={at(selected)}></span>
    {#each LINES as { id }, line (id)}
      <span
        class="point"
        data-line={line}
        style:left={at(selected)}
        style:bottom="{scale.place(curve[selected]?.[id] ?? 0) * 100}%"
      ></span>
    {/each}
  </ChartFrame>
  <p class="loads" aria-hidden="true">
    {#each curve as point, index (point.perSecond)}
      {#if point.perSecond % LABEL_EVERY === 0}<span style:left={at(index)}>
          {point.perSecond}
        </span>{/if}
    {/each}
  </p>
</div>

<style>
.curve {
  --chart-height: 13rem;
  --line-0: var(--accent);
  --line-1: var(--c-durable);
  --line-width: 2.5px;
}

.names {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-6);
  margin: 0 0 var(--space-3);
}

b {
  display: inline-block;
  min-width: 4.2em;
  font-family: var(--font-mono);
}

.loads {
  position: relative;
  height: 1.25rem;
  margin: 0 0 -0.5rem var(--scale-width);
  font-family: var(--font-mono);
  font-size: var(--text-min);
  color: var(--ink-soft);
}

.loads span {
  position: absolute;
  top: 0.35rem;
  translate: -50%;
}

.now {
  position: absolute;
  inset-block: 0;
  border-inline-start: 1.5px solid var(--accent);
}

.point {
  position: absolute;
  width: 11px;
  height: 11px;
  background: var(--surface);
  border: 2.5px solid var(--tone);
  border-radius: 50%;
  translate: -50% 50%;
}

@container figure (width < 40rem) {
  .names {
    gap: 0 var(--space-3);
    font-size: var(--text-label);
  }

  b {
    min-width: 0;
  }

  .curve {
    --chart-height: 8rem;
  }
}
</style>
