<script lang="ts" generics="W, A extends AnyAction, S, E extends AnyEvent">
// An exercise solved in a figure: the reader performs actions, and the check receives the resulting
// run.
//
// 1. A run is judged only after the reader has seen its last event, so the verdict never precedes
//    the animation.
// 2. The solution and the run of a cue or a share link also get a verdict, but only the reader's own
//    runs count as attempts. Adding an action to a shared solution does not make it the reader's.
import { type Snippet, untrack } from 'svelte';
import { type History, type Run, scriptOf } from '../play/history.ts';
import { Player } from '../play/player.svelte.ts';
import type { AnyAction, AnyEvent, Scenario } from '../play/scenario.ts';
import { type Caption, captionOf } from '../text/caption.ts';
import Prose from '../ui/Prose.svelte';
import type { Check, Verdict } from './check.ts';
import Exercise from './Exercise.svelte';
import type { HistoryResult } from './history.ts';

interface Props {
  id: string;
  label: string;
  title: string;
  scenario: Scenario<W, A, S, E>;
  check: Check<HistoryResult<A, S, E>>;
  children?: Snippet | undefined;
  /** The figure. It must use this player and have its own ID. */
  arena: Snippet<[player: Player<W, A, S, E>]>;
  hints?: readonly (Caption | string)[];
  /** The actions of a run that passes the check, with an explanation. */
  solution?: { readonly actions: readonly A[]; readonly message: Caption | string };
}
let { scenario, check, children, arena: arenaOf, solution, ...frame }: Props = $props();

// svelte-ignore state_referenced_locally (a figure keeps its scenario)
const player = new Player(scenario);
let stage: HTMLElement;
let exercise: ReturnType<typeof Exercise<HistoryResult<A, S, E>>>;
let solutionHistory: History<A> | undefined;
/** The last action of a shared run that passes the check. */
let sharedWin: A | undefined;
let judged: Run<A, E> | undefined;

$effect(() => {
  const { run } = player;
  const seen = player.cursor === player.length;
  untrack(() => look(run, seen));
});

function look(run: Run<A, E>, seen: boolean): void {
  if (run === judged) return;
  const { history, entries, error } = run;
  if (history.actions === scenario.script) exercise.wait();
  else if (!seen) exercise.wait('Play the run to the end to see the result.');
  else {
    judged = run;
    const isOwn = !isShared(history) && history !== solutionHistory && !player.isCued;
    exercise.judge({ history, entries, state: player.state, error }, isOwn);
  }
}

function isShared(history: History<A>): boolean {
  return history === player.linked || history.actions.some((action) => action === sharedWin);
}

function checkRun(result: HistoryResult<A, S, E>): Verdict {
  const { history } = result;
  const { verdict, message } = check(result);
  if (verdict === 'open' || !isShared(history)) return { verdict, message };
  if (verdict === 'right' && history === player.linked) sharedWin = history.actions.at(-1);
  return {
    verdict,
    message: [
      'This run comes from a link, so it does not count as yours. Its verdict is “',
      ...captionOf(message),
      '” To try the exercise, press Start over.',
    ],
  };
}

/** Scrolls to the figure first, because a figure plays only while visible. */
function playSolution(actions: readonly A[]): void {
  stage.scrollIntoView({ block: 'center' });
  void player.afterPreload(actions, () => {
    solutionHistory = { ...scriptOf(scenario), actions };
    player.replace(solutionHistory, 'solution');
    player.play();
  });
}
</script>

{#snippet explained()}
  {#if solution}
    <p><Prose text={solution.message} /></p>
    <button class="action" type="button" onclick={() => playSolution(solution.actions)}>
      Play it in the figure
    </button>
  {/if}
{/snippet}

<Exercise
  {...frame}
  check={checkRun}
  {children}
  bind:this={exercise}
  solution={solution && explained}
>
  {#snippet arena()}
    <div bind:this={stage}>{@render arenaOf(player)}</div>
  {/snippet}
</Exercise>
