// The costs of concurrent statements: transactions, conflicts and time on the event loop.

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { Database, FerrisError } from '../../../../engine/index.ts';
import { Scan } from '../../../../engine/lsm/scan.ts';
import { sqlDatabase } from '../../../../engine/sql/index.ts';
import { BACKENDS, type BackendName, nextTick, openEmpty } from '../../api/backends.ts';

const INSERT = 'INSERT INTO t (n) VALUES (1)';

async function setUp(backend: BackendName = 'local') {
  const db = await openEmpty(backend);
  const sql = sqlDatabase(db);
  await sql`CREATE TABLE t (id INTEGER PRIMARY KEY, n INTEGER)`;
  onTestFinished(() => void vi.restoreAllMocks());
  // A single statement does not call `transact`, but a reservation of IDs does.
  return { db, sql, reservations: vi.spyOn(Database.prototype, 'transact') };
}

describe('a burst of inserts', () => {
  test.each(BACKENDS)('shares its reservations of IDs (%s)', async (backend) => {
    const { sql, reservations } = await setUp(backend);
    const clients = [sql, ...Array.from({ length: 9 }, () => sql.connect())];
    await Promise.all(Array.from({ length: 100 }, (_, n) => clients[n % 10]!.query(INSERT)));
    expect(reservations.mock.calls.length).toBeLessThan(30);
    expect(await sql`SELECT count(*) AS rows FROM t`).toEqual([{ rows: 100 }]);
  });

  test('shares the failure of a reservation', async () => {
    const { sql, reservations } = await setUp();
    reservations.mockImplementation(async () => {
      await nextTick();
      throw new FerrisError('FERRIS_NO_SPACE', 'the disk is full');
    });
    const outcomes = await Promise.allSettled(Array.from({ length: 50 }, () => sql.query(INSERT)));
    expect(outcomes.filter(({ status }) => status === 'rejected')).toHaveLength(50);
    expect(reservations.mock.calls.length).toBeLessThan(25);
    reservations.mockRestore();
    expect((await sql.query(INSERT)).lastInsertId).toBe(1);
  });

  test('does not later reserve IDs for the statements that failed', async () => {
    const { db, sql, reservations } = await setUp();
    await sql.query(INSERT);
    reservations.mockRejectedValue(new FerrisError('FERRIS_NO_SPACE', 'the disk is full'));
    await Promise.allSettled(Array.from({ length: 50 }, () => sql.query(INSERT)));
    reservations.mockRestore();
    expect((await sql.query(INSERT)).lastInsertId).toBe(2);
    expect((await sqlDatabase(db).query(INSERT)).lastInsertId).toBe(3);
  });

  test('stops reserving once its callers have failed', async () => {
    const { db, sql, reservations } = await setUp();
    const stop = new AbortController();
    const insert = db.transact((tx) => sql.in(tx).query(INSERT), { signal: stop.signal });
    reservations.mockClear().mockImplementation(async () => {
      stop.abort('canceled');
      throw new FerrisError('FERRIS_CONFLICT', 'another client has reserved IDs');
    });
    await expect(insert).rejects.toBe('canceled');
    await nextTick();
    expect(reservations).toHaveBeenCalledOnce();
  });
});

test.each(['CREATE INDEX by_n ON t (n)', 'ALTER TABLE t ADD note TEXT'])(
  'CREATE TABLE does not conflict with %s',
  async (change) => {
    const { sql } = await setUp();
    const connection = sql.connect();
    await connection.exec('BEGIN; CREATE TABLE reports (line TEXT)');
    await sql.exec(change);
    await connection.exec('COMMIT');
    expect(await sql`SELECT * FROM reports`).toEqual([]);
  },
);

test('CREATE TABLE does not read the other descriptors', async () => {
  const { db, sql } = await setUp();
  for (let n = 0; n < 20; n++) await sql.exec(`CREATE VIEW v${n} AS SELECT 1`);
  await sql`DROP VIEW v19`;
  const next = vi.spyOn(Scan.prototype, 'next');
  await sqlDatabase(db)`CREATE TABLE last (a)`;
  expect(next.mock.calls.length).toBeLessThan(5);
});

test('a statement that keeps conflicting suggests an index', async () => {
  const { db } = await setUp();
  const sql = sqlDatabase(db, { transaction: { triesMax: 1 } });
  const conflict = { conflict: Uint8Array.of(1), versionstamp: undefined };
  vi.spyOn(Database.backendOf(db), 'commit').mockResolvedValue(conflict);
  for (const script of ['DELETE FROM t', 'BEGIN; DELETE FROM t; COMMIT'])
    await expect(sql.exec(script)).rejects.toThrow(/FERRIS_CONFLICT.*1 conflict.*add an index/);
});

describe('a SELECT that only computes', () => {
  const NUMBERS = 'WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 300)';
  const JOIN = `${NUMBERS} SELECT count(*) FROM n a, n b, n c WHERE a.i + b.i + c.i = 0`;

  test.each(['query', 'stream'] as const)(
    'yields, and ends with the database (%s)',
    async (call) => {
      const { db, sql } = await setUp();
      const result = call === 'query' ? sql.query(JOIN) : Array.fromAsync(sql.stream(JOIN));
      const failed = expect(result).rejects.toThrow('FERRIS_CLOSED');
      for (let ticks = 0; ticks < 5; ticks++) await nextTick();
      await db.close();
      await failed;
    },
  );
});
