// Counts the work that a statement does on a store in this thread, which timing cannot test.

import { expect, onTestFinished, test, vi } from 'vitest';
import { SlabAllocator } from '../../../../engine/base/slab-allocator.ts';
import { KeyBuffer } from '../../../../engine/lsm/cursor.ts';
import { Scan } from '../../../../engine/lsm/scan.ts';
import { Store } from '../../../../engine/lsm/store.ts';
import { Block } from '../../../../engine/lsm/table/block.ts';
import { PAUSE_BYTES } from '../../../../engine/sql/drivers/common.ts';
import { sqlDatabase } from '../../../../engine/sql/index.ts';
import { ValueReader } from '../../../../engine/sql/storage/codec.ts';
import { memoryFiles, open } from '../../../../package/node.ts';

const ROWS = 1500;

/** Returns a table that is partly flushed, so that a scan merges runs. The clock stands still. */
async function openUsers() {
  const db = await open({ files: memoryFiles(), sync: 'none' });
  onTestFinished(() => db.close());
  const sql = sqlDatabase(db);
  await sql.exec(`
    CREATE TABLE users (id INTEGER PRIMARY KEY, email TEXT UNIQUE, city TEXT, score INTEGER);
    WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT ${ROWS})
    INSERT INTO users SELECT i, 'user' || i, 'city' || (i % 2), i % 100 FROM n`);
  await db.flush();
  await sql`UPDATE users SET city = 'city2' WHERE id = 500`;
  const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
  onTestFinished(() => void vi.restoreAllMocks());
  await new Promise(setImmediate);
  return { db, sql, clock };
}

test.each([
  // The score of every row, the city of 15, and the email of one.
  ["SELECT email FROM users WHERE score = 0 AND city = 'city2'", ROWS + 15 + 1],
  ['SELECT score, city FROM users WHERE score >= 0', 2 * ROWS],
  ['SELECT sum(score) FROM users', ROWS],
  ["SELECT email FROM users WHERE email > ''", ROWS],
])('a value is decoded only if it is needed, and only once: %s', async (query, values) => {
  const { sql } = await openUsers();
  await sql.query(query);
  const decode = vi.spyOn(ValueReader.prototype, 'value');
  await sql.query(query);
  expect(decode).toHaveBeenCalledTimes(values);
});

test.each(['SELECT email FROM users WHERE score = 100', 'DELETE FROM users WHERE score = 100'])(
  'a scan copies only the last key of a page: %s',
  { tags: 'extended' },
  async (statement) => {
    const { sql } = await openUsers();
    await sql.query(statement);
    const copies = vi.spyOn(SlabAllocator.prototype, 'copy');
    const mergeCopies = vi.spyOn(KeyBuffer.prototype, 'take');
    const views = vi.spyOn(Block.prototype, 'view');
    await sql.query(statement);
    expect(views.mock.calls.length).toBeLessThanOrEqual(2);
    expect(copies).toHaveBeenCalledTimes(1);
    expect(mergeCopies).not.toHaveBeenCalled();
  },
);

test('a lookup reads one key, and checks the time once for each request', async () => {
  const { sql, clock } = await openUsers();
  await sql`SELECT * FROM users WHERE id = ${1}`;
  const get = vi.spyOn(Store.prototype, 'get');
  clock.mockClear();
  for (let id = 1; id <= 100; id++) await sql`SELECT * FROM users WHERE id = ${id}`;
  expect(get).toHaveBeenCalledTimes(100);
  expect(clock.mock.calls.length).toBeLessThan(400);
});

test('a short range needs no snapshot', async () => {
  const { sql } = await openUsers();
  const snapshot = vi.spyOn(Store.prototype, 'snapshot');
  expect(await sql`SELECT id FROM users WHERE id < 3`).toEqual([{ id: 1 }, { id: 2 }]);
  expect(snapshot).not.toHaveBeenCalled();
});

test('an insert after an insert reads only its unique keys', async () => {
  const { sql } = await openUsers();
  await sql`INSERT INTO users VALUES (0, 'a', 'Oslo', 0)`;
  const get = vi.spyOn(Store.prototype, 'get');
  await sql`INSERT INTO users VALUES (-1, 'b', 'Oslo', 0)`;
  expect(get).toHaveBeenCalledTimes(2);
});

test('a repeated insert follows changes to its target and its source', async () => {
  const { sql } = await openUsers();
  await sql.exec(
    'CREATE TABLE a (x INTEGER); CREATE TABLE b (x INTEGER); INSERT INTO b VALUES (1)',
  );
  const copy = () => sql`INSERT OR IGNORE INTO a SELECT * FROM b`;
  await copy();
  await sql`CREATE UNIQUE INDEX by_x ON a (x)`;
  await copy();
  expect(await sql`SELECT * FROM a`).toEqual([{ x: 1 }]);
  await sql`ALTER TABLE b ADD COLUMN y INTEGER`;
  await expect(copy()).rejects.toThrow('has 1 columns but 2 values');
});

test.each([1, 2, 3])('a schema change beside %i inserts is not missed', async (count) => {
  const { db, sql } = await openUsers();
  await sql.exec(
    'CREATE TABLE a (id INTEGER PRIMARY KEY); CREATE TABLE b (id INTEGER PRIMARY KEY)',
  );
  await sql`SELECT * FROM b`;
  const altering = sqlDatabase(db)`ALTER TABLE b ADD COLUMN name TEXT`;
  const inserts = [1, 2, 3]
    .slice(0, count)
    .map((id) => sql`INSERT INTO a SELECT ${id} FROM (SELECT count(*) FROM b)`);
  await Promise.all([altering, ...inserts]);
  await sql`INSERT INTO b VALUES (1, 'Ada')`;
  await sqlDatabase(db)`ALTER TABLE b DROP COLUMN name`;
  expect(await sql`SELECT * FROM b`).toEqual([{ id: 1 }]);
});

const WIDE_ROWS = 20;

/** Adds a table whose rows each fill a page. Reading a row then takes longer than a task may. */
async function openWide() {
  const { db, sql, clock } = await openUsers();
  await sql.exec('CREATE TABLE wide (id INTEGER PRIMARY KEY, body TEXT)');
  for (let id = 1; id <= WIDE_ROWS; id++)
    await sql`INSERT INTO wide VALUES (${id}, ${'x'.repeat(PAUSE_BYTES)})`;
  const decode = vi.spyOn(ValueReader.prototype, 'value');
  const startMs = performance.now();
  clock.mockImplementation(() => startMs + 10 * decode.mock.calls.length);
  return { db, sql, decode };
}

test.each([
  'SELECT sum(length(body)) FROM wide',
  "DELETE FROM wide WHERE body = ''",
  `WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT ${WIDE_ROWS})
   SELECT sum((SELECT length(body) FROM wide WHERE id = i)) FROM n`,
])('slow reads yield to the event loop: %s', async (statement) => {
  const { sql, decode } = await openWide();
  let isRunning = true;
  const running = sql.query(statement).finally(() => {
    isRunning = false;
  });
  for (let before = 0; isRunning;) {
    expect(decode.mock.calls.length - before).toBeLessThanOrEqual(4);
    before = decode.mock.calls.length;
    await new Promise(setImmediate);
  }
  await running;
  expect(decode.mock.calls.length).toBeGreaterThanOrEqual(WIDE_ROWS);
});

test('a scan that yields keeps its snapshot, and is one round trip', {
  tags: 'extended',
}, async () => {
  const { sql } = await openWide();
  const query = "SELECT (SELECT count(*) FROM wide WHERE body > '') + count(*) AS n FROM wide";
  const scan = vi.spyOn(Store.prototype, 'scan');
  const reading = sql.query(`${query} WHERE body > ''`);
  await sql`DELETE FROM wide WHERE id = ${WIDE_ROWS}`;
  expect((await reading).rows).toEqual([[2 * WIDE_ROWS]]);
  expect(scan).toHaveBeenCalledTimes(2);
});

test('closing the database ends a scan that has yielded', async () => {
  const { db, sql } = await openWide();
  const close = vi.spyOn(Scan.prototype, 'close');
  const reading = sql.query('SELECT sum(length(body)) FROM wide');
  const rejection = expect(reading).rejects.toMatchObject({ code: 'FERRIS_CLOSED' });
  await db.close();
  await rejection;
  expect(close).toHaveBeenCalled();
});

test('a condition does not overtake an earlier volatile one', async () => {
  const { sql } = await openUsers();
  const rows = sql`SELECT id FROM users WHERE random() IS NULL AND json_extract(city, '$.a') = 1`;
  expect(await rows).toEqual([]);
});

test('an error in a condition passes through the statement', async () => {
  const { sql } = await openUsers();
  const failing = sql`DELETE FROM users WHERE abs(-9223372036854775807 - score) < 0`;
  await expect(failing).rejects.toThrow('overflow');
  expect(await sql`SELECT changes() AS changes`).toEqual([{ changes: 0 }]);
});
