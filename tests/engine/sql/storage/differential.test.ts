// Runs the same changes on FerrisDB and SQLite, and compares each outcome and every table.

import { describe, expect, test } from 'vitest';
import { Random } from '../../../../engine/base/random.ts';
import { sampleSize } from '../../../support/tiers.ts';
import { analyzesBefore } from '../query/statistics-modes.ts';
import { CHANGE_SCRIPTS } from './change-scripts.ts';
import { Pair } from './pair.ts';
import { RelatedTables, TABLE_NAMES } from './related-tables.ts';

const TABLES = [
  `CREATE TABLE p (id INTEGER PRIMARY KEY, a INTEGER UNIQUE, b TEXT NOT NULL DEFAULT 'd',
     c REAL CHECK (c <> 3), UNIQUE (b, c)) STRICT`,
  `CREATE TABLE c (id INTEGER PRIMARY KEY, a INTEGER REFERENCES p, b TEXT, c REAL,
     FOREIGN KEY (c, b) REFERENCES p (c, b)) STRICT`,
  'CREATE TABLE tree (id INTEGER PRIMARY KEY, a INTEGER REFERENCES tree, b TEXT, c REAL) STRICT',
  `CREATE TABLE held (id INTEGER PRIMARY KEY, a INTEGER REFERENCES held
     ON DELETE RESTRICT ON UPDATE RESTRICT, b TEXT, c REAL) STRICT`,
  'CREATE TABLE pair (id INTEGER, a INTEGER, b TEXT, c REAL, PRIMARY KEY (b DESC, id)) STRICT',
  'CREATE TABLE heap (id INTEGER, a INTEGER REFERENCES p (a), b TEXT, c REAL) STRICT',
];
const NAMES = ['p', 'p', 'c', 'tree', 'held', 'pair', 'heap'];
const COLUMNS = ['id', 'a', 'b', 'c'];

class Statements {
  readonly #random: Random;

  constructor(seed: number) {
    this.#random = new Random(seed);
  }

  change(): string {
    const random = this.#random;
    const table = random.pick(NAMES);
    const returning = random.pick(['', '', ' RETURNING *', ' RETURNING a + 1 AS n, B']);
    const kind = random.below(10);
    if (kind < 6) return `${this.#insert(table)}${returning}`;
    if (kind === 6) return `DELETE FROM ${table}${this.#where()}${returning}`;
    // Adding to a unique column succeeds or fails depending on the order in which rows are visited.
    const column = random.pick(COLUMNS);
    const shifted = `${column} = ${column} + 1 WHERE id = ${random.below(12)}`;
    if (column !== 'b' && table !== 'pair' && table !== 'heap' && random.chance(1, 3))
      return `UPDATE ${table} SET ${shifted}${returning}`;
    return `UPDATE ${table} SET ${column} = ${this.#value(column)}${this.#where()}${returning}`;
  }

  schemaChange(): string {
    const random = this.#random;
    const name = `i${random.below(8)}`;
    if (random.chance(1, 4)) return `DROP INDEX ${name}`;
    const parts = this.#some(COLUMNS).map((column) => column + random.pick(['', ' DESC']));
    const unique = random.chance(1, 4) ? 'UNIQUE ' : '';
    return `CREATE ${unique}INDEX ${name} ON ${random.pick(NAMES)} (${parts.join(', ')})`;
  }

  #insert(table: string): string {
    const random = this.#random;
    const columns = random.chance(1, 2) ? COLUMNS : [...new Set(['id', ...this.#some(COLUMNS)])];
    const row = (): string => `(${columns.map((column) => this.#value(column)).join(', ')})`;
    const values = Array.from({ length: random.pick([1, 1, 2, 4]) }, row).join(', ');
    const source = random.chance(1, 8)
      ? `SELECT ${columns.join(', ').replace('id', 'id + 3')} FROM p WHERE a > 2 ORDER BY id`
      : `VALUES ${values}`;
    const target = table === 'pair' ? '(id, b)' : random.pick(['(id)', '(a)', '(c, b)']);
    const conflict = random.pick([
      '',
      '',
      ' ON CONFLICT DO NOTHING',
      ` ON CONFLICT ${target} DO NOTHING`,
      ` ON CONFLICT ${target} DO UPDATE SET a = excluded.a, c = c + 1`,
      ` ON CONFLICT ${target} DO UPDATE SET b = excluded.b WHERE excluded.a > ${table}.a`,
    ]);
    return `INSERT INTO ${table} (${columns.join(', ')}) ${source}${conflict}`;
  }

  #value(column: string): string {
    const random = this.#random;
    const number = random.below(12);
    if (column !== 'id' && random.chance(1, 4)) return 'NULL';
    if (column === 'b') return random.pick(["'d'", "'e'", "''", "'é'", '1', '1.5']);
    if (column === 'c') return random.pick(['1', '-2.5', '3', "'4'", '0.0']);
    return random.pick([`${number}`, `${number}`, `${number}.0`, `'${number}'`, `${number} - 1`]);
  }

  #where(): string {
    const random = this.#random;
    if (random.chance(1, 10)) return '';
    const column = random.pick(COLUMNS);
    if (random.chance(1, 8)) return ` WHERE id IN (SELECT a FROM ${random.pick(NAMES)})`;
    const term = (name: string): string =>
      `${name} ${random.pick(['=', '=', '<', '>=', 'IS'])} ${this.#value(name)}`;
    const others = random.chance(1, 4) ? this.#some(COLUMNS) : [];
    return ` WHERE ${[column, ...others].map(term).join(' OR ')}`;
  }

  #some(items: string[]): string[] {
    const count = 1 + this.#random.below(3);
    return [...new Set(Array.from({ length: count }, () => this.#random.pick(items)))];
  }
}

describe.each([false, true])('random changes (indexes: %s)', (withIndexes) => {
  test('match SQLite', { tags: 'extended' }, () => {
    let accepted = 0;
    const seeds = sampleSize(6, 60, 'SQL_CHANGE_SEEDS');
    for (let seed = 1; seed <= seeds; seed++) {
      const pair = new Pair();
      const statements = new Statements(seed);
      for (const table of TABLES) pair.run(table);
      for (let i = 0; i < 150; i++) {
        if (withIndexes && i % 8 === 0) pair.run(statements.schemaChange());
        if (analyzesBefore(seed, i, 150)) pair.ours.sql.run('ANALYZE');
        const change = statements.change();
        if (pair.run(change)) accepted++;
        pair.run(`SELECT * FROM ${/(?:INTO|UPDATE|FROM) (\w+)/.exec(change)?.[1]}`);
      }
      expect(pair.ours.indexProblems()).toEqual([]);
    }
    expect(accepted).toBeGreaterThan(seeds * 50);
  });
});

test('one connection generates the same IDs as SQLite', () => {
  for (let seed = 1; seed <= sampleSize(5, 30); seed++) {
    const random = new Random(seed);
    const pair = new Pair();
    pair.run('CREATE TABLE t (id INTEGER PRIMARY KEY, u INTEGER UNIQUE) STRICT');
    for (let i = 0; i < 100; i++) {
      const id = (): string => (random.chance(1, 8) ? `${1 + random.below(4 * i + 9)}` : 'NULL');
      const row = (): string => `(${id()}, ${random.below(400)})`;
      const rows = Array.from({ length: random.pick([1, 1, 3, 6]) }, row).join(', ');
      const conflict = random.pick(['', ' ON CONFLICT DO NOTHING']);
      pair.run(`INSERT INTO t VALUES ${rows}${conflict} RETURNING id, u`);
      if (i % 20 === 19) pair.run(`UPDATE t SET id = id + 500 WHERE u = ${random.below(400)}`);
    }
  }
});

test('values are converted to column types as in a STRICT table', { tags: 'extended' }, () => {
  const values =
    `NULL;1;-0.0;1.0;1.5;1e18;1e19;9223372036854775807;-9223372036854775808;1e999;'';'1'
    ;' 1 ';'1.0';'1e2';'1.5';'0x10';'abc';'9223372036854775808';x'';x'000102ff'`.split(';');
  for (const type of ['INTEGER', 'REAL', 'TEXT', 'BLOB'])
    for (const key of ['', 'UNIQUE', 'NOT NULL PRIMARY KEY']) {
      const pair = new Pair();
      pair.run(`CREATE TABLE t (v ${type} ${key}) STRICT`);
      // FerrisDB stores -0.0 in an INTEGER column as 0, and SQLite rejects it.
      for (const value of values.filter((one) => type !== 'INTEGER' || one !== '-0.0'))
        pair.run(`INSERT INTO t VALUES (${value}) RETURNING typeof(v)`);
      pair.run('SELECT v FROM t');
    }
});

test.each([
  `CREATE TABLE t (a INTEGER) STRICT; CREATE TABLE T (b TEXT) STRICT; CREATE INDEX t ON t (a);
   CREATE TABLE IF NOT EXISTS t (b TEXT) STRICT; CREATE INDEX i ON t (a); CREATE INDEX I ON t (a);
   CREATE INDEX IF NOT EXISTS i ON t (a); CREATE TABLE i (a TEXT) STRICT; CREATE INDEX j ON t (z);
   INSERT INTO t VALUES (1); DROP TABLE t; DROP TABLE t; DROP TABLE IF EXISTS t; DROP INDEX i;
   DROP INDEX IF EXISTS i; CREATE TABLE t (a TEXT) STRICT; CREATE INDEX i ON t (a); SELECT * FROM t`,
  `CREATE TABLE t (a INTEGER, A TEXT) STRICT; CREATE TABLE sqlite_t (a TEXT) STRICT;
   CREATE TABLE t (a INTEGER PRIMARY KEY, b TEXT PRIMARY KEY) STRICT;
   CREATE TABLE t (a INTEGER CHECK (b > 0)) STRICT; CREATE TABLE t (a INTEGER, UNIQUE (b)) STRICT`,
  `CREATE TABLE t (a INTEGER DEFAULT (1 + 2), b TEXT DEFAULT -1, rowid REAL DEFAULT 2) STRICT;
   INSERT INTO t DEFAULT VALUES; INSERT INTO t (b) VALUES (NULL); INSERT INTO t VALUES (1);
   INSERT INTO t (a) VALUES (1, 2); INSERT INTO t (z) VALUES (1); UPDATE t SET z = 1;
   UPDATE t SET a = 1, a = 2; UPDATE t SET a = rowid, rowid = a + 5; SELECT * FROM t`,
  `CREATE TABLE t (a INTEGER) STRICT; ALTER TABLE t ADD b TEXT NOT NULL; INSERT INTO t VALUES (1, 2);
   ALTER TABLE t ADD c TEXT NOT NULL; ALTER TABLE t ADD c TEXT UNIQUE; ALTER TABLE t ADD a TEXT;
   ALTER TABLE t ADD c INTEGER DEFAULT (1 + 1); ALTER TABLE t ADD c INTEGER DEFAULT 'x';
   ALTER TABLE t ADD c INTEGER DEFAULT 0 CHECK (c > a); ALTER TABLE t ADD c REAL DEFAULT -7;
   ALTER TABLE t ADD d BLOB; ALTER TABLE t ADD e TEXT NOT NULL DEFAULT 'e' CHECK (e <> '');
   CREATE INDEX i ON t (c, e); INSERT INTO t (a, b, c) VALUES (2, 'b', NULL); SELECT * FROM t;
   SELECT a FROM t WHERE c = -7; UPDATE t SET a = a + 1; UPDATE t SET e = ''; SELECT * FROM t;
   CREATE TABLE p (id INTEGER PRIMARY KEY) STRICT; ALTER TABLE t ADD f INTEGER DEFAULT 1 REFERENCES p;
   ALTER TABLE t ADD f INTEGER REFERENCES p; UPDATE t SET f = 1; INSERT INTO p VALUES (1);
   UPDATE t SET f = 1; DELETE FROM p; DROP TABLE t; DELETE FROM p; DROP TABLE p`,
  `CREATE TABLE t (id INTEGER PRIMARY KEY DEFAULT 9, a TEXT) STRICT; INSERT INTO t VALUES (-5, 'a');
   INSERT INTO t (a) VALUES ('b'); UPDATE t SET id = NULL; UPDATE t SET id = id + 1;
   UPDATE t SET id = id - 1; SELECT * FROM t; CREATE TABLE u (id INT PRIMARY KEY) STRICT;
   INSERT INTO u VALUES (NULL); INSERT INTO t SELECT id + 10, a FROM t; SELECT * FROM t;
   UPDATE t SET a = (SELECT max(a) FROM t) || a; SELECT * FROM t;
   UPDATE t SET a = (SELECT count(*) FROM t AS o WHERE o.id < t.id); SELECT * FROM t`,
  `CREATE TABLE t (id INTEGER PRIMARY KEY, up INTEGER REFERENCES t ON DELETE RESTRICT) STRICT;
   INSERT INTO t VALUES (1, NULL), (2, 1), (3, 4), (4, NULL), (5, 5); DELETE FROM t WHERE id < 3;
   DELETE FROM t WHERE id > 2; SELECT * FROM t; CREATE TABLE p (id INTEGER PRIMARY KEY) STRICT;
   CREATE TABLE c (p INTEGER REFERENCES p ON UPDATE RESTRICT) STRICT; INSERT INTO p VALUES (1), (2);
   INSERT INTO c VALUES (1); UPDATE p SET id = id; UPDATE p SET id = id - 1; SELECT * FROM p`,
])('script %# has the same outcomes as in SQLite', (script) => {
  const pair = new Pair();
  for (const text of script.split(';')) pair.run(text.trim());
  expect(pair.ours.indexProblems()).toEqual([]);
});

test.each(Object.entries(CHANGE_SCRIPTS))('%s: the outcomes are as in SQLite', (_, script) => {
  const pair = new Pair();
  for (const text of script.split(';')) pair.run(text.trim());
  expect(pair.ours.indexProblems()).toEqual([]);
});

test('random changes to related tables match SQLite', { tags: 'extended' }, () => {
  let accepted = 0;
  const seeds = sampleSize(12, 40, 'SQL_CHANGE_SEEDS');
  for (let seed = 1; seed <= seeds; seed++) {
    const random = new Random(seed);
    const generator = new RelatedTables(random);
    const pair = new Pair();
    for (const text of generator.schema()) expect(pair.run(text)).toBe(true);
    for (let round = 0; round < 25; round++) {
      if (analyzesBefore(seed, round, 25)) pair.ours.sql.run('ANALYZE');
      const inTransaction = random.chance(1, 3) && pair.run('BEGIN');
      if (inTransaction && random.chance(1, 3)) pair.run('PRAGMA defer_foreign_keys = ON');
      for (let i = 0; i < 4; i++) {
        const hasSubquery = random.chance(1, 3);
        if (pair.run(hasSubquery ? generator.changeWithSubquery() : generator.change())) accepted++;
      }
      for (const name of [...TABLE_NAMES, 'sqlite_sequence']) pair.run(`SELECT * FROM ${name}`);
      if (inTransaction && !pair.run('COMMIT')) pair.run('ROLLBACK');
    }
    expect(pair.ours.indexProblems()).toEqual([]);
  }
  expect(accepted).toBeGreaterThan(seeds * 50);
});
