// `db.import` into a database that has SQL tables.

import { describe, expect, test } from 'vitest';
import { type Database, Subspace } from '../../../../engine/index.ts';
import { DEFAULT_PREFIX } from '../../../../engine/sql/context.ts';
import { sqlDatabase } from '../../../../engine/sql/index.ts';
import { schemaKey } from '../../../../engine/sql/storage/keys.ts';
import { BACKENDS, openEmpty } from '../../api/backends.ts';

const OK = [{ integrity_check: 'ok' }];
const USERS =
  "CREATE TABLE users (id INTEGER PRIMARY KEY, v TEXT); INSERT INTO users VALUES (1, 'Ada'), (2, 'Grace')";
const NOTES =
  "CREATE TABLE notes (id INTEGER PRIMARY KEY, v TEXT); INSERT INTO notes VALUES (3, 'milk')";

async function exportOf(script: string, subspace?: Subspace): Promise<Uint8Array[]> {
  const db = await openEmpty('local');
  // These keys fill the first batches of the export.
  for (const key of ['\x01a', '\x01b']) await db.put(key, 'x'.repeat(70_000));
  await sqlDatabase(db, { subspace }).exec(script);
  return Array.fromAsync(db.export());
}

const contentsOf = async (db: Database<'utf8'>) =>
  (await db.scan({ encoding: 'bytes' }).all()).map((entry) => entry.map((bytes) => bytes.join()));

describe.each(BACKENDS)('%s', (backend) => {
  async function withUsers(subspace?: Subspace) {
    const db = await openEmpty(backend);
    const sql = sqlDatabase(db, { subspace });
    await sql.exec(USERS);
    return { db, sql };
  }

  test.each([NOTES, USERS.replace('Grace', 'Alan')])(
    'refuses %s, and changes nothing',
    async (script) => {
      const { db } = await withUsers();
      const before = await contentsOf(db);
      await expect(db.import(await exportOf(script))).rejects.toThrow(
        /FERRIS_EXISTS.*replace: true/,
      );
      expect(await contentsOf(db)).toEqual(before);
    },
  );

  test('compares the tables of each subspace', async () => {
    const subspace = new Subspace(['shop']);
    const { db, sql } = await withUsers(subspace);
    await expect(db.import(await exportOf(NOTES, subspace))).rejects.toThrow('FERRIS_EXISTS');
    await db.import(await exportOf(NOTES));
    expect(await sql`SELECT v FROM users`).toEqual([{ v: 'Ada' }, { v: 'Grace' }]);
  });

  test('replace deletes the tables instead of mixing their rows', async () => {
    const { db, sql } = await withUsers();
    await db.import(await exportOf(NOTES), { replace: true });
    expect(await sql`SELECT v FROM notes`).toEqual([{ v: 'milk' }]);
    await expect(sql`SELECT v FROM users`).rejects.toThrow('users');
  });

  test('accepts an export if either side has dropped its tables', async () => {
    const { db, sql } = await withUsers();
    await db.import(await exportOf(`${NOTES}; DROP TABLE notes`));
    expect(await sql`SELECT * FROM users`).toHaveLength(2);
    await sql`DROP TABLE users`;
    await db.import(await exportOf(NOTES));
    expect(await sql`SELECT v FROM notes`).toEqual([{ v: 'milk' }]);
  });
});

test('an interrupted import into a cluster can be run again', { tags: 'extended' }, async () => {
  const rows = Array.from(
    { length: 4 },
    (_, i) => `INSERT INTO notes VALUES (${i + 4}, hex(zeroblob(20000)))`,
  );
  const chunks = await exportOf([NOTES, ...rows].join(';'));
  const db = await openEmpty('cluster');
  await expect(db.import(chunks.slice(0, -2))).rejects.toThrow('FERRIS_CORRUPTION');
  expect((await sqlDatabase(db)`SELECT id FROM notes`).length).toBeLessThan(5);
  await db.import(chunks);
  expect(await sqlDatabase(db)`SELECT id FROM notes`).toHaveLength(5);
});

test('a damaged export does not replace the tables of an embedded database', async () => {
  const { db, sql } = await setUp();
  const truncated = (await exportOf(NOTES)).slice(0, -1);
  await expect(db.import(truncated, { replace: true })).rejects.toThrow('FERRIS_CORRUPTION');
  expect(await sql`SELECT * FROM notes`).toEqual([{ a: 'a', b: 'b' }]);
});

async function setUp() {
  const db = await openEmpty('local');
  const sql = sqlDatabase(db);
  await sql.exec("CREATE TABLE notes (a TEXT, b TEXT); INSERT INTO notes VALUES ('a', 'b')");
  const entries = await db.scan({ encoding: 'bytes' }).all();
  /** Does what earlier versions did for an import of these entries, which rewinds the counters. */
  async function importEarlier(): Promise<void> {
    await db.batch(entries.map(([key, value]) => ({ type: 'put', key, value })));
    await db.deleteRange({ gte: markOf(1), lte: markOf(99) });
  }
  return { db, sql, importEarlier };
}

const markOf = (id: number) => schemaKey(DEFAULT_PREFIX, 'tables', id);

async function rewind(script: string) {
  const { sql, importEarlier } = await setUp();
  await sql.exec(script);
  await importEarlier();
  return sql;
}

test('a new table does not take the ID of an empty table', async () => {
  const sql = await rewind('CREATE TABLE users (a TEXT)');
  await sql.exec("CREATE TABLE added (a TEXT); INSERT INTO users VALUES ('Ada')");
  expect(await sql`SELECT * FROM added`).toEqual([]);
});

test('a new table does not inherit the rows of a table that the import replaced', async () => {
  const sql = await rewind("DROP TABLE notes; CREATE TABLE notes AS SELECT 'later' AS a");
  await sql`CREATE TABLE added (a TEXT)`;
  expect(await sql`SELECT * FROM added`).toEqual([]);
});

test('a new index does not inherit the entries of an index that the import removed', async () => {
  const sql = await rewind('CREATE INDEX by_a ON notes (a)');
  await sql`CREATE INDEX by_b ON notes (b)`;
  expect(await sql`PRAGMA integrity_check`).toEqual(OK);
});

test('generated IDs skip the rows that were added after the export', async () => {
  const { db, sql, importEarlier } = await setUp();
  await sql`INSERT INTO notes DEFAULT VALUES`;
  await importEarlier();
  await sqlDatabase(db)`INSERT INTO notes DEFAULT VALUES`;
  expect(await sql`SELECT * FROM notes`).toHaveLength(3);
});

test('integrity_check reports tables that share an ID', async () => {
  const sql = await rewind('ALTER TABLE notes RENAME TO memos');
  const problem = (a: string, b: string) => [`table ${a} shares its ID with ${b}`];
  const both = [problem('memos', 'notes'), problem('notes', 'memos')];
  expect((await sql.query('PRAGMA integrity_check')).rows).toEqual(both);
  expect((await sql.query('PRAGMA quick_check(notes)')).rows).toEqual([both[1]]);
});

test.each([true, false])(
  'a table of an earlier release keeps its ID (import: %s)',
  async (imports) => {
    const { db, sql } = await setUp();
    await sql`CREATE TABLE users (a TEXT)`;
    // An earlier release does not move the mark.
    await db.delete(schemaKey(DEFAULT_PREFIX, 'tables', 2));
    await db.put(schemaKey(DEFAULT_PREFIX, 'tables', 1), '');
    if (imports) await db.import(await exportOf(`${NOTES}; DROP TABLE notes`));
    await sql`CREATE TABLE added (a TEXT)`;
    expect(await sql`PRAGMA integrity_check`).toEqual(OK);
  },
);
