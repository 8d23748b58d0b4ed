<script lang="ts">
// The network links of the cluster map. The leader's links are emphasized, because they carry the
// commits. Pressing one cuts it; the machine menu does the same for the keyboard.
import type { NetworkView } from '../../worlds/projections/cluster-network.ts';
import { curveOf, type Place, type Places, pathOf, pointOn, ROWS, transformOf } from './layout.ts';
import { machineName } from './names.ts';

interface Props {
  places: Places;
  leader: number | undefined;
  severed: NetworkView['severed'];
  oncable?: ((between: readonly [number, number], isCut: boolean) => void) | undefined;
  /** Selects the machines that have a cable to every other machine. The default is coordinators. */
  isHub?: (place: Place) => boolean;
  nameOf?: (node: number) => string;
}
let {
  places,
  leader,
  severed,
  oncable,
  isHub = ({ tier }) => tier === 'coordinators',
  nameOf = machineName,
}: Props = $props();

const isSevered = (from: number, to: number): boolean =>
  severed.some((link) => link[0] === from && link[1] === to);

const cables = $derived(
  [...places].flatMap(([a, from]) =>
    [...places].flatMap(([b, to]) => {
      if (!isHub(from) || (isHub(to) && b <= a)) return [];
      const [isOutCut, isInCut] = [isSevered(a, b), isSevered(b, a)];
      const direction = (isOutCut ? [a, b] : [b, a]).map(nameOf).join(' to ');
      const curve = curveOf(from, to);
      const cable = {
        between: [a, b] as const,
        path: pathOf(curve),
        middle: transformOf(pointOn(curve, 0.5)),
        isCut: isOutCut || isInCut,
        oneWay: isOutCut === isInCut ? '' : direction,
        isBusy: a === leader || b === leader,
      };
      return [cable];
    }),
  ),
);
</script>

<svg viewBox="0 0 100 {ROWS.storage.top}" preserveAspectRatio="none" aria-hidden="true">
  {#each cables as { between, path, isCut, isBusy } (between.join())}
    <g class:busy={isBusy} class:cut={isCut}>
      <path d={path} />
      {#if oncable && (isBusy || isCut)}
        <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (the machine menu has the same actions) -->
        <path
          class="grip"
          d={path}
          data-cable={between.join('-')}
          onclick={() => oncable(between, !isCut)}
        >
          <title>
            {isCut ? 'Reconnect' : 'Cut'} the cable from {between.map(nameOf).join(' to ')}
          </title>
        </path>
      {/if}
    </g>
  {/each}
</svg>
{#each cables.filter(({ isCut }) => isCut) as { between, middle, oneWay } (between.join())}
  <span class="break" style:transform={middle} aria-hidden="true">×{oneWay && ` ${oneWay}`}</span>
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
  stroke: var(--line);
  stroke-width: 1;
  stroke-opacity: 0.7;
  vector-effect: non-scaling-stroke;
  pointer-events: none;
}

.busy path {
  stroke: var(--line-strong);
  stroke-width: 2.5;
  stroke-opacity: 1;
}

.cut path {
  stroke: var(--wrong);
  stroke-width: 1.5;
  stroke-dasharray: 3 5;
  stroke-opacity: 1;
}

g path.grip {
  stroke: transparent;
  stroke-width: 26;
  stroke-dasharray: none;
  cursor: pointer;
  pointer-events: stroke;
}

@media (hover: hover) {
  g:hover path:not(.grip) {
    stroke: var(--c-current);
    stroke-width: 4;
  }
}

.break {
  position: absolute;
  top: 0;
  left: 0;
  z-index: 2;
  padding-inline: 5px;
  background: var(--wrong);
  border-radius: 1rem;
  font-size: var(--text-label);
  font-weight: 700;
  line-height: 1.3;
  white-space: nowrap;
  color: var(--on-solid);
  pointer-events: none;
}
</style>
