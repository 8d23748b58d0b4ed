// Applies random schema changes and writes to FerrisDB and SQLite, and compares the outcomes, the
// rows and the schemas. The columns are flexible, so that both databases accept the same values.

import { expect, test } from 'vitest';
import { Random } from '../../../../engine/base/random.ts';
import { sampleSize } from '../../../support/tiers.ts';
import { analyzesBefore } from '../query/statistics-modes.ts';
import { Twins } from './twins.ts';

const TABLES = ['t', 'u', '"a ""b"'];
const COLUMNS = ['a', 'b', 'c', 'd', '[order]'];
const TYPES = [
  '',
  'ANY',
  'DATETIME',
  'NVARCHAR(9)',
  'smallint unsigned',
  'DECIMAL(9, 2)',
  'FLOAT8',
];
const VALUES = ['NULL', '1', '2', '1.0', '2.5', "'1'", "'a'", "'A'", "'a '", "x'61'", '-3'];
const COLLATIONS = ['NOCASE', 'RTRIM', 'BINARY'];
const ACTIONS = ['CASCADE', 'SET NULL', 'NO ACTION'];

class Statements {
  readonly #random: Random;
  readonly #twins: Twins;
  #lastId = 0;

  constructor(seed: number, twins: Twins) {
    this.#random = new Random(seed);
    this.#twins = twins;
  }

  next(): string {
    const random = this.#random;
    const table = random.pick(TABLES);
    const names = this.#twins
      .onSqlite(`PRAGMA table_info(${table})`)
      .map(([, name]) => `"${name}"`);
    if (names.length === 0) return this.#createTable(table);
    const others = names.filter((name) => name !== '"id"');
    const column = (): string => random.pick([...others, 'a']);
    const value = (): string => random.pick(VALUES);
    const where = (): string => ` WHERE ${column()} ${random.pick(['=', '>', '<='])} ${value()}`;
    if (random.chance(2, 5))
      return `INSERT INTO ${table} VALUES (${names.map((name) => (name === '"id"' ? ++this.#lastId : value()))})`;
    const term = (): string =>
      this.#term(random.pick([column(), column(), `lower(${column()})`, `(${column()} + 1)`]));
    const index = `i${random.below(4)}`;
    return random.pick([
      `CREATE ${this.#maybe('UNIQUE')} INDEX ${index} ON ${table} (${term()})${this.#maybe(where())}`,
      `CREATE INDEX IF NOT EXISTS ${index} ON ${table} (${term()}, ${term()})`,
      `DROP INDEX ${index}`,
      `DROP TABLE ${table}`,
      `ALTER TABLE ${table} RENAME TO ${random.pick(TABLES)}`,
      `ALTER TABLE ${table} RENAME ${column()} TO ${random.pick(COLUMNS)}`,
      `ALTER TABLE ${table} DROP COLUMN ${column()}`,
      `ALTER TABLE ${table} ADD ${this.#column(table, random.pick(COLUMNS))}`,
      `UPDATE ${table} SET ${column()} = ${value()}${where()}`,
      `DELETE FROM ${table}${where()}`,
      `SELECT ${column()} FROM ${table}${where()}`,
      `SELECT * FROM ${table}${where()}`,
    ]);
  }

  #createTable(table: string): string {
    const columns = ['a', 'b', 'c'].map((name) => this.#column(table, name));
    const [id, key, options] = this.#random.pick([
      [`id INTEGER NOT NULL PRIMARY KEY ${this.#maybe('AUTOINCREMENT')}`, '', ''],
      ['id INTEGER', ', PRIMARY KEY (id DESC)', this.#maybe('WITHOUT ROWID')],
      ['id INT', `, PRIMARY KEY (${this.#term('a')}) UNIQUE (id)`, this.#maybe('WITHOUT ROWID')],
      ['id SERIAL UNIQUE', '', ''],
    ]);
    const generated = this.#maybe(`, g AS (b || 'x') ${this.#maybe('STORED')}`);
    const unique = this.#maybe(
      `, UNIQUE (${this.#term('b')}, c) ${this.#maybe('ON CONFLICT IGNORE')}`,
    );
    return `CREATE TABLE ${table} (${columns}, ${id}${generated}${key}${unique}) ${options}`;
  }

  #column(table: string, name: string): string {
    const random = this.#random;
    const constraint = random.pick([
      'NOT NULL',
      `CHECK (${table}.${name} <> 'a')`,
      `REFERENCES ${random.pick(TABLES)} (id) ON DELETE ${random.pick(ACTIONS)}`,
    ]);
    const options = [
      `DEFAULT ${random.pick(VALUES)}`,
      `COLLATE ${random.pick(COLLATIONS)}`,
      constraint,
    ];
    return [name, random.pick(TYPES), ...options.map((option) => this.#maybe(option))].join(' ');
  }

  #term(operand: string): string {
    return (
      operand + this.#maybe(` COLLATE ${this.#random.pick(COLLATIONS)}`) + this.#maybe(' DESC')
    );
  }

  #maybe(text: string): string {
    return this.#random.chance(1, 3) ? text : '';
  }
}

const SEEDS = Array.from({ length: sampleSize(6, 100, 'SEEDS') }, (_, i) => i + 1);

test.each(SEEDS)('random schema changes match SQLite (seed %i)', (seed) => {
  const twins = new Twins();
  const statements = new Statements(seed, twins);
  twins.run(`PRAGMA foreign_keys = ${seed % 2}`);
  let accepted = 0;
  for (let step = 1; step <= 120; step++) {
    if (analyzesBefore(seed, step, 120)) twins.ours.sql.run('ANALYZE');
    if (twins.run(statements.next())) accepted++;
    if (step % 30 === 0) twins.compare();
  }
  twins.checkSchemaText();
  expect(accepted).toBeGreaterThan(20);
});
