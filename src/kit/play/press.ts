// Decides where in the history a button press inserts its action. No press is dropped:
//
// 1. At the end of the run, the action extends the current branch.
// 2. In the past, the action is applied at the cursor. Later events remain on the old branch.
// 3. While the previous action is still playing, it completes immediately and the new action
//    follows it. An `atOnce` action (a power cut or, in virtual time, a fault or client call) is
//    applied at the cursor instead, and cuts the previous action short.
// 4. An action that is unavailable by then, such as a second "Restart", changes nothing. Playback
//    continues, or the cursor moves to where the button explains why it is disabled.
//
// In each case, the new action starts on the next frame.

import { type Branches, continueBranch, fork } from './branches.ts';
import { isCut, type Run } from './history.ts';
import type { AnyAction, AnyEvent, Scenario } from './scenario.ts';

/** The player's state at the time of the press. */
export interface PlaybackState<S> {
  readonly cursor: number;
  /** Cursor position at which the last press took effect, or 0 once the reader has moved. */
  readonly taken: number;
  readonly isPlaying: boolean;
  stateAt(cursor: number): S;
}

export interface PressResult<A extends AnyAction> {
  /** Cursor position in the old run at which the action is applied. */
  readonly at: number;
  /** Absent if the action is unavailable. */
  readonly branches?: Branches<A>;
}

export function press<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  branches: Branches<A>,
  run: Run<A, E>,
  { cursor, taken, isPlaying, stateAt }: PlaybackState<S>,
  action: A,
): PressResult<A> {
  const isInProgress = isPlaying && taken > 0;
  const waits = isInProgress && !isCut(action) && !scenario.atOnce?.(action);
  const shown = Math.max(cursor, taken);
  const isInside = isCut(action) || scenario.shorten !== undefined;
  const at = waits ? run.entries.length : isInside ? shown : endOfAction(run, shown);
  const state = stateAt(at);
  if (whyEnded(scenario, run, at, state) || isRefused(scenario, state, action)) return { at };
  return isInProgress && !isCut(action)
    ? { at, branches: continueBranch(branches, run, at, action, scenario.shorten) }
    : { at, branches: fork(branches, run, at, action, scenario) };
}

/** Returns the end position of the action in progress at `cursor`. */
function endOfAction<A extends AnyAction, E extends AnyEvent>(
  { spans }: Run<A, E>,
  cursor: number,
): number {
  return spans.find(({ first, end }) => first < cursor && cursor < end)?.end ?? cursor;
}

/** Returns the reason that the run cannot continue from this position, if any. */
export function whyEnded<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  { error, entries }: Run<A, E>,
  cursor: number,
  state: S,
): string | undefined {
  return error && cursor === entries.length ? error.message : scenario.ended?.(state);
}

function isRefused<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  state: S,
  action: A,
): boolean {
  const pressed = JSON.stringify(action);
  const button = scenario.buttons(state).find((one) => JSON.stringify(one.action) === pressed);
  return button?.unavailable !== undefined;
}
