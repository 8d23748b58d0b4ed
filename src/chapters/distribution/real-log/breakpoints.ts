// The code that the steps of the opening figure are about.

import { type Breakpoints, labeled, server } from '../../../kit/play/breakpoint.ts';
import { HELD } from '../../../systems/raft/common-breakpoints.ts';

export default {
  release: {
    path: 'engine/raft/log.ts',
    symbol: 'HeldMessages.release',
    line: 'out.push(',
    isNext: true,
    note: 'The sync that this response waited for has finished, so the response is sent.',
    values: [
      'held.message.type',
      labeled('waited for disk write', 'held.sequence'),
      labeled('last synced write', 'sequence'),
    ],
  },
  hold: {
    ...HELD,
    note: 'The response depends on a disk write that is not synced yet, so it is held.',
    values: [
      'message.type',
      labeled('needed disk write', 'needed'),
      labeled('last synced write', 'this.persistence.durableSequence'),
    ],
  },
  'raft.persisted': {
    path: 'engine/raft/raft.ts',
    symbol: 'onPersisted',
    line: 'hardState } =',
    note: 'The disk has reported a completed sync. The hard state is the term and vote on the disk.',
    values: ['hardState.term', server('hardState.vote')],
  },
  follow: {
    path: 'engine/raft/follower.ts',
    symbol: 'acceptLeader',
    line: 'core.becomeFollower(',
    values: [server('from'), server('leader until now', 'core.leader')],
  },
  down: 'No code runs on B while it is down.',
} satisfies Breakpoints;
