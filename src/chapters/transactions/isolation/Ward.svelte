<script lang="ts">
// Draws the committed state of the write skew example: each doctor is either in the hospital or at
// home. A dashed outline marks a departure that has been written but not yet committed.
import { doctorsOf } from './doctors.ts';
import type { IsolationState } from './projection.ts';

let { state }: { state: IsolationState } = $props();

/** Horizontal positions in the drawing. */
const HOSPITAL_X = 56;
const HOME_X = 236;
const SPACING = 48;

const doctors = $derived(doctorsOf(state));
const description = $derived(
  doctors.map(({ name, isHome }) => `${name} is ${isHome ? 'at home' : 'on call'}`).join(', '),
);
</script>

{#snippet person()}
  <circle cy="42" r="7" />
  <path d="M-12 68v-6a10 10 0 0 1 10-10h4a10 10 0 0 1 10 10v6z" />
{/snippet}

<div class="ward" role="img" aria-label={description}>
  <svg viewBox="0 0 340 90" aria-hidden="true">
    <path class="building" d="M10 89V3h140v86M10 27h140" />
    <path class="cross" d="M38 15h14M45 8v14" />
    <path class="building" d="M200 89V27M320 89V27M188 32l72-29l72 29" />
    <path class="building" d="M0 89h340" />
    {#each doctors as { name, isHome, isLeaving }, i (name)}
      <g
        class="pending"
        data-moves
        style:transform="translateX({HOME_X + i * SPACING}px)"
        style:opacity={isLeaving ? 1 : 0}
      >
        {@render person()}
      </g>
      <g
        class="doctor"
        data-moves
        data-home={isHome}
        data-node={i + 1}
        style:transform="translateX({(isHome ? HOME_X : HOSPITAL_X) + i * SPACING}px)"
      >
        {@render person()}
        <text y="84">{name}</text>
      </g>
    {/each}
    <text x="88" y="20">On call</text>
    <text x="260" y="29">Home</text>
    {#if doctors.every(({ isHome }) => isHome)}<text class="empty" x="80" y="63">
        No doctor!
      </text>{/if}
  </svg>
</div>

<style>
.ward {
  margin-block: var(--space-1);
}

.ward svg text {
  font-size: 16px;
  font-weight: 600;
  text-anchor: middle;
}

.ward svg .empty {
  font-size: 18px;
  fill: var(--c-corrupt);
}

.building,
.pending {
  fill: none;
  stroke: var(--ink-soft);
  stroke-width: var(--stroke);
}

.pending {
  stroke-dasharray: 3 2;
}

.cross {
  stroke: var(--ink);
  stroke-width: 4.5;
}

.doctor {
  fill: var(--tone);
}
</style>
