<script lang="ts">
// Figure: C's heartbeats traveling to A and B, and what each of them concludes.

import { capitalize } from '../../../kit/text/format.ts';
import { lettersText } from '../../../kit/text/nodes.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import RaftCluster from '../../../systems/raft/draw/RaftCluster.svelte';
import type { RaftLayout } from '../../../systems/raft/draw/raft-layout.ts';
import { type Labeler, labeledView } from '../../../systems/raft/draw/view.ts';
import Monitor from './Monitor.svelte';
import { messages } from './scenario.ts';
import { conditionOf, suspectsOf } from './story.ts';
import { C } from './world.ts';

const LAYOUT: RaftLayout = {
  spots: { 1: [24, 73], 2: [76, 73], [C]: [50, 15] },
  ports: { 1: [24, 54], 2: [76, 54] },
  sizes: { 1: ['47%', '53%'], 2: ['47%', '53%'], [C]: ['11em', '5em'] },
  links: [
    [1, C],
    [2, C],
  ],
};
const REMEDIES = ['resume', 'restart'];
const labelOf: Labeler = ({ from }) => (from === C ? '' : undefined);
</script>

<Figure
  scenario={messages}
  question="If C goes silent, has it crashed?"
  storyPresses={2}
  stageHeight="20rem"
>
  {#snippet stage(player)}
    {const { state: now, nowTicks } = $derived(player)}
    <div class="pulse ui-narrow">
      <RaftCluster
        view={labeledView(now.cluster, labelOf)}
        {nowTicks}
        layout={LAYOUT}
        hasTimers={false}
      >
        {#snippet inside({ id })}
          {const node = $derived(now.cluster.nodes[id - 1])}
          {#if node?.id === C}
            {const suspects = $derived(suspectsOf(now, C))}
            <span>Actually <b>{conditionOf(node)}</b></span>
            <!-- The row of buttons holds still during a fault, which the reader may want to end early. -->
            {#each player.buttons.filter( ({ action }) => REMEDIES.includes(action.do) ) as { action } (action.do)}
              <button
                class="ui-pressable"
                type="button"
                data-unlisted
                onclick={() => player.act(action)}
              >
                <u>{capitalize(action.do)} now</u>
              </button>
            {/each}
            {#if suspects.length > 0}<b class="ui-bad">Suspects {lettersText(suspects)}</b>{/if}
          {:else}
            <Monitor state={now} {nowTicks} by={id} />
          {/if}
        {/snippet}
        <p class="ui-note">heartbeats</p>
      </RaftCluster>
    </div>
  {/snippet}
</Figure>

<style>
.pulse {
  --scene-height: 20rem;
  --scene-height-wide: clamp(20rem, var(--stage-room, 100rem) - 1rem, 22rem);

  max-width: 40rem;
}

/* The padding enlarges the target, and takes no room. */
button {
  margin: calc(-1 * var(--space-3));
  padding: var(--space-3);
}

p {
  inset: 38% auto auto 50%;
  translate: -50%;
}
</style>
