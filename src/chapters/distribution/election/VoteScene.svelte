<script lang="ts">
// Draws an election: five servers with their timers, the votes in flight, and the candidate's count.

import { letterOf } from '../../../kit/draw/nodes.ts';
import { majority } from '../../../kit/engine.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions, { type Button } from '../../../kit/ui/Actions.svelte';
import { leadersOf } from '../../../kit/worlds/projections/cluster.ts';
import type { NodeView } from '../../../kit/worlds/projections/cluster-node.ts';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import Scene from '../../../kit/worlds/raft/Scene.svelte';
import SceneServer from '../../../kit/worlds/raft/SceneServer.svelte';
import { pairsOf, type Spots } from '../../../kit/worlds/raft/scene.ts';
import Tally from '../../../kit/worlds/raft/Tally.svelte';
import type { ClusterScenario } from '../../../kit/worlds/raft/world.ts';
import { candidatesOf, labelOf, votersOf } from './story.ts';

let { player }: { player: PlayerOf<ClusterScenario> } = $props();

const SPOTS: Spots = { 1: [50, 15], 2: [88, 40], 3: [74, 81], 4: [26, 81], 5: [12, 40] };
const SIDES = ['right', 'above', 'below', 'below', 'above'] as const;
const LINKS = pairsOf([1, 2, 3, 4, 5]);
/** Enough for a timeout and an election, even after one split vote. */
const FOR_TICKS = 600_000;

const now = $derived(player.state);
const leader = $derived(leadersOf(now)[0]);
const runner = $derived(leader ?? candidatesOf(now).toSorted((a, b) => b.votes - a.votes)[0]);
const down = $derived(now.nodes.find(({ machine }) => machine === 'down'));
const buttons: Button<ClusterAction>[] = $derived([
  {
    label: 'Crash the leader',
    action: { do: 'crash', node: leader?.id ?? 0, forTicks: FOR_TICKS },
    kind: 'fault',
    unavailable: leader ? undefined : 'There is currently no leader.',
  },
  {
    label: down ? `Restart ${letterOf(down.id)}` : 'Restart',
    action: { do: 'restart', node: down?.id ?? 0, forTicks: FOR_TICKS },
    unavailable: down ? undefined : 'All servers are up.',
  },
]);

function timerLeft({ timer }: NodeView): number | undefined {
  if (!timer) return undefined;
  const left = (timer.endsAtTicks - player.nowTicks) / (timer.endsAtTicks - timer.setAtTicks || 1);
  return Math.min(1, Math.max(0, left));
}

function statusOf({ machine, role, vote, leader: followed }: NodeView): string {
  if (machine !== 'up') return machine;
  return role === 'follower' && vote && !followed ? `voted for ${letterOf(vote)}` : role;
}
</script>

<Tally
  label={runner ? `Term ${runner.term}: votes for ${letterOf(runner.id)}` : 'No candidate yet'}
  counted={runner ? votersOf(now, runner) : []}
  needed={majority(now.nodes.length)}
/>
<div class="ring">
  <Scene state={now} nowTicks={player.nowTicks} spots={SPOTS} links={LINKS} {labelOf}>
    {#each now.nodes as node, at (node.id)}
      <SceneServer
        {node}
        spot={SPOTS[node.id]}
        side={SIDES[at] ?? 'below'}
        timerLeft={timerLeft(node)}
      >
        <span
          class:strong={node.role !== 'follower'}
          class:crowned={node.role === 'leader' && SIDES[at] === 'above'}
        >
          {statusOf(node)}
        </span>
      </SceneServer>
    {/each}
    {#if now.nodes[0]?.timer}<p class="hint">election timer</p>{/if}
  </Scene>
</div>
<Actions {player} {buttons} />

<style>
.ring {
  --link: var(--line);
  --label-gap: 11px;
  --scene-height: 18.5rem;

  max-width: 30rem;
  margin-inline: auto;
}

.strong {
  font-weight: 700;
}

.crowned {
  display: block;
  padding-block-end: 4px;
}

.hint {
  position: absolute;
  inset: 15% calc(50% + 30px) auto auto;
  display: flex;
  gap: 4px;
  align-items: center;
  margin: 0;
  translate: 0 -50%;
  color: var(--ink-soft);
}

.hint::after {
  width: 14px;
  border-block-start: 1px solid;
  content: '';
}
</style>
