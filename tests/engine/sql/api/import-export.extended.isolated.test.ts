// `db.import` of an earlier export, which rewinds the counters of the catalog.

import { expect, test, vi } from 'vitest';
import { DEFAULT_PREFIX } from '../../../../engine/sql/context.ts';
import { sqlDatabase } from '../../../../engine/sql/index.ts';
import { schemaKey } from '../../../../engine/sql/storage/keys.ts';
import { collect, openEmpty } from '../../api/backends.ts';

const warn = vi.spyOn(console, 'warn').mockReturnValue(undefined);
const OK = [{ integrity_check: 'ok' }];

async function setUp() {
  const db = await openEmpty('local');
  const sql = sqlDatabase(db);
  await sql.exec("CREATE TABLE notes (a TEXT, b TEXT); INSERT INTO notes VALUES ('a', 'b')");
  return { db, sql, earlier: await collect(db.export()) };
}

async function rewind(script: string) {
  const { db, sql, earlier } = await setUp();
  await sql.exec(script);
  await db.import(earlier);
  return sql;
}

// This test is first, because a warning is printed only once.
test('an import warns only if both sides have tables', async () => {
  const { db, earlier } = await setUp();
  const other = await openEmpty('local');
  await other.put('tables', '1');
  await db.import(other.export());
  await other.import(earlier);
  expect(warn).not.toHaveBeenCalled();
  await db.import(earlier);
  expect(warn.mock.calls).toEqual([[expect.stringContaining('SQL tables')]]);
});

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
  const { db, sql, earlier } = await setUp();
  await sql`INSERT INTO notes DEFAULT VALUES`;
  await db.import(earlier);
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
    const { db, sql, earlier } = await setUp();
    await sql`CREATE TABLE users (a TEXT)`;
    // An earlier release does not move the mark.
    await db.delete(schemaKey(DEFAULT_PREFIX, 'tables', 2));
    await db.put(schemaKey(DEFAULT_PREFIX, 'tables', 1), '');
    if (imports) await db.import(earlier);
    await sql`CREATE TABLE added (a TEXT)`;
    expect(await sql`PRAGMA integrity_check`).toEqual(OK);
  },
);
