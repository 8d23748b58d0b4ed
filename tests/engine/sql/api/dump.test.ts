// Loads dumps into SQLite and into FerrisDB. tests/advice loads them into PostgreSQL.

import { expect, test } from 'vitest';
import { dumpSql } from '../../../../engine/sql/index.ts';
import { Sqlite } from '../../../support/sqlite.ts';
import { APPLICATION, APPLICATION_QUERIES } from './sqlite-sample.ts';
import { comparable, dumpText, emptySql, QUERIES, sampleSql } from './transfer-sample.ts';

test('SQLite loads a dump with the same rows and constraints', async () => {
  const sql = await sampleSql();
  await sql`INSERT INTO notes (note) VALUES (${'a\0b'})`;
  using sqlite = new Sqlite();
  // In a transaction, the dump cannot turn foreign keys off.
  sqlite.exec(`BEGIN; ${await dumpText(sql)} COMMIT`);
  for (const query of [...QUERIES, 'SELECT hex(note) FROM notes']) {
    const loaded = sqlite.rows(query);
    expect(comparable(loaded), query).toEqual(comparable((await sql.query(query)).rows));
  }
  expect(sqlite.rows('INSERT INTO items DEFAULT VALUES RETURNING *')).toEqual([[42n, 2, "it's"]]);
  expect(() => sqlite.exec("INSERT INTO items (label) VALUES ('tea')")).toThrow('UNIQUE');
  expect(() => sqlite.exec("INSERT INTO items (label) VALUES ('Zoo')")).toThrow('CHECK');
  expect(() => sqlite.exec("INSERT INTO staff (team) VALUES ('none')")).toThrow('FOREIGN KEY');
});

test('FerrisDB loads a dump, and then dumps the same data', { tags: 'extended' }, async () => {
  const sql = await sampleSql();
  await sql`INSERT INTO notes (note) VALUES (${'\ufeffa\0b'})`;
  const copy = await emptySql();
  await copy.exec(await dumpText(sql));
  for (const query of QUERIES) expect(await copy.query(query)).toEqual(await sql.query(query));
  expect(await dumpText(copy)).toBe(await dumpText(sql));
});

test('views, sequences, cycles and rows without a parent survive a dump', async () => {
  const sql = await emptySql();
  await sql.exec(`${APPLICATION}
    CREATE TABLE staff (badge INT);
    CREATE UNIQUE INDEX by_badge ON staff (badge);
    ALTER TABLE staff ADD boss INT REFERENCES staff (badge);
    INSERT INTO staff VALUES (1, 2), (2, 1)`);
  const dump = await dumpText(sql);
  const copy = await emptySql();
  await copy.exec(dump);
  using sqlite = new Sqlite(dump);
  for (const query of [
    ...APPLICATION_QUERIES,
    'SELECT * FROM staff',
    'SELECT * FROM totals',
    'INSERT INTO posts (price) VALUES (4) RETURNING id, doubled',
    'PRAGMA user_version',
  ]) {
    const { rows } = await sql.query(query);
    const loaded = sqlite.rows(query);
    expect(comparable(loaded), query).toEqual(comparable(rows));
    expect((await copy.query(query)).rows, query).toEqual(rows);
  }
});

test('a dump reads one snapshot', async () => {
  const sql = await sampleSql();
  const before = await dumpText(sql);
  let during = '';
  for await (const piece of dumpSql(sql)) {
    if (during === '') await sql.exec('DELETE FROM staff; DROP TABLE notes');
    during += piece;
  }
  expect(during).toBe(before);
});

test('a dump of some tables must include the tables that they refer to', async () => {
  const sql = await sampleSql();
  expect(await dumpText(sql, { tables: ['NOTES'] })).not.toContain('staff');
  await expect(dumpText(sql, { tables: ['staff'] })).rejects.toThrow('dump both tables');
  await expect(dumpText(sql, { tables: ['none'] })).rejects.toThrow('no table "none"');
  await expect(dumpText(sql, { dialect: 'mysql' as never })).rejects.toThrow('dialect must be');
});

test.each([
  ["CREATE TABLE t (a TEXT); INSERT INTO t VALUES (CAST(X'00' AS TEXT))", 'NUL character'],
  ["CREATE TABLE t (a DATE); INSERT INTO t VALUES (1), ('today')", 'INTEGER and TEXT values'],
  ['CREATE TABLE t (xmin REAL)', 'does not allow it'],
  [`CREATE TABLE t (${'é'.repeat(32)}a TEXT, ${'é'.repeat(32)}b TEXT)`, 'only 63 bytes'],
])('a dump for PostgreSQL rejects %s', async (script, message) => {
  const sql = await emptySql();
  await sql.exec(script);
  await expect(dumpText(sql, { dialect: 'postgresql' })).rejects.toThrow(message);
});

test.each([
  [1601, '1600 columns'],
  [1018, 'PostgreSQL page'],
])(
  'a dump for PostgreSQL rejects a row of %i integers',
  { tags: 'extended' },
  async (count, message) => {
    const sql = await emptySql({ transaction: { valueBytesMax: 1 << 20 } });
    const columns = Array.from({ length: count }, (_, i) => `c${i} INT DEFAULT 1`);
    await sql.exec(`CREATE TABLE t (${columns}); INSERT INTO t DEFAULT VALUES`);
    await expect(dumpText(sql, { dialect: 'postgresql' })).rejects.toThrow(message);
  },
);

test('a dump whose foreign keys hold as it loads can run one statement at a time', async () => {
  const sql = await emptySql();
  await sql.exec(`CREATE TABLE tasks (owner INT REFERENCES staff);
    CREATE TABLE staff (id INTEGER PRIMARY KEY, boss INT REFERENCES staff);
    INSERT INTO staff VALUES ${Array.from({ length: 600 }, (_, id) => `(${id}, 599)`)};
    INSERT INTO tasks VALUES (1)`);
  const dump = await dumpText(sql);
  const copy = await emptySql();
  for (const statement of dump.split(';\n').slice(0, -1)) await copy.query(statement);
  expect(await dumpText(copy)).toBe(dump);
});

test.each([
  ['a row without a parent', 'INSERT INTO t VALUES (1, 2, NULL)'],
  ['a missing parent table', 'CREATE TABLE u (a REFERENCES missing); INSERT INTO u VALUES (NULL)'],
  [
    'a dropped parent key',
    'CREATE UNIQUE INDEX i ON t (c); CREATE TABLE u (a REFERENCES t (c)); DROP INDEX i',
  ],
  [
    'a cycle',
    'CREATE TABLE u (a INT PRIMARY KEY REFERENCES t); ALTER TABLE t ADD d INT REFERENCES u',
  ],
  ['a table too large for one INSERT', 'INSERT INTO t VALUES (1, 1, hex(zeroblob(900)))'],
])('a dump turns foreign keys off for %s', async (_name, script) => {
  const sql = await emptySql({ limits: { writeBytesMax: 3000 } });
  await sql.exec(
    `PRAGMA foreign_keys = OFF; CREATE TABLE t (a INT PRIMARY KEY, b INT REFERENCES t, c); ${script}`,
  );
  expect(await dumpText(sql)).toMatch(/^PRAGMA foreign_keys = OFF/);
});

test('a dump splits a table that refers to itself if its INSERT would be too long to parse', {
  tags: 'extended',
}, async () => {
  const sql = await emptySql();
  await sql.exec(`CREATE TABLE t (a INTEGER PRIMARY KEY, b INT REFERENCES t, c TEXT);
    INSERT INTO t (c) VALUES ${Array(25).fill("(printf('%.90000c', ''''))")}`);
  const copy = await emptySql();
  await copy.exec(await dumpText(sql));
  expect(await copy`SELECT sum(length(c)) AS n FROM t`).toEqual([{ n: 2_250_000 }]);
});
