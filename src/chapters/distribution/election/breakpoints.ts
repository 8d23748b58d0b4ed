// The code that the steps of the opening figure are about.

import { type Breakpoints, duration, plain, server } from '../../../kit/play/breakpoint.ts';
import raft from '../../../systems/raft/common-breakpoints.ts';

const endOf = (log: string) => `'entry ' + ${log}.lastIndex + ' of term ' + ${log}.lastTerm`;

const timeout = {
  path: 'engine/raft/raft.ts',
  symbol: 'onWake',
  line: 'onElectionTimeout(core)',
  values: [
    server('last known leader', 'core.leader'),
    duration('time without a heartbeat', 'core.nowTicks - (core.heardTicks || core.bootTicks)'),
    duration('time left on the timer', 'Math.max(0, core.electionDeadlineTicks - core.nowTicks)'),
  ],
};

export default {
  edit: {
    ...raft['raft.vote'],
    values: [
      server('core.vote'),
      plain('end of core.log', endOf('core.log')),
      plain('end of the candidate’s log', endOf('message')),
    ],
  },
  vote: {
    ...raft['raft.vote'],
    line: "return 'granted'",
    note: 'This server has not voted in this term yet. A later candidate would get “voted already”.',
    values: [server('from'), 'message.term', server('earlier vote in this term', 'core.vote')],
  },
  timeout,
  silence: {
    ...timeout,
    note: 'No server is told of the crash. This one only sees its timer expire.',
  },
  heartbeat: {
    path: 'engine/raft/core.ts',
    symbol: 'Core.recordLeaderContact',
    line: 'this.setElectionTimer()',
    values: [
      server('this.leader'),
      duration('time left before the reset', 'this.electionDeadlineTicks - this.nowTicks'),
    ],
  },
} satisfies Breakpoints;
