// Connections, savepoints, per-connection settings and deferred foreign keys.

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { Random, SimulatedCluster, TICKS_PER_MS } from '../../../../engine/index.ts';
import { retryConflicts, sqlDatabase } from '../../../../engine/sql/index.ts';
import { nodeFiles, open } from '../../../../package/node.ts';
import { scratch } from '../../../cli/ferrisdb.ts';
import { Sqlite } from '../../../support/sqlite.ts';
import { sampleSize } from '../../../support/tiers.ts';
import { BACKENDS, type BackendName, openEmpty } from '../../api/backends.ts';

const SCHEMA = `
  CREATE TABLE parent (id INTEGER PRIMARY KEY, n INTEGER UNIQUE);
  CREATE TABLE child (parent INTEGER REFERENCES parent DEFERRABLE INITIALLY DEFERRED);
  INSERT INTO parent VALUES (1, 0)`;
const ORPHAN = 'INSERT INTO child VALUES (9)';
const CONSTRAINT = 'FERRIS_SQL_CONSTRAINT';

async function setUp(backend: BackendName = 'local') {
  const db = await openEmpty(backend);
  const sql = sqlDatabase(db);
  await sql.exec(SCHEMA);
  const connection = sql.connect();
  onTestFinished(() => connection.close());
  return { db, sql, connection };
}

describe.each(BACKENDS)('on the %s backend', (backend) => {
  test('a transaction is isolated, and its conflict is retryable', async () => {
    const { sql, connection } = await setUp(backend);
    await connection.exec('BEGIN IMMEDIATE; UPDATE parent SET n = n + 1');
    expect(await Array.fromAsync(connection.stream('SELECT n FROM parent'))).toEqual([{ n: 1 }]);
    expect(await sql`UPDATE parent SET n = n + 10 RETURNING n`).toEqual([{ n: 10 }]);
    await expect(connection`COMMIT`).rejects.toMatchObject({
      code: 'FERRIS_CONFLICT',
      retryable: true,
      message: expect.stringMatching(/on key .*retryConflicts$/),
    });
    expect(connection.inTransaction).toBe(false);
    await connection`ROLLBACK`;
    await expect(connection`ROLLBACK`).rejects.toThrow('no transaction');
    const increment = () => sql.connect().exec('BEGIN; UPDATE parent SET n = n + 1; COMMIT');
    await Promise.all([1, 2, 3].map(() => retryConflicts(increment)));
    expect(await sql`SELECT n FROM parent`).toEqual([{ n: 13 }]);
  });

  test('scripts and sql.in check deferred keys before they commit', async () => {
    const { db, sql } = await setUp(backend);
    await expect(sql.exec(`BEGIN; ${ORPHAN}; COMMIT`)).rejects.toThrow(CONSTRAINT);
    await expect(db.transact((tx) => sql.in(tx).exec(ORPHAN))).rejects.toThrow(CONSTRAINT);
    await db.transact(async (tx) => {
      await sql.in(tx).exec(ORPHAN);
      await sql.in(tx)`INSERT INTO parent VALUES (9, 9)`;
    });
    expect(await sql`SELECT * FROM child`).toEqual([{ parent: 9 }]);
  });
});

test('random transactions and savepoints match SQLite', { tags: 'extended' }, async () => {
  const { sql } = await setUp();
  const connection = sql.connect({ transaction: { ageMsMax: 100_000 } });
  const sqlite = new Sqlite(SCHEMA);
  const random = new Random(1);
  const id = () => random.below(4);
  const succeeds = (run: () => unknown) =>
    Promise.resolve()
      .then(run)
      .then(
        () => true,
        () => false,
      );
  const history: string[] = [];
  for (let i = 0; i < sampleSize(400, 30_000); i++) {
    const name = random.pick(['a', 'A', 'b']);
    const text = random.pick([
      random.pick(['BEGIN', 'COMMIT', 'COMMIT', 'ROLLBACK']),
      sqlite.isTransaction ? `SAVEPOINT ${name}` : 'BEGIN',
      `${random.pick(['RELEASE', 'ROLLBACK TO', 'ROLLBACK TO'])} ${name}`,
      `INSERT INTO parent VALUES (${id()}, ${id()})`,
      `INSERT INTO child VALUES (${id()})`,
      random.pick([`DELETE FROM parent WHERE id = ${id()}`, 'DELETE FROM child']),
      random.pick(['CREATE INDEX i ON child (parent)', 'DROP INDEX i']),
    ]);
    history.push(text);
    const actual: unknown[] = [
      await succeeds(() => connection.exec(text)),
      connection.inTransaction,
    ];
    const expected: unknown[] = [await succeeds(() => sqlite.exec(text)), sqlite.isTransaction];
    for (const query of ['SELECT * FROM parent ORDER BY n', 'SELECT * FROM child ORDER BY 1']) {
      actual.push(await Array.fromAsync(connection.stream(query)));
      expected.push(sqlite.objects(query));
    }
    expect(actual, history.slice(-20).join('; ')).toEqual(expected);
  }
  await connection.close();
});

test.each(['COMMIT', 'ROLLBACK'])(
  'an expired transaction rejects statements until %s',
  async (end) => {
    const { db, connection } = await setUp();
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    await connection.exec('BEGIN; SAVEPOINT s; UPDATE parent SET n = 1');
    await vi.advanceTimersByTimeAsync(5_000);
    expect((await db.stats()).oldestSnapshot).toBeUndefined();
    for (const text of ['UPDATE parent SET n = 2', 'ROLLBACK TO s', 'DELETE FROM parent'])
      await expect(connection.query(text)).rejects.toThrow('FERRIS_TOO_OLD');
    if (end === 'COMMIT') await expect(connection`COMMIT`).rejects.toThrow('FERRIS_TOO_OLD');
    else await connection`ROLLBACK`;
    expect(await connection`SELECT n FROM parent`).toEqual([{ n: 0 }]);
  },
);

test('a transaction whose version a cluster has dropped cannot commit', async () => {
  const cluster = new SimulatedCluster({ seed: 1 });
  const connection = sqlDatabase(cluster.open('utf8')).connect();
  await connection.exec(`${SCHEMA}; BEGIN; UPDATE parent SET n = 1`);
  cluster.act({ do: 'run', ticks: 12_000 * TICKS_PER_MS });
  for (const text of ['DELETE FROM child', 'COMMIT'])
    await expect(connection.query(text)).rejects.toThrow('FERRIS_TOO_OLD');
  expect(await connection`SELECT n FROM parent`).toEqual([{ n: 0 }]);
});

test('calls run in order, and close rolls back after the earlier ones', async () => {
  const { sql, connection } = await setUp();
  const texts = ['BEGIN', 'UPDATE parent SET n = 1', 'COMMIT', 'BEGIN', 'DELETE FROM parent'];
  await Promise.all([...texts.map((text) => connection.query(text)), connection.close()]);
  await expect(connection`SELECT 1`).rejects.toThrow('FERRIS_CLOSED');
  expect(await sql`SELECT n FROM parent`).toEqual([{ n: 1 }]);
});

test('COMMIT fails after the database has closed', async () => {
  const { db, connection } = await setUp();
  await connection.exec('BEGIN; DELETE FROM parent');
  await db.close();
  await expect(connection`COMMIT`).rejects.toThrow('FERRIS_CLOSED');
});

test('a PRAGMA affects only its connection or its script', async () => {
  const { db, sql, connection } = await setUp();
  const off = 'PRAGMA foreign_keys = OFF';
  await connection.query(off);
  await connection.query(ORPHAN);
  await sql.exec(`${off}; ${ORPHAN}`);
  await sql`PRAGMA foreign_keys = ON`;
  await db.transact((tx) => sql.in(tx).query(off));
  await expect(sql.query(off)).rejects.toThrow('sql.connect()');
  await expect(sql.exec(off)).rejects.toThrow('sql.connect()');
  await expect(sql.query(ORPHAN)).rejects.toThrow(CONSTRAINT);
  await expect(sql.connect().query(ORPHAN)).rejects.toThrow(CONSTRAINT);
});

test('statements use the real clock, and the last ID of their own connection', async () => {
  const { sql, connection } = await setUp();
  await connection`INSERT INTO parent VALUES (7, 7)`;
  const text = 'SELECT last_insert_rowid(), unixepoch() >= ?';
  const now = Math.floor(Date.now() / 1000);
  expect((await sql.query(text, [now])).rows).toEqual([[1, 1]]);
  expect((await connection.query(text, [now])).rows).toEqual([[7, 1]]);
  await sql.exec('PRAGMA foreign_keys = OFF; INSERT INTO parent VALUES (8, 8)');
  expect((await sql.query(text, [now])).rows).toEqual([[8, 1]]);
});

test('the concurrent AUTOINCREMENT inserts of one client take turns', async () => {
  const { db, sql } = await setUp('worker');
  await sql`CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT)`;
  const client = sqlDatabase(db, { transaction: { triesMax: 3 } });
  await Promise.all(
    Array.from({ length: 30 }, () => client.connect()`INSERT INTO t VALUES (NULL)`),
  );
  expect(await sql`SELECT max(id) AS id FROM t`).toEqual([{ id: 30 }]);
});

test.each([
  ['ROLLBACK; BEGIN', '9223372036854775807', ''],
  ['ROLLBACK; BEGIN', 'NULL', 'AUTOINCREMENT'],
  ['ROLLBACK TO s', 'NULL', 'AUTOINCREMENT'],
])('after %s, a new table ignores the ID %s of a discarded table', async (undo, id, option) => {
  const { connection } = await setUp();
  await connection.exec(`BEGIN; SAVEPOINT s;
    CREATE TABLE a (id INTEGER PRIMARY KEY); INSERT INTO a VALUES (${id}); ${undo};
    CREATE TABLE b (id INTEGER PRIMARY KEY ${option}); INSERT INTO b VALUES (NULL); COMMIT`);
  expect(await connection`SELECT id FROM b`).toEqual([{ id: 1 }]);
});

test('a read-only database runs queries and transactions that do not write', async () => {
  const directory = scratch();
  const writer = await open({ files: nodeFiles(directory) });
  await sqlDatabase(writer).exec(SCHEMA);
  await writer.close();
  const reader = await open({ files: nodeFiles(directory, { readOnly: true }) });
  onTestFinished(() => reader.close());
  const sql = sqlDatabase(reader);
  expect(await sql`SELECT n FROM parent`).toEqual([{ n: 0 }]);
  await sql.exec('BEGIN; SELECT n FROM parent; COMMIT');
  await expect(sql`UPDATE parent SET n = 1`).rejects.toThrow('FERRIS_READ_ONLY');
});

test('ROLLBACK is accepted after a script whose syntax error kept BEGIN from running', async () => {
  const connection = sqlDatabase(await openEmpty('local')).connect();
  for (const before of ['SELECT 1', 'BEGIN']) {
    await connection.exec(before);
    await expect(connection.exec('BEGIN; SELEC 1; COMMIT')).rejects.toThrow('FERRIS_SQL_SYNTAX');
    await connection`ROLLBACK`;
    await expect(connection`ROLLBACK`).rejects.toThrow('no transaction');
  }
});
