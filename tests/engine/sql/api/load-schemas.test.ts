// Loads unusual schemas. Each must give SQLite's results, or a warning that says what differs.

import { expect, onTestFinished, test } from 'vitest';
import type { SqlDatabase } from '../../../../engine/sql/index.ts';
import { loadSqlite } from '../../../../engine/sql/transfer/load/index.ts';
import { Sqlite } from '../../../support/sqlite.ts';
import { replaced } from './sqlite-sample.ts';
import { comparable, emptySql } from './transfer-sample.ts';

/** Runs a script as an application that adds the function `slug`, and has its own `upper`. */
function application(script: string) {
  const sqlite = new Sqlite();
  onTestFinished(() => sqlite[Symbol.dispose]());
  sqlite.allowDoubleQuotedStrings();
  for (const name of ['slug', 'upper'])
    sqlite.defineFunction(name, (text) => String(text).toUpperCase());
  sqlite.exec(script);
  return { sqlite, file: sqlite.export() };
}

async function expectSame(sql: SqlDatabase, sqlite: Sqlite, query: string, label = query) {
  const expected = sqlite.query(query);
  const { columns, rows } = await sql.query(query);
  expect(comparable(rows), label).toEqual(comparable(expected.rows));
  expect(columns, label).toEqual(expected.columns);
}

test.each(['file', 'dump'])('strings in double quotes load from a %s', async (kind) => {
  const views = [
    'SELECT "s", "it\'s", s || "x", ("y"), "a""b" c FROM t WHERE "S" = "new" ORDER BY "none"',
    'SELECT "hi", "s" FROM (SELECT "hi")',
    'SELECT s AS "k", (SELECT "s" || "j") AS x, "rowid" AS r FROM t WHERE "k" <> "done"',
    'SELECT q FROM (SELECT "q" COLLATE NOCASE)',
    'WITH x AS (SELECT "a" k UNION SELECT "k") SELECT "k" FROM x',
    'VALUES ("a", ""), ("true", "`")',
    'SELECT "x"\'y\', max("1") FROM v0 GROUP BY "c", "d"',
  ];
  const script = `CREATE TABLE t (s TEXT DEFAULT "new" CHECK ("S" IN ("new", "done")), g AS (s || "!"),
      d DEFAULT "s", CHECK (t."s" <> ""));
    CREATE UNIQUE INDEX i ON t ("s" || "-", "constant") WHERE s = "done";
    INSERT INTO t (s) VALUES ('new'), ('done');
    ${views.map((query, i) => `CREATE VIEW v${i} AS ${query};`).join('')}`;
  const { sqlite, file } = application(script);
  const sql = await emptySql();
  expect((await loadSqlite(sql, kind === 'file' ? file : script)).warnings).toEqual([]);
  await expectSame(sql, sqlite, 'INSERT INTO t DEFAULT VALUES RETURNING *');
  for (const i of views.keys()) await expectSame(sql, sqlite, `SELECT * FROM v${i}`);
  await expect(sql`INSERT INTO t (s) VALUES ('S')`).rejects.toThrow('CHECK');
  await expect(sql`INSERT INTO t (s) VALUES ('done')`).rejects.toThrow('UNIQUE');
});

test.each([
  [
    "CREATE TABLE t (a, g AS (upper(a)) STORED); INSERT INTO t VALUES ('a'), ('é'), ('ü')",
    /column "g" of table "t" differs .* 2 of its 3 rows.* row 2 has 'é' instead of 'É'/,
  ],
  [
    'CREATE TABLE t (a, g NUMERIC AS (a)); INSERT INTO t VALUES (-0.0)',
    /column "g" .* 0 instead of 0.0/,
  ],
  ["CREATE TABLE t (a DEFAULT (printf('')))", /default of column "a" .* NULL instead of ''/],
  ['CREATE TABLE t (a, g "" AS (a)); INSERT INTO t VALUES (2.0)', /"g" .* 2.0 instead of 2$/],
  // The type of this column is edited to TEXT after the row was written.
  ['CREATE TABLE t (a EDIT); INSERT INTO t VALUES (7)', /column "a" .* '7' instead of 7/],
])('a difference is reported: %s', async (script, warning) => {
  const file = replaced(application(script).file, 'EDIT', 'TEXT');
  expect((await loadSqlite(await emptySql(), file)).warnings).toEqual([
    expect.stringMatching(warning),
  ]);
});

test.each([
  [
    '(a TEXT, g TEXT AS (slug(a)), h AS (g || 1), k AS (a || "z"), CHECK ("g" <> \'g\'))',
    'a, k',
    'slug',
  ],
  ['(a TEXT CHECK (a <> "x"), g TEXT AS (slug(a)) STORED)', 'a, g', 'slug'],
  ["(a TEXT, g AS (a = 'b' COLLATE NOCASE))", 'a', 'german'],
  ['(a TEXT COLLATE NOCASE PRIMARY KEY, b DEFAULT 1) WITHOUT ROWID', 'a, b', 'german'],
  ['(a TEXT COLLATE NOCASE, b DEFAULT 1, PRIMARY KEY (b, a)) WITHOUT ROWID', 'a, b', 'german'],
  ['(a TEXT, PRIMARY KEY (a COLLATE NOCASE DESC)) WITHOUT ROWID', 'a', 'german'],
  ['(a TEXT, PRIMARY KEY (a) ON CONFLICT FAIL) WITHOUT ROWID', 'a', 'FAIL'],
])('skipUnsupported loads %s', async (definition, kept, cause) => {
  const script = `CREATE TABLE t ${definition}; INSERT INTO t (a) VALUES ('a'), ('B'), ('c')`;
  const { sqlite, file } = application(script);
  const expected = sqlite.rows(`SELECT ${kept} FROM t ORDER BY hex(a)`);
  const dumps = cause === 'slug' ? [] : [script.replace('NOCASE', 'german')];
  for (const input of [replaced(file, 'NOCASE', 'german'), ...dumps]) {
    const sql = await emptySql();
    await expect(loadSqlite(sql, input)).rejects.toThrow(RegExp(`${cause}.*set skipUnsupported`));
    const { warnings } = await loadSqlite(sql, input, {
      skipUnsupported: true,
      flexibleTypes: true,
    });
    expect(warnings.join()).toContain(cause);
    expect(comparable((await sql.query('SELECT * FROM t ORDER BY hex(a)')).rows)).toEqual(expected);
  }
});

test('a custom collation does not make rows look like orphans', async () => {
  const { file } = application(`CREATE TABLE p (k TEXT COLLATE NOCASE PRIMARY KEY);
    CREATE TABLE c (k REFERENCES p); INSERT INTO p VALUES ('a'), ('B'), ('c'); INSERT INTO c SELECT k FROM p`);
  const input = replaced(file, 'NOCASE', 'german');
  const { warnings } = await loadSqlite(await emptySql(), input, { skipUnsupported: true });
  expect(warnings[0]).toMatch(/foreign keys of table "c" cannot be checked: .*german/);
});

const TYPES =
  `|INT|INTEGER(8)|"INTEGER"|'text'|[real]|"INT" EGER|FLOATING POINT|STRING|ANY|BLOB|BLOBINT
  |DOUBLE /* char */ PRECISION|DECIMAL(+1, -2)|VARCHAR (1)|REAL|GENERATED|"TEXT"(5)|KEY`.split('|');
const VALUES = `1|2.0|-0.0|2.5|'3'|' 4 '|'5.0'|'1e3'|'0x10'|''|'a'|x'36'|9007199254740993|1e19|9e999|NULL`;
const DEFAULTS = `-1|+'1'|-'a'|1.50|0x10|007|TRUE|"true"|word|[1]|x'31'|(1)|-9223372036854775808|NULL`;

test.each(TYPES)('a column of type %s has the same values', { tags: 'extended' }, async (type) => {
  using probe = new Sqlite(`CREATE TABLE t (a ${type}); INSERT INTO t VALUES ('1')`);
  const prefersIntegers = probe.rows('SELECT a FROM t')[0]![0] === 1n;
  // Such a column stores -0.0 as 0, but not in SQLite. An earlier test checks the warning.
  const values = VALUES.split('|').filter((value) => !(prefersIntegers && value === '-0.0'));
  const rows = values.map((value) => `(${value})`);
  const added = DEFAULTS.split('|').map((value, i) => `d${i} ${type} DEFAULT ${value}`);
  const { sqlite, file } = application(`
    CREATE TABLE plain (a ${type}); INSERT INTO plain VALUES ${rows};
    CREATE TABLE keyed (a ${type} PRIMARY KEY); INSERT INTO keyed VALUES (5), ('7'), (NULL);
    CREATE TABLE clustered (a ${type} PRIMARY KEY DESC) WITHOUT ROWID;
    INSERT OR IGNORE INTO clustered VALUES ${rows};
    CREATE TABLE computed (v ${type} AS (a), a, s ${type} AS (v) STORED); INSERT INTO computed VALUES ${rows};
    CREATE TABLE altered (a); INSERT INTO altered VALUES (1);
    ${added.map((column) => `ALTER TABLE altered ADD ${column};`).join('')}`);
  const sql = await emptySql();
  const { tables, warnings } = await loadSqlite(sql, file, { flexibleTypes: true });
  expect(warnings.filter((text) => !/accepts any type|contains NULL/.test(text))).toEqual([]);
  for (const { name } of tables) {
    const { columns } = await sql.query(`SELECT * FROM ${name}`);
    const list = columns.map((column) => `typeof(${column}), quote(${column})`);
    await expectSame(sql, sqlite, `SELECT ${list} FROM ${name} ORDER BY quote(a)`, name);
  }
  await expectSame(sql, sqlite, 'INSERT INTO altered DEFAULT VALUES RETURNING *');
});

test.each([
  ['(id INTEGER PRIMARY KEY)', 'kept'],
  ['(id "INTEGER" PRIMARY KEY)', 'kept'],
  ['(id INTEGER, PRIMARY KEY (id DESC))', 'kept'],
  ['(id INTEGER PRIMARY KEY DESC COLLATE NOCASE)', 'kept'],
  ['(id INTEGER UNSIGNED PRIMARY KEY)', 'kept'],
  ['(id INTEGER, rowid TEXT)', 'kept'],
  ['(id INTEGER(11) PRIMARY KEY)', 'is the primary key'],
  ['(id "INTEGER"(11) PRIMARY KEY, rowid TEXT)', 'is the primary key'],
  ['(id INT PRIMARY KEY)', 'cannot be queried'],
  ['(id BIGINT PRIMARY KEY)', 'cannot be queried'],
  ['(id INTEGER PRIMARY KEY DESC)', 'cannot be queried'],
])('the rowid of a table %s: %s', async (definition, outcome) => {
  const script = `CREATE TABLE same ${definition}; INSERT INTO same (id) VALUES (1), (2);
    CREATE TABLE t ${definition}; INSERT INTO t (id) VALUES (1), (2), (50); DELETE FROM t WHERE id = 2;`;
  const { sqlite, file } = application(script);
  for (const input of [file, script]) {
    const sql = await emptySql();
    const { warnings } = await loadSqlite(sql, input);
    if (outcome === 'kept') await expectSame(sql, sqlite, 'SELECT oid AS r, id FROM t ORDER BY id');
    const warning = expect.stringMatching(`^the rowid of table "t" ${outcome}`);
    expect(warnings).toEqual(outcome === 'kept' ? [] : [warning]);
  }
});
