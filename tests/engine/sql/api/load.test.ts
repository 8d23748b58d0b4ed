// Loads database files that node:sqlite wrote, and dumps in the format of the sqlite3 shell.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { expect, test, vi } from 'vitest';
import { FerrisError } from '../../../../engine/base/errors.ts';
import { Random } from '../../../../engine/base/random.ts';
import { TransactDriver } from '../../../../engine/sql/drivers/transact.ts';
import type { SqlDatabase } from '../../../../engine/sql/index.ts';
import { loadSqlite } from '../../../../engine/sql/transfer/load/index.ts';
import { readRelations } from '../../../../engine/sql/transfer/snapshot.ts';
import { scratch } from '../../../cli/ferrisdb.ts';
import { Sqlite } from '../../../support/sqlite.ts';
import { sampleSize } from '../../../support/tiers.ts';
import { APPLICATION, APPLICATION_QUERIES, DUMP, numbers, sqliteFile } from './sqlite-sample.ts';
import { comparable, emptySql } from './transfer-sample.ts';

const bytesOf = (script: string) => readFileSync(sqliteFile(script));
const namesIn = async (sql: SqlDatabase) => (await readRelations(sql)).map(({ name }) => name);

test('a database file loads with the same rows, types, rowids and next IDs', {
  tags: 'extended',
}, async () => {
  using sqlite = new Sqlite(`${APPLICATION}
    CREATE TABLE "a ""b" (v);
    INSERT INTO "a ""b" VALUES (0), (1), (1.0), ('1'), (X''), (''), (NULL), (9e999),
      (-9223372036854775808), (char(65279, 97, 0, 129408)), (X'00FF');
    DELETE FROM "a ""b" WHERE rowid = 1; ANALYZE`);
  const sql = await emptySql();
  const { rows, views, warnings } = await loadSqlite(sql, sqlite.export());
  expect({ rows, views }).toEqual({ rows: 17, views: ['totals'] });
  expect(warnings).toEqual([expect.stringMatching(/"posts" .* missing from "users" \(1 in all/)]);
  for (const query of [
    ...APPLICATION_QUERIES,
    'SELECT * FROM totals',
    'SELECT rowid, typeof(v), hex(v) FROM "a ""b"',
    'INSERT INTO posts DEFAULT VALUES RETURNING id',
    'PRAGMA user_version',
  ]) {
    const expected = sqlite.rows(query);
    expect(comparable((await sql.query(query)).rows), query).toEqual(comparable(expected));
  }
  await expect(sql`INSERT INTO posts (author) VALUES (5)`).rejects.toThrow('FOREIGN KEY');
});

test.each([
  ['a string', DUMP],
  ['UTF-8 with a byte-order mark and CRLF', Buffer.from(`\ufeff${DUMP.replaceAll('\n', '\r\n')}`)],
  ['UTF-16', Buffer.from(`\ufeff${DUMP}`, 'utf16le')],
])('a dump loads from %s, without its triggers and virtual tables', async (_name, input) => {
  const sql = await emptySql();
  const { tables, warnings } = await loadSqlite(sql, input);
  expect(tables).toEqual([{ name: 'notes', rows: 2 }]);
  expect(warnings.join()).toMatch(/virtual table "search" .* "search_stat".*triggers.*"touch"/);
  await sql`INSERT INTO notes DEFAULT VALUES`;
  expect(await sql`SELECT DISTINCT row_count FROM pragma_statistics`).toEqual([{ row_count: 2 }]);
  const { rows } = await sql.query('SELECT * FROM notes ORDER BY id');
  expect(rows.flat()).toEqual([1, 'a;\nb', 2, 'c\nd', 6, null]);
});

test("a dump may refer to SQLite's own tables without creating them", async () => {
  const dump = `CREATE TABLE t (a); DELETE FROM sqlite_sequence; ANALYZE sqlite_schema;
    INSERT INTO sqlite_stat4 VALUES('t','i','1','0','0',X'00'); INSERT INTO t VALUES(1);`;
  expect(await loadSqlite(await emptySql(), dump)).toMatchObject({ rows: 1, warnings: [] });
});

test('a dump may spell infinity as Inf', async () => {
  const sql = await emptySql();
  await loadSqlite(sql, "CREATE TABLE t (a, b, c); INSERT INTO t VALUES(Inf,',Inf,',-Inf)");
  expect(await sql`SELECT * FROM t`).toEqual([{ a: Infinity, b: ',Inf,', c: -Infinity }]);
});

test("an application's table is not mistaken for a shadow table", async () => {
  const input = bytesOf(`CREATE TABLE docs_content (body); CREATE TABLE docs_node (id);
    CREATE VIRTUAL TABLE docs USING fts5(body, content='docs_content')`);
  const { tables } = await loadSqlite(await emptySql(), input);
  expect(tables.map(({ name }) => name)).toEqual(['docs_content', 'docs_node']);
});

test.each([
  ['fts5(body)', "INSERT INTO v VALUES ('text')", true],
  ["fts5(body, content='')", "INSERT INTO v VALUES ('text')", true],
  ['fts4(body)', "INSERT INTO v VALUES ('text')", true],
  ['rtree(id, low, high)', 'INSERT INTO v VALUES (1, 2, 3)', true],
  ['fts5(body, content=t)', "INSERT INTO v VALUES ('text')", false],
  ['fts5(body)', "CREATE VIRTUAL TABLE w USING fts5vocab(v, 'row')", false],
  ['rtree(id, low, high)', '', false],
])('a virtual table %s after %j needs skipUnsupported: %s', async (module, script, hasRows) => {
  const input = bytesOf(`CREATE TABLE t (body); CREATE VIRTUAL TABLE v USING ${module}; ${script}`);
  const sql = await emptySql();
  if (hasRows) await expect(loadSqlite(sql, input)).rejects.toThrow(/"v".*set skipUnsupported/);
  const { tables } = await loadSqlite(sql, input, { skipUnsupported: hasRows });
  expect(tables).toEqual([{ name: 't', rows: 0 }]);
});

test('the commits in a write-ahead log are loaded, and a missing log is reported', async () => {
  const path = sqliteFile('PRAGMA journal_mode = WAL; CREATE TABLE t (a)');
  using writer = new DatabaseSync(path);
  writer.exec('INSERT INTO t VALUES (1)');
  const [file, wal] = [readFileSync(path), readFileSync(`${path}-wal`)];
  expect(await loadSqlite(await emptySql(), file, { wal })).toMatchObject({
    rows: 1,
    warnings: [],
  });
  expect((await loadSqlite(await emptySql(), file)).warnings[0]).toContain('without its -wal file');
});

test.each([
  ['INT', "'n/a'", /table "t", row 2 \(id = 7\): .* column t\.v/, 'flexibleTypes', [null, 'n/a']],
  [
    'BLOB',
    'zeroblob(200000)',
    /"t", row 2 \(id = 7\), column "v".*valueBytesMax/,
    'skipUnsupported',
    [null],
  ],
  [
    'TEXT',
    "CAST(X'61E9' AS TEXT)",
    /row 2 \(id = 7\), column "v".*UTF-8/,
    'skipUnsupported',
    [null, 'a\ufffd'],
  ],
  [
    'TEXT DEFAULT (sqlite_source_id())',
    "'a'",
    /clause "v TEXT DEFAULT/,
    'skipUnsupported',
    [null, 'a'],
  ],
])(
  'v %s with the value %s needs the option that its error names',
  async (type, value, place, option, values) => {
    const input =
      bytesOf(`CREATE TABLE first (a 'default'); CREATE TABLE t (id INTEGER PRIMARY KEY, v ${type});
    INSERT INTO t VALUES (1, NULL), (7, ${value})`);
    const sql = await emptySql();
    const failing = loadSqlite(sql, input);
    await expect(failing).rejects.toThrow(place);
    await expect(failing).rejects.toThrow(`set ${option}`);
    expect(await namesIn(sql)).toEqual([]);
    expect((await loadSqlite(sql, input, { [option]: true })).warnings).toHaveLength(1);
    expect((await sql.query('SELECT v FROM t')).rows.flat()).toEqual(values);
  },
);

test('a primary key that contains NULL stays unique', async () => {
  const sql = await emptySql();
  const script =
    "CREATE TABLE t (k TEXT PRIMARY KEY DESC); INSERT INTO t VALUES (NULL), (NULL), ('a')";
  expect(await loadSqlite(sql, script)).toMatchObject({
    rows: 3,
    warnings: [expect.stringContaining('UNIQUE')],
  });
  await expect(sql`INSERT INTO t VALUES ('a')`).rejects.toThrow('UNIQUE');
});

test('a failed or canceled load leaves the existing tables, and nothing else', async () => {
  const sql = await emptySql();
  await sql.exec('CREATE TABLE NOTES (a INT); INSERT INTO NOTES VALUES (1)');
  await expect(loadSqlite(sql, DUMP)).rejects.toThrow('already has "notes"');
  const onProgress = vi.fn(() => AbortSignal.abort().throwIfAborted());
  await expect(loadSqlite(sql, numbers(1001), { onProgress })).rejects.toThrow('aborted');
  expect(onProgress.mock.calls).toEqual([[{ table: 'numbers', rows: 1000, totalRows: 1001 }]]);
  expect(await namesIn(sql)).toEqual(['NOTES']);
  expect(await sql`SELECT * FROM notes`).toEqual([{ a: 1 }]);
});

test.each([
  ['FERRIS_UNKNOWN_OUTCOME', true],
  ['FERRIS_UNKNOWN_OUTCOME', false],
  ['FERRIS_TOO_OLD', false],
] as const)('each row is stored once after %s (committed: %s)', async (code, commits) => {
  const { run } = TransactDriver.prototype;
  let inserts = 0;
  using spy = vi.spyOn(TransactDriver.prototype, 'run');
  spy.mockImplementation(async function (this: TransactDriver, bound, sink) {
    if (bound.statement.kind !== 'insert' || inserts++ > 0) return run.call(this, bound, sink);
    if (commits) await run.call(this, bound, sink);
    throw new FerrisError(code, 'the leader crashed');
  });
  const sql = await emptySql();
  expect(await loadSqlite(sql, numbers(10))).toMatchObject({ rows: 10 });
  expect(inserts).toBeGreaterThan(1);
  expect(await sql`SELECT sum(n) AS n FROM numbers`).toEqual([{ n: 55 }]);
});

test('an unusable script is explained, and writes nothing', async () => {
  const outside = join(scratch(), 'outside.db');
  const sql = await emptySql();
  for (const [input, message] of [
    ['shop.db', 'file name'],
    [DUMP.replace('COMMIT;', ''), 'ends before COMMIT'],
    [DUMP.replace('COMMIT;', 'ROLLBACK; -- due to errors'), 'damaged database'],
    [DUMP.slice(0, DUMP.indexOf('char(10)')), 'line 5'],
    [`ATTACH '${outside}' AS o; CREATE TABLE o.t (a)`, 'line 1 uses a second database'],
    ['.read other', 'command of the sqlite3 shell'],
    ['--\n-- PostgreSQL database dump\n--\n', 'pg_dump script'],
    ['PGDMP\x01\x0e\0', 'pg_restore'],
    ['-- MySQL dump 10.13\n', 'MySQL dump'],
  ] as const)
    await expect(loadSqlite(sql, input), message).rejects.toThrow(message);
  expect(await namesIn(sql)).toEqual([]);
  expect(existsSync(outside)).toBe(false);
});

test('a file with random damage loads, or fails with a typed error and leaves nothing', async () => {
  const file = bytesOf(`PRAGMA page_size = 512; ${APPLICATION}`);
  const used = [...file.keys()].filter((offset) => file[offset] !== 0);
  const random = new Random(1);
  for (let run = 0; run < sampleSize(10, 300); run++) {
    const damaged = Buffer.from(file);
    damaged[used[random.below(used.length)]!] = random.below(256);
    const sql = await emptySql();
    const names = await loadSqlite(sql, damaged).then(
      ({ tables, views }) => [...tables.map(({ name }) => name), ...views],
      (error: unknown) => {
        expect(error).toBeInstanceOf(FerrisError);
        return [];
      },
    );
    expect(await namesIn(sql), `run ${run}`).toHaveLength(names.length);
  }
});

test('after an unknown outcome, a load keeps a table that another client may have created', async () => {
  const sql = await emptySql();
  const { run } = TransactDriver.prototype;
  using spy = vi.spyOn(TransactDriver.prototype, 'run');
  spy.mockImplementation(async function (this: TransactDriver, bound, sink) {
    if (bound.statement.kind !== 'create-table') return run.call(this, bound, sink);
    spy.mockRestore();
    await sql.exec('CREATE TABLE numbers (n); INSERT INTO numbers VALUES (7)');
    throw new FerrisError('FERRIS_UNKNOWN_OUTCOME', 'the leader crashed');
  });
  const error = await loadSqlite(sql, numbers(1)).catch(String);
  expect(await sql`SELECT n FROM numbers`).toEqual([{ n: 7 }]);
  expect(error).toContain('nothing was loaded');
});
