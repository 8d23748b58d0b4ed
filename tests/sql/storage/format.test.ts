// The stored format: the order of keys, the ranges of conditions, and the frozen version 1.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { compareBytes, fromHex, hex } from '../../../engine/base/bytes.ts';
import { createContext, DEFAULT_PREFIX } from '../../../engine/sql/context.ts';
import { listTables } from '../../../engine/sql/storage/catalog.ts';
import { decodeValues, encodeValues } from '../../../engine/sql/storage/codec.ts';
import { describeKey } from '../../../engine/sql/storage/describe.ts';
import { keyRange, schemaKey } from '../../../engine/sql/storage/keys.ts';
import { rowDecoder, rowKey } from '../../../engine/sql/storage/rows.ts';
import type { Table } from '../../../engine/sql/storage/schema.ts';
import { compareValues } from '../../../engine/sql/values/compare.ts';
import type { SqlValue } from '../../../engine/sql/values/value.ts';
import { unpack } from '../../../engine/txn/tuple.ts';
import { errorCode, TestDatabase } from './harness.ts';

const MAGNITUDES = [1n, 2n, 255n, 256n, 2n ** 31n, 2n ** 48n - 1n, 2n ** 48n, 2n ** 53n + 1n];
const VALUES: Record<string, SqlValue[]> = {
  INTEGER: [0n, -(2n ** 63n), 2n ** 63n - 1n, ...MAGNITUDES.flatMap((n) => [n, -n])],
  REAL: [0, ...[5e-324, 1, 1.5, 2 ** 53, 2 ** 63, Infinity].flatMap((n) => [n, -n])],
  TEXT: ['', '\0', '\0\0', '\x01', '\x02', 'a', 'a\0', 'a\x01b', 'ab', 'é', '\uffff', '😀'],
  BLOB: ['', '00', '0000', '00ff', '01', '0101', '02', 'fe', 'ff', 'ffff'].map(fromHex),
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

// The fixture is what SCRIPT stored in format version 1. Never regenerate it.
test('version 1 of the format stays readable and writable', () => {
  const db = new TestDatabase();
  const fixture = readFileSync(new URL('format-1.txt', import.meta.url), 'utf8');
  const entries = fixture.split('\n').flatMap((line) => (line ? [line.split(':')] : []));
  for (const [key, value] of entries) db.put(fromHex(key!), fromHex(value!));
  const written = new TestDatabase(SCRIPT).entries();
  expect(written.map(([key]) => hex(key))).toEqual(entries.map(([key]) => key));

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
  db.put(rowKey(tablesOf(db)[0]!, [1n]), fromHex('026162'));
  db.put(schemaKey(DEFAULT_PREFIX, 'table', 'notes'), encodeValues([1n, '{']));
  for (const table of ['users', 'notes'])
    expect(errorCode(() => db.sql.run(`SELECT * FROM ${table}`))).toBe('FERRIS_CORRUPTION');
});
