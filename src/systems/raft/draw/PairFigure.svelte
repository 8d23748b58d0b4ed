<script lang="ts">
// A figure of two clusters on one timeline. They stand side by side at any width.
import type { Snippet } from 'svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import type { PairScenario, Side } from '../pair.ts';
import type { RaftState } from '../projection/state.ts';

interface Props {
  scenario: PairScenario;
  names: readonly [string, string];
  question: string;
  storyPresses?: number;
  /** Draws one cluster. */
  cluster: Snippet<[player: PlayerOf<PairScenario>, side: Side, state: RaftState]>;
}
let { scenario, names, question, storyPresses, cluster }: Props = $props();

const SIDES = [0, 1] as const;
</script>

<Figure {scenario} {question} {storyPresses} stageHeight="20rem">
  {#snippet stage(player)}
    <div class="pair ui-equal">
      {#each SIDES as side (side)}
        <section class="ui-stack" aria-label={names[side]}>
          <b data-part="side-{side}">{names[side]}</b>
          {@render cluster(player, side, player.state.sides[side])}
        </section>
      {/each}
    </div>
  {/snippet}
</Figure>

<style>
.pair {
  gap: var(--space-4);
}

section {
  --link: var(--line);
  --scene-height: 15rem;
  --scene-height-wide: 15rem;
  --server-width: min(5.9em, 31cqw);
  --server-height: 3.9em;
  --machine-text: var(--text-min);
}

b {
  text-align: center;
}

section :global(.scene) {
  margin: 0 4% var(--space-1);
}
</style>
