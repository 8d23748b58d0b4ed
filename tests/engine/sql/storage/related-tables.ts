// Generates three tables that reference each other at random, and statements that change them.
//
// The schemas avoid two cases in which SQLite disagrees with its own PRAGMA foreign_key_check. It
// can accept a row without a parent if a SET NULL key is part of a cycle, and it ignores the
// collation when a row refers to itself. They also avoid REPLACE in an UPDATE of a table with two
// unique indexes, where SQLite can report that the row duplicates itself.

import type { Random } from '../../../../engine/base/random.ts';

export const TABLE_NAMES = ['t', 'u', 'v'];

const ACTIONS = ['CASCADE', 'CASCADE', 'CASCADE', 'SET DEFAULT', 'RESTRICT', 'NO ACTION'];
const COLUMNS = ['id', 'code', 'a', 'b', 'n'];
const OR_CLAUSES = ['', '', ' OR IGNORE', ' OR REPLACE', ' OR ABORT'];
const INDEXES = [
  '(a)',
  '(b)',
  '(a DESC, n)',
  '(b COLLATE NOCASE)',
  '(a) WHERE n > 1',
  '(n + a, b)',
];
const UNIQUE_INDEXES = ['(n) WHERE a > 2', '(n + id)', '(b COLLATE NOCASE, n)'];

export class RelatedTables {
  readonly #random: Random;
  readonly #replacesInUpdates: boolean;

  constructor(random: Random) {
    this.#random = random;
    this.#replacesInUpdates = random.chance(1, 2);
  }

  schema(): string[] {
    const random = this.#random;
    const codeType = random.pick(['TEXT', 'NVARCHAR(9)', 'NUMERIC', '']);
    const unique = this.#replacesInUpdates ? '' : 'UNIQUE';
    const hasCycles = random.chance(2, 3);
    const actions = hasCycles ? ACTIONS : [...ACTIONS, 'SET NULL', 'SET NULL'];
    return TABLE_NAMES.flatMap((name, position) => {
      const collation = (): string => random.pick(['', ' COLLATE NOCASE']);
      const clause = (): string =>
        random.pick(this.#allowed(['', '', '', ' ON CONFLICT IGNORE', ' ON CONFLICT REPLACE']));
      const codeCollation = collation();
      const parents = hasCycles ? TABLE_NAMES : TABLE_NAMES.slice(0, position);
      const codes = parents
        .filter((parent) => parent !== name || !codeCollation)
        .map((parent) => `${parent} (code)`);
      const columns = [
        `id INTEGER PRIMARY KEY${clause().replace('REPLACE', 'ABORT')}${name === 't' ? ' AUTOINCREMENT' : ''}`,
        `code ${codeType}${codeCollation} UNIQUE${clause()}`,
        `a ${random.pick(['INTEGER', 'NUMERIC', 'TEXT', ''])} DEFAULT 1${this.#reference(parents, actions)}`,
        `b ${codeType}${collation()}${this.#reference(codes, actions)}`,
        `n INTEGER NOT NULL${clause()} DEFAULT 2 CHECK (n <> 5)`,
      ];
      if (random.chance(1, 3)) columns.push('g INTEGER AS (id * 10 + n) STORED');
      return [
        `CREATE TABLE ${name} (${columns.join(', ')})`,
        `CREATE INDEX ${name}_plain ON ${name} ${random.pick(INDEXES)}`,
        `CREATE ${unique} INDEX ${name}_other ON ${name} ${random.pick(UNIQUE_INDEXES)}`,
      ];
    });
  }

  change(): string {
    const random = this.#random;
    const table = random.pick(TABLE_NAMES);
    const returning = random.pick(['', '', ' RETURNING *']);
    const kind = random.below(12);
    if (kind < 6) return this.#insert(table) + returning;
    if (kind === 6) return `DELETE FROM ${table} WHERE ${this.#condition()}${returning}`;
    const update = `UPDATE${random.pick(this.#allowed(OR_CLAUSES))} ${table} SET ${this.#assignment()}`;
    return `${update} WHERE ${this.#condition()}${returning}`;
  }

  /** Returns a statement with a subquery that may read what the statement changes. See `Pair.run`. */
  changeWithSubquery(): string {
    const random = this.#random;
    const table = random.pick(TABLE_NAMES);
    const other = `@${random.pick([table, ...TABLE_NAMES])}`;
    const column = random.pick(['id', 'n', 'n', 'a + 0']);
    const subquery = random.pick([
      `(SELECT max(${column}) FROM ${other})`,
      `(SELECT ${column} FROM ${other} WHERE id = ${random.between(1, 7)})`,
      `(WITH w AS (SELECT * FROM ${other}) SELECT min(${column}) FROM w)`,
      `(SELECT count(*) FROM ${other} AS o WHERE o.${column} < ${table}.id)`,
      `EXISTS (SELECT * FROM ${other} AS o WHERE o.${column} = ${table}.n)`,
      `(n IN (SELECT ${column} FROM ${other}))`,
    ]);
    const value = random.pick([subquery, `iif(${this.#condition()}, n + 1, ${subquery})`]);
    const set = `SET n = ${value}${random.pick(['', '', ', id = id - 1'])}`;
    const rows = `SELECT id, n FROM ${other} WHERE ${this.#condition()} ORDER BY id`;
    return random.pick([
      `UPDATE OR IGNORE ${table} ${set}`,
      `UPDATE ${table} ${set} WHERE ${this.#condition()}`,
      `UPDATE ${table} SET n = o.n + 1 FROM ${other} AS o WHERE o.id = ${table}.n`,
      `DELETE FROM ${table} WHERE id = ${subquery}`,
      `DELETE FROM ${table} WHERE ${this.#condition()} RETURNING ${subquery} AS value`,
      `INSERT INTO ${table} (id, n) ${rows} ON CONFLICT (id) DO UPDATE ${set}`,
      `INSERT OR REPLACE INTO ${table} (id, n) ${rows}`,
    ]);
  }

  #allowed(clauses: string[]): string[] {
    return clauses.filter((clause) => this.#replacesInUpdates || !clause.endsWith('REPLACE'));
  }

  #reference(keys: string[], choices: string[]): string {
    const random = this.#random;
    if (keys.length === 0 || random.chance(1, 5)) return '';
    const actions = `ON DELETE ${random.pick(choices)} ON UPDATE ${random.pick(choices)}`;
    const deferral = random.pick(['', '', ' DEFERRABLE INITIALLY DEFERRED']);
    return ` REFERENCES ${random.pick(keys)} ${actions}${deferral}`;
  }

  #insert(table: string): string {
    const random = this.#random;
    const columns = table === 't' && random.chance(1, 8) ? COLUMNS.slice(1) : COLUMNS;
    const row = (): string => `(${columns.map((column) => this.#value(column)).join(', ')})`;
    const rows = Array.from({ length: random.pick([1, 1, 2, 3]) }, row).join(', ');
    const action = (): string =>
      random.pick([
        'NOTHING',
        'UPDATE SET code = excluded.code',
        `UPDATE SET ${this.#assignment()}`,
      ]);
    const target = random.pick(['(id)', `(${table}.code)`, '(code)', random.pick(UNIQUE_INDEXES)]);
    const upsert = random.pick([
      '',
      '',
      ` ON CONFLICT ${target} DO ${action()}`,
      ` ON CONFLICT ${target} DO ${action()} ON CONFLICT DO ${action()}`,
    ]);
    return `INSERT${random.pick(OR_CLAUSES)} INTO ${table} (${columns}) VALUES ${rows}${upsert}`;
  }

  #assignment(): string {
    const column = this.#random.pick(COLUMNS);
    const constant = `${column} = ${this.#value(column)}`;
    return this.#random.pick([
      constant,
      constant,
      constant,
      'id = id + 1',
      'rowid = 9 - id, n = a',
      'code = upper(code)',
      '(b, code) = (code, b)',
    ]);
  }

  /** The unary plus keeps SQLite from visiting the rows in the order of an index. */
  #condition(): string {
    const random = this.#random;
    return `${random.pick(['id', 'id', '+n'])} ${random.pick(['=', '=', '<', '>'])} ${random.between(1, 7)}`;
  }

  #value(column: string): string {
    const random = this.#random;
    if (column !== 'id' && random.chance(1, column === 'a' || column === 'b' ? 2 : 8))
      return 'NULL';
    if (column === 'code' || column === 'b')
      return random.pick(["'x'", "'X'", "'y'", "'z'", '1', "'1'", '1.0', '2.5']);
    const number = random.between(1, 7);
    return random.pick([`${number}`, `${number}`, `'${number}'`, `${number}.0`]);
  }
}
