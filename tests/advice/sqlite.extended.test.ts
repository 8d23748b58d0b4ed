// Runs the book's statements about SQLite's files and locks on the library that Node includes. Each
// test is named after the page that makes the statement.

import {
  copyFileSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync, type DatabaseSyncOptions } from 'node:sqlite';
import { afterEach, beforeEach, expect, test } from 'vitest';

const SQLITE_BUSY = 5;
const SQLITE_BUSY_SNAPSHOT = 517;
const BUSY = expect.objectContaining({ errcode: SQLITE_BUSY });
const COUNT = 'SELECT count(*) FROM t';
const FILL = `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1000)
  INSERT INTO t SELECT 'original' || hex(zeroblob(100)) FROM n`;
const ORDERS = `CREATE TABLE customers (id INTEGER PRIMARY KEY);
  CREATE TABLE orders (id INTEGER PRIMARY KEY, customer_id REFERENCES customers, status, total)`;

let directory: string;
let db: DatabaseSync;
const opened: DatabaseSync[] = [];

const pathOf = (name: string) => join(directory, name);
const sizeOf = (name: string) => statSync(pathOf(name)).size;
const value = (database: DatabaseSync, sql: string) =>
  Object.values(database.prepare(sql).get() ?? {})[0];

function open(name = 'db', options: DatabaseSyncOptions = {}): DatabaseSync {
  opened.push(new DatabaseSync(pathOf(name), options));
  return opened.at(-1)!;
}

/** Copies the files as a crash would leave them, and opens the copy. */
function openCopy(name: string, ...suffixes: string[]): DatabaseSync {
  for (const suffix of ['', ...suffixes])
    copyFileSync(pathOf(`db${suffix}`), pathOf(name + suffix));
  return open(name);
}

function corrupt(name: string, text: string): void {
  const bytes = readFileSync(pathOf(name));
  bytes.write('X', bytes.indexOf(text));
  writeFileSync(pathOf(name), bytes);
}

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'ferrisdb-sqlite-'));
  db = open();
  db.exec('CREATE TABLE t (text)');
});

afterEach(() => {
  for (const database of opened.splice(0)) database.close();
  rmSync(directory, { recursive: true });
});

test('memory/typescript: a large integer throws unless readBigInts is set', () => {
  const query = 'SELECT 9007199254740993';
  expect(() => value(db, query)).toThrow(expect.objectContaining({ code: 'ERR_OUT_OF_RANGE' }));
  expect(value(open('db', { readBigInts: true }), query)).toBe(9007199254740993n);
});

test('durability/files-sync-crash: synchronous defaults to FULL and can be lowered', () => {
  const levels = ['', 'NORMAL', 'OFF'].map((level) => {
    if (level) db.exec(`PRAGMA synchronous = ${level}`);
    return value(db, 'PRAGMA synchronous');
  });
  expect(levels).toEqual([2, 1, 0]);
});

test('durability/group-commit: with autocommit, every INSERT is a commit', () => {
  const commits = () => readFileSync(pathOf('db')).readUInt32BE(24); // the file change counter
  const inserts = 'INSERT INTO t VALUES (1);'.repeat(10);
  const before = commits();
  db.exec(inserts);
  expect(commits()).toBe(before + 10);
  db.exec(`BEGIN; ${inserts} COMMIT`);
  expect(commits()).toBe(before + 11);
});

test('durability/log-bytes: the WAL has checksums, and the database file has none', () => {
  db.exec("INSERT INTO t VALUES ('first'); PRAGMA journal_mode = WAL");
  db.exec("INSERT INTO t VALUES ('second')");
  for (const suffix of ['', '-wal']) copyFileSync(pathOf(`db${suffix}`), pathOf(`copy${suffix}`));
  corrupt('copy', 'first');
  corrupt('copy-wal', 'second');
  const copy = open('copy');
  expect(copy.prepare('SELECT text FROM t').all()).toEqual([{ text: 'Xirst' }]);
  expect(value(copy, 'PRAGMA integrity_check')).toBe('ok');
});

test('durability/recovery: without its -wal file, a database loses commits', () => {
  db.exec(`PRAGMA journal_mode = WAL; ${FILL}`);
  expect(value(openCopy('complete', '-wal'), COUNT)).toBe(1000);
  expect(value(openCopy('partial'), COUNT)).toBe(0);
});

test('workshop/never-in-between: without its -journal file, a transaction is half applied', () => {
  db.exec(`${FILL}; PRAGMA cache_size = 5`);
  db.exec("BEGIN; UPDATE t SET text = replace(text, 'original', 'modified')");
  const modified = `${COUNT} WHERE text LIKE 'modified%'`;
  expect(value(openCopy('complete', '-journal'), modified)).toBe(0);
  const partial = value(openCopy('partial'), modified);
  expect(partial).toBeGreaterThan(0);
  expect(partial).toBeLessThan(1000);
  db.exec('COMMIT');
  expect(existsSync(pathOf('db-journal'))).toBe(false);
});

test('tree/block-cache: cache_size defaults to -2000', () => {
  expect(value(db, 'PRAGMA cache_size')).toBe(-2000);
});

test('tree/manifest: VACUUM INTO makes a consistent copy while another connection writes', () => {
  db.exec(`PRAGMA journal_mode = WAL; ${FILL}; BEGIN; ${FILL}`);
  open().prepare('VACUUM INTO ?').run(pathOf('copy'));
  const copy = open('copy');
  expect([value(copy, COUNT), value(copy, 'PRAGMA integrity_check')]).toEqual([1000, 'ok']);
});

test('tree/manifest: outside WAL mode, any reader prevents a commit', () => {
  open().exec(`BEGIN; ${COUNT}`);
  expect(() => db.exec(FILL)).toThrow(BUSY);
});

test('transactions/mvcc: an unfinished SELECT makes the WAL grow', () => {
  db.exec(`PRAGMA journal_mode = WAL; PRAGMA wal_autocheckpoint = 10; PRAGMA synchronous = OFF`);
  const sizeAfterWrites = () => {
    db.exec('INSERT INTO t VALUES (1);'.repeat(200));
    return sizeOf('db-wal');
  };
  const normal = sizeAfterWrites();
  const rows = open().prepare('SELECT * FROM t').iterate();
  rows.next();
  expect(sizeAfterWrites()).toBeGreaterThan(10 * normal);
  rows.return?.();
});

test('transactions/retries: BEGIN IMMEDIATE prevents SQLITE_BUSY_SNAPSHOT', () => {
  db.exec('PRAGMA journal_mode = WAL; PRAGMA busy_timeout = 1000');
  const other = open();
  db.exec(`BEGIN; ${COUNT}`);
  other.exec(FILL);
  expect(() => db.exec(FILL)).toThrow(expect.objectContaining({ errcode: SQLITE_BUSY_SNAPSHOT }));
  db.exec(`ROLLBACK; BEGIN IMMEDIATE; ${COUNT}`);
  // Without a busy_timeout, BEGIN IMMEDIATE does not wait.
  expect(value(other, 'PRAGMA busy_timeout')).toBe(0);
  expect(() => other.exec('BEGIN IMMEDIATE')).toThrow(BUSY);
  db.exec(`${FILL}; COMMIT`);
  expect(value(db, COUNT)).toBe(2000);
});

test('workshop/compaction: the file shrinks only after VACUUM', () => {
  db.exec(FILL);
  const size = sizeOf('db');
  db.exec(`DELETE FROM t; ${FILL}; DELETE FROM t`);
  expect(sizeOf('db')).toBe(size);
  db.exec('VACUUM');
  expect(sizeOf('db')).toBeLessThan(size / 10);
});

test('transactions/serializable: writers of different rows conflict, even with an index', () => {
  db.exec(`${ORDERS}; CREATE INDEX by_customer ON orders (customer_id)`);
  db.exec('BEGIN; UPDATE orders SET total = 0 WHERE customer_id = 1');
  expect(() => open().exec('UPDATE orders SET total = 0 WHERE customer_id = 2')).toThrow(BUSY);
});

test('sql/locks: there is no FOR UPDATE, and a lock upgrade fails without waiting', ({ task }) => {
  expect(() => db.exec('SELECT * FROM t FOR UPDATE')).toThrow('syntax error');
  // If SQLite waited for the lock, the test would time out first.
  db.exec(`PRAGMA busy_timeout = ${2 * task.timeout}; BEGIN; ${COUNT}`);
  open().exec('BEGIN IMMEDIATE');
  expect(() => db.exec(FILL)).toThrow(BUSY);
});

test('sql/migrations: CREATE INDEX blocks the writers of every table', () => {
  db.exec(`PRAGMA journal_mode = WAL; ${ORDERS}; BEGIN; CREATE INDEX by_total ON orders (total)`);
  expect(() => open().exec(FILL)).toThrow(BUSY);
});

test.each(['DELETE', 'WAL'])(
  'transactions/races: only one of two readers can write (%s)',
  (mode) => {
    db.exec(`PRAGMA journal_mode = ${mode}`);
    const other = open();
    for (const database of [db, other]) database.exec(`BEGIN; ${COUNT}`);
    db.exec('INSERT INTO t VALUES (1)');
    const busy = expect.objectContaining({ errcode: SQLITE_BUSY });
    expect(() => other.exec('INSERT INTO t VALUES (1)')).toThrow(busy);
    other.exec('ROLLBACK');
    db.exec('COMMIT; BEGIN IMMEDIATE');
    expect(() => other.exec('BEGIN IMMEDIATE')).toThrow(busy);
    expect(() => db.exec('SELECT * FROM t FOR UPDATE')).toThrow('syntax error');
    db.exec(
      'CREATE UNIQUE INDEX i ON t (text); INSERT INTO t VALUES (1) ON CONFLICT (text) DO NOTHING',
    );
    expect(value(db, COUNT)).toBe(1);
  },
);

test('sql/locks: a reader blocks a commit, and its own write then fails', () => {
  const other = open();
  for (const connection of [db, other]) connection.exec(`BEGIN; ${COUNT}`);
  db.exec(FILL);
  expect(() => db.exec('COMMIT')).toThrow(BUSY);
  expect(() => other.exec(FILL)).toThrow('database is locked');
  other.exec('ROLLBACK');
  db.exec('COMMIT');
});

test('symptoms: the WAL shrinks only after its reader ends, by TRUNCATE or a size limit', () => {
  db.exec(`PRAGMA journal_mode = WAL; PRAGMA synchronous = OFF; ${FILL}`);
  const rows = open().prepare('SELECT * FROM t').iterate();
  rows.next();
  db.exec(FILL);
  expect(value(db, 'PRAGMA wal_checkpoint(TRUNCATE)')).toBe(1);
  rows.return?.();
  db.exec('PRAGMA journal_size_limit = 50000; PRAGMA wal_checkpoint; INSERT INTO t VALUES (1)');
  expect(sizeOf('db-wal')).toBe(50_000);
  db.exec('PRAGMA wal_checkpoint(TRUNCATE)');
  expect(sizeOf('db-wal')).toBe(0);
});

test('transactions/mvcc: the WAL stays near 4 MB without a reader, and keeps its size after one', () => {
  db.exec('INSERT INTO t VALUES (0); PRAGMA journal_mode = WAL; PRAGMA synchronous = OFF');
  const walBytesAfter = (commits: number) => {
    db.exec('UPDATE t SET text = text + 1;'.repeat(commits));
    return sizeOf('db-wal');
  };
  expect(value(db, 'PRAGMA wal_autocheckpoint')).toBe(1000);
  expect(Math.round(walBytesAfter(2500) / 1e6)).toBe(4);
  const reader = open();
  reader.exec(`BEGIN; ${COUNT}`);
  const grownBytes = walBytesAfter(2000);
  expect(grownBytes).toBeGreaterThan(10e6);
  reader.exec('COMMIT');
  const closedBytes = walBytesAfter(1);
  expect(closedBytes).toBeGreaterThan(grownBytes);
  expect(walBytesAfter(2000)).toBe(closedBytes);
});
