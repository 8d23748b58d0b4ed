<script lang="ts">
// Draws C's heartbeats traveling to A and B, and what each of them concludes.
import { lettersText } from '../../../kit/draw/nodes.ts';
import RaftCluster from '../../../kit/draw/RaftCluster.svelte';
import type { RaftLayout } from '../../../kit/draw/raft-layout.ts';
import { type Labeler, labeledView } from '../../../kit/worlds/raft/view.ts';
import Monitor from './Monitor.svelte';
import type { MessagesState } from './projection.ts';
import { C, conditionOf, suspectsOf } from './story.ts';

let { state: now, nowTicks }: { state: MessagesState; nowTicks: number } = $props();

const LAYOUT: RaftLayout = {
  spots: { 1: [24, 74], 2: [76, 74], [C]: [50, 13] },
  ports: { 1: [24, 54], 2: [76, 54] },
  sizes: { 1: ['47%', '50%'], 2: ['47%', '50%'], [C]: ['10em', '4.7em'] },
  links: [
    [1, C],
    [2, C],
  ],
};
const labelOf: Labeler = ({ from }) => (from === C ? '' : undefined);
</script>

<div class="pulse ui-narrow">
  <RaftCluster
    view={labeledView(now.cluster, labelOf)}
    {nowTicks}
    layout={LAYOUT}
    hasTimers={false}
  >
    {#snippet inside({ id })}
      {@const node = now.cluster.nodes[id - 1]}
      {#if node?.id === C}
        {@const suspects = suspectsOf(now, C)}
        <span>Actually <b>{conditionOf(node)}</b></span>
        {#if suspects.length > 0}suspects {lettersText(suspects)}{/if}
      {:else}
        <Monitor state={now} {nowTicks} by={id} />
      {/if}
    {/snippet}
    <p class="ui-note">heartbeats</p>
  </RaftCluster>
</div>

<style>
.pulse {
  --scene-height: 20rem;
  --scene-height-wide: 22rem;

  max-width: 40rem;
}

p {
  inset: 38% auto auto 50%;
  translate: -50%;
}
</style>
