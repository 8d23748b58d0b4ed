<script lang="ts">
// A chart of latency against load, whose horizontal axis is a slider. Each point comes from a
// separate run at build time.
import ChartFrame from '../../../kit/draw/ChartFrame.svelte';
import ChartKey from '../../../kit/draw/ChartKey.svelte';
import { axisTicks, scaleOf } from '../../../kit/sweep/scale.ts';
import type { CurvePoint } from './facts.ts';
import { shortMs } from './scenario.ts';

interface Props {
  curve: readonly CurvePoint[];
  perSecond: number;
  onchoose: (perSecond: number) => void;
}
let { curve, perSecond, onchoose }: Props = $props();

const LABEL_EVERY = 100;
const LINES = [
  { id: 'p99', name: 'p99 latency' },
  { id: 'p50', name: 'median latency' },
] as const;
const scale = $derived(scaleOf([500, ...curve.map(({ p99 }) => p99)]));
/** Follows the slider during a drag. The run is replaced only when the slider is released. */
let selected = $derived(curve.findIndex((point) => point.perSecond === perSecond));
const shown = $derived(curve[selected] as CurvePoint);
const uid = $props.id();
const at = (index: number) => `${((index + 0.5) / curve.length) * 100}%`;
const pathOf = (id: 'p50' | 'p99') =>
  curve
    .map((point, i) => `${i === 0 ? 'M' : 'L'}${i + 0.5} ${1 - scale.place(point[id])}`)
    .join('');
</script>

<div class="curve" style:--places={curve.length}>
  <p class="names ui-spread">
    {#each LINES as { id, name }, line (id)}
      <ChartKey {line}>{name} <b>{shortMs(shown[id])}</b></ChartKey>
    {/each}
  </p>
  <ChartFrame
    ticks={axisTicks(scale, (tick) => `${tick} ms`)}
    lines={LINES.map(({ id }) => pathOf(id))}
    columns={[selected + 0.5]}
    width={curve.length}
    height={1}
  >
    {#each LINES as { id }, line (id)}
      <span
        class="point"
        data-line={line}
        style:left={at(selected)}
        style:bottom="{scale.place(shown[id]) * 100}%"
      ></span>
    {/each}
  </ChartFrame>
  <p class="loads ui-small" aria-hidden="true">
    {#each curve as point, index (point.perSecond)}
      {#if point.perSecond % LABEL_EVERY === 0}<span style:left={at(index)}>
          {point.perSecond}
        </span>{/if}
    {/each}
  </p>
  <input
    id="{uid}-load"
    type="range"
    max={curve.length - 1}
    bind:value={selected}
    aria-valuetext="{shown.perSecond} requests per second"
    onkeydown={(event) => event.stopPropagation()}
    onchange={() => onchoose(shown.perSecond)}
  />
  <label for="{uid}-load">Load: <b>{shown.perSecond}</b> requests per second</label>
</div>

<style>
.curve {
  --chart-height: clamp(6.5rem, 22cqw, 13rem);
  --scale-width: 3.5rem;
  --line-0: var(--accent);
  --line-1: var(--c-durable);
  --line-width: 2.5px;
}

.names {
  margin-block-end: var(--space-3);
  font-size: var(--text-label);
}

.loads {
  position: relative;
  height: 1.25rem;
  margin-inline-start: var(--scale-width);
  font-family: var(--font-mono);
}

.loads span {
  position: absolute;
  top: 0.25rem;
  translate: -50%;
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

/* The thumb stands below the selected point of the curve. */
input {
  --step: calc((100% - var(--scale-width)) / var(--places));
  display: block;
  width: calc(var(--step) * (var(--places) - 1) + 16px);
  height: var(--target);
  margin: 0 0 0 calc(var(--scale-width) + var(--step) / 2 - 8px);
}

label {
  display: block;
  text-align: center;
}
</style>
