// Generates small databases and random queries on them. The values come from short lists, so that
// ties, NULLs and values at the exact bounds of ranges are common.

import type { Random } from '../../../engine/base/random.ts';

const VALUES: Record<string, readonly string[]> = {
  a: ['NULL', '-1', '0', '1', '2', '3', '7'],
  b: ['0', '1', '2', '3'],
  r: ['NULL', '-1.5', '0.0', '1.0', '2.0', '2.5', '9007199254740992.0'],
  s: ['NULL', "''", "'1'", "'01'", "'2.5'", "'a'", "'Ab'", "'ab'", "'a%'", "'é'"],
  x: ['NULL', "X''", "X'00'", "X'0000'", "X'61'", "X'7F'"],
};
const COLUMNS = ['id', 'a', 'a', 'b', 'b', 'r', 's', 'x'];
const ODD_VALUES = ['1.5', "'2'", '9007199254740993', '9223372036854775807', '1e19', '-1e19'];
const ANY_VALUES = [...Object.values(VALUES).flat(), ...ODD_VALUES];
const COMPARISONS = ['=', '=', '=', '<', '<=', '>', '>=', 'IS', '<>', 'IS NOT'];
const PATTERNS = ["'a%'", "'_b'", "'%'", "'_'", "'%1'", "'a!%' ESCAPE '!'"];
const PRIMARY_KEYS = ['id', 'b, id', 'b DESC, id', 'id DESC, b'];
const TABLES = ['t', 'u', 'v'];

export function generateTables(random: Random): string {
  const statements = TABLES.flatMap((table) => {
    const key = random.chance(1, 5) ? '' : `, PRIMARY KEY (${random.pick(PRIMARY_KEYS)})`;
    const columns = 'id INTEGER NOT NULL, a INTEGER, b INTEGER NOT NULL, r REAL, s TEXT, x BLOB';
    const inserts = Array.from({ length: random.pick([0, 3, 12, 12, 25]) }, (_, id) => {
      const values = Object.values(VALUES).map((choices) => random.pick(choices));
      return `INSERT INTO ${table} VALUES (${id}, ${values.join(', ')})`;
    });
    return [`CREATE TABLE ${table} (${columns}${key}) STRICT`, ...inserts];
  });
  return statements.join(';\n');
}

export function generateIndexes(random: Random): string {
  const statements = Array.from({ length: 12 }, (_, number) => {
    const names = new Set(Array.from({ length: random.between(1, 3) }, () => random.pick(COLUMNS)));
    const unique = names.has('id') && random.chance(2, 3) ? 'UNIQUE' : '';
    const parts = [...names].map((name) => `${name} ${random.pick(['ASC', 'DESC'])}`);
    return `CREATE ${unique} INDEX i${number} ON ${random.pick(TABLES)} (${parts.join(', ')})`;
  });
  return statements.join(';\n');
}

export interface GeneratedQuery {
  text: string;
  /** True if ORDER BY determines the order of the rows. */
  isOrdered: boolean;
}

export class QueryGenerator {
  private readonly random: Random;
  private aliasCount = 0;

  constructor(random: Random) {
    this.random = random;
  }

  query(): GeneratedQuery {
    const { random } = this;
    this.aliasCount = 0;
    const { from, aliases } = this.from(random.pick([1, 1, 1, 2, 2, 3]), [], 2);
    const where = this.maybe(() => `WHERE ${this.conditions(aliases, 2)}`, 4);
    const columns = this.several(() => this.column(aliases));
    let grouping = '';
    if (random.chance(1, 4)) {
      if (random.chance(1, 3)) columns.length = 0;
      else grouping = `GROUP BY ${columns.map((text, at) => random.pick([text, at + 1])).join()}`;
      columns.push(...this.several(() => this.aggregate(aliases)));
      grouping += this.maybe(() => ` HAVING ${this.aggregate(aliases)} > 1`, 1);
    } else if (random.chance(1, 5)) {
      columns.push(this.scalarSubquery(aliases, 1));
    }
    const list = columns.map((text, at) => `${text} AS c${at}`).join(', ');
    const text = `SELECT ${this.maybe(() => 'DISTINCT', 1)} ${list} FROM ${from} ${where} ${grouping}`;
    if (random.chance(1, 3)) return { text, isOrdered: false };

    // Every result column is a sort key, so rows that tie are identical.
    const usual = random.pick(['ASC', 'DESC']);
    const keys = columns.map((column, at) => {
      const direction = random.pick([usual, usual, usual, 'ASC', 'DESC']);
      const nulls = this.maybe(() => random.pick(['NULLS FIRST', 'NULLS LAST']), 1);
      return `${random.pick([column, `c${at}`, at + 1])} ${direction} ${nulls}`;
    });
    const limit = () => `LIMIT ${random.between(-1, 6)} OFFSET ${random.pick([0, 0, 1, 4])}`;
    return { text: `${text} ORDER BY ${keys.join(', ')} ${this.maybe(limit, 3)}`, isOrdered: true };
  }

  private from(count: number, outer: string[], depth: number): { from: string; aliases: string[] } {
    const { random } = this;
    const aliases: string[] = [];
    let from = '';
    while (aliases.length < count) {
      const alias = `q${this.aliasCount++}`;
      let source = random.pick(TABLES);
      if (depth > 0 && random.chance(1, 8)) {
        const where = this.conditions([source, ...outer], 0);
        const limit = this.maybe(() => `ORDER BY ${random.pick(COLUMNS)}, id LIMIT 5`, 2);
        source = `(SELECT * FROM ${source} WHERE ${where} ${limit})`;
      }
      if (aliases.length === 0) {
        from = `${source} ${alias}`;
      } else {
        const join = random.pick(['JOIN', 'JOIN', 'LEFT JOIN', 'LEFT JOIN', 'CROSS JOIN']);
        const link = `${this.column([alias])} ${random.pick(COMPARISONS)} ${this.column(aliases)}`;
        const more = this.maybe(() => `AND ${this.condition([...aliases, alias], 1)}`, 2);
        from += ` ${join} ${source} ${alias} ON ${link} ${more}`;
      }
      aliases.push(alias);
    }
    return { from, aliases };
  }

  private conditions(aliases: string[], depth: number): string {
    const count = this.random.pick([1, 1, 2, 2, 3]);
    return Array.from({ length: count }, () => this.condition(aliases, depth)).join(' AND ');
  }

  private condition(aliases: string[], depth: number): string {
    const { random } = this;
    const column = this.column(aliases);
    const value = (): string => this.valueFor(column);
    const operator = random.pick(COMPARISONS);
    const not = this.maybe(() => 'NOT', 1);
    const choices = [
      () => `${column} ${operator} ${value()}`,
      () => `${value()} ${operator} ${column}`,
      () => `${column} ${operator} ${this.column(aliases)}`,
      () => `${column} ${operator} CAST(${value()} AS ${random.pick(['INTEGER', 'TEXT'])})`,
      () => `${column} ${not} BETWEEN ${value()} AND ${value()}`,
      () => `${column} ${not} IN (${this.several(value).join(', ')})`,
      () => `${random.pick(aliases)}.s ${not} LIKE ${random.pick(PATTERNS)}`,
      () => this.keyset(column, this.column(aliases)),
    ];
    if (depth > 0) {
      choices.push(
        () => `(${this.conditions(aliases, depth - 1)} OR ${this.conditions(aliases, depth - 1)})`,
        () => `${column} ${operator} ${this.scalarSubquery(aliases, depth - 1)}`,
        () => `${column} ${not} IN ${this.subquery(aliases, depth - 1, (own) => this.column(own))}`,
        () => `${not} EXISTS ${this.subquery(aliases, depth - 1, () => '*')}`,
      );
    }
    return random.pick(choices)();
  }

  private keyset(first: string, second: string): string {
    const [x, y] = [this.valueFor(first), this.valueFor(second)];
    const [after, then] = [this.random.pick(['<', '>']), this.random.pick(['<', '>', '>='])];
    return this.random.chance(1, 2)
      ? `(${first} ${after} ${x} OR (${first} = ${x} AND ${second} ${then} ${y}))`
      : `${first} ${after}= ${x} AND (${first} ${after} ${x} OR ${second} ${then} ${y})`;
  }

  private scalarSubquery(outer: string[], depth: number): string {
    return this.subquery(outer, depth, (own) => this.aggregate(own));
  }

  private subquery(outer: string[], depth: number, list: (own: string[]) => string): string {
    const { from, aliases } = this.from(this.random.pick([1, 1, 1, 2]), outer, depth);
    const visible = this.random.chance(1, 2) ? aliases : [...aliases, ...outer];
    return `(SELECT ${list(aliases)} FROM ${from} WHERE ${this.condition(visible, depth)})`;
  }

  private aggregate(aliases: string[]): string {
    const { random } = this;
    const distinct = this.maybe(() => 'DISTINCT', 1);
    return random.pick([
      'count(*)',
      `${random.pick(['count', 'min', 'max'])}(${distinct} ${this.column(aliases)})`,
      `${random.pick(['min', 'max'])}(${this.column(aliases)})`,
      `${random.pick(['sum', 'avg', 'total'])}(${distinct} ${random.pick(aliases)}.a)`,
    ]);
  }

  private column(aliases: string[]): string {
    return `${this.random.pick(aliases)}.${this.random.pick(COLUMNS)}`;
  }

  /** Usually returns a value of the column's type, and sometimes one of any type. */
  private valueFor(column: string): string {
    const typical = VALUES[column.split('.')[1]!] ?? VALUES['a']!;
    return this.random.pick(this.random.chance(1, 4) ? ANY_VALUES : typical);
  }

  private several(generate: () => string): string[] {
    return Array.from({ length: this.random.between(1, 3) }, generate);
  }

  private maybe(generate: () => string, fifths: number): string {
    return this.random.chance(fifths, 5) ? generate() : '';
  }
}
