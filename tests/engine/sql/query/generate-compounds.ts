// Generates compound queries whose arms have different collations, in every position that accepts
// a query. Every result has a defined order.

import type { Random } from '../../../../engine/base/random.ts';

const WORDS = ["'a'", "'A'", "'a '", "'b'", "'B'", "'B '", "'_'", 'NULL'];
const COLLATIONS = ['BINARY', 'NOCASE', 'RTRIM'];
const OPERATORS = ['UNION ALL', 'UNION ALL', 'UNION', 'INTERSECT', 'EXCEPT'];

export class CompoundGenerator {
  readonly #random: Random;

  constructor(random: Random) {
    this.#random = random;
  }

  schema(): string {
    const word = (): string => this.#random.pick(WORDS);
    const rows = Array.from({ length: 8 }, (_, id) => `(${id}, ${word()}, ${word()}, ${word()})`);
    const views = [0, 1, 2, 3].map((at) => `CREATE VIEW view${at} AS ${this.#compound(0)}`);
    return `CREATE TABLE w (id INTEGER PRIMARY KEY, b TEXT, n TEXT COLLATE NOCASE, r TEXT COLLATE RTRIM);
      INSERT INTO w VALUES ${rows.join(', ')}; ${views.join(';\n')}`;
  }

  query(): string {
    const random = this.#random;
    const [source, compound] = [this.#source(1), this.#compound(1)];
    // With more arms, SQLite's ORDER BY can change which rows are duplicates.
    const pair = this.#compound(1, 2);
    const [x, value] = [this.#withCollate('x'), this.#value()];
    const operator = random.pick(['=', '=', '<', '>=']);
    return random.pick([
      `SELECT count(*) FROM ${source} WHERE ${x} ${operator} ${random.pick(WORDS)}`,
      `SELECT count(*) FROM ${source} WHERE x IN ('a', 'B') OR x BETWEEN 'A' AND '_'`,
      `SELECT count(*) FROM w JOIN ${source} ON ${x} ${operator} ${value}`,
      `SELECT count(*) FROM w LEFT JOIN ${source} ON ${value} ${operator} ${x}`,
      `SELECT count(*) FROM ${source} JOIN ${this.#source(0)} AS other USING (x)`,
      `SELECT count(DISTINCT ${x}), lower(trim(min(x))), lower(trim(max(x))) FROM ${source}`,
      `SELECT count(*) FROM (SELECT DISTINCT ${x} FROM ${source})`,
      `SELECT sum(c) FROM (SELECT x, count(*) AS c FROM ${source} GROUP BY x) WHERE ${x} = 'a'`,
      `SELECT sum(c) FROM (SELECT x, count(*) OVER (PARTITION BY ${x}) AS c FROM ${source}) WHERE x = 'a'`,
      `SELECT count(*) FROM ${source} GROUP BY ${x} ORDER BY 1`,
      // Without the +, SQLite skips the sort if a UNION has sorted by another collation.
      `SELECT x FROM ${source} ORDER BY +${x}, hex(x)`,
      `SELECT rank() OVER (ORDER BY ${x}), count(*) OVER (PARTITION BY x) FROM ${source} ORDER BY 1, 2`,
      `SELECT ${value} IN (${compound}) FROM w ORDER BY id`,
      `SELECT ${value} IN (SELECT x FROM ${source}) FROM w ORDER BY id`,
      `SELECT (${value}, 1) IN (SELECT x, 1 FROM ${source}) FROM w ORDER BY id`,
      `SELECT ${value} = (${pair} ORDER BY 1 DESC) FROM w ORDER BY id`,
      `SELECT EXISTS (SELECT 1 FROM ${source} WHERE x = ${value}) FROM w ORDER BY id`,
      `${pair} ORDER BY ${this.#withCollate('1')}`,
    ]);
  }

  /** Returns an item for FROM that has the column x. */
  #source(depth: number): string {
    const random = this.#random;
    const compound = this.#compound(depth);
    const step = `${random.pick(['UNION', 'UNION ALL'])} SELECT ${this.#value()}, i + 1 FROM c, w WHERE i < 1 AND x ${random.pick(['=', '<'])} 'b'`;
    const initial = `SELECT ${this.#value()}, 0 FROM w ${random.pick(['', `UNION ALL SELECT ${this.#value()}, 0 FROM w`])}`;
    const row = (): string => `(${this.#withCollate(random.pick(WORDS))})`;
    return random.pick([
      `(SELECT column1 AS x FROM (VALUES ${row()} ${random.pick(OPERATORS)} ${this.#arm(0)}))`,
      `(${compound})`,
      `(${compound})`,
      `view${random.below(4)}`,
      `(WITH c AS ${random.pick(['', 'MATERIALIZED'])} (${compound}) SELECT * FROM c)`,
      `(WITH c (x, i) AS (${initial} ${step}) SELECT x FROM c)`,
    ]);
  }

  #compound(depth: number, arms = this.#random.between(2, 3)): string {
    let text = this.#arm(depth);
    for (let count = 1; count < arms; count++)
      text += ` ${this.#random.pick(OPERATORS)} ${this.#arm(depth)}`;
    return text;
  }

  #arm(depth: number): string {
    const random = this.#random;
    if (depth > 0 && random.chance(1, 6)) return `SELECT x FROM ${this.#source(depth - 1)}`;
    return `SELECT ${this.#value()} AS x FROM w WHERE id >= ${random.below(7)}`;
  }

  #value(): string {
    const random = this.#random;
    const column = random.pick(['b', 'n', 'r']);
    const forms = [`+${column}`, `CAST(${column} AS TEXT)`, `${column} || ''`, `ltrim(${column})`];
    return this.#withCollate(
      random.pick([column, column, ...forms, ...forms.slice(2), random.pick(WORDS)]),
    );
  }

  #withCollate(text: string): string {
    return this.#random.chance(1, 6) ? `${text} COLLATE ${this.#random.pick(COLLATIONS)}` : text;
  }
}
