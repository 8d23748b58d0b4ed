// Runs the remedies of the symptoms page that no chapter's test covers on the SQLite in Node.

import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { Worker } from 'node:worker_threads';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';

let directory: string;
let db: DatabaseSync;
const opened: DatabaseSync[] = [];

function open(name = 'db'): DatabaseSync {
  opened.push(new DatabaseSync(join(directory, name)));
  return opened.at(-1)!;
}

/** Returns the values of all rows as one list. */
const values = (sql: string, database = db) => database.prepare(sql).all().flatMap(Object.values);

describe('symptoms on SQLite', () => {
  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'ferrisdb-sqlite-'));
    db = open();
    db.exec(`PRAGMA journal_mode = WAL; PRAGMA synchronous = OFF;
      CREATE TABLE items (id INTEGER PRIMARY KEY, stock); INSERT INTO items VALUES (1, 1);
      CREATE TABLE customers (id INTEGER PRIMARY KEY);
      CREATE TABLE orders (id INTEGER PRIMARY KEY,
        customer_id INTEGER REFERENCES customers ON DELETE CASCADE, total INTEGER);
      WITH RECURSIVE n (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 999)
        INSERT INTO customers SELECT i FROM n;
      INSERT INTO orders SELECT id, id % 100, id / 4 FROM customers`);
  });
  afterEach(() => {
    for (const database of opened.splice(0)) if (database.isOpen) database.close();
    rmSync(directory, { recursive: true });
  });

  test('a unique column admits repeated nulls unless it is NOT NULL', () => {
    db.exec('CREATE TABLE m (a TEXT UNIQUE, b TEXT NOT NULL UNIQUE)');
    db.exec("INSERT INTO m VALUES (NULL, 'x'), (NULL, 'y')");
    expect(() => db.exec("INSERT INTO m (b) VALUES ('x')")).toThrow('UNIQUE constraint');
    expect(() => db.exec('INSERT INTO m (b) VALUES (NULL)')).toThrow('NOT NULL constraint');
    expect(values('SELECT count(*) FROM m')).toEqual([2]);
  });

  test('a repeated idempotency key pays once, if the retry rolls back', () => {
    db.exec('CREATE TABLE payments (key TEXT NOT NULL UNIQUE, receipt)');
    const pay = (receipt: number) =>
      db.exec(`BEGIN IMMEDIATE; UPDATE items SET stock = stock - 1;
        INSERT INTO payments VALUES ('k', ${receipt}); COMMIT`);
    const read = "SELECT receipt, stock FROM payments, items WHERE key = 'k'";
    pay(1);
    expect(() => pay(2)).toThrow('UNIQUE constraint failed');
    expect(values(read)).toEqual([1, -1]);
    db.exec('ROLLBACK');
    expect(values(read)).toEqual([1, 0]);
  });

  test('a conditional UPDATE sells the last item once', () => {
    const sell = 'UPDATE items SET stock = stock - 1 WHERE id = ? AND stock > 0';
    expect([db, open()].map((buyer) => buyer.prepare(sell).run(1).changes)).toEqual([1, 0]);
    expect(values('SELECT stock FROM items')).toEqual([0]);
  });

  test('a reader sees a later commit only after its transaction ends', () => {
    db.exec('BEGIN; SELECT * FROM items');
    open().exec('UPDATE items SET stock = 2');
    expect(values('SELECT stock FROM items')).toEqual([1]);
    db.exec('COMMIT');
    expect(values('SELECT stock FROM items')).toEqual([2]);
  });

  test.each(['DELETE FROM items', 'UPDATE items SET stock = 0', 'DROP TABLE items'])(
    'ROLLBACK undoes %s, and so does closing the connection',
    (mistake) => {
      db.exec(`BEGIN; ${mistake}; ROLLBACK`);
      expect(values('SELECT * FROM items')).toEqual([1, 1]);
      db.exec(`BEGIN; ${mistake}`);
      db.close();
      expect(values('SELECT * FROM items', open())).toEqual([1, 1]);
    },
  );

  test('synchronous = EXTRA is a level above FULL, and applies to one connection', () => {
    db.exec('PRAGMA synchronous = EXTRA');
    expect([db, open()].flatMap((database) => values('PRAGMA synchronous', database))).toEqual([
      3, 2,
    ]);
  });

  test('with WAL, busy_timeout and BEGIN IMMEDIATE, concurrent writers neither fail nor lose an update', async () => {
    const writer = `
      const { DatabaseSync } = require('node:sqlite');
      const { parentPort, workerData } = require('node:worker_threads');
      const db = new DatabaseSync(workerData);
      db.exec('PRAGMA busy_timeout = 60000; PRAGMA synchronous = OFF');
      parentPort.postMessage('ready');
      for (let i = 0; i < 500; i++) {
        db.exec('BEGIN IMMEDIATE');
        const { stock } = db.prepare('SELECT stock FROM items').get();
        db.exec('UPDATE items SET stock = ' + (stock + 1) + '; COMMIT');
      }
      db.close();`;
    db.exec('BEGIN IMMEDIATE');
    expect(() => open().exec('BEGIN IMMEDIATE')).toThrow('database is locked');
    const workers = [1, 2].map(
      () => new Worker(writer, { eval: true, workerData: join(directory, 'db') }),
    );
    const exits = Promise.all(workers.map((worker) => once(worker, 'exit')));
    await Promise.all(workers.map((worker) => once(worker, 'message')));
    db.exec('COMMIT');
    await exits;
    expect(values('SELECT stock FROM items')).toEqual([1001]);
  });

  test('a backup from VACUUM INTO restores a malformed database', () => {
    const query = 'SELECT * FROM orders';
    const rows = values(query);
    db.prepare('VACUUM INTO ?').run(join(directory, 'backup'));
    db.close();
    const file = join(directory, 'db');
    writeFileSync(file, readFileSync(file).fill(0xff, 4096));
    expect(() => values(query, open())).toThrow('database disk image is malformed');
    expect(values(query, open('backup'))).toEqual(rows);
  });
});
