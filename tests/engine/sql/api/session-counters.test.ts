// `last_insert_rowid()` and `changes()` among concurrent callers, and after retries and rollbacks.

import { expect, onTestFinished, test, vi } from 'vitest';
import { Database } from '../../../../engine/index.ts';
import { retryConflicts, type SqlDatabase, sqlDatabase } from '../../../../engine/sql/index.ts';
import { nextTick, openEmpty } from '../../api/backends.ts';

type Run = (sql: SqlDatabase, script: string, db: Database<'utf8'>) => Promise<unknown>;

const RUNS: [string, Run][] = [
  ['a script', (sql, script) => sql.exec(script)],
  ['a script with BEGIN', (sql, script) => sql.exec(`BEGIN; ${script}; COMMIT`)],
  ['sql.in', (sql, script, db) => db.transact((tx) => sql.in(tx).exec(script))],
];
const CHILD = 'INSERT INTO t VALUES (20, last_insert_rowid(), changes())';

async function setUp() {
  const db = await openEmpty('local');
  const sql = sqlDatabase(db);
  await sql.exec(`CREATE TABLE t (id INTEGER PRIMARY KEY, parent INTEGER REFERENCES t ON DELETE RESTRICT, n INTEGER);
    INSERT INTO t (id) VALUES (6), (7)`);
  return { db, sql };
}

/** Makes the next commit report a conflict. */
function conflictOnce(db: Database<'utf8'>): void {
  const backend = Database.backendOf(db);
  const { commit } = backend;
  backend.commit = async () => {
    backend.commit = commit;
    return { conflict: Uint8Array.of(1), versionstamp: undefined };
  };
}

test.each(RUNS)('%s does not see the counters of concurrent callers', async (_, run) => {
  const { db, sql } = await setUp();
  const script = (n: number) =>
    `INSERT INTO t (n) VALUES (${n}); INSERT INTO t VALUES (NULL, last_insert_rowid(), ${n})`;
  await Promise.all([1, 2, 3, 4].map((n) => run(sql, script(n), db)));
  expect(await sql`SELECT 1 FROM t c JOIN t p ON c.parent = p.id AND c.n = p.n`).toHaveLength(4);
});

test.each(RUNS)('a retry of %s starts with the same counters', async (_, run) => {
  const { db, sql } = await setUp();
  conflictOnce(db);
  await run(sql, CHILD, db);
  const { rows } = await sql.query('SELECT *, changes() FROM t WHERE id = last_insert_rowid()');
  expect(rows).toEqual([[20, 7, 2, 1]]);
});

test('a retry on a connection starts with the same counters', async () => {
  const { db, sql } = await setUp();
  const connection = sql.connect();
  await connection`INSERT INTO t (id) VALUES (8)`;
  conflictOnce(db);
  await retryConflicts(() => connection.exec(`BEGIN; ${CHILD}; COMMIT`));
  expect(await sql`SELECT parent FROM t WHERE id = 20`).toEqual([{ parent: 8 }]);
});

test('a retry of a statement still defers foreign keys', async () => {
  const { db, sql } = await setUp();
  await sql.exec(CHILD);
  const connection = sql.connect();
  await connection`PRAGMA defer_foreign_keys = ON`;
  conflictOnce(db);
  await connection`DELETE FROM t WHERE id > 6`;
  expect(await connection`PRAGMA defer_foreign_keys`).toEqual([{ defer_foreign_keys: 0 }]);
});

test.each(RUNS)('the counters of %s remain after it fails, as in SQLite', async (_, run) => {
  const { db, sql } = await setUp();
  await expect(run(sql, `${CHILD}; ${CHILD}`, db)).rejects.toThrow('UNIQUE');
  expect((await sql.query('SELECT last_insert_rowid(), changes()')).rows).toEqual([[20, 0]]);
});

test('a conflict does not undo the counters of another caller', async () => {
  const { db, sql } = await setUp();
  const connection = sql.connect();
  let attempts = 0;
  await db.transact(async (tx) => {
    await sql.in(tx)`INSERT OR IGNORE INTO t (id) VALUES (50)`;
    await nextTick();
    if (++attempts > 1) return;
    await connection`INSERT INTO t (id) VALUES (50)`;
    await sql`INSERT INTO t (id) VALUES (99)`;
  });
  expect([attempts, await sql`SELECT last_insert_rowid() AS id`]).toEqual([2, [{ id: 99 }]]);
});

test('a rollback does not undo the counters of another caller', async () => {
  const { db, sql } = await setUp();
  const failing = db.transact(async (tx) => {
    await sql.in(tx)`INSERT INTO t (id) VALUES (50)`;
    await nextTick();
    await sql`INSERT INTO t (id) VALUES (99)`;
    throw new Error('mine');
  });
  await expect(failing).rejects.toThrow('mine');
  expect(await sql`SELECT last_insert_rowid() AS id`).toEqual([{ id: 99 }]);
});

test('a statement sees the counters of one that has run, but has not committed yet', async () => {
  const { sql } = await setUp();
  const now = vi.spyOn(performance, 'now').mockReturnValue(0); // so that no statement yields
  onTestFinished(() => now.mockRestore());
  await Promise.all([
    sql`INSERT INTO t (id) VALUES (8)`,
    sql`INSERT INTO t VALUES (20, NULL, last_insert_rowid())`,
  ]);
  expect(await sql`SELECT n FROM t WHERE id = 20`).toEqual([{ n: 8 }]);
});
