// The code behind the events of the distributed database, and the stages that its figures share.

import { type Breakpoints, labeled, plain, server } from '../../kit/play/breakpoint.ts';

const PROGRAMS = 'engine/sim/workload/programs.ts';
const STATE = 'engine/distributed/coordinator/state.ts';
const STORAGE = 'engine/distributed/storage/storage-server.ts';
const TRANSACT = { path: 'engine/distributed/client/transact.ts', symbol: 'transact' };
const CHANGE_MAP = { path: STATE, symbol: 'CoordinatorState.#changeMap', line: 'this.map.change(' };

export const FIND_ABORT = { path: STATE, symbol: 'CoordinatorState.#findAbort' };

export const SUM = {
  path: PROGRAMS,
  symbol: 'sumOf',
  line: 'found.reduce(',
  values: [labeled('found', 'found.map(([, value]) => Number(value))'), 'return'],
};

/** The range map has server IDs, but the drawings name nodes. */
const replica = (label: string, id: string) => server(label, `this.servers.get(${id})?.node ?? 0`);

export default {
  'transaction.version': {
    path: 'engine/distributed/client/transaction.ts',
    symbol: 'SteppedTransaction.#begin',
    line: 'this.#readPoint = readPoint',
    values: ['readPoint.version'],
  },
  'transaction.end': [
    { ...SUM, for: { call: 'sum', outcome: 'committed' } },
    {
      for: { call: 'transfer', value: 'refused' },
      path: PROGRAMS,
      symbol: 'transfer',
      line: "return 'refused'",
      values: ['sourceBalance', 'amount'],
    },
    {
      ...TRANSACT,
      for: { outcome: 'committed' },
      line: "'committed'",
      values: ['outcome', 'version'],
    },
    { ...TRANSACT, for: { outcome: 'unknown' }, line: "'unknown'", values: ['decision'] },
    { ...TRANSACT, line: 'if (pauseMs === undefined', values: ['reason'] },
  ],
  'storage.corrupt': {
    path: 'engine/distributed/storage/supervisor.ts',
    symbol: 'Supervisor.#report',
    line: 'this.#enter(state)',
    isNext: true,
    values: ['error.code', 'state'],
  },
  'storage.trimmed': {
    path: STORAGE,
    symbol: 'Storage.#restartEmpty',
    line: 'this.#replicas.clear(',
    note: 'The log no longer has the versions in between, so the server restarts empty.',
    isNext: true,
    values: [
      labeled('last version in its store', 'this.applied'),
      labeled('log starts after version', 'version'),
    ],
  },
  'database.transfer': {
    path: PROGRAMS,
    symbol: 'transfer',
    line: 'tx.put(target',
    note: 'The client buffers both writes, and then sends them in one commit request.',
    values: [
      plain('source (payer)', "'$' + sourceBalance + ' → $' + (sourceBalance - amount)"),
      plain('target (payee)', "'$' + targetBalance + ' → $' + (targetBalance + amount)"),
    ],
  },
  'database.openLog': {
    path: 'engine/replication/raft-storage.ts',
    symbol: 'RaftStorage.constructor',
    line: 'recover(files, numbers)',
    note: 'A server that starts reads its log files. They hold only the entries that reached the disk.',
    isNext: true,
    values: [labeled('last entry on disk', 'image.entries.at(-1)?.index')],
  },
  'database.openStore': {
    path: STORAGE,
    symbol: 'Storage.#start',
    line: 'store.get(PROGRESS_KEY)',
    note: 'The server has opened the store on its disk, and looks up where to resume in the log.',
    isNext: true,
    values: [labeled('last version applied', 'progress[0]')],
  },
  'database.join': {
    ...CHANGE_MAP,
    when: "roles[0].role === 'joins'",
    note: 'The range map lists a joining server, which copies the range and serves no reads yet.',
    values: [
      'record.type',
      replica('record.server', 'record.server'),
      replica('record.replaces', 'record.replaces'),
    ],
  },
  'database.serve': {
    ...CHANGE_MAP,
    when: "roles[0].role === 'serves'",
    note: 'One change to the range map starts the new replica’s service and ends the old one’s.',
    values: ['version', replica('serves', 'record.server'), replica('leaves', 'roles[1]?.server')],
  },
} satisfies Breakpoints;
