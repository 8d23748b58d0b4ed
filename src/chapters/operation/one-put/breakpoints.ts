// The code that a put passes through, from the client to a compacted table, by phase.

import { type Breakpoints, labeled, server } from '../../../kit/play/breakpoint.ts';
import raft, { ELECTED } from '../../../systems/raft/common-breakpoints.ts';

const STORAGE = 'engine/distributed/storage/storage-server.ts';

/** Finds the key in encoded writes, where it precedes the length of the value and then the value. */
const keyIn = (label: string, bytes = label) =>
  labeled(`key in ${label}`, `String.fromCharCode(...${bytes}).match(/([a-z0-9]+)[^]put/)[1]`);

const REWRITE = {
  path: 'engine/lsm/compaction/rewrite.ts',
  symbol: 'Rewrite.#add',
  line: 'this.#writer.add(',
  when: "String.fromCharCode(...retention.value).startsWith('put')",
  values: [labeled('key', 'key.subarray(1)'), labeled('new table', 'this.numbers.at(-1)')],
};

export default {
  message: {
    path: 'engine/distributed/client/transaction.ts',
    symbol: 'SteppedTransaction.commit',
    line: 'this.#client.commit(',
    note: 'A put is a transaction with one write. The client sends it, and waits for the decision.',
    values: [keyIn('body.writes')],
  },
  log: {
    path: 'engine/distributed/coordinator/request-handler.ts',
    symbol: 'CoordinatorRequestHandler.#append',
    line: 'raft.step(',
    note: 'The coordinator proposes the put to Raft, which appends it to the log and replicates it.',
    values: [keyIn('data'), server('pending.from')],
  },
  sync: {
    path: 'engine/raft/log.ts',
    symbol: 'Persistence.complete',
    line: 'this.#persistedIndex = Math.max(',
    note: 'The disk has completed a sync. Only now may this server count or confirm the entry.',
    values: [labeled('durable until now', 'this.#persistedIndex'), 'lastIndex'],
  },
  majority: {
    ...raft['raft.commit'],
    note: 'A follower counts only once it has synced the entry and its confirmation has arrived.',
    values: [
      ...raft['raft.commit'].values.slice(0, 2),
      keyIn('that entry', 'core.log.entryAt(index).data'),
    ],
  },
  done: {
    path: 'engine/distributed/client/transact.ts',
    symbol: 'transact',
    line: "return { outcome: 'committed'",
    values: [keyIn('tx', 'tx.writes.bytes'), 'outcome', 'version'],
  },
  group: {
    path: STORAGE,
    symbol: 'Storage.#sync',
    line: 'this.#store.sync()',
    note: 'A timer starts one sync for the put’s version and all others that are not yet durable.',
    values: [labeled('unsynced versions', 'this.#unsynced.map(({ version }) => version)')],
  },
  table: { ...REWRITE, note: 'A flush adds each entry of the frozen memtable to a new table.' },
  merge: { ...REWRITE, note: 'A compaction runs the same code on the entries of several tables.' },
  read: {
    path: 'engine/distributed/storage/reads.ts',
    symbol: 'Reads.#respond',
    line: "outcome: 'ok'",
    values: [labeled('key', 'start'), 'version'],
  },
  elected: ELECTED,
  stalled: 'The running servers only send messages that get no reply.',
  count: 'No engine code runs. The figure searches every file on the six disks for the put.',
} satisfies Breakpoints;
