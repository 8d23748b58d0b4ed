<script lang="ts">
// Draws C's heartbeats traveling to A and B, and what each of them concludes.
import { lettersText } from '../../../kit/draw/nodes.ts';
import RaftServer from '../../../kit/draw/RaftServer.svelte';
import Scene from '../../../kit/worlds/raft/Scene.svelte';
import type { Labeler, Spots } from '../../../kit/worlds/raft/scene.ts';
import Monitor from './Monitor.svelte';
import type { MessagesState } from './projection.ts';
import { C, conditionOf, suspectsOf } from './story.ts';

let { state: now, nowTicks }: { state: MessagesState; nowTicks: number } = $props();

const SPOTS: Spots = { 1: [24, 74], 2: [76, 74], [C]: [50, 13] };
/** Where the links meet A and B, on their top edges. */
const PORTS: Spots = { ...SPOTS, 1: [24, 54], 2: [76, 54] };
const LINKS = [
  [1, C],
  [2, C],
] as const;
const labelOf: Labeler = ({ from }) => (from === C ? '' : undefined);
</script>

<div class="pulse">
  <Scene state={now.cluster} {nowTicks} spots={PORTS} links={LINKS} {labelOf}>
    <p class="ui-note">heartbeats</p>
    {#each now.cluster.nodes as node (node.id)}
      {#if node.id === C}
        {@const suspects = suspectsOf(now, C)}
        <RaftServer {node} spot={SPOTS[C]} --server-width="10em" --server-height="4.7em">
          <span>Actually <b>{conditionOf(node)}</b></span>
          {#if suspects.length > 0}suspects {lettersText(suspects)}{/if}
        </RaftServer>
      {:else}
        <RaftServer {node} spot={SPOTS[node.id]} --server-width="47%" --server-height="50%">
          <Monitor state={now} {nowTicks} by={node.id} />
        </RaftServer>
      {/if}
    {/each}
  </Scene>
</div>

<style>
.pulse {
  --scene-height: 20rem;
  --scene-height-wide: 22rem;

  max-width: 40rem;
  margin-inline: auto;
}

p {
  position: absolute;
  inset: 38% auto auto 50%;
  translate: -50%;
}
</style>
