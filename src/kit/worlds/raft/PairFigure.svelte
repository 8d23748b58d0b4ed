<script lang="ts">
// A figure of two clusters on one timeline. Each is drawn as a ring, with its terms or custom
// content below it.
//
//     <PairFigure scenario={preVote} names={['without pre-vote', 'with pre-vote']} question="..." />
import type { Snippet } from 'svelte';
import RaftCluster from '../../draw/RaftCluster.svelte';
import TermTape from '../../draw/TermTape.svelte';
import { Player, type PlayerOf } from '../../play/player.svelte.ts';
import Figure from '../../ui/Figure.svelte';
import type { ClusterState } from '../projections/cluster.ts';
import type { PairScenario, Side } from './pair.ts';
import Violation from './Violation.svelte';
import { fullView } from './view.ts';

type PairPlayer = PlayerOf<PairScenario>;

interface Props {
  scenario: PairScenario;
  names: readonly [string, string];
  question: string;
  player?: PairPlayer;
  stageHeight?: string;
  /** Reserves space for an invariant violation. */
  watched?: boolean;
  /** Content below each ring. Defaults to the term tape. */
  below?: Snippet<[player: PairPlayer, side: Side, state: ClusterState]>;
}
let {
  scenario,
  names,
  question,
  player = new Player(scenario),
  stageHeight = '24rem',
  watched = false,
  below = terms,
}: Props = $props();

const SIDES = [0, 1] as const;

const termOf = (player: PairPlayer, side: number) =>
  Math.max(0, ...(player.state.sides[side]?.nodes ?? []).map(({ term }) => term));
</script>

<Figure {player} {question} stageLabel="Side by side" {stageHeight}>
  {#snippet stage(player)}
    <div class="pair ui-columns">
      {#each SIDES as side (side)}
        {@const state = player.state.sides[side]}
        <section class="ui-stack" aria-label={names[side]}>
          <p class="ui-spread" data-part="side-{side}">
            <b>{names[side]}</b><span class="ui-note">highest term {termOf(player, side)}</span>
          </p>
          <RaftCluster
            view={fullView(state)}
            nowTicks={player.nowTicks}
            partPrefix="side-{side}-"
          />
          {@render below(player, side, state)}
        </section>
      {/each}
    </div>
  {/snippet}
</Figure>

{#snippet terms(_player: PairPlayer, _side: Side, state: ClusterState)}
  <TermTape terms={state.terms} nodes={state.nodes} shown={4} />
  {#if watched}
    <div class="broken">
      {#if state.violation}
        <Violation violation={{ ...state.violation, entries: [] }} onshow={() => {}} />
      {/if}
    </div>
  {/if}
{/snippet}

<style>
.pair {
  --gap: var(--space-3) 3rem;
}

section {
  --link: var(--line);
  --scene-height-wide: 19rem;
}

section > :global(.scene) {
  margin-block-end: var(--space-3);
}

.broken {
  min-height: 4.8rem;
}

/* In the margin and in a sheet (beside.css), two smaller rings remain side by side. */
:global(:is([data-beside]:not([data-code], [data-full-screen]), [data-sheet])) .pair {
  --gap: var(--space-4);
  --column: 40%;

  section {
    --gap: var(--space-1);
    --scene-height: clamp(13rem, var(--stage-room) - 11rem, 19rem);
    --scene-height-wide: var(--scene-height);
    --server-width: min(5.9em, 31cqw);
    --server-height: 4.9em;
  }

  section > :global(.scene) {
    --machine-text: var(--text-min);

    margin: 0 4% var(--space-1);
    font-size: var(--text-min);
  }

  /* A server has room only for its term. The crown and the question mark still show its role. */
  @container figure (width < 32rem) {
    section {
      --server-height: 3.9em;
    }

    section :global(.status > span + span) {
      display: none;
    }
  }
}
</style>
