<script lang="ts">
// A challenge: the figure in which the reader makes moves, its solution, and the result of a win.
import { onMount, tick, untrack } from 'svelte';
import { LINK_ACTIONS_MAX } from '../../kit/engine.ts';
import { progress } from '../../kit/exercise/progress-store.svelte.ts';
import { scriptOf } from '../../kit/play/history.ts';
import { nextFrame } from '../../kit/play/idle.ts';
import { encodeLink } from '../../kit/play/link.ts';
import Figure from '../../kit/ui/Figure.svelte';
import Lazy from '../../kit/ui/Lazy.svelte';
import Prose from '../../kit/ui/Prose.svelte';
import BankMap from './BankMap.svelte';
import { instructionFor } from './buttons.ts';
import { challengeOf, headlineOf, progressIdOf } from './challenges.ts';
import { balancesText } from './check-story.ts';
import Moves, { type MoveButton } from './Moves.svelte';
import { MOVES, type Move } from './moves.ts';
import { prepareBank } from './opening.ts';
import { ChallengePlayer } from './player.svelte.ts';
import type { Recording } from './recording.ts';
import { Suggestion } from './suggestion.svelte.ts';
import Win from './Win.svelte';

let { recording }: { recording: Recording } = $props();

// svelte-ignore state_referenced_locally (a page has one challenge)
const challenge = challengeOf(recording.id);
const progressId = progressIdOf(challenge);

// svelte-ignore state_referenced_locally (Astro passes a reactive proxy, which is slow to read)
const player = new ChallengePlayer(challenge, $state.snapshot(recording as unknown) as Recording);
const suggestion = new Suggestion(challenge, player);
let root: HTMLElement;
let panel: HTMLElement;

const win = $derived(player.win);
const givenWin = $derived(player.givenWin);
/** Identifies the win, whose object is new in every run. */
const winningMoves = $derived(JSON.stringify(win?.moves));
/** Set at the start of a run whose moves are already known, as in a share link. */
const isCued = $derived(player.state.moves.length === 0 && player.run.history.actions.length > 0);

const question = $derived(
  givenWin ? `Replay: “${headlineOf(challenge, givenWin)}”` : `Goal: ${challenge.goal}`,
);

const buttons = $derived.by((): readonly MoveButton[] => {
  const lead = replayButton();
  const moves = player.buttons.map(({ action, label = MOVES.label(action), kind, unavailable }) => {
    if (lead && action.do === 'wait') return { ...lead, isSuggested: true };
    const isSuggested = !lead && JSON.stringify(action) === JSON.stringify(suggestion.move);
    return { label, kind, unavailable, isSuggested, onpress: () => makeMove(action) };
  });
  return [...moves, { label: 'Start over', onpress: startOver }];
});

onMount(() => {
  progress.load();
  void nextFrame().then(prepareBank);
});

$effect(() => {
  if (winningMoves && untrack(() => player.hasEarnedWin))
    untrack(() => progress.attempt(progressId, true));
});

// The moves and the win replace each other, so the one that appears takes over the focus.
$effect.pre(() => {
  const next = winningMoves ? '.win [data-primary]' : '.moves .action';
  if (!panel?.contains(document.activeElement)) return;
  void tick().then(() => panel.querySelector<HTMLElement>(next)?.focus({ preventScroll: true }));
});

function makeMove(move: Move): void {
  player.act(move);
  // With the moves in the address, they survive a reload or a visit to the rules.
  const shared = { history: player.run.history, cursor: player.length };
  if (shared.history.actions.length <= LINK_ACTIONS_MAX)
    history.replaceState(history.state, '', encodeLink(player.scenario.id, shared));
  showPanel();
}

/** On a phone, the page opens with its title in view, and the last buttons below the screen. */
function showPanel(): void {
  const { top } = (root.querySelector('.figure-view') as HTMLElement).getBoundingClientRect();
  const end = (panel.parentElement as HTMLElement).getBoundingClientRect().bottom;
  const hiddenPx = end - innerHeight;
  // On a shorter screen, scrolling that far would hide the map.
  if (hiddenPx > 0 && hiddenPx < top)
    scrollBy({ top: hiddenPx, behavior: player.isStill ? 'instant' : 'smooth' });
}

/** Returns the button that replaces Continue while the next moves are already known. */
function replayButton(): MoveButton | undefined {
  if (isCued) return { label: 'Play the replay', onpress: playReplay };
  return givenWin && { label: 'Skip to the end', onpress: () => player.seek(player.length) };
}

function playReplay(): void {
  player.play();
  showPanel();
}

async function startOver(): Promise<void> {
  const wasReplay = givenWin !== undefined;
  history.replaceState(history.state, '', location.pathname + location.search);
  player.reset();
  if (!wasReplay) return;
  // The goal replaces a longer headline, whose first lines may be above the screen.
  await tick();
  root.querySelector('.figure-head')?.scrollIntoView({ block: 'nearest' });
  showPanel();
}

async function showResult(): Promise<void> {
  // Full screen and the Code panel cover the page.
  root.querySelector<HTMLElement>('.figure-exit, .figure-code[aria-expanded="true"]')?.click();
  await tick();
  const result = root.querySelector<HTMLElement>('.result');
  result?.scrollIntoView({ block: 'start' });
  result?.focus({ preventScroll: true });
}

/** Scrolls to the figure first, because a figure plays only while it is visible. */
async function playSolution(): Promise<void> {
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

<div class="challenge" data-challenge={challenge.id} bind:this={root}>
  <Figure {player} {question} stageHeight="18rem" actions="none" hasStory={false} stopsAtEvents>
    {#snippet stage()}<BankMap {player} onmove={makeMove} />{/snippet}
    {#snippet controls()}
      <div class="panel" bind:this={panel}>
        <Moves
          {challenge}
          {buttons}
          instruction={instructionFor(player.state, player.clock)}
          isHidden={win !== undefined}
        />
        {#if win}
          <Win
            {challenge}
            {win}
            isGiven={givenWin !== undefined}
            onresult={showResult}
            onstartover={startOver}
          />
        {/if}
      </div>
    {/snippet}
  </Figure>
  <p class="sr-only" role="status">
    {#if win}
      Goal reached. Expected balances: {balancesText(win.expected)}. Actual balances: {balancesText(
        win.balances,
      )}.
    {/if}
  </p>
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
    {#if progress.of(progressId).hints >= challenge.hints.length}
      <details class="hint">
        <summary>Show a solution</summary>
        <p><Prose text={challenge.solution.text} /></p>
        <p>
          <button class="action" type="button" onclick={playSolution}>Play it in the figure</button>
        </p>
      </details>
    {/if}
  </div>
</div>

<style>
/* The moves and the win share one cell, so a win does not change the figure's height. */
.panel {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  width: 100%;
}

.panel > :global(*) {
  grid-area: 1 / 1;
}

/* The side column is wider than in a chapter, because it has three buttons in each row. */
@container opening (width >= 58rem) {
  .challenge.challenge :global(.figure:has(> .figure-side)) {
    grid-template-columns: minmax(0, 1fr) 23.5rem;
  }

  .challenge.challenge :global(:where(.figure:not([data-code])) .figure-side > .figure-caption) {
    min-height: calc(4 * 1.45em + var(--space-4) + var(--space-2));
  }

  :global(.figure:not([data-code])) .panel {
    --move-gap: var(--space-2);
    --move-height: 3.25rem;
  }

  .challenge :global(.figure-view) {
    align-content: center;
  }
}

/* In a short window, the moves are below the Code panel, so that the whole map is visible. */
@media (height < 49rem) {
  .challenge :global(.figure[data-code='beside']) {
    --moves-room: 14.25rem;
  }

  .challenge :global(.figure[data-code='beside'] .figure-code-panel) {
    bottom: var(--moves-room);
  }

  .challenge :global(.figure[data-code='beside'] .figure-side > .figure-actions) {
    position: absolute;
    inset: auto 0 0 auto;
    width: var(--panel-width);
    height: var(--moves-room);
    padding-block: var(--space-2) 0;
    overflow-y: auto;
    border-block-start: 1px solid var(--line);
    border-inline-start: 2px solid var(--ink);
  }
}

/* On a phone, the goal, the map, the caption, the moves, the hint and Step share one screen. */
@container opening (width < 30rem) {
  .challenge.challenge :global(.figure[data-figure]) {
    --head-row: var(--target);
  }

  .challenge.challenge :global(.figure-head > .figure-question) {
    padding-block: 0;
    font-size: 1.0625rem;
  }

  .challenge :global(.figure-stage) {
    padding: 2px var(--space-2);
  }

  .challenge :global(.figure-actions) {
    padding: 0 var(--space-2) 2px;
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
