// The code behind the steps of a transfer.

import { type Breakpoints, labeled, plain, server } from '../../../kit/play/breakpoint.ts';
import database, { FIND_ABORT, SUM } from '../../../systems/database/common-breakpoints.ts';
import raft, { ELECTED } from '../../../systems/raft/common-breakpoints.ts';

const OWNER = "String.fromCharCode(...key) === 'account/0000' ? 'Ann' : 'Bob'";

const replicate = {
  path: 'engine/raft/replicate.ts',
  symbol: 'sendEntries',
  line: 'previousIndex, entries))',
  note: 'The whole transfer is one log entry, which the leader sends to each follower.',
  values: [server('leader', 'core.id'), server('peer.id'), 'entries.length'],
};

export default {
  validate: {
    ...FIND_ABORT,
    line: 'written.versionOf(key) > readVersion',
    note: 'No balance has been written since the transfer read it, so there is no conflict.',
    values: [plain('key', OWNER), 'written.versionOf(key)', 'readVersion'],
  },
  lastSend: {
    ...replicate,
    note: 'The leader crashes after this line, but the entry is already in flight.',
  },
  'transfer.ready': 'No code runs. The transfer has not started yet.',
  'transfer.request': {
    path: 'engine/distributed/client/leader-request.ts',
    symbol: 'LeaderRequest.to',
    line: 'return node',
    when: '!this.isUrgent',
    values: [server('node'), 'this.#attempts'],
  },
  'transfer.replicate': replicate,
  'transfer.stored': {
    path: 'engine/raft/follower.ts',
    symbol: 'reconcileLog',
    line: 'core.append(',
    note: 'Each follower appends the leader’s entry to its own log. This one is the last to do so.',
    values: [server('follower', 'core.id'), labeled('entry', 'conflict.index')],
  },
  'transfer.elected': ELECTED,
  'transfer.commit': raft['raft.commit'],
  'transfer.respond': {
    path: 'engine/distributed/coordinator/request-handler.ts',
    symbol: 'CoordinatorRequestHandler.#respond',
    values: ['decision.outcome', 'decision.version'],
  },
  'transfer.deliver': {
    path: 'engine/distributed/coordinator/pulls.ts',
    symbol: 'versionsAfter',
    line: 'ownEntries(',
    when: 'own.length > 0',
    note: 'A storage server asks for the entries that it lacks, and gets those that write to its ranges.',
    values: [
      server('server', 'state.servers.get(server).node'),
      labeled('last entry that it has', 'after'),
      labeled('entries to send', 'own.map((one) => one.version)'),
    ],
  },
  'transfer.applied': {
    path: 'engine/distributed/storage/apply-writes.ts',
    symbol: 'applyWrites',
    line: 'into.put(',
    values: [plain('key', OWNER), labeled('value', 'parseInt(String.fromCharCode(...value))')],
  },
  'transfer.counted': SUM,
  'transfer.crash': 'No code runs. A crash stops the machine without warning.',
  // This figure reports a restart after the server has read its disk.
  'transfer.restart': [
    ...[1, 2, 3].map((node) => ({ ...database['database.openLog'], isNext: false, for: { node } })),
    { ...database['database.openStore'], isNext: false },
  ],
  'transfer.blocked': 'The engine decides nothing. The clients retry until the cluster recovers.',
} satisfies Breakpoints;
