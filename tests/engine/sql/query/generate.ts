// Generates small databases and random queries on them. The values come from short lists, so that
// ties, NULLs and values at the exact bounds of ranges are common.

import type { Random } from '../../../../engine/base/random.ts';

const VALUES: Record<string, readonly string[]> = {
  a: ['NULL', '-1', '0', '1', '2', '3', '7'],
  b: ['0', '1', '2', '3'],
  r: ['NULL', '-1.5', '0.0', '1.0', '2.0', '2.5', '9007199254740992.0'],
  s: ['NULL', "''", "'1'", "'01'", "'2.5'", "'a'", "'Ab'", "'ab'", "'a%'", "'é'"],
  x: ['NULL', "X''", "X'00'", "X'0000'", "X'61'", "X'7F'"],
  n: ['NULL', "'a'", "'A'", "'Ab'", "'aB'", "'a '", "'_'", "'1'"],
  f: ['NULL', '1', '1.0', '1.5', '-2', "'1'", "'a'", "X'61'", '9007199254740993'],
  m: ['NULL', '1', '2.5', "'2'", "'a'", '1e19'],
};
const COLUMNS = ['id', 'a', 'a', 'b', 'b', 'r', 's', 'x'];
/** Different values of these can be equal, so queries compare and sort by them, but never return them. */
const KEYS = [
  '@n',
  '@n',
  '@f',
  '@m',
  '@s COLLATE NOCASE',
  '@n COLLATE RTRIM',
  'lower(@s)',
  '(@a + @b)',
];
const INDEX_CONDITIONS = ['@a IS NOT NULL', '@b = 1', "@n = 'a' OR @b = 1", '@r > 0 AND @b = 1'];
const JOINS = ['JOIN', 'JOIN', 'LEFT JOIN', 'LEFT JOIN', 'CROSS JOIN', 'RIGHT JOIN', 'FULL JOIN'];
const SET_OPERATORS = ['UNION', 'UNION ALL', 'INTERSECT', 'EXCEPT'];
/** Queries with the columns of a table, which are defined both as views and by WITH. */
const NAMED_QUERIES = [
  'SELECT * FROM t WHERE b > 0',
  'SELECT * FROM u WHERE id < 6 UNION ALL SELECT * FROM v WHERE id > 5',
  'SELECT max(id) AS id, a, b, r, s, x, n, f, m FROM t GROUP BY a, n',
  'SELECT id, count(*) OVER (PARTITION BY b) AS a, b, r, s, x, n, f, m FROM u',
];
const WITH = `WITH ${NAMED_QUERIES.map((query, at) => `common${at} AS (${query})`).join(', ')}`;
const ODD_VALUES = ['1.5', "'2'", '9007199254740993', '9223372036854775807', '1e19', '-1e19'];
const ANY_VALUES = [...Object.values(VALUES).flat(), ...ODD_VALUES];
const COMPARISONS = ['=', '=', '=', '<', '<=', '>', '>=', 'IS', '<>', 'IS NOT'];
const PATTERNS = ["'a%'", "'_b'", "'%'", "'_'", "'%1'", "'a!%' ESCAPE '!'"];
const PRIMARY_KEYS = ['id', 'b, id', 'b DESC, id', 'id DESC, b'];
const TABLES = ['t', 'u', 'v'];

export function generateTables(random: Random): string {
  const statements = TABLES.flatMap((table) => {
    const key = random.chance(1, 5) ? '' : `, PRIMARY KEY (${random.pick(PRIMARY_KEYS)})`;
    const columns =
      'id INTEGER NOT NULL, a INTEGER, b INTEGER NOT NULL, r REAL, s TEXT, x BLOB, n TEXT COLLATE NOCASE, f, m NUMERIC';
    const inserts = Array.from({ length: random.pick([0, 3, 12, 12, 25]) }, (_, id) => {
      const values = Object.values(VALUES).map((choices) => random.pick(choices));
      return `INSERT INTO ${table} VALUES (${id}, ${values.join(', ')})`;
    });
    return [`CREATE TABLE ${table} (${columns}${key})`, ...inserts];
  });
  const views = NAMED_QUERIES.map((query, at) => `CREATE VIEW view${at} AS ${query}`);
  return [...statements, ...views].join(';\n');
}

export function generateIndexes(random: Random): string {
  const statements = Array.from({ length: 20 }, (_, number) => {
    const names = new Set(
      Array.from({ length: random.between(1, 3) }, () => random.pick([...COLUMNS, ...KEYS])),
    );
    const unique = names.has('id') && random.chance(2, 3) ? 'UNIQUE' : '';
    const parts = [...names].map((name) => `${name} ${random.pick(['ASC', 'DESC'])}`);
    const where = random.chance(1, 4) ? `WHERE ${random.pick(INDEX_CONDITIONS)}` : '';
    return `CREATE ${unique} INDEX i${number} ON ${random.pick(TABLES)} (${parts.join(', ')}) ${where}`.replaceAll(
      '@',
      '',
    );
  });
  return statements.join(';\n');
}

/**
 * Analyzes the tables while they have many more rows. The planner then chooses the plans for large
 * tables, which it would otherwise consider too costly for these small ones.
 */
export const ANALYZE_WITH_OTHER_ROWS = [
  ...TABLES.map(
    (table) => `WITH k(i) AS (SELECT 100 UNION ALL SELECT i + 1 FROM k LIMIT 200)
      INSERT INTO ${table} SELECT i, i, i, i, i, CAST(i AS BLOB), i, i, i FROM k`,
  ),
  'ANALYZE',
  ...TABLES.map((table) => `DELETE FROM ${table} WHERE id >= 100`),
].join(';\n');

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
    this.aliasCount = 0;
    const kinds = [
      this.select,
      this.select,
      this.select,
      this.windowed,
      this.compound,
      this.sorted,
    ];
    const { text, isOrdered } = this.random.pick(kinds).call(this);
    return { text: text.includes('common') ? `${WITH} ${text}` : text, isOrdered };
  }

  private sorted(): GeneratedQuery {
    const where = this.maybe(() => `WHERE ${this.conditions(['t'], 0)}`, 3);
    const keys = this.several(() => this.sortKey('t'));
    return {
      text: `SELECT id FROM ${this.random.pick(['t', 't', 'view0', 'view2', 'view3'])} t ${where} ORDER BY ${keys.join()}, id LIMIT 9`,
      isOrdered: true,
    };
  }

  private compound(): GeneratedQuery {
    const { random } = this;
    const part = (): string => {
      if (random.chance(1, 6)) return this.recursive();
      const using = `${random.pick(JOINS)} u USING (a, s) ${random.pick(JOINS)} v USING (s, a)`;
      return `SELECT a, s FROM t ${this.maybe(() => using, 2)} WHERE ${this.condition(['t'], 0)}`;
    };
    const rest = this.several(() => `${random.pick(SET_OPERATORS)} ${part()}`).join(' ');
    return { text: `${part()} ${rest} ORDER BY s DESC, 1 LIMIT 20 OFFSET 1`, isOrdered: true };
  }

  /** Follows links that may form cycles, so that the order of the queue decides the result. */
  private recursive(): string {
    const { random } = this;
    const step = `SELECT u.a, u.s FROM walk JOIN u ON ${this.key(['u'])} = walk.a`;
    const order = `ORDER BY 1 ${random.pick(['ASC', 'DESC'])}, 2`;
    const query = `SELECT a, s FROM v ${random.pick(['UNION', 'UNION ALL'])} ${step} ${order} LIMIT 15`;
    return `SELECT * FROM (WITH RECURSIVE walk AS (${query}) SELECT * FROM walk)`;
  }

  private windowed(): GeneratedQuery {
    const calls = this.several(() => this.windowCall());
    return { text: `SELECT id, ${calls.join(', ')} FROM t`, isOrdered: false };
  }

  private windowCall(): string {
    const { random } = this;
    const unit = random.pick(['ROWS', 'GROUPS', 'RANGE']);
    const filter = this.maybe(() => `FILTER (WHERE ${this.condition(['t'], 0)})`, 1);
    const calls = ['rank()', 'dense_rank()', 'percent_rank()', 'cume_dist()'];
    for (const call of ['count(*)', 'sum(a)', 'avg(a)', 'min(s)', 'max(r)'])
      calls.push(`${call} ${filter}`);
    // These depend on the order of peers, so they need a unique sort key.
    const positional = [
      'row_number()',
      'ntile(4)',
      'lag(s)',
      'lead(a, b, r)',
      'first_value(s)',
      'last_value(s)',
      'nth_value(s, 2)',
      'group_concat(a)',
      'json_group_array(s)',
    ];
    const order = unit === 'ROWS' ? `${this.sortKey('t')}, id` : this.sortKey('t');
    const distance = (): number => random.below(4);
    const bounds = (): string[] => [
      'UNBOUNDED PRECEDING',
      `${distance()} PRECEDING`,
      'CURRENT ROW',
      `${distance()} FOLLOWING`,
      'UNBOUNDED FOLLOWING',
    ];
    const start = random.below(4);
    const end = random.between(Math.max(1, start), 4);
    const exclude = this.maybe(() => `EXCLUDE ${random.pick(['CURRENT ROW', 'GROUP', 'TIES'])}`, 1);
    // SQLite 3.55.0 misapplies FILTER if ROWS start after the current row, unless there is an EXCLUDE.
    const noOthers = filter && unit === 'ROWS' && start === 3 ? 'EXCLUDE NO OTHERS' : '';
    const frame = this.maybe(
      () => `${unit} BETWEEN ${bounds()[start]} AND ${bounds()[end]} ${exclude || noOthers}`,
      4,
    );
    const partition = this.maybe(() => `PARTITION BY ${this.key(['t'])}`, 2);
    const call = random.pick(unit === 'ROWS' ? [...calls, ...positional] : calls);
    return `${call} OVER (${partition} ORDER BY ${order} ${frame})`;
  }

  private sortKey(alias: string): string {
    return `${this.key([alias])} ${this.random.pick(['', '', 'DESC', 'NULLS LAST', 'DESC NULLS FIRST'])}`;
  }

  private select(): GeneratedQuery {
    const { random } = this;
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
      if (random.chance(1, 6))
        source = `${random.pick(['view', 'common'])}${random.below(NAMED_QUERIES.length)}`;
      if (depth > 0 && random.chance(1, 8)) {
        const where = this.conditions([source, ...outer], 0);
        const limit = this.maybe(() => `ORDER BY ${random.pick(COLUMNS)}, id LIMIT 5`, 2);
        source = `(SELECT * FROM ${source} WHERE ${where} ${limit})`;
      }
      if (aliases.length === 0) {
        from = `${source} ${alias}`;
      } else {
        const join = random.pick(JOINS);
        const link = `${this.key([alias])} ${random.pick(COMPARISONS)} ${this.key(aliases)}`;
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
    const column = this.key(aliases);
    const second = this.key(aliases);
    const pair = (): string => `(${value()}, ${this.valueFor(second)})`;
    const value = (): string => this.valueFor(column);
    const operator = random.pick(COMPARISONS);
    const not = this.maybe(() => 'NOT', 1);
    const choices = [
      () => `${column} ${operator} ${value()}`,
      () => `${value()} ${operator} ${column}`,
      () => `${column} ${operator} ${second}`,
      () => `(${column}, ${second}) ${operator} ${pair()}`,
      () => `(${column}, ${second}) ${not} IN (${this.several(pair).join(', ')})`,
      () => `(${random.pick(INDEX_CONDITIONS).replaceAll('@', `${random.pick(aliases)}.`)})`,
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
        () => `${column} ${not} IN ${this.subquery(aliases, depth - 1, (own) => this.key(own))}`,
        () =>
          `(${column}, ${second}) ${not} IN ${this.subquery(aliases, depth - 1, (own) => `${this.key(own)}, ${this.key(own)}`)}`,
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
      `count(DISTINCT ${this.key(aliases)}) FILTER (WHERE ${this.condition(aliases, 0)})`,
      `${random.pick(['count', 'min', 'max'])}(${distinct} ${this.column(aliases)})`,
      `${random.pick(['min', 'max'])}(${this.column(aliases)})`,
      `${random.pick(['sum', 'avg', 'total'])}(${distinct} ${random.pick(aliases)}.a)`,
    ]);
  }

  private key(aliases: string[]): string {
    if (this.random.chance(2, 3)) return this.column(aliases);
    return this.random.pick(KEYS).replaceAll('@', `${this.random.pick(aliases)}.`);
  }

  private column(aliases: string[]): string {
    return `${this.random.pick(aliases)}.${this.random.pick(COLUMNS)}`;
  }

  /** Usually returns a value of the column's type, and sometimes one of any type. */
  private valueFor(column: string): string {
    const typical = VALUES[column.split('.')[1]![0]!] ?? VALUES['a']!;
    return this.random.pick(this.random.chance(1, 4) ? ANY_VALUES : typical);
  }

  private several(generate: () => string): string[] {
    return Array.from({ length: this.random.between(1, 3) }, generate);
  }

  private maybe(generate: () => string, fifths: number): string {
    return this.random.chance(fifths, 5) ? generate() : '';
  }
}
