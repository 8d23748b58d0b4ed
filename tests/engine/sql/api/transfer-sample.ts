// A database for the tests of imports and dumps, with the values and names that are hardest to move.

import { onTestFinished } from 'vitest';
import { Random } from '../../../../engine/base/random.ts';
import { memoryFiles, open } from '../../../../engine/index.ts';
import {
  type DumpSqlOptions,
  dumpSql,
  type SqlDatabase,
  type SqlOptions,
  type SqlParameter,
  sqlDatabase,
} from '../../../../engine/sql/index.ts';

export const ODD_TABLE = `"odd ""name""; --\n\\'é"`;

/** Each query returns one table of the sample in a defined order, in any of the three databases. */
export const QUERIES = [
  `SELECT * FROM ${ODD_TABLE} ORDER BY id`,
  'SELECT * FROM "Items" ORDER BY "Id"',
  'SELECT * FROM staff ORDER BY id',
  'SELECT * FROM teams ORDER BY code',
  'SELECT * FROM notes ORDER BY note',
];

const SCHEMA = `
  CREATE TABLE ${ODD_TABLE} (id INTEGER PRIMARY KEY, "select" INTEGER, r REAL, "t'" TEXT, b BLOB);
  CREATE TABLE staff (id INTEGER PRIMARY KEY, boss INTEGER REFERENCES STAFF (ID));
  CREATE TABLE teams (code TEXT NOT NULL, floor INTEGER, PRIMARY KEY (floor DESC, code));
  CREATE UNIQUE INDEX by_code ON teams (code DESC);
  ALTER TABLE staff ADD COLUMN team TEXT REFERENCES Teams (Code);
  CREATE TABLE Items (
    Id INTEGER PRIMARY KEY,
    Price REAL NOT NULL DEFAULT 2 CHECK (PRICE * 2 BETWEEN 0 AND 100),
    label TEXT UNIQUE DEFAULT 'it''s',
    CONSTRAINT short CHECK (length(label) < 9 AND label NOT IN ('x', 'y')),
    CHECK (label NOT LIKE 'z%')
  );
  CREATE TABLE notes (note TEXT);
  CREATE TABLE empty (id INTEGER PRIMARY KEY);
  INSERT INTO teams VALUES ('red', 1), ('blue', 2);
  INSERT INTO Items VALUES (-3, 1.5, 'tea'), (41, 2.5, NULL);
  INSERT INTO notes VALUES ('b'), ('B'), ('b'), ('é');
  ALTER TABLE notes ADD COLUMN stars INTEGER DEFAULT -1`;

const VALUES: SqlParameter[][] = [
  [null, null, null, null],
  [0, 0, '', new Uint8Array()],
  [2n ** 63n - 1n, Infinity, "'); DROP TABLE staff; --", Uint8Array.of(0, 39, 92, 255)],
  [-(2n ** 63n), -Infinity, 'a\r\n.quit\n\\.\n\\! b\\\tc;\n', Uint8Array.of(0)],
  [2n ** 53n + 1n, Number.MAX_VALUE, '\ufeff🦀 e\u0301 \x1b[31m \x85\u2028', null],
  [-1, Number.MIN_VALUE, '007', null],
  [1, 1e21, ':name $$ ?', null],
  [1, 0.1 + 0.2, 'NULL', null],
];

export async function emptySql(options?: SqlOptions): Promise<SqlDatabase> {
  const db = await open({ files: memoryFiles() });
  onTestFinished(() => db.close());
  return sqlDatabase(db, options);
}

export async function sampleSql(): Promise<SqlDatabase> {
  const sql = await emptySql();
  await sql.exec(SCHEMA);
  const random = new Random(1);
  const doubles = Array.from({ length: 1200 }, () => {
    const bytes = Uint8Array.from({ length: 8 }, () => random.below(256));
    return [null, new DataView(bytes.buffer).getFloat64(0) || 0, null, null];
  });
  const rows = [...VALUES, ...doubles];
  const tuples = rows.map((_, id) => `(${id}, ?, ?, ?, ?)`);
  await sql.query(`INSERT INTO ${ODD_TABLE} VALUES ${tuples}`, rows.flat());
  // Every row refers to the last one, which is more than one batch away.
  const staff = Array.from({ length: 700 }, (_, id) => `(${id}, 699, 'red')`);
  await sql.query(`INSERT INTO staff VALUES ${staff}`);
  return sql;
}

export async function dumpText(sql: SqlDatabase, options?: DumpSqlOptions): Promise<string> {
  let text = '';
  for await (const piece of dumpSql(sql, options)) text += piece;
  return text;
}

/** Converts the values of any of the three databases to a form that compares exactly. */
export function comparable(rows: readonly (readonly unknown[])[]): unknown[][] {
  return rows.map((row) =>
    row.map((value) => {
      if (value instanceof Uint8Array) return [...value];
      return Number.isSafeInteger(value) ? BigInt(value as number) : value;
    }),
  );
}
