<script lang="ts">
// Draws a membership change: an outline around the old voters and another around the new voters,
// with the leader's progress toward a majority of each.
import { isLearner } from '../../../kit/draw/nodes.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions, { type Button } from '../../../kit/ui/Actions.svelte';
import { leadersOf } from '../../../kit/worlds/projections/cluster.ts';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import Scene from '../../../kit/worlds/raft/Scene.svelte';
import SceneServer from '../../../kit/worlds/raft/SceneServer.svelte';
import type { Spots } from '../../../kit/worlds/raft/scene.ts';
import Tally from '../../../kit/worlds/raft/Tally.svelte';
import type { ClusterScenario } from '../../../kit/worlds/raft/world.ts';
import { configure } from './scenario.ts';
import { changeOf, labelOf } from './story.ts';

let { player }: { player: PlayerOf<ClusterScenario> } = $props();

/** The spots form a convex polygon in ID order, so an outline encloses only its own servers. */
const SPOTS: Spots = { 1: [40, 22], 2: [14, 50], 3: [40, 80], 4: [86, 72], 5: [86, 28] };
/** Stops before A and B time out, while the change is still blocked. */
const CUT_TICKS = 100_000;

const now = $derived(player.state);
const { old, next, isCommitted } = $derived(changeOf(now));
const leader = $derived(leadersOf(now)[0]?.id);
const members = $derived([...new Set([...next.voters, ...(old?.voters ?? [])])]);
const links = $derived(
  leader ? members.filter((id) => id !== leader).map((id) => [leader, id] as const) : [],
);
const nextName = $derived(isCommitted && !old ? 'Voters' : 'New voters');
/** The larger set is drawn first and wider, so that it surrounds the smaller one. */
const outlines = $derived(
  [{ set: 'new', ...next }, ...(old ? [{ set: 'old', ...old }] : [])]
    .filter(({ voters }) => voters.length > 0)
    .sort((a, b) => b.voters.length - a.voters.length)
    .map(({ set, voters }, depth) => ({
      set,
      path: `M${voters
        .toSorted()
        .map((id) => SPOTS[id] ?? [50, 50])
        .join('L')}Z`,
      widthPx: 84 - 20 * depth,
      isOuter: depth === 0 && voters.length > 3,
    })),
);

const isGrown = $derived(next.voters.includes(4) && next.voters.includes(5));
const buttons: Button<ClusterAction>[] = $derived([
  now.network.severed.length > 0
    ? { label: 'Heal the network', action: { do: 'heal', forTicks: 700_000 } }
    : {
        label: 'Cut off A and B',
        action: {
          do: 'partition',
          groups: [
            [1, 2],
            [3, 4, 5],
          ],
          forTicks: CUT_TICKS,
        },
        kind: 'fault',
      },
  {
    label: isGrown ? 'Remove D and E' : 'Add D and E',
    action: configure({ voters: isGrown ? [1, 2, 3] : [1, 2, 3, 4, 5] }),
    unavailable:
      isCommitted && !old ? undefined : 'A change needs a leader and no change in progress.',
  },
]);
</script>

<div class="quorums">
  <div class="tallies">
    {#if old}
      <div data-set="old">
        <Tally label="Old voters" counted={old.counted} needed={old.needed} />
      </div>
    {/if}
    <div data-set="new"><Tally label={nextName} counted={next.counted} needed={next.needed} /></div>
  </div>
  <Scene state={now} nowTicks={player.nowTicks} spots={SPOTS} {links} {labelOf}>
    {#snippet ground()}
      {#each outlines as { set, path, widthPx } (set)}
        <g data-set={set}>
          <path class="edge" d={path} stroke-width={widthPx} />
          <path class="inside" d={path} stroke-width={widthPx - 5} />
        </g>
      {/each}
    {/snippet}
    {#each outlines as { set, isOuter } (set)}
      <b class="name" class:outer={isOuter} data-set={set}>
        {set === 'old' ? 'old voters' : nextName.toLowerCase()}
      </b>
    {/each}
    {#each now.nodes as node (node.id)}
      <SceneServer {node} spot={SPOTS[node.id]}>
        {#if !members.includes(node.id)}{isLearner(node) ? 'learner' : 'not a voter'}{/if}
      </SceneServer>
    {/each}
  </Scene>
</div>
<Actions {player} {buttons} />

<style>
.quorums {
  --scene-height: 15rem;

  max-width: 36rem;
  margin-inline: auto;
}

[data-set='old'] {
  --tally: var(--r-candidate);
}

[data-set='new'] {
  --tally: var(--s-committed);
}

.tallies {
  display: grid;
  grid-template-rows: 1fr 1fr;
  gap: 2px;
}

.edge,
.inside {
  stroke-linecap: round;
  stroke-linejoin: round;
  vector-effect: non-scaling-stroke;
}

.edge {
  fill: none;
  stroke: var(--tally);
}

.inside {
  fill: color-mix(in srgb, var(--tally) 10%, var(--surface));
  stroke: color-mix(in srgb, var(--tally) 10%, var(--surface));
}

.name {
  position: absolute;
  inset: 42% auto auto 35%;
  padding-inline: 0.4em;
  translate: -50% -50%;
  background: var(--tally);
  border-radius: var(--radius);
  color: var(--on-solid);
  white-space: nowrap;
}

.outer {
  inset: 22% auto auto 65%;
}
</style>
