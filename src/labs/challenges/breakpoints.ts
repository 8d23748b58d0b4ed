// The code behind the steps of the challenges. step-code.ts chooses among these entries.

import { type Breakpoints, checksum, labeled, plain } from '../../kit/play/breakpoint.ts';
import database, { FIND_ABORT, SUM } from '../../systems/database/common-breakpoints.ts';
import raft, { ELECTED } from '../../systems/raft/common-breakpoints.ts';

const FILES = 'engine/sim/safeguards/files.ts';
const MESSAGES = 'engine/sim/safeguards/messages.ts';

/** Every value ends with the laptop and the attempt that wrote it (holdings.ts). */
const IS_DECIDED =
  "String.fromCharCode(...record.writes).endsWith($event.payer + '.' + $event.attempt)";
const BOBS_VERSION = labeled(
  'versionOf(Bob)',
  "this.written.versionOf(Uint8Array.from('account/0001', (one) => one.charCodeAt(0)))",
);
const STORED_CRC = 'view.getUint32(at + RecordFrame.at.payloadCrc, true)';
const ACTUAL_CRC = 'crc32(bytes, start, end, seed)';

const DECIDE = {
  path: FIND_ABORT.path,
  symbol: 'CoordinatorState.#commit',
  line: 'const decision',
  when: IS_DECIDED,
};
const REQUESTS = ['request', labeled('last decided request', 'session.request')];
const CONFIRM_EARLY = { path: MESSAGES, symbol: 'withoutMajority', line: 'return [outgoing(' };
const FOLLOWER = { path: 'engine/raft/follower.ts', line: 'throw ' };
const BALANCES = plain(
  'found',
  "found.map(([, value], at) => ['Ann', 'Bob', 'Cy'][at] + ' $' + Number(value))",
);

const OLD_VERSION = {
  path: 'engine/distributed/storage/reads.ts',
  symbol: 'Reads.#respond',
  line: 'versions.sequenceAt(version)',
  note: 'The storage server reads at the version that the old leader gave to Bob.',
  values: ['version', labeled('newest version on this server', 'versions.applied')],
};

export default {
  'bank.commit': database['database.transfer'],
  'bank.open': 'No code runs until your first move.',
  'bank.drop': 'No code runs. The network loses the message, and neither side is told.',
  'bank.log': raft['raft.truncate'],
  // A caption counts the disks that have the entry, which may be more than the leader knows of.
  majority: {
    ...raft['raft.commit'],
    note: 'The leader confirms a transfer once a majority has its log entry on disk.',
    values: raft['raft.commit'].values.slice(1),
  },
  check: { ...SUM, values: [BALANCES, labeled('total', 'return')] },
  electedWithout: {
    ...ELECTED,
    note: 'A candidate’s log is compared only with its voters’ logs, so it can lack what others have.',
  },
  diverged: {
    ...FOLLOWER,
    symbol: 'reconcileLog',
    values: [
      labeled('entry that differs', 'conflict.index'),
      labeled('last committed entry', 'core.commitIndex'),
    ],
  },
  logLoss: {
    ...FOLLOWER,
    symbol: 'onLogLoss',
    values: [
      labeled('entry that it acknowledged', 'index'),
      labeled('last entry in its log', 'core.log.lastIndex'),
    ],
  },
  repair: 'No code runs. The servers are not told about the repair.',
  conflict: {
    ...FIND_ABORT,
    line: 'return changed &&',
    when: IS_DECIDED,
    values: ['readVersion', BOBS_VERSION],
  },
  retry: {
    ...DECIDE,
    line: 'if (request === session.request)',
    note: 'The leader has already decided this request, so it repeats the stored decision.',
    values: [...REQUESTS, 'session.decision?.outcome'],
  },
  withoutDeduplication: {
    ...DECIDE,
    note: 'Deduplication is off: the retry has a new request number, so the leader decides it again.',
    values: [...REQUESTS, 'decision.outcome'],
  },
  oldVersion: OLD_VERSION,
  oldReplica: {
    ...OLD_VERSION,
    note: 'The old leader chose this version. The transfer has a later one, which this server lacks.',
  },
  withoutReads: {
    ...DECIDE,
    note: 'The leader accepts the transfer unchecked: with conflict detection off, it gets no reads.',
    values: [labeled('reads to check', 'record.reads.length'), 'decision.outcome'],
  },
  withoutSync: {
    path: FILES,
    symbol: 'switchedFiles',
    line: 'claimedBytes.set(',
    note: 'Syncing is off: the log is reported as durable, although its end is only in memory.',
    values: [
      'switches.syncs()',
      labeled('bytes written', 'file.size'),
      labeled('bytes on disk', 'file.durableBytes'),
    ],
  },
  withoutMajority: {
    ...CONFIRM_EARLY,
    note: 'The leader sends its decision without waiting for a majority.',
    values: [
      labeled('the transfer’s entry', 'decision.version'),
      labeled('last entry on its own disk', 'raft.status().persistedIndex'),
      labeled('last entry on a majority', 'raft.status().commitIndex'),
    ],
  },
  retryWithoutMajority: {
    ...CONFIRM_EARLY,
    note: 'The leader has already decided this request, so it repeats the stored decision.',
    values: ['commit.request', labeled('last decided request', 'decided'), 'decision.outcome'],
  },
  withoutLeadershipCheck: {
    path: MESSAGES,
    symbol: 'withoutLeadershipCheck',
    line: 'const begun',
    note: 'The leadership check is off: the server trusts its own role, and asks no other server.',
    values: ['raft.role', labeled('newest version that it knows', 'version')],
  },
  withoutChecksums: {
    path: FILES,
    symbol: 'resealed',
    line: ACTUAL_CRC,
    when: `${STORED_CRC} !== ${ACTUAL_CRC} >>> 0`,
    note: 'Checksums are off: the damaged record gets a matching checksum, so it loads as if intact.',
    isNext: true,
    values: [checksum('payloadCrc on disk', STORED_CRC), checksum('crc32(…)', ACTUAL_CRC)],
  },
} satisfies Breakpoints;
