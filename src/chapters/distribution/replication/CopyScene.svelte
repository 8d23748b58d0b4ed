<script lang="ts">
// Draws one write: the waiting client, the leader and its followers, and each server's copy.
import RaftClient from '../../../kit/draw/RaftClient.svelte';
import RaftServer from '../../../kit/draw/RaftServer.svelte';
import { FIRST_CLIENT, majority } from '../../../kit/engine.ts';
import { type ClusterState, leadersOf } from '../../../kit/worlds/projections/cluster.ts';
import Scene from '../../../kit/worlds/raft/Scene.svelte';
import type { Spot, Spots } from '../../../kit/worlds/raft/scene.ts';
import Tally from '../../../kit/worlds/raft/Tally.svelte';
import { copyOn, labelOf, latestWrite } from './story.ts';

let { state: now, nowTicks }: { state: ClusterState; nowTicks: number } = $props();

const WHERE = { none: 'no copy', volatile: 'in memory', durable: 'on disk' } as const;
const CLIENT_SPOT: Spot = [12, 22];

const write = $derived(latestWrite(now));
/** The server drawn on top: the leader, or the last server that led. */
const head = $derived(
  leadersOf(now)[0]?.id ?? now.terms.findLast(({ leader }) => leader)?.leader ?? 3,
);
const followers = $derived([1, 2, 3, 4, 5].filter((id) => id !== head));
const spots: Spots = $derived({
  [FIRST_CLIENT]: CLIENT_SPOT,
  [head]: [63, 22],
  ...Object.fromEntries(followers.map((id, at) => [id, [12 + 25.3 * at, 84]])),
});
const links = $derived([FIRST_CLIENT, ...followers].map((id) => [head, id] as const));
</script>

<Tally
  label="Confirmed copies"
  counted={write?.confirmed ?? []}
  needed={majority(now.nodes.length)}
/>
<div class="copies">
  <Scene state={now} {nowTicks} {spots} {links} {labelOf}>
    <RaftClient id={FIRST_CLIENT} operations={now.operations} spot={CLIENT_SPOT} />
    {#each now.nodes as node (node.id)}
      {@const copy = copyOn(node, write?.entry)}
      <RaftServer {node} spot={spots[node.id]}>
        <span class="ui-cell" class:shape={copy !== 'none'} data-concept={copy}>
          {copy === 'none' ? '' : write?.text}
        </span>
        {WHERE[copy]}
      </RaftServer>
    {/each}
  </Scene>
</div>

<style>
.copies {
  --scene-height: 17.5rem;
  --server-height: 5.8em;

  max-width: 44rem;
  margin-inline: auto;
}

.ui-cell {
  width: 4.4em;
  margin-inline: auto;
  font-size: inherit;
}
</style>
