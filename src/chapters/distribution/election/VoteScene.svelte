<script lang="ts">
// Draws an election: five servers with their timers, the votes in flight, and the candidate's count.
import { letterOf } from '../../../kit/draw/nodes.ts';
import RaftCluster from '../../../kit/draw/RaftCluster.svelte';
import { majority } from '../../../kit/engine.ts';
import { type ClusterState, leadersOf } from '../../../kit/worlds/projections/cluster.ts';
import type { NodeView } from '../../../kit/worlds/projections/cluster-node.ts';
import { voteLabel } from '../../../kit/worlds/raft/scene.ts';
import { candidatesOf } from '../../../kit/worlds/raft/situation.ts';
import Tally from '../../../kit/worlds/raft/Tally.svelte';
import { type Labeler, labeledView } from '../../../kit/worlds/raft/view.ts';
import { votersOf } from './story.ts';

let { state: now, nowTicks }: { state: ClusterState; nowTicks: number } = $props();

const labelOf: Labeler = (message) => voteLabel(message) ?? (message.isReply ? undefined : '');

const favorite = $derived(
  leadersOf(now)[0] ?? candidatesOf(now).toSorted((a, b) => b.votes - a.votes)[0],
);

function statusOf({ machine, role, vote, leader }: NodeView): string {
  if (machine === 'down' || machine === 'off') return machine;
  return role === 'follower' && vote && !leader ? `voted for ${letterOf(vote)}` : role;
}
</script>

<Tally
  label={favorite
    ? `Term ${favorite.term}: votes for ${letterOf(favorite.id)}`
    : 'No candidate yet'}
  counted={favorite ? votersOf(now, favorite) : []}
  needed={majority(now.nodes.length)}
/>
<div class="ring ui-narrow">
  <RaftCluster view={labeledView(now, labelOf)} {nowTicks}>
    {#snippet inside({ id })}{statusOf(now.nodes[id - 1] as NodeView)}{/snippet}
    {#if now.nodes[0]?.timer}<p class="hint">election timer →</p>{/if}
  </RaftCluster>
</div>

<style>
.ring {
  --link: var(--line);
  --server-height: 4.2em;
  --scene-height-wide: clamp(16rem, var(--stage-room, 100rem) - 2.75rem, 21rem);

  max-width: 34rem;
}

.hint {
  inset: 17% calc(50% + 3.3em) auto auto;
  translate: 0 -50%;
  color: var(--ink-soft);
}
</style>
