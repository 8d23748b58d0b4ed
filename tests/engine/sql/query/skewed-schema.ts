// Generates databases whose values are distributed unevenly, as they are in applications.
//
// Every table has the same columns, and each of its foreign keys refers to an earlier table:
//
//     id        the primary key
//     status    two values, of which one is rare or, sometimes, as common as the other
//     kind      a Zipf distribution, sometimes with NULLs
//     region    few values, which are either uniform or determined by `kind`
//     created   increases with `id`
//     amount    many small values and a few large ones, sometimes with NULLs
//     name      unique text, with a Zipf distribution of prefixes
//     t0_id     a foreign key, with a uniform or a Zipf distribution
//
// A hard sample adds columns about which the statistics say too little:
//
//     due       decreases with `id`
//     batch     few values, each of which is in one run of consecutive rows
//     body      JSON, except in region 0
//
// The indexes are a random selection, and are created in a random order.

import type { Random } from '../../../../engine/base/random.ts';

export type Value = number | string | null;

export interface SkewedTable {
  readonly name: string;
  /** The values of each column, in the order of the rows. */
  readonly columns: Readonly<Record<string, readonly Value[]>>;
  /** The tables to which this one has a foreign key. */
  readonly parents: readonly SkewedTable[];
  /** The columns of each index, including the primary key. */
  readonly indexes: readonly (readonly string[])[];
}

export interface SkewedSchema {
  readonly isHard: boolean;
  readonly tables: readonly SkewedTable[];
  /** Creates the tables, their rows, their indexes and their views. */
  readonly script: string;
}

const ROW_COUNTS = [30, 80, 200, 500, 1200, 2500, 4000];
const PREFIXES = ['al', 'an', 'be', 'ca', 'ch', 'da', 'el', 'jo', 'li', 'ma', 'mo', 'sa', 'zo'];
const TEXT_TYPES: Record<string, string> = {
  status: 'TEXT',
  body: 'TEXT',
  name: 'TEXT COLLATE NOCASE',
};
/** The condition of each table's `_live` view. `@` stands for the table. */
export const LIVE = '@.region <> 0';

export function generateSchema(random: Random, isHard: boolean): SkewedSchema {
  const sizes = Array.from({ length: random.pick([1, 2, 3, 3, 4, 4, 4]) }, () =>
    random.pick(ROW_COUNTS),
  );
  // A table usually has more rows than the tables that it refers to.
  if (random.chance(4, 5)) sizes.sort((a, b) => a - b);
  const tables: SkewedTable[] = [];
  for (const size of sizes) tables.push(generateTable(random, size, tables, isHard));
  const statements = tables.flatMap((table) => [
    ...createTable(table),
    ...createIndexes(table),
    ...createViews(table),
  ]);
  return { isHard, tables, script: statements.join(';\n') };
}

function generateTable(
  random: Random,
  size: number,
  earlier: SkewedTable[],
  isHard: boolean,
): SkewedTable {
  const fill = (value: (row: number) => Value): Value[] =>
    Array.from({ length: size }, (_, row) => value(row));
  const withNulls = (value: () => Value): Value[] => {
    const percent = random.pick([0, 0, 2, 30, 95]);
    return fill(() => (random.chance(percent, 100) ? null : value()));
  };
  const rarePerThousand = random.pick([2, 10, 50, 500]);
  const isRareRecent = random.chance(1, 3);
  const isRare = (row: number): boolean =>
    isRareRecent
      ? (size - row) * 1000 <= size * rarePerThousand
      : random.chance(rarePerThousand, 1000);
  const kind = withNulls(zipf(random, random.pick([8, 40, 300])));
  const isCorrelated = random.chance(1, 3);
  const prefix = zipf(random, PREFIXES.length);
  const columns: Record<string, Value[]> = {
    id: fill((row) => row + 1),
    status: fill((row) => (isRare(row) ? 'open' : 'done')),
    kind,
    region: fill((row) => (isCorrelated ? Number(kind[row]) % 12 : random.below(12))),
    created: fill((row) => 10 * row + random.below(40)),
    amount: withNulls(() => Math.floor(1e6 / random.between(100, 100_000))),
    name: fill((row) => `${PREFIXES[prefix() - 1]}${random.pick(PREFIXES)}${row}`),
  };
  if (isHard) {
    const batches = random.pick([3, 10, 50]);
    columns['due'] = fill((row) => 10 * (size - row) + random.below(400));
    columns['batch'] = fill((row) => Math.floor((batches * row) / size));
    columns['body'] = fill((row) =>
      columns['region']![row] === 0 ? 'text' : `[${random.below(3)}]`,
    );
  }
  const attributes = Object.keys(columns).filter((name) => name !== 'id' && name !== 'body');
  const parents = shuffled(random, earlier).slice(0, random.pick([1, 1, 2]));
  for (const parent of parents) {
    const count = parent.columns['id']!.length;
    const next = random.chance(2, 3) ? zipf(random, count) : () => random.between(1, count);
    columns[foreignKey(parent)] = random.chance(1, 5) ? withNulls(next) : fill(next);
  }
  const indexes = [['id'], ...generateIndexes(random, attributes, parents.map(foreignKey))];
  return { name: `t${earlier.length}`, columns, parents, indexes };
}

function generateIndexes(random: Random, attributes: string[], foreignKeys: string[]): string[][] {
  const single = [
    ...foreignKeys.filter(() => random.chance(5, 6)),
    ...attributes.filter(() => random.chance(3, 5)),
  ];
  const composite = Array.from({ length: random.below(3) }, () => {
    const first = random.pick([...foreignKeys, 'status', 'kind', 'region']);
    return [first, random.pick(['created', ...attributes].filter((name) => name !== first))];
  });
  return shuffled(random, [...single.map((column) => [column]), ...composite]);
}

function createTable({ name, columns }: SkewedTable): string[] {
  const [, ...others] = Object.keys(columns);
  const definitions = others.map((column) => `${column} ${TEXT_TYPES[column] ?? 'INTEGER'}`);
  const values = Object.values(columns);
  const rows = values[0]!.map((_, row) => `(${values.map((all) => literal(all[row]!)).join()})`);
  return [
    `CREATE TABLE ${name} (id INTEGER PRIMARY KEY, ${definitions.join(', ')})`,
    `INSERT INTO ${name} VALUES ${rows.join()}`,
  ];
}

function createIndexes({ name, indexes }: SkewedTable): string[] {
  return indexes.slice(1).map((columns) => {
    const unique = columns.includes('name') ? 'UNIQUE' : '';
    return `CREATE ${unique} INDEX IF NOT EXISTS ${name}_${columns.join('_')} ON ${name} (${columns.join()})`;
  });
}

/** Creates a filtered view, and for each foreign key a view with a join and one with groups. */
function createViews({ name, columns, parents }: SkewedTable): string[] {
  const views = parents.flatMap((parent) => {
    const list = [
      ...Object.keys(columns).map((column) => `c.${column}`),
      ...Object.keys(parent.columns).map((column) => `p.${column} AS parent_${column}`),
    ];
    const key = foreignKey(parent);
    return [
      `${name}_with_${parent.name} AS SELECT ${list.join()} FROM ${name} c JOIN ${parent.name} p ON p.id = c.${key}`,
      `${name}_per_${parent.name} AS SELECT ${key}, count(*) AS id, sum(amount) AS amount FROM ${name} GROUP BY ${key}`,
    ];
  });
  views.push(`${name}_live AS SELECT * FROM ${name} WHERE ${LIVE.replace('@', name)}`);
  return views.map((view) => `CREATE VIEW ${view}`);
}

export function foreignKey(parent: SkewedTable): string {
  return `${parent.name}_id`;
}

export function literal(value: Value): string {
  return typeof value === 'string' ? `'${value}'` : String(value ?? 'NULL');
}

/** Returns a source of the integers from 1 to `count`, in which the nth most common has weight 1/n. */
function zipf(random: Random, count: number): () => number {
  const values = shuffled(
    random,
    Array.from({ length: count }, (_, at) => at + 1),
  );
  let total = 0;
  const limits = values.map((_, rank) => {
    total += Math.ceil(100_000 / (rank + 1));
    return total;
  });
  return () => {
    const point = random.below(total);
    return values[limits.findIndex((limit) => point < limit)]!;
  };
}

export function shuffled<T>(random: Random, items: readonly T[]): T[] {
  const rest = [...items];
  return items.map(() => rest.splice(random.below(rest.length), 1)[0]!);
}
