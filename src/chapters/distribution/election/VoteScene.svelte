<script lang="ts">
// Draws an election: five servers with their timers, the votes in flight, and the candidate's count.
import { letterOf } from '../../../kit/draw/nodes.ts';
import RaftServer from '../../../kit/draw/RaftServer.svelte';
import { majority } from '../../../kit/engine.ts';
import { type ClusterState, leadersOf } from '../../../kit/worlds/projections/cluster.ts';
import type { NodeView } from '../../../kit/worlds/projections/cluster-node.ts';
import Scene from '../../../kit/worlds/raft/Scene.svelte';
import { type Labeler, pairsOf, type Spots, voteLabel } from '../../../kit/worlds/raft/scene.ts';
import { candidatesOf } from '../../../kit/worlds/raft/situation.ts';
import Tally from '../../../kit/worlds/raft/Tally.svelte';
import { votersOf } from './story.ts';

let { state: now, nowTicks }: { state: ClusterState; nowTicks: number } = $props();

const SPOTS: Spots = { 1: [50, 17], 2: [87, 46], 3: [74, 88], 4: [26, 88], 5: [13, 46] };
const LINKS = pairsOf([1, 2, 3, 4, 5]);
const labelOf: Labeler = (message) => voteLabel(message) ?? (message.isReply ? undefined : '');

const runner = $derived(
  leadersOf(now)[0] ?? candidatesOf(now).toSorted((a, b) => b.votes - a.votes)[0],
);

function statusOf({ machine, role, vote, leader }: NodeView): string {
  if (machine === 'down' || machine === 'off') return machine;
  return role === 'follower' && vote && !leader ? `voted for ${letterOf(vote)}` : role;
}
</script>

<Tally
  label={runner ? `Term ${runner.term}: votes for ${letterOf(runner.id)}` : 'No candidate yet'}
  counted={runner ? votersOf(now, runner) : []}
  needed={majority(now.nodes.length)}
/>
<div class="ring">
  <Scene state={now} {nowTicks} spots={SPOTS} links={LINKS} {labelOf} labelMargin={0.36}>
    {#each now.nodes as node (node.id)}
      <RaftServer {node} spot={SPOTS[node.id]} {nowTicks}>{statusOf(node)}</RaftServer>
    {/each}
    {#if now.nodes[0]?.timer}<p class="hint">election timer →</p>{/if}
  </Scene>
</div>

<style>
.ring {
  --link: var(--line);
  --server-width: 5.9em;

  max-width: 34rem;
  margin-inline: auto;
}

/* On a phone, a label is wider than the gap between two servers. */
.ring :global(.packet:not(.dot)) {
  z-index: 2;
}

.hint {
  position: absolute;
  inset: 17% calc(50% + 3.3em) auto auto;
  translate: 0 -50%;
  color: var(--ink-soft);
}
</style>
