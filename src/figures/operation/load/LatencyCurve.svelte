<script lang="ts">
// Latency over load, each point measured in a run of its own when the page was built.
import { scaleOf } from '../../../sweep/scale.ts';
import type { CurvePoint } from './facts.ts';
import { shortMs } from './scenario.ts';

let { curve, perSecond }: { curve: readonly CurvePoint[]; perSecond: number } = $props();

const LINES = [
  { id: 'p99', name: '99 of 100 within' },
  { id: 'p50', name: 'half within' },
] as const;
const scale = $derived(scaleOf([500, ...curve.map(({ p99 }) => p99)]));
const selected = $derived(curve.findIndex((point) => point.perSecond === perSecond));
const at = (index: number) => `${((index + 0.5) / curve.length) * 100}%`;
const pathOf = (id: 'p50' | 'p99') =>
  curve
    .map((point, i) => `${i === 0 ? 'M' : 'L'}${i + 0.5} ${1 - scale.place(point[id])}`)
    .join('');
</script>

<p class="names">
  {#each LINES as { id, name } (id)}
    <span data-line={id}>{name} <b>{shortMs(curve[selected]?.[id] ?? 0)}</b></span>
  {/each}
</p>
<div class="plot" aria-hidden="true">
  <div class="scale">
    {#each scale.ticks as tick (tick)}
      <span style:bottom="{scale.place(tick) * 100}%">{tick} ms</span>
    {/each}
  </div>
  <div class="field">
    <svg viewBox="0 0 {curve.length} 1" preserveAspectRatio="none">
      {#each scale.ticks as tick (tick)}
        <path class="grid" d="M0 {1 - scale.place(tick)}H{curve.length}" />
      {/each}
      {#each LINES as { id } (id)}<path class="line" data-line={id} d={pathOf(id)} />{/each}
    </svg>
    <span class="now" style:left={at(selected)}></span>
    {#each LINES as { id } (id)}
      <span
        class="point"
        data-line={id}
        style:left={at(selected)}
        style:bottom="{scale.place(curve[selected]?.[id] ?? 0) * 100}%"
      ></span>
    {/each}
  </div>
</div>

<style>
  p {
    margin: 0;
  }

  .names {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-6);
  }

  .names span::before {
    display: inline-block;
    width: 1.4rem;
    margin-inline-end: 0.4em;
    vertical-align: middle;
    content: '';
    border-top: 2.5px solid var(--tone);
  }

  .names [data-line='p50']::before {
    border-top-style: dashed;
  }

  b {
    display: inline-block;
    min-width: 4.2em;
    font-family: var(--font-mono);
  }

  [data-line] {
    --tone: var(--accent);
  }

  [data-line='p50'] {
    --tone: var(--c-durable);
  }

  .plot {
    display: grid;
    grid-template-columns: var(--scale-width) minmax(0, 1fr);
    margin-block-start: var(--space-3);
  }

  .scale,
  .field {
    position: relative;
    height: 13rem;
  }

  .scale span {
    position: absolute;
    right: 0.4rem;
    font-family: var(--font-mono);
    font-size: var(--text-min);
    color: var(--ink-soft);
    white-space: nowrap;
    translate: 0 50%;
  }

  svg {
    display: block;
    width: 100%;
    height: 100%;
    overflow: visible;
  }

  path {
    fill: none;
    vector-effect: non-scaling-stroke;
  }

  .grid {
    stroke: var(--line);
    stroke-width: 1px;
  }

  .line {
    stroke: var(--tone);
    stroke-width: 2.5px;
  }

  .line[data-line='p50'] {
    stroke-dasharray: 7 4;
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

    .scale,
    .field {
      height: 8rem;
    }
  }
</style>
