// Runs the statements of sql/vacuum on a real server with several connections, and on SQLite.

import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import {
  afterAll,
  afterEach,
  beforeAll,
  beforeEach,
  describe,
  expect,
  onTestFinished,
  test,
} from 'vitest';
import { POSTGRES_BIN, Postgres, type Session } from './postgres.ts';

let server: Postgres;
let db: Session;
let other: Session;

const ROWS = 1000;
const sizeOf = (relation: string) => db.number(`SELECT pg_relation_size('${relation}')`);

/** Replaces every row, and returns the number of versions that the vacuum has to keep. */
async function keptBy(options = 'VERBOSE'): Promise<number> {
  await db.run('UPDATE t SET n = n + 1');
  let report = '';
  db.client.on('notice', ({ message, detail }) => (report += `${message} ${detail}\n`));
  await db.run(`VACUUM (${options}) t`);
  return Number(
    /(\d+) (are dead but not yet removable|dead row versions cannot)/.exec(report)?.[1],
  );
}

async function heapOnlyCount(update: string): Promise<number> {
  const count = () => db.number("SELECT pg_stat_get_xact_tuples_hot_updated('t'::regclass)");
  await db.run('BEGIN');
  const before = await count();
  await db.run(update);
  const after = await count();
  await db.run('COMMIT');
  return after - before;
}

describe.skipIf(!POSTGRES_BIN)('sql/vacuum (needs PostgreSQL)', () => {
  beforeAll(() => {
    server = new Postgres().create().start('autovacuum=off', 'max_prepared_transactions=1');
  });
  afterAll(() => server[Symbol.asyncDispose]());
  beforeEach(async () => {
    [db, other] = [await server.session(), await server.session()];
    await db.run(`
      DROP SCHEMA public CASCADE; CREATE SCHEMA public;
      CREATE TABLE unrelated AS SELECT 1 AS id;
      CREATE TABLE t (id int PRIMARY KEY, n int);
      INSERT INTO t SELECT generate_series(1, ${ROWS}), 0`);
  });
  afterEach(() => server.closeSessions());

  test.each([
    ['BEGIN; SELECT * FROM unrelated', 0],
    ['BEGIN; INSERT INTO unrelated VALUES (2)', ROWS],
    ['BEGIN; SELECT * FROM unrelated FOR UPDATE', ROWS],
    ['BEGIN; DECLARE c CURSOR FOR SELECT * FROM unrelated', ROWS],
    ['BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT * FROM unrelated', ROWS],
  ])('after "%s", VACUUM keeps %i versions, and pg_stat_activity shows why', async (sql, kept) => {
    await other.run(sql);
    expect(await keptBy()).toBe(kept);
    const holders = await db.number(`SELECT count(*) FROM pg_stat_activity
      WHERE pid <> pg_backend_pid() AND coalesce(backend_xid, backend_xmin) IS NOT NULL`);
    expect(holders).toBe(Math.sign(kept));
    await other.run('COMMIT');
    expect(await keptBy()).toBe(0);
  });

  test('a prepared transaction holds back VACUUM, and VACUUM FULL too', async () => {
    await other.run("BEGIN; SELECT pg_current_xact_id(); PREPARE TRANSACTION 'old'");
    expect(await keptBy()).toBe(ROWS);
    expect(await keptBy('FULL, VERBOSE')).toBe(2 * ROWS);
    expect(await db.value('SELECT gid FROM pg_prepared_xacts')).toBe('old');
    await db.run("COMMIT PREPARED 'old'");
    expect(await keptBy()).toBe(0);
  });

  test('a query on a standby holds back VACUUM, and so does the slot that it leaves', async () => {
    await db.run("SELECT pg_create_physical_replication_slot('standby')");
    await using standby = server.standby(
      'standby',
      'hot_standby_feedback=on',
      'max_prepared_transactions=1',
      'primary_slot_name=standby',
      'wal_receiver_status_interval=1',
    );
    await (await standby.session()).run('BEGIN ISOLATION LEVEL REPEATABLE READ; TABLE unrelated');
    await expect.poll(() => db.value('SELECT xmin FROM pg_replication_slots')).not.toBeNull();
    expect(await keptBy()).toBe(ROWS);
    standby.stop('immediate');
    await expect.poll(() => db.value('SELECT active FROM pg_replication_slots')).toBe(false);
    expect(await keptBy()).toBe(2 * ROWS);
    await db.run("SELECT pg_drop_replication_slot('standby')");
    expect(await keptBy()).toBe(0);
  });

  test('VACUUM returns the empty pages at the end of the file, but not those at its start', async () => {
    const full = await sizeOf('t');
    await db.run('DELETE FROM t WHERE id <= 500');
    await db.run('VACUUM t');
    expect(await sizeOf('t')).toBe(full);
    await db.run('DELETE FROM t WHERE id > 600');
    await db.run('VACUUM t');
    expect(await sizeOf('t')).toBeLessThan(full);
  });

  test('VACUUM FULL writes a new file, under a lock that conflicts even with a read', async () => {
    const file = () => db.value("SELECT pg_relation_filenode('t')");
    const before = await file();
    await other.run('BEGIN; SELECT count(*) FROM t');
    const vacuum = db.run('VACUUM FULL t');
    await expect
      .poll(() => other.value('SELECT mode FROM pg_locks WHERE NOT granted'))
      .toBe('AccessExclusiveLock');
    await other.run('COMMIT');
    await vacuum;
    expect(await file()).not.toBe(before);
  });

  test('dropping a partition frees its space without a vacuum', async () => {
    await db.run(`CREATE TABLE events (day int) PARTITION BY RANGE (day);
      CREATE TABLE january PARTITION OF events FOR VALUES FROM (0) TO (31);
      INSERT INTO events SELECT id % 31 FROM t`);
    const path = join(
      server.data,
      String(await db.value("SELECT pg_relation_filepath('january')")),
    );
    expect(statSync(path).size).toBeGreaterThan(0);
    await db.run('DROP TABLE january');
    expect(statSync(path, { throwIfNoEntry: false })?.size ?? 0).toBe(0);
  });

  test.each([
    ['(id)', 1],
    ['(n)', 0],
    ['((n / 100))', 0],
    ['(id) INCLUDE (n)', 0],
    ['(id) WHERE n > 100', 0],
  ])('with an index on %s, %i update of n is heap-only', async (index, count) => {
    await db.run(`CREATE INDEX ON t ${index}`);
    expect(await heapOnlyCount(`UPDATE t SET n = 1 WHERE id = ${ROWS}`)).toBe(count);
    await db.client.end(); // publishes the session's statistics
    await expect
      .poll(() =>
        other.run(
          "SELECT n_tup_upd::int, n_tup_hot_upd::int FROM pg_stat_user_tables WHERE relname = 't'",
        ),
      )
      .toEqual([[1, count]]);
  });

  test('a BRIN index prevents heap-only updates before version 16', async () => {
    await db.run('CREATE INDEX ON t USING brin (n)');
    const isExempt = (await db.number('SHOW server_version_num')) >= 160_000;
    expect(await heapOnlyCount(`UPDATE t SET n = 1 WHERE id = ${ROWS}`)).toBe(Number(isExempt));
  });

  test('a new fillfactor leaves the existing pages full until a rewrite', async () => {
    const update = 'UPDATE t SET n = n + 1 WHERE id <= 10';
    await db.run('ALTER TABLE t SET (fillfactor = 80)');
    expect(await heapOnlyCount(update)).toBe(0);
    await db.run('VACUUM FULL t');
    expect(await heapOnlyCount('UPDATE t SET n = n + 1 WHERE id BETWEEN 11 AND 20')).toBe(10);
  });
});

test.skipIf(!POSTGRES_BIN)(
  'sql/vacuum: autovacuum waits for 50 + 20% of the rows, or for a table’s own setting',
  async () => {
    await using own = new Postgres().create().start('autovacuum_naptime=1');
    const [reader, writer] = [await own.session(), await own.session()];
    expect(
      await reader.run(`SELECT boot_val FROM pg_settings
      WHERE name ~ '^autovacuum_(naptime|vacuum_scale_factor|vacuum_threshold)$' ORDER BY name`),
    ).toEqual([['60'], ['0.2'], ['50']]);
    // The tables are too small for their inserts to cause a vacuum.
    for (const [table, deleted] of Object.entries({ below: 100, above: 151, tuned: 100 }))
      await writer.run(`CREATE TABLE ${table} AS SELECT generate_series(1, 500) AS id;
      CREATE INDEX ON ${table} (id); DELETE FROM ${table} WHERE id <= ${deleted}`);
    await writer.run('ALTER TABLE tuned SET (autovacuum_vacuum_scale_factor = 0.01)');
    await writer.client.end(); // publishes the session's statistics
    const vacuumed =
      'SELECT relname FROM pg_stat_user_tables WHERE autovacuum_count > 0 ORDER BY 1';
    await expect.poll(() => reader.text(vacuumed), { timeout: 30_000 }).toBe('above\ntuned');
  },
);

test('sql/vacuum: SQLite’s WAL grows while a reader is open, and can be truncated later', () => {
  const directory = mkdtempSync(join(tmpdir(), 'ferrisdb-sqlite-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const path = join(directory, 'test.db');
  using writer = new DatabaseSync(path);
  using reader = new DatabaseSync(path);
  writer.exec(
    'PRAGMA journal_mode = WAL; PRAGMA synchronous = OFF; CREATE TABLE t AS SELECT 0 AS n',
  );
  const sizeAfterUpdates = (): number => {
    for (let i = 0; i < 4000; i++) writer.exec('UPDATE t SET n = n + 1');
    return statSync(`${path}-wal`).size;
  };
  const steady = sizeAfterUpdates();
  expect(sizeAfterUpdates()).toBe(steady);
  reader.exec('BEGIN; SELECT * FROM t');
  expect(sizeAfterUpdates()).toBeGreaterThan(3 * steady);
  reader.exec('COMMIT');
  writer.exec('PRAGMA wal_checkpoint(TRUNCATE)');
  expect(statSync(`${path}-wal`).size).toBe(0);
});
