// The stored format: the order of keys, the ranges of conditions, and the frozen versions.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { compareBytes } from '../../../../engine/base/bytes.ts';
import { createContext, DEFAULT_PREFIX } from '../../../../engine/sql/context.ts';
import { listTables } from '../../../../engine/sql/storage/catalog.ts';
import { decodeValues, encodeValues } from '../../../../engine/sql/storage/codec.ts';
import { describeKey } from '../../../../engine/sql/storage/describe.ts';
import { keyRange, schemaKey } from '../../../../engine/sql/storage/keys.ts';
import { indexEntry, rowDecoder, rowKey } from '../../../../engine/sql/storage/rows.ts';
import type { Table } from '../../../../engine/sql/storage/schema.ts';
import { compareValues } from '../../../../engine/sql/values/compare.ts';
import type { SqlValue } from '../../../../engine/sql/values/value.ts';
import { unpack } from '../../../../engine/txn/tuple.ts';
import { errorCode, TestDatabase } from './harness.ts';

const MAGNITUDES = [1n, 2n, 255n, 256n, 2n ** 31n, 2n ** 48n - 1n, 2n ** 48n, 2n ** 53n + 1n];
const VALUES: Record<string, SqlValue[]> = {
  INTEGER: [0n, -(2n ** 63n), 2n ** 63n - 1n, ...MAGNITUDES.flatMap((n) => [n, -n])],
  REAL: [0, ...[5e-324, 1, 1.5, 2 ** 53, 2 ** 63, Infinity].flatMap((n) => [n, -n])],
  TEXT: ['', '\0', '\0\0', '\x01', '\x02', 'a', 'a\0', 'a\x01b', 'ab', 'é', '\uffff', '😀'],
  BLOB: ['', '00', '0000', '00ff', '01', '0101', '02', 'fe', 'ff', 'ffff'].map(Uint8Array.fromHex),
};
const KEYS = Object.keys(VALUES).flatMap((type) => [
  [type, 'ASC'],
  [type, 'DESC'],
]);

function tablesOf(db: TestDatabase): Table[] {
  return db.transact(listTables(createContext()));
}

function keyedBy(type: string, direction: string): Table {
  const create = `CREATE TABLE t (a ${type}, b INTEGER, PRIMARY KEY (a ${direction}, b))`;
  return tablesOf(new TestDatabase(create))[0]!;
}

test.each(KEYS)('%s %s keys sort as their values do, and decode to them', (type, direction) => {
  const table = keyedBy(type, direction);
  const values = [null, ...VALUES[type]!];
  for (const a of values) {
    expect(decodeValues(encodeValues([a, a]))).toEqual([a, a]);
    expect(rowDecoder(table)(rowKey(table, [a, 1n]), new Uint8Array())).toEqual([a, 1n]);
    for (const b of values) {
      const order = direction === 'ASC' ? compareValues(a, b) : compareValues(b, a);
      const keyOrder = compareBytes(rowKey(table, [a, 1n]), rowKey(table, [b, -1n]));
      expect(Math.sign(keyOrder)).toBe(Math.sign(order) || 1);
    }
  }
});

test.each(KEYS)('a range on %s %s has exactly the keys within its bound', (type, direction) => {
  const table = keyedBy(type, direction);
  const stored = [null, ...VALUES[type]!];
  for (const value of [null, ...Object.values(VALUES).flat()])
    for (const inclusive of [true, false])
      for (const side of [1, -1]) {
        const bounds = side === 1 ? [{ value, inclusive }] : [undefined, { value, inclusive }];
        const range = keyRange(table.primaryKey, [], ...bounds);
        const inRange = stored.filter((each) => {
          const key = rowKey(table, [each, 0n]);
          return range && compareBytes(range.start, key) <= 0 && compareBytes(key, range.end) < 0;
        });
        const matching = stored.filter((each) => {
          const order = side * compareValues(each, value);
          return each !== null && value !== null && (inclusive ? order >= 0 : order > 0);
        });
        expect(inRange).toEqual(matching);
      }
});

test.each(['ASC', 'DESC'])('%s keys of mixed types sort as their values do', (direction) => {
  const table = keyedBy('', direction);
  const values = [null, ...Object.values(VALUES).flat()];
  const keys = values.map((value) => indexEntry(table, table.indexes[0]!, [value, 0n, 1n])![0]);
  for (const [i, a] of values.entries()) {
    expect(compareValues(describeKey(keys[i]!, [table]).values[0]!, a)).toBe(0);
    const orders = values.map((b) =>
      direction === 'ASC' ? compareValues(a, b) : compareValues(b, a),
    );
    expect(keys.map((key) => Math.sign(compareBytes(keys[i]!, key)))).toEqual(
      orders.map(Math.sign),
    );
  }
});

const SCRIPT = `
  CREATE TABLE Users (id INTEGER PRIMARY KEY, email TEXT UNIQUE, score REAL CHECK (score < 10));
  CREATE TABLE notes (user INTEGER REFERENCES users, body BLOB);
  INSERT INTO users (email, score) VALUES ('é', -1.5), (NULL, 2);
  INSERT INTO notes VALUES (1, x'000102');
  CREATE INDEX by_score ON users (score DESC);
  ALTER TABLE users ADD plan TEXT NOT NULL DEFAULT 'free'`;

test('keys are described by table, index and values', () => {
  const db = new TestDatabase(SCRIPT);
  const tables = tablesOf(db);
  expect(db.entries().map(([key]) => describeKey(key, tables).text)).toEqual([
    'schema/format',
    'schema/ids/Users',
    'schema/ids/notes',
    'schema/index/by_score',
    'schema/table/notes',
    'schema/table/users',
    'schema/tables',
    'Users/1',
    'Users/2',
    'Users_email_key/NULL/2',
    "Users_email_key/'é'",
    'by_score/2.0/2',
    'by_score/-1.5/1',
    'notes/1',
  ]);
  expect(unpack(db.entries()[7]![0])).toEqual(['sql', 1, 0, 1]);
  expect(describeKey(Uint8Array.of(1), tables).kind).toBe('unknown');
});

/** Loads what a script stored when its format version was new. Never regenerate a fixture. */
function openFixture(name: string): TestDatabase {
  const db = new TestDatabase();
  const fixture = readFileSync(new URL(name, import.meta.url), 'utf8');
  const entries = fixture.split('\n').flatMap((line) => (line ? [line.split(':')] : []));
  for (const [key, value] of entries) db.put(Uint8Array.fromHex(key!), Uint8Array.fromHex(value!));
  return db;
}

test('version 1 of the format stays readable and writable', () => {
  const db = openFixture('format-1.txt');
  const schemaByte = schemaKey(DEFAULT_PREFIX, 'format')[DEFAULT_PREFIX.length];
  const dataOf = (from: TestDatabase) =>
    from.entries().filter(([key]) => key[DEFAULT_PREFIX.length] !== schemaByte);
  expect(dataOf(new TestDatabase(SCRIPT))).toEqual(dataOf(db));
  expect(db.sql.run('SELECT * FROM users ORDER BY score DESC').rows).toEqual([
    [2n, null, 2, 'free'],
    [1n, 'é', -1.5, 'free'],
  ]);
  expect(db.sql.run('SELECT * FROM notes').rows).toEqual([[1n, Uint8Array.of(0, 1, 2)]]);
  expect(() => db.sql.run("INSERT INTO users (email) VALUES ('é')")).toThrow('UNIQUE');
  expect(() => db.sql.run('UPDATE users SET score = 10')).toThrow('CHECK');
  expect(() => db.sql.run('DELETE FROM users')).toThrow('FOREIGN KEY');
  expect(db.sql.run('INSERT INTO users DEFAULT VALUES').lastInsertId).toBe(3n);
  expect(db.indexProblems()).toEqual([]);
});

const SCRIPT_2 = `
  CREATE TABLE tags (name TEXT COLLATE NOCASE PRIMARY KEY ON CONFLICT IGNORE) STRICT, WITHOUT ROWID;
  CREATE TABLE items (id INTEGER PRIMARY KEY AUTOINCREMENT, old DATE, v UNIQUE, kind AS (typeof(v)),
    tag NVARCHAR(9) CONSTRAINT fk REFERENCES tags ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED);
  CREATE TABLE early (a INT REFERENCES later);
  CREATE INDEX by_length ON items (length(v) DESC) WHERE tag IS NOT NULL;
  CREATE VIEW kinds (name) AS SELECT kind FROM items ORDER BY v;
  INSERT INTO tags VALUES ('Red');
  INSERT INTO items (old, v, tag) VALUES (1, 9007199254740993, NULL), (2, 1.0, NULL), (3, 'é', 'RED'), (4, x'00', 'red');
  ALTER TABLE items DROP old;
  PRAGMA user_version = 7`;

test('version 2 of the format stays readable and writable', () => {
  const db = openFixture('format-2.txt');
  expect(new TestDatabase(SCRIPT_2).entries()).toEqual(db.entries());
  expect(db.column('SELECT name FROM kinds')).toEqual(['real', 'integer', 'text', 'blob']);
  expect(db.column('PRAGMA user_version')).toEqual([7n]);
  expect(() => db.sql.run('INSERT INTO items (v) VALUES (1)')).toThrow('UNIQUE');
  expect(db.sql.run("INSERT INTO tags VALUES ('RED')").changes).toBe(0);
  db.sql.exec('DELETE FROM tags; INSERT INTO items DEFAULT VALUES');
  expect(db.column('SELECT id FROM items ORDER BY id')).toEqual([1n, 2n, 5n]);
  db.sql.exec(
    'CREATE TABLE later (id INT PRIMARY KEY); INSERT INTO later VALUES (1); INSERT INTO early VALUES (1)',
  );
  expect(() => db.sql.run('DELETE FROM later')).toThrow('FOREIGN KEY');
  expect(db.indexProblems()).toEqual([]);
});

test('an unknown format version is an error, not an empty database', () => {
  const db = new TestDatabase(SCRIPT);
  db.put(schemaKey(DEFAULT_PREFIX, 'format'), encodeValues([3n]));
  db.put(schemaKey(DEFAULT_PREFIX, 'table', 'users'), encodeValues([3n, 'anything']));
  for (const text of ['SELECT * FROM users', 'SELECT * FROM t', 'CREATE TABLE t (a TEXT)'])
    expect(() => db.sql.run(text)).toThrow(/FERRIS_UNSUPPORTED.*format version 3.*upgrade/);
  expect(errorCode(() => tablesOf(db))).toBe('FERRIS_UNSUPPORTED');
});

test('a malformed row or descriptor is reported as corruption', () => {
  const db = new TestDatabase(SCRIPT);
  db.put(rowKey(tablesOf(db)[0]!, [1n]), Uint8Array.fromHex('026162'));
  db.put(schemaKey(DEFAULT_PREFIX, 'table', 'notes'), encodeValues([1n, '{']));
  for (const table of ['users', 'notes'])
    expect(errorCode(() => db.sql.run(`SELECT * FROM ${table}`))).toBe('FERRIS_CORRUPTION');
});
