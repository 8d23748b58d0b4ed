// The check for the split-vote exercise: three consecutive terms must end in a split vote.

import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct, undecided } from '../../../kit/exercise/verdicts.ts';
import type { RaftAction } from '../../../systems/raft/actions.ts';
import { isSplit, type TermView } from '../../../systems/raft/projection/terms.ts';
import type { RaftResult } from '../../../systems/raft/scenario.ts';
import { latency, threeSplits } from './scenario.ts';

const SPLITS_WANTED = 3;

export function splitsThrice({ state }: RaftResult): Verdict {
  const run = longestRun(state.terms);
  if (run >= SPLITS_WANTED) return correct(`${run} consecutive terms ended without a leader.`);
  const most =
    run === 0 ? 'No term has ended in a split vote' : `Consecutive split votes so far: ${run}`;
  return undecided(`${most}. You need three in a row.`);
}

/** Returns the longest sequence of consecutive terms that ended in a split vote. */
export function longestRun(terms: readonly TermView[]): number {
  let longest = 0;
  let run = 0;
  for (const [index, term] of terms.entries()) {
    run = isSplit(term, index === terms.length - 1) ? run + 1 : 0;
    longest = Math.max(longest, run);
  }
  return longest;
}

export const SOLUTION: readonly RaftAction[] = [
  ...threeSplits.script,
  latency(150, 300),
  { do: 'run', ticks: 2_000_000 },
];
