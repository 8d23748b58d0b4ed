// The trial of the election figure, in which the reader edits the decision to grant a vote.

import type { Random } from '../../../kit/engine.ts';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import { type ClusterTrial, clusterFailure } from '../../../kit/worlds/raft/failure.ts';
import { randomFault } from '../../../kit/worlds/raft/random-faults.ts';
import { LEADERLESS_TICKS_MAX } from '../../../kit/worlds/raft/stall.ts';
import { ms } from '../../../kit/worlds/time.ts';
import { election } from './scenario.ts';

/** Long enough for the first election. */
const START: ClusterAction = { do: 'run', ticks: ms(300) };

/** A server misses the first entry, and returns with a high term. */
const absence = (node: number): ClusterAction[] => [
  { do: 'isolate', node, forTicks: ms(500) },
  { do: 'heal', forTicks: ms(600) },
];

/** With these seeds, a follower hears from two candidates, and the absent server times out first. */
const FIRST_TRIED = [
  { seed: 370, actions: [START] },
  { seed: 12, actions: absence(5) },
];

export const trial: ClusterTrial = {
  scenario: election,
  editable: { path: 'engine/raft/candidate.ts', symbol: 'decideVote' },
  experiments: [
    { label: 'Grant a second vote', mutant: 'two votes in one term' },
    { label: 'Ignore the candidate’s log', mutant: 'vote for a candidate whose log is behind' },
  ],
  checks: 'Raft’s invariants, such as one leader per term, and that a leader is elected',
  candidate: (attempt, random) =>
    FIRST_TRIED[attempt] ?? { seed: attempt, actions: randomActions(attempt, random) },
  check: (run) => clusterFailure(election, run),
};

function randomActions(attempt: number, random: Random): ClusterAction[] {
  const node = random.between(1, 5);
  const faults = () => Array.from({ length: random.between(3, 10) }, () => randomFault(random));
  if (attempt % 8 === 2)
    return [START, { do: 'crash', node, forTicks: LEADERLESS_TICKS_MAX + ms(300) }];
  return random.pick([[START], absence(node), faults(), faults()]);
}
