// Generates statements that an index can serve only through OR, a prefix pattern or a join with a
// view. The tables `p` and `q` are large enough for such plans to be the cheapest, and `r` is small.

import type { Random } from '../../../../engine/base/random.ts';
import { formatLiteral } from '../../../../engine/sql/values/format.ts';
import type { SqlValue } from '../../../../engine/sql/values/value.ts';

export const FEATURES = ['or', 'or in a join', 'pattern', 'view', 'change'] as const;
export type Feature = (typeof FEATURES)[number];

export interface Search {
  readonly text: string;
  /** Draws new parameters. The list is empty if the statement has literals instead. */
  readonly parameters: () => SqlValue[];
}

const ROW_COUNTS = { p: 300, q: 300, r: 5 };
const COLUMNS = {
  a: 'INTEGER',
  b: 'INTEGER',
  s: 'TEXT',
  n: 'TEXT COLLATE NOCASE',
  t: 'TEXT COLLATE RTRIM',
  // These three are flexible, so they also hold blobs, and the last two hold numbers.
  v: 'NVARCHAR(9)',
  m: 'NUMERIC',
  f: '',
};
const NAMES = Object.keys(COLUMNS);
const KEYS = ['id', 'a', 'a', 'b', ...NAMES];
/** Letters and their neighbors in ASCII, wildcards, parts of numbers, and the edges of UTF-16. */
const CHARACTERS = [...'aAbBzZ@[`{_%*?!12-. éÉ\u007f\ud7ff\uff5e\u{1f600}\u{10ffff}'];
const NUMBERS = [1n, 2n, 12n, -1n, 1.5, 1, 2, -2.5, 1e20];
const PRIMARY_KEYS = ['id', 'id', 'id DESC', 'id, c', 'c, id'];
const OUTER_JOINS = ['LEFT JOIN', 'LEFT JOIN', 'LEFT JOIN', 'RIGHT JOIN', 'FULL JOIN'];
const JOINS = ['JOIN', 'JOIN', 'JOIN', 'JOIN', 'CROSS JOIN', ...OUTER_JOINS];
const VIEW_COUNT = 16;

export class SearchGenerator {
  readonly #random: Random;
  readonly #words: string[];
  /** The views whose `k` may be any of several values that are equal in its collation. */
  readonly #ambiguousViews = new Set<string>();
  /** The column on which the `k` of each view is based. */
  readonly #viewKeys = new Map<string, string>();
  /** The source of each parameter. It is undefined while constants are written as literals. */
  #draws: (() => SqlValue)[] | undefined;

  constructor(random: Random) {
    this.#random = random;
    const word = (): string => this.#several(0, 3, () => random.pick(CHARACTERS)).join('');
    this.#words = Array.from({ length: 60 }, word);
  }

  /** Creates the tables, and the views, each of which has the columns `id`, `k` and `a`. */
  schema(): string {
    const columns = Object.entries(COLUMNS).map(([name, type]) => `${name} ${type}`);
    const tables = Object.keys(ROW_COUNTS).map((table) => {
      const key = this.#maybe(() => `, PRIMARY KEY (${this.#random.pick(PRIMARY_KEYS)})`, 5);
      return `CREATE TABLE ${table} (id INTEGER NOT NULL, c INTEGER NOT NULL, ${columns.join(', ')}${key})`;
    });
    const views = Array.from(
      { length: VIEW_COUNT },
      (_, at) => `CREATE VIEW view${at} (id, k, a) AS ${this.#viewBody(at)}`,
    );
    return [...tables, ...views].join(';\n');
  }

  rows(): string {
    const inserts = Object.entries(ROW_COUNTS).map(([table, count]) => {
      const rows = Array.from({ length: count }, (_, id) => {
        const values = NAMES.map((name) => formatLiteral(this.#value(name)));
        return `(${id}, ${id % 3}, ${values.join(', ')})`;
      });
      return `INSERT INTO ${table} VALUES ${rows.join(', ')}`;
    });
    return inserts.join(';\n');
  }

  indexes(): string {
    const random = this.#random;
    const keys = ['id', ...NAMES, 's COLLATE NOCASE', 'n COLLATE BINARY', 'v COLLATE NOCASE'];
    const statements = ['p', 'q'].flatMap((table) =>
      [...keys, 'f COLLATE NOCASE', 'm COLLATE NOCASE'].flatMap((key, at) => {
        if (random.chance(1, 20)) return [];
        const before = random.chance(1, 20) ? 'c, ' : '';
        const after = this.#maybe(() => `, ${random.pick(NAMES.filter((n) => n !== key[0]))}`, 1);
        const parts = `${before}${key} ${random.pick(['', '', 'DESC'])}${after}`;
        const where = random.chance(1, 20) ? random.pick(['WHERE c = 1', 'WHERE a > 0']) : '';
        return `CREATE INDEX ${table}${at} ON ${table} (${parts}) ${where}`;
      }),
    );
    return statements.join(';\n');
  }

  /** Returns a statement. Its rows are ordered only if it ends with a LIMIT. */
  search(feature: Feature): Search {
    const draws: (() => SqlValue)[] = [];
    this.#draws = this.#random.chance(1, 2) ? draws : undefined;
    const text = this.#text(feature);
    return { text, parameters: () => draws.map((draw) => draw()) };
  }

  #text(feature: Feature): string {
    switch (feature) {
      case 'or':
        return this.#select(this.#or('p'));
      case 'or in a join':
        return this.#joinWithOr();
      case 'pattern':
        return this.#select(this.#pattern('p'));
      case 'view':
        return this.#joinWithView();
      case 'change':
        return this.#change();
    }
  }

  #select(condition: string): string {
    const random = this.#random;
    const where = `WHERE ${condition} ${this.#maybe(() => `AND ${this.#filter('p')}`, 2)}`;
    const key = /p\.(\w+)/.exec(condition)![0] + random.pick(['', '', ' COLLATE NOCASE']);
    const direction = random.pick(['', 'DESC']);
    return random.pick([
      `SELECT id FROM p ${where}`,
      `SELECT * FROM p ${where}`,
      `SELECT count(*), max(id), sum(a) FROM p ${where}`,
      `SELECT id FROM p ${where} ORDER BY id ${direction} LIMIT 7`,
      `SELECT id FROM p ${where} ORDER BY ${key} ${direction}, id LIMIT 7`,
    ]);
  }

  #joinWithOr(): string {
    const random = this.#random;
    const link = (key = random.pick(KEYS)): string => `p.${key} = r.${this.#partner(key)}`;
    const branch = (): string =>
      random.pick([
        link,
        link,
        link,
        () => `p.${random.pick(['s', 'n'])} LIKE r.s || '%'`,
        () => `(${link()} AND ${this.#filter(random.pick(['p', 'r']))})`,
        () => this.#term('p'),
      ])();
    const or = (): string => `(${this.#several(2, 3, branch).join(' OR ')})`;
    const from = (): string => `SELECT r.id, p.id FROM r ${random.pick(JOINS)} p`;
    return random.pick([
      () => `${from()} ON ${or()}`,
      () => `${from()} ON ${or()} WHERE ${this.#filter(random.pick(['p', 'r']))}`,
      () => `${from()} ON ${link()} WHERE ${this.#or('p')}`,
      () => `${from()} ON ${link()} WHERE ${this.#term('p')} OR ${this.#term('r')}`,
      () =>
        `SELECT r.id, p.id, q.id FROM r ${random.pick(JOINS)} p ON ${or()} LEFT JOIN q ON q.id = p.a OR q.a = p.id`,
      () => `SELECT id, (SELECT sum(p.id) FROM p WHERE ${or()}) FROM r`,
      () => `SELECT id FROM r WHERE NOT EXISTS (SELECT 1 FROM p WHERE ${or()})`,
    ])();
  }

  #change(): string {
    const random = this.#random;
    const where = `WHERE ${random.chance(2, 3) ? this.#or('p') : this.#pattern('p')}`;
    // These move a row within the index that found it, or into another branch of the OR.
    const set = random.pick(['a = a + 1, b = b + 1', 'a = b, b = a', "s = s || 'a', n = n || 'a'"]);
    return random.pick([
      `DELETE FROM p ${where} RETURNING id`,
      `UPDATE p SET ${set} ${where} RETURNING *`,
      `UPDATE p SET id = id + 1000, ${set} ${where} RETURNING *`,
    ]);
  }

  #joinWithView(): string {
    const random = this.#random;
    const link = (view: string, alias: string, outer: string): string => {
      const operator = random.pick(['=', '=', '=', '=', '=', 'IS', '<']);
      if (this.#ambiguousViews.has(view)) return `${alias}.k ${operator} ${outer}`;
      const column = `${alias}.${random.pick(['k', 'k', 'k', 'k', 'id', 'a'])}`;
      const other =
        outer + (random.chance(1, 8) ? ` COLLATE ${random.pick(['NOCASE', 'BINARY'])}` : '');
      return random.pick([`${column} ${operator} ${other}`, `${other} ${operator} ${column}`]);
    };
    const [view, second] = [`view${random.below(VIEW_COUNT)}`, `view${random.below(VIEW_COUNT)}`];
    const key = `${random.pick(['', '', '', '+'])}r.${this.#partner(this.#viewKeys.get(view)!)}`;
    const extra = (): string =>
      random.pick(['x.a > 1', 'x.a IS NULL', 'x.id > r.a', 'r.c = 1', 'x.a = r.b OR r.c = 0']);
    const on = `${link(view, 'x', key)} ${this.#maybe(() => `AND (${extra()})`, 2)}`;
    const where = this.#maybe(() => `WHERE ${extra()}`, 2);
    const [join, list] = [random.pick(JOINS), 'SELECT r.id, x.id, x.a'];
    return random.pick([
      () => `${list} FROM r ${join} ${view} x ON ${on} ${where}`,
      () => `${list} FROM ${view} x ${join} r ON ${on} ${where}`,
      () => `${list} FROM q r ${join} ${view} x ON ${on} WHERE r.id = ${this.#constant('id')}`,
      () => `${list} FROM r ${join} ${view} x ON ${on} ORDER BY 1, 2 DESC, 3 LIMIT 7`,
      () =>
        `WITH x AS (SELECT * FROM ${view}) ${list} FROM r ${join} x ON ${on} WHERE r.a <> ${this.#constant('a')}`,
      () =>
        `SELECT count(*), sum(x.id), sum(y.id) FROM r ${join} ${view} x ON ${on} ${random.pick(JOINS)} ${second} y ON ${link(second, 'y', 'x.id').replace('<', '=')}`,
      () =>
        `SELECT id, (SELECT sum(x.id) FROM q JOIN ${view} x ON x.id = q.a WHERE q.id = r.b) FROM r`,
      () => `SELECT id, (SELECT sum(x.id) FROM ${view} x WHERE ${on}) FROM r`,
    ])();
  }

  #viewBody(number: number): string {
    const random = this.#random;
    const key = random.pick(KEYS);
    this.#viewKeys.set(`view${number}`, key);
    const k = random.pick([key, key, key, key, key, key, `+${key}`, `${key} COLLATE NOCASE`]);
    const where = this.#maybe(() => `WHERE ${this.#filter('p')}`, 2);
    const plain = `SELECT id, ${k}, a FROM p ${where}`;
    const unique = (form: (key: string) => string): string => {
      const column = random.pick(['a', 'b', 's', 'v', 'n']);
      this.#viewKeys.set(`view${number}`, column);
      if (column === 'n') this.#ambiguousViews.add(`view${number}`);
      return form(column);
    };
    const inner = `view${random.below(number + 1) - 1}`;
    const nullable = random.pick([`q.${key}`, `q.${key}`, `p.${key}`, `ifnull(q.${key}, 1)`, '1']);
    const partition = random.pick([k, k, `${k}, c`, 'c', `${key} COLLATE BINARY`]);
    return random.pick([
      () => plain,
      () => `${plain} ORDER BY a, id LIMIT 200 ${this.#maybe(() => 'OFFSET 9', 3)}`,
      () => `SELECT max(id), ${k}, count(*) FROM p ${where} GROUP BY 2`,
      () => `SELECT max(id), ${k}, count(*) FROM p GROUP BY c, ${key} HAVING count(*) > 1`,
      () => `SELECT max(id), ${k}, count(*) FROM p ${where}`,
      () => `SELECT id, ${k}, sum(a) OVER (PARTITION BY ${partition} ORDER BY id) FROM p ${where}`,
      () => `${plain} UNION ALL SELECT id, ${k}, b FROM q`,
      () => `${plain} UNION ALL SELECT id, ${random.pick(KEYS)}, b FROM q`,
      () => unique((column) => `SELECT DISTINCT c, ${column}, a % 2 FROM p ${where}`),
      () =>
        unique(
          (column) =>
            `SELECT c, ${column}, 1 FROM p ${random.pick(['UNION', 'EXCEPT', 'INTERSECT'])} SELECT c, ${column}, 1 FROM q`,
        ),
      () => `SELECT p.id, ${nullable}, q.a FROM p ${random.pick(JOINS)} q ON q.id = p.b ${where}`,
      () =>
        inner === 'view-1' || this.#ambiguousViews.has(inner)
          ? plain
          : `SELECT x.id, x.k, q.a FROM ${inner} x ${random.pick(JOINS)} q ON q.id = x.a`,
    ])();
  }

  /** Returns a column to compare `key` with, which sometimes has another affinity or collation. */
  #partner(key: string): string {
    return this.#random.chance(2, 3) ? key : this.#random.pick(KEYS);
  }

  #or(table: string): string {
    const random = this.#random;
    const term = (): string => this.#term(table);
    const branch = (): string =>
      random.pick([
        term,
        term,
        term,
        term,
        () => this.#pattern(table),
        () => `(${term()} AND ${this.#filter(table)})`,
        () => `((${term()} OR ${term()}) AND ${this.#filter(table)})`,
      ])();
    return `(${this.#several(2, 4, branch).join(' OR ')})`;
  }

  /** Returns a condition that few rows pass. */
  #term(table: string): string {
    const random = this.#random;
    const name = random.pick(KEYS);
    const column = `${table}.${name}`;
    const value = (): string => this.#constant(random.chance(1, 10) ? 'f' : name);
    return random.pick([
      () => `${column} = ${value()}`,
      () => `${value()} = ${column}`,
      () => `${column} IS ${value()}`,
      () => `${column} IS NULL`,
      () => `${column} IN (${this.#several(1, 3, value).join(', ')})`,
      () => `${column} IN (SELECT ${name} FROM r)`,
      () => `${table}.${random.pick(['id', 'a', 'b'])} ${random.pick(['< 3', 'BETWEEN 2 AND 4'])}`,
    ])();
  }

  /** Returns a condition that many rows pass. */
  #filter(table: string): string {
    const choices = ['c = 1', 'c IN (0, 2)', 'a > 0', 'b < 30', 'a IS NOT NULL', "s >= 'B'"];
    return `${table}.${this.#random.pick(choices)}`;
  }

  #pattern(table: string): string {
    const random = this.#random;
    const name = random.pick([...'ssssnnnnvvvtmfa']);
    const collation = random.chance(1, 8) ? ` COLLATE ${random.pick(['NOCASE', 'BINARY'])}` : '';
    const column = `${table}.${name}${collation}`;
    const not = random.chance(1, 12) ? 'NOT ' : '';
    if (random.chance(1, 3)) {
      const pattern = this.#placeholder(() => this.#prefix(['*', '*', '?', '[a-z]*', '*a', '']));
      return `${column} ${not}GLOB ${pattern}`;
    }
    const character = random.chance(1, 3) ? random.pick(['!', '!', 'a', '%', '_', 'é']) : undefined;
    const pattern = this.#placeholder(() =>
      this.#prefix(['%', '%', '_', '_%', '%a', ''], character),
    );
    return `${column} ${not}LIKE ${pattern} ${character ? `ESCAPE '${character}'` : ''}`;
  }

  /** Returns a pattern that usually starts as a stored value does, apart from its case. */
  #prefix(endings: string[], escapeCharacter = ''): SqlValue {
    const random = this.#random;
    if (random.chance(1, 20)) return random.pick([null, 1n, 1.5, endings[0]!]);
    const word = random.chance(1, 6) ? String(random.pick(NUMBERS)) : this.#word();
    const characters = [...word].slice(0, random.between(1, 3));
    const escaped = characters.map((each) => this.#maybe(() => escapeCharacter, 3) + each);
    return escaped.join('') + random.pick(endings);
  }

  #constant(name: string): string {
    return this.#placeholder(() => this.#value(name));
  }

  #placeholder(draw: () => SqlValue): string {
    return this.#draws ? `?${this.#draws.push(draw)}` : formatLiteral(draw());
  }

  #value(name: string): SqlValue {
    const random = this.#random;
    if (name === 'id') return BigInt(random.below(40));
    if (random.chance(1, 25)) return null;
    // A third of the rows share one value of `b`, which makes the best plan depend on a parameter.
    if (name === 'b' && random.chance(1, 3)) return 7n;
    if (name === 'a' || name === 'b') return BigInt(random.below(40));
    if ('vmf'.includes(name) && random.chance(1, 8)) return new TextEncoder().encode(this.#word());
    if ('mf'.includes(name) && random.chance(1, 3)) return random.pick(NUMBERS);
    if (random.chance(1, 8)) return random.pick(['', '0']) + random.below(13);
    return this.#word() + (random.chance(1, 10) ? ' ' : '');
  }

  #word(): string {
    const word = this.#random.pick(this.#words);
    return this.#random.pick([word, word, word.toUpperCase(), word.toLowerCase()]);
  }

  #several(least: number, most: number, generate: () => string): string[] {
    return Array.from({ length: this.#random.between(least, most) }, generate);
  }

  #maybe(generate: () => string, sixths: number): string {
    return this.#random.chance(sixths, 6) ? generate() : '';
  }
}
