<script lang="ts">
// Figure: a server votes and loses power, with a reliable disk and with one that ignores syncs.

import Figure from '../../../kit/ui/Figure.svelte';
import RaftCluster from '../../../systems/raft/draw/RaftCluster.svelte';
import { storyButtons } from '../../../systems/raft/draw/story-buttons.ts';
import { labeledView, withoutPreVotes } from '../../../systems/raft/draw/view.ts';
import { voteLabel } from '../../../systems/raft/scene.ts';
import { A, B, C, DISK_NAMES, forgetful, TWICE } from './scenario.ts';

const LAYOUT = {
  spots: { [A]: [13, 58], [B]: [50, 58], [C]: [87, 58] },
  links: [
    [A, B],
    [B, C],
  ],
} as const;
const MOVES = [
  { label: 'Crash B', actions: TWICE.slice(0, 4) },
  { label: 'Restart B', actions: TWICE.slice(0, -1) },
  { label: 'Let C ask for votes', actions: TWICE },
];
</script>

<Figure
  scenario={forgetful}
  question="B votes and then loses power. Does it vote again?"
  storyPresses={MOVES.length}
  stageHeight="20rem"
  actions={(player) => storyButtons(player, MOVES)}
>
  {#snippet stage({ state, nowTicks })}
    {#each state.sides as cluster, side (side)}
      <section aria-label={DISK_NAMES[side]}>
        <b>With {DISK_NAMES[side]}</b>
        <RaftCluster
          view={labeledView(withoutPreVotes(cluster), voteLabel)}
          {nowTicks}
          layout={LAYOUT}
          hasTimers={false}
          partPrefix="side-{side}-"
        >
          {#snippet inside({ id, term, status })}
            {const hasWrite = $derived(
              cluster.nodes[id - 1]?.log.entries.some(({ kind }) => kind === 'command'),
            )}
            {#if term === undefined}
              {status}
            {:else}
              <span class="ui-soft">term {term}</span>
              <span>{status === 'follower' ? 'no vote' : status}</span>
              <span class="ui-soft">{hasWrite ? 'has' : 'lacks'} x = 1</span>
            {/if}
          {/snippet}
        </RaftCluster>
      </section>
    {/each}
  {/snippet}
</Figure>

<style>
section {
  --scene-height: 8rem;
  --scene-height-wide: 8.25rem;
  --server-height: 6.4em;
}
</style>
