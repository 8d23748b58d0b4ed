<script lang="ts">
// A challenge: the figure in which the reader makes moves, its hints, and the result of a win.
import { onMount, tick, untrack } from 'svelte';
import { LINK_ACTIONS_MAX } from '../../kit/engine.ts';
import Hints from '../../kit/exercise/Hints.svelte';
import { progress } from '../../kit/exercise/progress-store.svelte.ts';
import { scriptOf } from '../../kit/play/history.ts';
import { encodeLink } from '../../kit/play/link.ts';
import { Player } from '../../kit/play/player.svelte.ts';
import type { Button } from '../../kit/ui/Actions.svelte';
import Figure from '../../kit/ui/Figure.svelte';
import Lazy from '../../kit/ui/Lazy.svelte';
import BankMap from './BankMap.svelte';
import { challengeOf, headlineOf, progressIdOf } from './challenges.ts';
import { MOVES, type Move } from './moves.ts';
import { challengeScenario, winOf } from './scenario.ts';

let { id }: { id: string } = $props();

// svelte-ignore state_referenced_locally (a page has one challenge)
const challenge = challengeOf(id);
const progressId = progressIdOf(challenge);

const player = new Player(challengeScenario(challenge));
/** Set if the reader's own move has won, as opposed to a share link or the solution. */
let hasEarnedWin = false;
/** The run that the reader's latest move produced. */
let ownRun: unknown = $state.raw();
let root: HTMLElement;

const win = $derived(winOf(challenge, player.state));
/** Identifies the win, whose object is new in every run. */
const winningMoves = $derived(JSON.stringify(win?.moves));
/** Set at the start of a run whose moves are already known, as in a share link. */
const isCued = $derived(player.state.moves.length === 0 && player.run.history.actions.length > 0);

const givenWin = $derived(
  player.run === ownRun ? undefined : winOf(challenge, player.stateAt(player.length)),
);
const question = $derived(
  givenWin
    ? `Replay: “${headlineOf(challenge, givenWin)}”`
    : `Goal${win ? ' reached' : ''}: ${challenge.goal}`,
);

const buttons = $derived.by((): readonly Button<never>[] => {
  const lead = leadButton();
  const moves = player.buttons.map(({ action: move, ...rest }) => {
    const button = { label: MOVES.label(move), ...rest, action: () => makeMove(move) };
    if (!lead) return button;
    return move.do === 'wait' ? { ...lead, isSuggested: true } : { ...button, isSuggested: false };
  });
  return [...moves, { label: 'Start over', action: startOver }];
});

onMount(() => progress.load());

$effect(() => {
  if (!win || !hasEarnedWin) return;
  hasEarnedWin = false;
  untrack(() => progress.attempt(progressId, true));
});

function makeMove(move: Move): void {
  player.act(move);
  ownRun = player.run;
  // With the moves in the address, they survive a reload or a visit to the rules.
  const shared = { history: player.run.history, cursor: player.length };
  const { length } = shared.history.actions;
  if (length <= LINK_ACTIONS_MAX)
    history.replaceState(history.state, '', encodeLink(player.scenario.id, shared));
  const { moves = [] } = winOf(challenge, player.stateAt(player.length)) ?? {};
  hasEarnedWin ||= moves.length === length;
}

/** Returns the button that replaces Continue once the outcome is known. */
function leadButton(): Button<never> | undefined {
  if (win) return { label: 'See the result', action: showResult };
  if (isCued) return { label: 'Play the replay', action: () => player.play() };
  return givenWin && { label: 'Skip to the end', action: () => player.seek(player.length) };
}

function startOver(): void {
  history.replaceState(history.state, '', location.pathname + location.search);
  hasEarnedWin = false;
  player.reset();
}

function showResult(): void {
  root.querySelector<HTMLElement>('.figure-exit')?.click(); // full screen shows only the figure
  const result = root.querySelector<HTMLElement>('.result');
  result?.scrollIntoView({ block: 'start' });
  result?.focus({ preventScroll: true });
}

/** Scrolls to the figure first, because a figure plays only while it is visible. */
async function playSolution(): Promise<void> {
  hasEarnedWin = false;
  player.replace(
    { ...scriptOf(player.scenario), actions: challenge.solution.moves },
    'solution',
    1,
  );
  await tick();
  const figure = root.querySelector<HTMLElement>('.figure');
  figure?.scrollIntoView({ block: 'start' });
  figure?.focus({ preventScroll: true });
  player.play();
}
</script>

<div class="challenge" data-challenge={id} bind:this={root}>
  <Figure {player} {question} stageHeight="22rem" source={false} actions={() => buttons}>
    {#snippet stage()}<BankMap {player} onmove={makeMove} />{/snippet}
  </Figure>
  {#if win}
    <section class="result not-content" aria-label="Result" tabindex="-1">
      {#key winningMoves}
        <Lazy
          load={() => import('./Result.svelte')}
          props={{ challenge, win, scenario: player.scenario }}
        />
      {/key}
    </section>
  {/if}
  <div class="help">
    {#if progress.of(progressId).solved}
      <p class="verdict" data-verdict="right">You have won this challenge.</p>
    {/if}
    <Hints id={progressId} hints={challenge.hints}>
      {#snippet solution()}
        <p>{challenge.solution.text}</p>
        <button class="action" type="button" onclick={playSolution}>Play it in the figure</button>
      {/snippet}
    </Hints>
  </div>
</div>

<style>
.challenge {
  container: challenge / inline-size;
}

.challenge > :global(.figure) {
  margin-block: 0;
}

/* Equal columns keep every button in place when a label changes. */
.challenge > :global(.figure > .figure-actions) {
  display: grid;
  grid-template-columns: 1fr 1fr;
}

/* On a wide screen, the moves are next to the map, so that both fit below the page's title. */
@container challenge (width >= 48rem) {
  .challenge > :global(.figure) {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 13.5rem;
  }

  .challenge > :global(.figure > *) {
    grid-column: 1 / -1;
  }

  .challenge > :global(.figure > .figure-stage) {
    grid-area: 2 / 1;
  }

  .challenge > :global(.figure > .figure-actions) {
    grid-area: 2 / 2;
    grid-template-columns: 1fr;
    align-content: center;
    padding-block: var(--space-2);
    padding-inline-start: 0;
  }
}

.result {
  margin-top: var(--space-6);
  outline: none;
}

.help {
  max-width: var(--measure);
  margin-top: var(--space-4);
}
</style>
