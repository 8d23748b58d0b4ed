// Runs the book's statements about PostgreSQL's point-in-time recovery and logical decoding on real
// servers. Each group of tests is named after the page that makes the statements.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { POSTGRES_BIN, Postgres, type Session } from './postgres.ts';

const IDS = 'SELECT array_agg(id ORDER BY id) FROM orders';
const CURRENT_SEGMENT = 'SELECT pg_walfile_name(pg_current_wal_lsn())';
const PATIENTLY = { timeout: 20_000 };

let server: Postgres;
let db: Session;

async function configure(setting: string, value: string): Promise<void> {
  await db.run(`ALTER SYSTEM SET ${setting} = '${value}'`);
  await db.run('SELECT pg_reload_conf()');
  await expect.poll(() => db.value(`SHOW ${setting}`)).toBe(value);
}

const defaultOf = (setting: string) =>
  db.value(`SELECT boot_val FROM pg_settings WHERE name = '${setting}'`);

/** Completes the current segment of the log, and returns its name. */
async function completeSegment(): Promise<string> {
  await db.run('CREATE TABLE filler (); DROP TABLE filler');
  return (await db.value('SELECT pg_walfile_name(pg_switch_wal())')) as string;
}

const isInPgWal = (segment: string) => existsSync(join(server.data, 'pg_wal', segment));

function withServer(...settings: string[]): void {
  beforeEach(async () => {
    server = new Postgres().create().start('fsync=off', ...settings);
    db = await server.session();
    await db.run('CREATE TABLE orders (id serial PRIMARY KEY)');
  });
  afterEach(() => server[Symbol.asyncDispose]());
}

describe.skipIf(!POSTGRES_BIN)('operation/backups', () => {
  withServer('archive_mode=on');
  beforeEach(() => configure('archive_command', `cp %p ${server.directory}/%f`));

  const isArchived = (segment: unknown) => existsSync(join(server.directory, `${segment}`));

  /** Takes a base backup, and then deletes orders 1 and 2 between two inserts. */
  async function makeMistake() {
    const copy = new Postgres();
    onTestFinished(() => copy[Symbol.asyncDispose]());
    await db.run('INSERT INTO orders VALUES (1)');
    const options = ['--checkpoint=fast', '--no-sync'];
    copy.program('pg_basebackup', '-h', server.directory, '-D', copy.data, ...options);
    await db.run('INSERT INTO orders VALUES (2)');
    const before = await db.value('SELECT clock_timestamp()::text');
    const xid = await db.value('DELETE FROM orders RETURNING pg_current_xact_id()::text');
    await db.run('INSERT INTO orders VALUES (3)');
    const segment = await completeSegment();
    const archived = 'SELECT last_archived_wal FROM pg_stat_archiver';
    await expect.poll(() => db.value(archived), PATIENTLY).toBe(segment);
    return { copy, before, xid, segment };
  }

  function startRecovery(copy: Postgres, ...settings: string[]): void {
    const lines = [`restore_command = 'cp ${server.directory}/%f %p'`, ...settings];
    writeFileSync(join(copy.data, 'postgresql.auto.conf'), lines.join('\n'));
    writeFileSync(join(copy.data, 'recovery.signal'), '');
    copy.start('fsync=off');
  }

  /** Returns the orders at the target, where recovery pauses by default. */
  async function ordersAt(copy: Postgres, ...settings: string[]): Promise<unknown> {
    startRecovery(copy, ...settings);
    const session = await copy.session();
    const state = 'SELECT pg_get_wal_replay_pause_state()';
    await expect.poll(() => session.value(state), PATIENTLY).toBe('paused');
    return session.value(IDS);
  }

  test('archiving is off by default, and a segment is archived only once it is complete', async () => {
    expect(await defaultOf('archive_mode')).toBe('off');
    expect(await defaultOf('archive_timeout')).toBe('0');
    expect(await db.value('SHOW wal_segment_size')).toBe('16MB');
    const first = await completeSegment();
    await db.run('INSERT INTO orders VALUES (1)');
    const second = await db.value(CURRENT_SEGMENT);
    await expect.poll(() => isArchived(first), PATIENTLY).toBe(true);
    expect(isArchived(second)).toBe(false);
    await configure('archive_timeout', '1s');
    await expect.poll(() => isArchived(second), PATIENTLY).toBe(true);
  });

  test('recovery_target_time restores the orders before the mistake, and none after it', async () => {
    const { copy, before } = await makeMistake();
    expect(await ordersAt(copy, `recovery_target_time = '${before}'`)).toEqual([1, 2]);
  });

  test('pg_waldump names the transaction, and recovery to it repeats the mistake', async () => {
    const { copy, xid, segment } = await makeMistake();
    const records = server.program('pg_waldump', '--rmgr=Heap', segment);
    expect(records).toMatch(new RegExp(`tx: +${xid},.*desc: DELETE`));
    expect(await ordersAt(copy, `recovery_target_xid = '${xid}'`)).toBeNull();
  });

  test('recovery_target_inclusive = off stops before that transaction', async () => {
    const { copy, xid } = await makeMistake();
    const settings = [`recovery_target_xid = '${xid}'`, 'recovery_target_inclusive = off'];
    expect(await ordersAt(copy, ...settings)).toEqual([1, 2]);
  });

  test('a target beyond the end of the archive fails', async () => {
    const { copy } = await makeMistake();
    const settings = ["recovery_target_time = '2999-01-01'", 'hot_standby = off'];
    try {
      startRecovery(copy, ...settings);
    } catch {
      // pg_ctl may or may not notice the failure before it returns.
    }
    await expect
      .poll(() => readFileSync(join(copy.directory, 'server.log'), 'utf8'), PATIENTLY)
      .toContain('recovery ended before configured recovery target was reached');
  });

  test('while archive_command fails, commits succeed and segments stay in pg_wal', async () => {
    await configure('archive_command', 'false');
    const segment = await completeSegment();
    const failed = 'SELECT last_failed_wal FROM pg_stat_archiver WHERE failed_count > 0';
    await expect.poll(() => db.value(failed), PATIENTLY).toBe(segment);
    await completeSegment();
    await db.run('CHECKPOINT');
    expect(isInPgWal(segment)).toBe(true);
    await configure('archive_command', 'true');
    await expect
      .poll(() => db.run('CHECKPOINT').then(() => isInPgWal(segment)), PATIENTLY)
      .toBe(false);
  });

  test('a standby with recovery_min_apply_delay has received the DELETE, and keeps the rows', async () => {
    await db.run('INSERT INTO orders VALUES (1)');
    await using standby = server.standby('delayed', 'recovery_min_apply_delay=1h');
    const session = await standby.session();
    await db.run('DELETE FROM orders');
    const lsn = await db.value('SELECT pg_current_wal_lsn()');
    const received = `SELECT pg_last_wal_receive_lsn() >= '${lsn}'`;
    await expect.poll(() => session.value(received), PATIENTLY).toBe(true);
    expect(await session.value(IDS)).toEqual([1]);
  });
});

describe.skipIf(!POSTGRES_BIN)('operation/change-streams', () => {
  withServer('wal_level=logical');

  const CREATE_SLOT = "SELECT pg_create_logical_replication_slot('cache', 'test_decoding')";
  const consume = () =>
    db.text("SELECT data FROM pg_logical_slot_get_changes('cache', NULL, NULL)");

  test('a slot delivers committed transactions in commit order', async () => {
    expect(await defaultOf('wal_level')).toBe('replica');
    await db.run(CREATE_SLOT);
    const slow = await server.session();
    await slow.run('BEGIN; INSERT INTO orders VALUES (1)');
    await db.run('INSERT INTO orders VALUES (2)');
    await db.run('BEGIN; INSERT INTO orders VALUES (3); ROLLBACK');
    await slow.run('COMMIT');
    expect((await consume()).match(/(?<=id\[integer\]:)\d/g)).toEqual(['2', '1']);
  });

  test('a slot can deliver a change again after the server crashes', async () => {
    await db.run(CREATE_SLOT);
    await db.run('INSERT INTO orders VALUES (1)');
    expect(await consume()).toContain('INSERT');
    expect(await consume()).toBe('');
    db = await server.stop('immediate').start('wal_level=logical').session();
    expect(await consume()).toContain('INSERT');
  });

  test('an abandoned slot keeps the log, until max_slot_wal_keep_size invalidates it', async () => {
    expect(await defaultOf('max_slot_wal_keep_size')).toBe('-1');
    await configure('max_wal_size', '32MB');
    await db.run(CREATE_SLOT);
    const first = await completeSegment();
    for (let count = 0; count < 5; count++) await completeSegment();
    await db.run('CHECKPOINT');
    expect(isInPgWal(first)).toBe(true);
    await configure('max_slot_wal_keep_size', '16MB');
    const status = 'SELECT wal_status FROM pg_replication_slots';
    await expect.poll(() => db.run('CHECKPOINT').then(() => db.value(status))).toBe('lost');
    expect(isInPgWal(first)).toBe(false);
    await expect(consume()).rejects.toThrow(/can no longer (get changes|access)/);
  });

  test('NOTIFY is delivered at commit, and not to a session that listens later', async () => {
    const listener = await server.session();
    const received: unknown[] = [];
    listener.client.on('notification', ({ payload }) => received.push(payload));
    await db.run("NOTIFY prices, 'missed'");
    await listener.run('LISTEN prices');
    await db.run("BEGIN; NOTIFY prices, 'rolled back'; ROLLBACK");
    await db.run("NOTIFY prices, 'committed'");
    await expect.poll(() => received).toEqual(['committed']);
  });

  test('polling for higher IDs or later times skips a row that commits late', async () => {
    await db.run('CREATE TABLE outbox (id serial PRIMARY KEY, at timestamptz DEFAULT now())');
    const slow = await server.session();
    await slow.run('BEGIN; INSERT INTO outbox DEFAULT VALUES');
    await db.run('INSERT INTO outbox DEFAULT VALUES');
    const [[id, at] = []] = await db.run('SELECT max(id), max(at)::text FROM outbox');
    await slow.run('COMMIT');
    expect(await db.run(`SELECT id FROM outbox WHERE id > ${id} OR at > '${at}'`)).toEqual([]);

    // A relay that deletes the rows that it has sent finds the late one.
    await db.run(`DELETE FROM outbox WHERE id = ${id}`);
    expect(await db.run('SELECT id FROM outbox ORDER BY id')).toEqual([[1]]);
  });
});
