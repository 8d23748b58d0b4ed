// ANALYZE and the reads of statistics in transactions, with each driver.

import { describe, expect, test, vi } from 'vitest';
import { TICKS_PER_MS } from '../../../../engine/env/program.ts';
import { FIRST_CLIENT } from '../../../../engine/sim/cluster-world.ts';
import { ReadRanges } from '../../../../engine/sql/api/read-ranges.ts';
import { createContext } from '../../../../engine/sql/context.ts';
import { importCsv, type SqlStatements, sqlDatabase } from '../../../../engine/sql/index.ts';
import { sqlWorld } from '../../../../engine/sql/sim/client.ts';
import { IndexChecker } from '../../../../engine/sql/sim/index-checker.ts';
import { STATISTICS_REPORT } from '../../../../engine/sql/system/statistics.ts';
import { nodeFiles, open } from '../../../../package/node.ts';
import { scratch } from '../../../cli/ferrisdb.ts';
import { BACKENDS, type BackendName, openEmpty } from '../../api/backends.ts';
import { TestDatabase, values } from '../storage/harness.ts';

const SETUP = `CREATE TABLE t (id INTEGER PRIMARY KEY, n INT); CREATE INDEX by_n ON t (n);
  INSERT INTO t (n) VALUES (1), (1), (2); CREATE TABLE log (n INT)`;
const COUNTS = 'SELECT DISTINCT table_name, row_count FROM pragma_statistics';
const NO_TIME_LIMIT = { transaction: { ageMsMax: 600_000 } };

/** Pairs of statements: the first runs in a transaction, and the second commits before it does. */
const HARMLESS: [own: string, other: string][] = [
  ['INSERT INTO log VALUES (1); ANALYZE', 'UPDATE t SET n = n + 1; ALTER TABLE t ADD x'],
  ['PRAGMA statistics(t); INSERT INTO log VALUES (1)', 'INSERT INTO t (n) VALUES (3); ANALYZE'],
  ['INSERT INTO log VALUES (1); PRAGMA statistics(t)', 'INSERT INTO t (n) VALUES (3); ANALYZE'],
  ['SELECT * FROM t; ANALYZE', 'UPDATE t SET n = n + 1'],
];

async function counts(sql: SqlStatements): Promise<unknown> {
  return Object.fromEntries((await sql.query(COUNTS)).rows);
}

async function openSetUp(backend: BackendName = 'local') {
  const db = await openEmpty(backend);
  const sql = sqlDatabase(db);
  await sql.exec(SETUP);
  return { db, sql };
}

describe.each(BACKENDS)('on the %s backend', (backend) => {
  test('ANALYZE and PRAGMA optimize store statistics', async () => {
    const { sql } = await openSetUp(backend);
    expect(await sql.query('ANALYZE')).toEqual({ columns: [], rows: [], changes: 0 });
    expect(await counts(sql)).toEqual({ t: 3 });
    await sql`INSERT INTO log VALUES (1)`;
    expect(await sql.query('PRAGMA optimize')).toMatchObject({ columns: ['optimize'], rows: [] });
    expect(await counts(sql)).toEqual({ t: 3, log: 1 });
  });

  test('statistics cause no conflict', async () => {
    const { sql } = await openSetUp(backend);
    const connection = sql.connect();
    for (const [own, other] of HARMLESS) {
      await connection.exec(`BEGIN; ${own}`);
      await sql.exec(other);
      await expect(connection.exec('COMMIT'), own).resolves.toBeUndefined();
    }
  });
});

test('statistics cause no conflict on a store', () => {
  const db = new TestDatabase(SETUP);
  for (const [own, other] of HARMLESS) {
    db.sql.exec(`BEGIN; ${own}`);
    db.connect().exec(other);
    expect(() => db.sql.run('COMMIT'), own).not.toThrow();
  }
});

test('statistics cause no conflict in the simulator', () => {
  const checker = new IndexChecker();
  const errors: unknown[] = [];
  let rows: unknown;
  const world = sqlWorld({
    seed: 1,
    trace(event) {
      checker.see(event);
      if (event.type !== 'sql.result') return;
      if (event.error) errors.push(event.error);
      rows = event.rows;
    },
  });
  const run = (text: string, connection = 'own', ms = 500): void => {
    world.act({ do: 'command', node: FIRST_CLIENT, command: { run: 'sql', text, connection } });
    world.run(ms * TICKS_PER_MS);
  };
  run(SETUP, 'own', 2000);
  for (const [own, other] of HARMLESS) {
    run(`BEGIN; ${own}`);
    run(other, 'other');
    run('COMMIT');
  }
  run(`ANALYZE; ${COUNTS}`);
  expect([errors, checker.problem]).toEqual([[], undefined]);
  expect(Object.fromEntries(rows as [])).toEqual({ t: 5n, log: 3n });
});

test('a live query does not watch statistics', () => {
  const db = new TestDatabase(`${SETUP}; ANALYZE`);
  const ranges = new ReadRanges();
  const steps = STATISTICS_REPORT.rows(createContext(), 't', () => expect.unreachable());
  expect(db.transact(ranges.record(steps))).toHaveLength(2);
  expect(ranges.reduce()).toHaveLength(1); // the descriptor
});

test('a transaction analyzes its own tables, and ROLLBACK discards the statistics', async () => {
  const { sql } = await openSetUp();
  const connection = sql.connect(NO_TIME_LIMIT);
  await connection.exec(`BEGIN; CREATE TABLE u (a); INSERT INTO u VALUES (1), (2);
    DELETE FROM t WHERE n = 1; ANALYZE`);
  expect([await counts(connection), await counts(sql)]).toEqual([{ t: 1, u: 2 }, {}]);
  await connection.exec('ROLLBACK');
  expect(await counts(sql)).toEqual({});
});

test('ANALYZE leaves a transaction most of its time', async ({ onTestFinished }) => {
  const { sql } = await openSetUp();
  const connection = sql.connect(NO_TIME_LIMIT);
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  await connection.exec('BEGIN; INSERT INTO log VALUES (1); ANALYZE log');
  vi.setSystemTime(Date.now() + 200_000);
  await connection.exec('ANALYZE t; COMMIT');
  expect(await counts(sql)).toEqual({ log: 1 });
});

test('ANALYZE skips statistics that exceed the limits of a transaction', async () => {
  const { sql } = await openSetUp();
  await sql.exec(`INSERT INTO t (n) VALUES ${values(300, String)}`);
  for (const transaction of [{ valueBytesMax: 200 }, { bytesMax: 600 }]) {
    const connection = sql.connect({ transaction: { ...transaction, ageMsMax: 600_000 } });
    await connection.exec('ANALYZE; BEGIN; INSERT INTO log VALUES (1); ANALYZE; COMMIT');
  }
  expect(await counts(sql)).toEqual({ log: 2 });
});

test('ANALYZE does nothing in a read-only database', async () => {
  const path = scratch();
  const writable = await open({ files: nodeFiles(path) });
  await sqlDatabase(writable).exec(SETUP);
  await writable.close();
  const db = await open({ files: nodeFiles(path, { readOnly: true }) });
  const sql = sqlDatabase(db);
  await sql.exec('ANALYZE; PRAGMA optimize; BEGIN; ANALYZE t; COMMIT');
  expect(await counts(sql)).toEqual({});
  await db.close();
});

test('an import analyzes the table that it creates, and no other', async () => {
  const { sql } = await openSetUp();
  await importCsv(sql, 'main', [['n'], ['1'], ['2']]);
  await importCsv(sql, 'main', [['n'], ['3']], { append: true });
  expect(await counts(sql)).toEqual({ main: 2 });
});
