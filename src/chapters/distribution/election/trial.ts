// The trial of the election figure, in which the reader edits the decision to grant a vote.

import type { Random } from '../../../kit/engine.ts';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import { type ClusterTrial, clusterFailure } from '../../../kit/worlds/raft/failure.ts';
import { randomFault } from '../../../kit/worlds/raft/random-faults.ts';
import { LEADERLESS_TICKS_MAX } from '../../../kit/worlds/raft/stall.ts';
import { ms } from '../../../kit/worlds/time.ts';
import { election } from './scenario.ts';

/** Long enough for the first election. With some seeds, two servers time out together. */
const START: ClusterAction = { do: 'run', ticks: ms(300) };

export const trial: ClusterTrial = {
  scenario: election,
  editable: { path: 'engine/raft/candidate.ts', symbol: 'decideVote' },
  experiments: [
    { label: 'Grant a second vote', mutant: 'two votes in one term' },
    { label: 'Ignore the candidate’s log', mutant: 'vote for a candidate whose log is behind' },
  ],
  checks: 'Raft’s invariants, such as one leader per term, and that a leader is elected',
  candidate: (attempt, random) => ({ seed: attempt + 1, actions: actionsOf(attempt, random) }),
  check: (run) => clusterFailure(election, run),
};

function actionsOf(attempt: number, random: Random): ClusterAction[] {
  const node = random.between(1, 5);
  switch (attempt % 8) {
    case 1:
    case 5: // a server misses the first entry, and returns with a high term
      return [
        { do: 'isolate', node, forTicks: ms(500) },
        { do: 'heal', forTicks: ms(600) },
      ];
    case 3:
      return Array.from({ length: random.between(3, 10) }, () => randomFault(random));
    case 7: {
      const forTicks = LEADERLESS_TICKS_MAX + ms(300);
      return [START, { do: 'crash', node, forTicks }];
    }
    default:
      return [START];
  }
}
