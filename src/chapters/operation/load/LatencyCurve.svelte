<script lang="ts">
// A chart of latency against load, whose horizontal axis is a slider. Each point comes from a
// separate run at build time.
import { line } from 'd3';
import ChartFrame from '../../../kit/draw/ChartFrame.svelte';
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
const scale = $derived(scaleOf([500, ...curve.map(({ p99 }) => p99)]));
/** Follows the slider during a drag. The run is replaced only when the slider is released. */
let selected = $derived(curve.findIndex((point) => point.perSecond === perSecond));
const shown = $derived(curve[selected] as CurvePoint);
const uid = $props.id();
const at = (index: number) => `${((index + 0.5) / curve.length) * 100}%`;
const path = $derived(line()(curve.map(({ p99 }, i) => [i + 0.5, 1 - scale.place(p99)])) ?? '');
</script>

<div class="curve" data-part="curve" data-bare style:--places={curve.length}>
  <p class="name">p99 latency: <b>{shortMs(shown.p99)}</b></p>
  <ChartFrame
    ticks={axisTicks(scale, (tick) => `${tick} ms`)}
    lines={[path]}
    columns={[selected + 0.5]}
    width={curve.length}
    height={1}
  >
    <span class="point" style:left={at(selected)} style:bottom="{scale.place(shown.p99) * 100}%"
    ></span>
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
  --chart-height: calc(clamp(6.5rem, 26cqw, 13rem) + var(--stage-spare));
  --scale-width: 3.5rem;
  --line-0: var(--c-current);
  --line-width: 2.5px;
}

.name {
  margin-block-end: var(--space-3);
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
  border: 2.5px solid var(--c-current);
  border-radius: 50%;
  translate: -50% 50%;
}

/* The thumb is aligned with the selected point of the curve. */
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
