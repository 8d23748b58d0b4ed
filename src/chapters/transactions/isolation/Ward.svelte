<script lang="ts">
// Draws the committed state of the write skew example: each doctor is either in the hospital or at
// home. A dashed outline marks a departure that has been written but not yet committed.
import Person from './Person.svelte';
import { doctorsOf, type IsolationState } from './projection.ts';

interface Props {
  state: IsolationState;
  /** The state from which the doctors walk, and the part of the way that they have covered. */
  before?: IsolationState;
  progress?: number;
}
let { state, before = state, progress = 1 }: Props = $props();

const doctors = $derived(doctorsOf(before));
const walked = (from: boolean, to: boolean) => +from + progress * (+to - +from);
const description = $derived(
  doctors.map(({ name, isHome }) => `${name} is ${isHome ? 'at home' : 'on call'}`).join(', '),
);
</script>

<div class="ward" role="img" aria-label={description}>
  <svg data-part="ward" viewBox="0 0 160 90" aria-hidden="true">
    <path class="building" d="M10 89V3h140v86zM10 27h140" />
    <path class="cross" d="M38 15h14M45 8v14" />
    <text x="88" y="20">On call</text>
    {#each doctorsOf(state) as end, i (end.name)}
      {const home = $derived(walked(doctors[i]!.isHome, end.isHome))}
      {const written = $derived(walked(doctors[i]!.isLeaving, end.isLeaving))}
      <g transform="translate({42 + 76 * i})" style:--side={2 * i - 1}>
        <g class="placed" style:--part={1}>
          <path class="building" d="M-32 27v62h64V27M-37 31l37-28l37 28" />
          <text class="home" y="31">Home</text>
        </g>
        {#if written > 0 && home === 0}
          <g class="placed pending" style:--part={written}>
            <Person />
            {#if written === 1}<text y="84">leaving</text>{/if}
          </g>
        {/if}
        <g class="placed doctor" data-node={i + 1} style:--part={home}>
          <Person />
          <text y="84">{end.name}</text>
        </g>
      </g>
    {/each}
    {#if doctors.every(({ isHome }) => isHome)}<text class="empty" x="80" y="63">
        No doctor!
      </text>{/if}
  </svg>
</div>

<style>
/* The view box holds the hospital. The homes are beside it, or under it in a wide figure. */
.ward svg {
  width: min(50%, 11rem);
  margin: var(--space-1) auto;
  overflow: visible;
}

/* `--part` is the part of the way from the hospital to the home. */
.placed {
  transform: translateX(calc(var(--part) * var(--side) * 78px));
}

@container figure (width >= 40rem) {
  .ward svg {
    width: 13rem;
    margin-block-end: 9rem;
  }

  .placed {
    transform: translateY(calc(var(--part) * 92px));
  }

  .home {
    translate: 0 74px;
  }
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

.ward svg .pending text {
  font-size: 14px;
  font-weight: 400;
  fill: var(--ink-soft);
  stroke: none;
}

.cross {
  stroke: var(--ink);
  stroke-width: 4.5;
}

.doctor {
  fill: var(--tone);
}
</style>
