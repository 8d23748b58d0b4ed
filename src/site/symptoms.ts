// The moments in the figures that content/docs/symptoms.mdx links to. Each is a history that shows the
// cause at its end, or at `event`. tests/site/pages/symptoms.test.ts checks the page and the caption.
// Every page's footer imports this file, so it imports no scenario.

import { challengeOf } from '../labs/challenges/challenges.ts';
import { anchorOf } from './glossary/term.ts';
import { sourceOf } from './title-of.ts';

/** @param address the figure's page and ID, as `PAGE#ID` */
function after(address: string, ...actions: unknown[]) {
  const [page = '', figure = ''] = address.split('#');
  return { page, figure, actions };
}

const presses = (...names: string[]) => names.map((name) => ({ do: name }));
const steps = (...transactions: number[]) =>
  transactions.map((transaction) => ({ do: 'step', transaction }));
const RACE = [{ do: 'begin', repair: 'None' }, { do: 'overlap' }];
const ASYNCHRONOUS = [{ do: 'set', read: 'follower', replicas: 1, promote: 'B' }, { do: 'run' }];
const INTACT_LOG = [...[0, 1, 2, 3, 4].map((write) => ({ do: 'write', write })), { do: 'recover' }];
const FLIPPED_BIT = { do: 'set', offset: 136, value: 54 };
const LOST_RESPONSE = challengeOf('double-payment').solution.moves;

const RUNS = {
  fullScan: after('sql/indexes#scattered-rows', { do: 'query' }),
  ignoredIndex: after('sql/indexes#indexes', {
    do: 'query',
    where: 'lower(status)',
    index: 'status, day',
  }),
  staleStatistics: after('sql/planner#stale-statistics', { do: 'query' }, { do: 'import' }),
  queryLoop: after('sql/joins#page-load', { do: 'load', method: 'loop' }),
  deepOffset: after('sql/pagination#pagination', { do: 'last', orders: 3000 }),
  repeatedRow: after('sql/pagination#pagination', { do: 'next' }, { do: 'shift' }),
  syncPerWrite: after(
    'durability/group-commit#group-commit',
    { do: 'rules', groupMax: 64, waitTicks: 0, logBytes: 2 ** 20 },
    { do: 'serve', clients: 24, everyTicks: 0, isImport: true },
  ),
  unshrunkFile: after('sql/vacuum#deleted-rows', { do: 'delete' }, { do: 'vacuum' }),
  oldVersions: after(
    'sql/vacuum#heap-page',
    ...presses('update', 'begin', 'update-many', 'vacuum'),
  ),
  growingLog: after('transactions/mvcc#bloat', ...presses('round', 'round', 'open', 'round')),

  doubleCharge: {
    ...after('challenges/double-payment#break-double-payment', ...LOST_RESPONSE),
    event: 'bank.decision',
    nth: 2,
  },
  lostUpdate: after('transactions/races#race-lost-update', ...RACE),
  duplicate: after('transactions/races#race-duplicate', ...RACE),
  oldSnapshot: after(
    'transactions/mvcc#as-of',
    ...['crab', 'eel', 'ray', 'tuna', 'crab'].map((key) => ({ do: 'put', key })),
  ),
  staleReplica: after('distribution/replica-lag#replica-lag', ...ASYNCHRONOUS),
  staleCache: after(
    'operation/change-streams#dual-write',
    { do: 'change', count: 2 },
    { do: 'cut' },
  ),
  failover: after('distribution/replica-lag#failover', ...ASYNCHRONOUS),
  powerCut: after(
    'durability/acknowledged-writes#promise',
    { do: 'write', sync: 'full' },
    { do: 'write', sync: 'normal' },
    { do: 'cut' },
    { do: 'restart', survive: 'nothing' },
  ),
  badDelete: after('operation/backups#bad-delete', { do: 'mistake' }),

  deadlock: after('sql/locks#deadlock', ...steps(0, 1, 0, 1)),
  gapLock: after('sql/locks#lock-upgrade', { do: 'run', object: 'gap', isFixed: false }),
  sharedLock: after('sql/locks#lock-upgrade', { do: 'run', object: 'row', isFixed: false }),
  lockWait: after('sql/locks#deadlock', { do: 'begin', order: 'same' }, ...steps(0, 1)),
  sqliteBusy: after('sql/locks#lock-upgrade', { do: 'run', object: 'file', isFixed: false }),
  conflict: after('transactions/serializable#own-orders', {
    do: 'race',
    columns: [],
    bob: 'updates',
  }),
  staleSequence: after('sql/rows#sequence', { do: 'import' }, { do: 'insert' }),
  skippedId: after('sql/rows#sequence', { do: 'rollback' }),
  lockQueue: after('sql/migrations#lock-queue', { do: 'migrate' }),
  leak: after('operation/load#pool', { do: 'run', trouble: 'leak', isFixed: false }),
  overload: after('operation/load#load', {
    do: 'run',
    perSecond: 500,
    connections: 8,
    queueMax: null,
  }),
  closedConnection: after('operation/load#pool', { do: 'run', trouble: 'idle', isFixed: false }),
  corruption: {
    ...after('durability/log-bytes#log-bytes', ...INTACT_LOG, FLIPPED_BIT),
    event: 'wal.replay.bad',
    nth: 4, // The log is recovered in several modes, and the figure draws this one.
  },
};

/** The ID of the section that explains each moment. Some chapters do so in their opening. */
const SECTIONS: Record<keyof typeof RUNS, string | undefined> = {
  fullScan: undefined,
  ignoredIndex: 'functions-of-a-column',
  staleStatistics: 'costs-and-stale-statistics',
  queryLoop: 'the-n1-problem',
  deepOffset: 'offset-reads-the-rows-that-it-skips',
  repeatedRow: 'an-insert-between-two-pages',
  syncPerWrite: 'sharing-a-sync',
  unshrunkFile: 'why-the-file-does-not-shrink',
  oldVersions: 'why-vacuum-removes-nothing',
  growingLog: 'long-lived-readers-and-bloat',
  doubleCharge: undefined,
  lostUpdate: 'preventing-a-lost-update',
  duplicate: 'check-then-insert',
  oldSnapshot: 'snapshots-and-sequence-numbers',
  staleReplica: 'replication-lag',
  staleCache: 'dual-writes',
  failover: 'failover',
  powerCut: 'three-sync-modes',
  badDelete: 'replicas-are-not-backups',
  deadlock: 'the-wait-for-graph',
  gapLock: 'gap-locks',
  sharedLock: 'lock-upgrades',
  lockWait: 'row-locks',
  sqliteBusy: 'sqlite-locks',
  conflict: 'read-sets-in-sql',
  staleSequence: 'generated-ids',
  skippedId: 'generated-ids',
  lockQueue: 'the-lock-queue',
  leak: 'leaked-and-closed-connections',
  overload: 'latency-at-saturation',
  closedConnection: 'leaked-and-closed-connections',
  corruption: 'detecting-damage',
};

/** The page's entries, each with the names of the moments that it links to. */
export const symptoms = sourceOf('symptoms')
  .split(/^### /m)
  .slice(1)
  .map((text) => {
    const title = text.slice(0, text.indexOf('\n')).trim();
    const names: string[] = text.match(/(?<=\.\.\.moments\.)\w+/g) ?? [];
    return { title, anchor: anchorOf({ word: title }), names };
  });

export const moments = Object.fromEntries(
  Object.entries(RUNS).map(([name, run]) => {
    const symptom = symptoms.find(({ names }) => names.includes(name))?.anchor;
    return [name, { ...run, symptom, section: SECTIONS[name as keyof typeof RUNS] }];
  }),
);
