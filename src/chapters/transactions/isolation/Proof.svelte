<script lang="ts">
// The serializability checker's verdict, and the dependency cycle that proves an anomaly.

import Stamp from '../../../kit/draw/Stamp.svelte';
import { layOutCycle } from './cycle.ts';
import { exampleOf } from './examples.ts';
import type { IsolationState } from './projection.ts';

let { state }: { state: IsolationState } = $props();

const { verdict, plan } = $derived(state);
const isWrong = $derived(verdict?.verdict === 'not serializable');
const layout = $derived(layOutCycle(isWrong ? (verdict?.anomaly?.cycle ?? []) : []));
/** Long labels for the dependency types. A cycle of three has room only for the abbreviations. */
const WORDS: Readonly<Record<string, string>> = {
  rw: 'rw: read, then replaced',
  wr: 'wr: written, then read',
  ww: 'ww: overwritten',
};
const wordsOf = (kind: string) => (layout.nodes.length < 3 && WORDS[kind]) || kind;
const word = $derived(
  isWrong
    ? (verdict?.anomaly?.name ?? 'not serializable')
    : verdict
      ? 'serializable'
      : 'not checked yet',
);
const uid = $props.id();
</script>

<div class="proof" class:triangle={exampleOf(plan.story).clients.length > 2}>
  <Stamp verdict={isWrong ? 'wrong' : verdict ? 'right' : 'open'} {word} />
  {#if layout.arrows.length > 0}
    <svg
      viewBox="0 0 {layout.width} {layout.height}"
      role="img"
      aria-label={layout.arrows
        .map(({ from, to, kind }) => `${from} before ${to} (${kind})`)
        .join(', ')}
    >
      <defs>
        <marker
          id="{uid}-tip"
          viewBox="0 0 8 8"
          refX="7"
          refY="4"
          markerWidth="8"
          markerHeight="8"
          orient="auto"
        >
          <path d="M0 0L8 4L0 8Z" fill="var(--c-corrupt)" />
        </marker>
      </defs>
      {#each layout.arrows as { path, kind, labelX, labelY } (path)}
        <path class="arrow" d={path} marker-end="url(#{uid}-tip)" />
        <text x={labelX} y={labelY + 4} text-anchor="middle">{wordsOf(kind)}</text>
      {/each}
      {#each layout.nodes as { name, x, y } (name)}
        <rect class="shape" x={x - 22} y={y - 14} width="44" height="28" />
        <text {x} y={y + 4} text-anchor="middle">{name}</text>
      {/each}
    </svg>
  {/if}
</div>

<style>
/* Reserves the height of the cycle. */
.proof {
  min-height: 10rem;
}

.triangle {
  min-height: 15.5rem;
}

svg {
  width: 15rem;
}

.arrow {
  fill: none;
  stroke: var(--c-corrupt);
  stroke-width: 1.5;
}
</style>
