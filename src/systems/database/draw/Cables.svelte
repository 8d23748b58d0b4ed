<script lang="ts">
// The network links of the cluster map. The links between coordinators decide the majority, so they
// are drawn on top and labeled. The leader's other links are emphasized, because they carry the
// commits. Pressing a link cuts it; the machine menu does the same for the keyboard.

import { machineName } from '../../../kit/text/names.ts';
import type { NetworkView } from '../../raft/projection/network.ts';
import { curveOf, type Place, type Places, pathOf, pointOn, ROWS, transformOf } from './layout.ts';

interface Props {
  places: Places;
  leader: number | undefined;
  /** Returns the leader that a client uses, if several coordinators may act as the leader. */
  leaderOf?: ((client: number) => number | undefined) | undefined;
  severed: NetworkView['severed'];
  oncable?: ((between: readonly [number, number], isCut: boolean) => void) | undefined;
  nameOf?: (node: number) => string;
}
let { places, leader, leaderOf, severed, oncable, nameOf = machineName }: Props = $props();

/** A coordinator has a cable to every other machine. */
const isCoordinator = ({ tier }: Place): boolean => tier === 'coordinators';

const isSevered = (from: number, to: number): boolean =>
  severed.some((link) => link[0] === from && link[1] === to);

const cables = $derived(
  [...places]
    .flatMap(([a, from]) =>
      [...places].flatMap(([b, to]) => {
        if (!isCoordinator(from) || (isCoordinator(to) && b <= a)) return [];
        const [isOutCut, isInCut] = [isSevered(a, b), isSevered(b, a)];
        const isCut = isOutCut || isInCut;
        const direction = (isOutCut ? [a, b] : [b, a]).map(nameOf).join(' to ');
        const curve = curveOf(from, to);
        return {
          between: [a, b] as const,
          path: pathOf(curve),
          middle: transformOf(pointOn(curve, 0.5)),
          title: `${isCut ? 'Reconnect' : 'Cut'} the cable from ${nameOf(a)} to ${nameOf(b)}`,
          isCut,
          oneWay: isOutCut === isInCut ? '' : direction,
          isBusy:
            leaderOf && to.tier === 'clients' ? a === leaderOf(b) : a === leader || b === leader,
          isPeer: isCoordinator(to),
          isStraight: curve[0].y === curve[1].y,
        };
      }),
    )
    .sort((a, b) => Number(a.isPeer) - Number(b.isPeer)),
);
</script>

<svg viewBox="0 0 100 {ROWS.storage.top}" preserveAspectRatio="none" aria-hidden="true">
  {#each cables as { between, path, title, isCut, isBusy, isPeer } (between.join())}
    <g class={{ busy: isBusy, peer: isPeer, cut: isCut }}>
      {#if isPeer}<path class="casing" d={path} />{/if}
      <path class="wire" d={path} />
      {#if oncable && (isBusy || isCut || isPeer)}
        <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (the machine menu has the same actions) -->
        <path
          class="grip"
          d={path}
          data-cable={isPeer ? undefined : between.join('-')}
          onclick={() => oncable(between, !isCut)}
        >
          <title>{title}</title>
        </path>
      {/if}
    </g>
  {/each}
</svg>
{#each cables as { between, middle, title, isCut, oneWay, isPeer, isStraight } (between.join())}
  {#if oncable && isPeer}
    <span
      class={['handle', { raised: isStraight && !isCut }]}
      data-cable={between.join('-')}
      style:transform={middle}
      aria-hidden="true"
      {title}
      onclick={() => oncable(between, !isCut)}
    ></span>
  {/if}
  {#if isCut}
    <span class="label break" style:transform={middle} aria-hidden="true">
      ×{oneWay && ` ${oneWay}`}
    </span>
  {:else if oncable && isPeer}
    <span class="label" style:transform={middle} aria-hidden="true">
      {between.map(nameOf).join('–')}
    </span>
  {/if}
{/each}

<style>
svg {
  position: absolute;
  top: 0;
  left: 0;
  width: 100%;
  height: var(--storage-top);
  overflow: visible;
}

path {
  fill: none;
  pointer-events: none;
}

.wire {
  stroke: var(--line);
  stroke-width: 1;
}

.busy .wire {
  stroke: var(--line-strong);
  stroke-width: 2;
}

.peer .wire {
  stroke: var(--ink);
  stroke-width: 1.5;
}

.peer.busy .wire {
  stroke-width: 3.5;
}

g.cut path.wire {
  stroke: var(--wrong);
  stroke-width: 2;
  stroke-dasharray: 3 5;
}

/* Separates a cable from the cables that it crosses. */
.casing {
  stroke: var(--surface);
  stroke-width: 7;
}

.grip {
  stroke-width: 26;
  cursor: pointer;
  pointer-events: stroke;
}

.handle,
.label {
  position: absolute;
  z-index: 4; /* above the coins */
  top: 0;
  left: 0;
}

/* A straight cable is too short for a label and a coin. Its handle covers the cable and the label. */
.raised {
  top: -0.85rem;
}

.raised + .label {
  top: -1.55rem;
}

.handle {
  width: var(--target);
  height: var(--target);
  cursor: pointer;
}

.label {
  padding-inline: 4px;
  background: var(--surface);
  border: 1px solid var(--ink);
  border-radius: 1rem;
  font-size: var(--text-min);
  font-weight: 700;
  line-height: 1.4;
  white-space: nowrap;
  pointer-events: none;
}

.break {
  padding-inline: 5px;
  background: var(--wrong);
  border-color: var(--wrong);
  font-size: var(--text-label);
  line-height: 1.2;
  color: var(--on-solid);
}

@media (hover: hover) {
  svg g:hover path.wire {
    stroke: var(--c-current);
    stroke-width: 4;
  }

  .handle:hover + .label {
    outline: 2px solid var(--c-current);
  }
}
</style>
