// Searches the histories of a trial for one in which an edited engine fails, and shrinks it.
//
//     the figure's history, then the candidates  ->  the first failure with harm  ->  fewer actions
//
// 1. A broken rule without visible harm is reported only if no run shows harm in the time allowed.
// 2. Shrinking keeps the harm, but the shorter run may break another rule first.
// 3. The candidates depend only on the trial, so an edit fails in the same way every time.

import { minimize, Random } from '../../kit/engine.ts';
import type { History } from '../../kit/play/history.ts';
import type { AnyAction } from '../../kit/play/scenario.ts';
import type { AnyTrial } from '../../kit/play/trial.ts';
import type { CheckedRun, Verdict } from './protocol.ts';

interface Searcher {
  runOnce(history: History<AnyAction>): CheckedRun;
  isOutOfTime(): boolean;
  onprogress(runs: number): void;
}

type FailedRun = Required<Pick<CheckedRun, 'run' | 'failure'>>;

/** Shrinking may try this many histories even after the time is up. */
const SHRINK_RUNS_MIN = 30;

export function search(trial: AnyTrial, first: History<AnyAction>, searcher: Searcher): Verdict {
  const random = new Random(1);
  let found: FailedRun | undefined;
  let runs = 0;
  do {
    const history = runs === 0 ? first : { ...first, ...trial.candidate(runs - 1, random) };
    const { run, failure, error } = searcher.runOnce(history);
    searcher.onprogress(++runs);
    if (error && !found) return { kind: 'error', runs, error };
    if (failure && (failure.harm || !found)) found = { run, failure };
  } while (!found?.failure.harm && !searcher.isOutOfTime());
  if (!found) return { kind: 'nothing found', runs, calls: 0 };
  return { kind: 'failure', runs, ...shrink(found, searcher) };
}

function shrink(found: FailedRun, { runOnce, isOutOfTime }: Searcher): FailedRun {
  const { history, error } = found.run;
  let shortest = found;
  let runs = 0;
  minimize(history.actions, (actions) => {
    if (++runs > SHRINK_RUNS_MIN && isOutOfTime()) return false;
    const { run, failure } = runOnce({ ...history, actions });
    if (!failure || (found.failure.harm && !failure.harm)) return false;
    if (run.error && !error) return false; // an action needed one that was removed
    shortest = { run, failure };
    return true;
  });
  return shortest;
}
