// The moments in the figures that content/docs/symptoms.mdx links to. Each is a history at whose end
// the failure is on display; tests/site/pages/symptoms.test.ts checks the caption there.

import { SCRIPT as INTACT_LOG } from '../chapters/durability/log-bytes/scenario.ts';
import { runPool } from '../chapters/operation/load/pool-scenario.ts';
import { upgrade } from '../chapters/sql/locks/upgrade-scenario.ts';
import { challengeOf } from '../labs/challenges/challenges.ts';
import { runAction } from '../labs/sql/actions.ts';
import type { SeeRun } from './moment-of.ts';

const after = (figure: string, ...actions: unknown[]): SeeRun => ({ figure, actions });
/** The lab shows only the last statement, so a comment has to be inside it. */
const inLab = (sql: string): SeeRun => after('sql-lab', runAction(sql));
const steps = (...transactions: number[]) =>
  transactions.map((transaction) => ({ do: 'step', transaction }));
const RACE = [{ do: 'begin', repair: 'None' }, { do: 'overlap' }];
const ASYNCHRONOUS = [{ do: 'set', read: 'follower', replicas: 1, promote: 'B' }, { do: 'run' }];

export const moments = {
  fullScan: after('scattered-rows', { do: 'query' }),
  sort: inLab(`SELECT * FROM orders
-- No index has this order, so every row is read
ORDER BY total DESC LIMIT 5;`),
  limit: inLab(`CREATE INDEX by_day ON orders (day);
UPDATE orders SET status = 'held' WHERE id > 9900;
ANALYZE orders;
SELECT * FROM orders WHERE status = 'held'
-- The matches come last in the index on day
ORDER BY day LIMIT 1;`),
  count: inLab(`CREATE INDEX by_status ON orders (status);
SELECT count(*) FROM orders
-- The index finds the matches, but each is counted
WHERE status = 'sent';`),
  ignoredIndex: after('indexes', { do: 'query', where: 'lower(status)', index: 'status, day' }),
  cheaperScan: inLab(`CREATE INDEX by_day ON orders (day);
ANALYZE orders;
SELECT * FROM orders
-- So many match that the index on day costs more
WHERE day > 1500;`),
  staleStatistics: after('stale-statistics', { do: 'query' }, { do: 'import' }),
  wildcard: inLab(`CREATE INDEX by_name ON customers (name);
SELECT * FROM customers
-- The index is sorted by the first letter
WHERE name LIKE '%ay';`),
  queryLoop: after('page-load', { do: 'load', method: 'loop' }),
  deepOffset: after('pagination', { do: 'last', orders: 3000 }),
  repeatedRow: after('pagination', { do: 'next' }, { do: 'shift' }),
  syncPerWrite: after(
    'group-commit',
    { do: 'rules', syncTicks: 20, groupMax: 1, waitTicks: 0, logBytes: 2 ** 20 },
    { do: 'serve', clients: 24, everyTicks: 6, even: false },
  ),
  cascade: inLab(`CREATE TABLE notes (order_id INTEGER REFERENCES orders ON DELETE CASCADE);
INSERT INTO notes SELECT id FROM orders LIMIT 500;
DELETE FROM orders
-- The 500 notes have no index on order_id
WHERE id = 1;`),
  unshrunkFile: after('deleted-rows', { do: 'delete' }, { do: 'vacuum' }),
  oldVersions: after(
    'heap-page',
    { do: 'update' },
    { do: 'begin' },
    { do: 'update-many' },
    { do: 'vacuum' },
  ),
  growingLog: after(
    'wal-growth',
    { do: 'write' },
    { do: 'open' },
    { do: 'write' },
    { do: 'write' },
  ),

  doubleCharge: after('break-double-payment', ...challengeOf('double-payment').solution.moves),
  lostUpdate: after('race-lost-update', ...RACE),
  duplicate: after('race-duplicate', ...RACE),
  nullComparison: inLab(`CREATE TABLE tickets (id INTEGER PRIMARY KEY, owner TEXT);
INSERT INTO tickets VALUES (1, 'Ann'), (2, 'Bob'), (3, NULL);
ANALYZE tickets;
SELECT * FROM tickets
-- Owners: Ann, Bob and NULL
WHERE owner <> 'Ann';`),
  repeatedByJoin: inLab(`CREATE TABLE parcels (id INTEGER PRIMARY KEY, order_id INTEGER);
INSERT INTO parcels VALUES (1, 1), (2, 1), (3, 1);
ANALYZE parcels;
SELECT max(total) AS total, sum(total) AS sum
-- One order in three parcels
FROM orders JOIN parcels ON order_id = orders.id;`),
  floatSum: inLab(`CREATE TABLE prices (price REAL);
INSERT INTO prices VALUES (0.1), (0.2);
ANALYZE prices;
SELECT sum(price) AS sum
-- Prices: 0.1 and 0.2
FROM prices;`),
  lastDay: inLab(`CREATE TABLE visits (at TEXT);
INSERT INTO visits VALUES ('2026-01-30 15:00'), ('2026-01-31 15:00');
ANALYZE visits;
SELECT * FROM visits
-- Visits: January 30 and 31, at 15:00
WHERE at BETWEEN '2026-01-01' AND '2026-01-31';`),
  utf8Bytes: inLab(`SELECT column1 AS text, hex(column1) AS bytes
-- An emoji takes four bytes, as this clef does
FROM (VALUES ('e'), ('é'), ('€'), ('𝄞'));`),
  collation: inLab(`SELECT 'Ann' = 'ann' AS by_bytes,
  -- 1 is true, and 0 is false
  'Ann' = 'ann' COLLATE NOCASE AS ignoring_case;`),
  oldSnapshot: after(
    'as-of',
    ...['crab', 'eel', 'ray', 'tuna', 'crab'].map((key) => ({ do: 'put', key })),
  ),
  staleReplica: after('replica-lag', ...ASYNCHRONOUS),
  staleCache: after('dual-write', { do: 'change', crashes: true }),
  failover: after('failover', ...ASYNCHRONOUS),
  powerCut: after(
    'promise',
    { do: 'write', sync: 'full' },
    { do: 'write', sync: 'normal' },
    { do: 'cut' },
    { do: 'restart', survive: 'nothing' },
  ),
  badDelete: after('bad-delete', { do: 'mistake' }),

  deadlock: after('deadlock', ...steps(0, 1, 0, 1)),
  gapLock: after('lock-upgrade', upgrade('gap')),
  sharedLock: after('lock-upgrade', upgrade('row')),
  lockWait: after('deadlock', { do: 'begin', order: 'same' }, ...steps(0, 1)),
  sqliteBusy: after('lock-upgrade', upgrade('file')),
  conflict: after('own-orders', { do: 'race', columns: [], bob: 'updates' }),
  staleSequence: after('sequence', { do: 'import' }, { do: 'insert' }),
  skippedId: after('sequence', { do: 'rollback' }),
  orphan: inLab(`PRAGMA foreign_keys = OFF;
CREATE TABLE notes (order_id INTEGER REFERENCES orders ON DELETE CASCADE);
INSERT INTO notes VALUES (1);
ANALYZE notes;
DELETE FROM orders WHERE id = 1;
SELECT order_id AS deleted_order
-- Foreign keys were off, so its note remains
FROM notes;`),
  lockQueue: after('lock-queue', { do: 'migrate' }),
  leak: after('pool', runPool('leak')),
  overload: after('load', { do: 'run', perSecond: 500, connections: 8, queueMax: null }),
  closedConnection: after('pool', runPool('idle')),
  corruption: after('log-bytes', ...INTACT_LOG, { do: 'set', offset: 136, value: 54 }),
} satisfies Record<string, SeeRun>;
