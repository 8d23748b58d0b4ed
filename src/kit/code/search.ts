// Searches the histories of a trial for one in which an edited engine fails.

import { Random } from '../engine.ts';
import type { History } from '../play/history.ts';
import type { AnyAction } from '../play/scenario.ts';
import type { CheckedRun, Verdict } from './protocol.ts';
import type { AnyTrial } from './trial.ts';

interface Searcher {
  runOnce(history: History<AnyAction>): CheckedRun;
  isOutOfTime(): boolean;
  onprogress(runs: number): void;
}

export function search(trial: AnyTrial, first: History<AnyAction>, searcher: Searcher): Verdict {
  const random = new Random(1);
  for (let runs = 1; ; runs++) {
    const history = runs === 1 ? first : { ...first, ...trial.candidate(runs - 2, random) };
    const { run, failure, error } = searcher.runOnce(history);
    if (error) return { kind: 'error', runs, error };
    if (failure) return { kind: 'failure', runs, run, failure };
    searcher.onprogress(runs);
    if (searcher.isOutOfTime()) return { kind: 'nothing found', runs, calls: 0 };
  }
}
