// The code that the steps of the opening figure are about.

import { type Breakpoints, labeled, plain, server } from '../../../kit/play/breakpoint.ts';
import { matchIndexes } from '../../../systems/raft/common-breakpoints.ts';

const CONFIGURATION = 'engine/raft/configuration.ts';

const majorities = {
  path: CONFIGURATION,
  symbol: 'quorumReached',
  // Selects the calls that compare log indexes, as opposed to heartbeat rounds or times.
  when: 'reached({ matchIndex: -1 }) === -1',
  note: 'The lists give each server’s last entry. The change is the newest, and needs both majorities.',
  values: [
    matchIndexes('outgoing (old set)', 'outgoing'),
    matchIndexes('voters (new set)', 'voters'),
    plain(
      'on a majority',
      "'old: entry ' + majorityReached(outgoing, reached) + ', new: entry ' + majorityReached(voters, reached)",
    ),
  ],
};

export default {
  joint: {
    path: CONFIGURATION,
    symbol: 'applyChange',
    values: [
      server('current.voters'),
      server('wanted.voters'),
      'countChangedVoters(current, wanted)',
    ],
  },
  majorities,
  halfway: { ...majorities, isNext: true },
  leave: {
    path: 'engine/raft/membership.ts',
    symbol: 'completeChange',
    line: 'leaveJoint(',
    values: [
      labeled('joint entry', 'index'),
      labeled('last committed entry', 'core.commitIndex'),
      server('new set', 'current.voters'),
    ],
  },
} satisfies Breakpoints;
