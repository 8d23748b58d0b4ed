// The check for the two-leaders exercise, which uses the engine's election safety invariant.

import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct, undecided } from '../../../kit/exercise/verdicts.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import type { RaftAction } from '../../../systems/raft/actions.ts';
import { leadersOf } from '../../../systems/raft/projection/state.ts';
import type { RaftResult } from '../../../systems/raft/scenario.ts';
import type { Move } from './moves.ts';
import { historyOf } from './scenario.ts';

export function twoLeaders({ state }: RaftResult): Verdict {
  const leaders = leadersOf(state);
  const contested = state.terms.find(({ rivals }) => rivals.length > 0);
  if (contested && state.violation?.invariant === 'election safety')
    return correct(
      `${[...contested.rivals, contested.leader].map(letterOf).join(' and ')} were both elected in term ${contested.term}. Each had a majority of its own configuration.`,
    );
  const [leader] = leaders;
  if (leader)
    return undecided(
      `${letterOf(leader.id)} is the leader in term ${leader.term}. Which other server can still get votes in this term?`,
    );
  const candidates = state.nodes.filter(({ role }) => role === 'candidate');
  return undecided(
    candidates.length > 0
      ? 'A candidate has requested votes. Deliver its messages.'
      : 'No server has requested votes yet.',
  );
}

/** A wins B's vote, and D wins the votes of C and E. */
const MOVES: readonly Move[] = [
  { timeout: 1 },
  { timeout: 4 },
  { from: 1, to: 2 },
  { from: 4, to: 3 },
  { from: 4, to: 5 },
  { from: 2, to: 1 },
  { from: 3, to: 4 },
  { from: 5, to: 4 },
];

export const SOLUTION: readonly RaftAction[] = historyOf(MOVES);
