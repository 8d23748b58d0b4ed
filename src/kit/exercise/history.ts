// The submission of a figure exercise: a complete run of its scenario.

import { Fold, type Recorded } from '../engine.ts';
import { type History, type RunError, run, scriptOf } from '../play/history.ts';
import type { AnyAction, AnyEvent, Scenario } from '../play/scenario.ts';

export interface HistoryResult<A extends AnyAction, S, E extends AnyEvent> {
  readonly history: History<A>;
  readonly entries: readonly Recorded<E>[];
  /** The state after the last event. */
  readonly state: S;
  /** Set if the run stopped early. */
  readonly error: RunError | undefined;
}

/** Runs the actions and returns the input for a check. Used to test checks and solutions. */
export function resultOfRun<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  actions: readonly A[],
): HistoryResult<A, S, E> {
  const { entries, history, error } = run(scenario, { ...scriptOf(scenario), actions });
  const { initial, project } = scenario;
  return { history, entries, state: new Fold(initial, project, entries).at(entries.length), error };
}
