// Generates ordinary queries on the databases of skewed-schema.ts. A query is a structure, so that
// best-plan.ts can write it in many equivalent ways.
//
// In the text of an expression, `{a.kind}` is a column that an index might serve, and `?1` is a
// constant, which becomes a literal or remains a parameter.

import type { Random } from '../../../../engine/base/random.ts';
import {
  foreignKey,
  LIVE,
  type SkewedSchema,
  type SkewedTable,
  type Value,
} from './skewed-schema.ts';

/** One use of a table in a query. */
export interface Relation {
  readonly alias: string;
  readonly table: SkewedTable;
  /** A `subquery` relation is read by a correlated subquery, and not in FROM. */
  readonly role: 'inner' | 'left' | 'subquery';
  /** The view through which the query reads the table. */
  readonly view?: View;
  /** The condition that links it to an earlier relation. */
  readonly link?: string;
  readonly filters: string[];
}

export type View =
  | { kind: 'filtered' | 'grouped'; name: string }
  /** The view also provides the relation `parent`. */
  | { kind: 'joined'; name: string; parent: string };

export interface SkewedQuery {
  readonly relations: readonly Relation[];
  readonly output: 'rows' | 'count' | 'first rows' | 'min' | 'max';
  readonly limit: number;
  /** The sort keys of `first rows`, which leave no ties in the first relation, or the argument of `min` or `max`. */
  readonly order: readonly string[];
  readonly subquery: 'EXISTS' | 'NOT EXISTS' | 'count';
  readonly usesParameters: boolean;
  readonly constants: readonly Value[];
  /** Other constants, with which a cached plan of the statement was made. */
  readonly earlierConstants: readonly Value[];
}

/** The condition that a filtered view adds to its relation. */
export function viewFilters({ alias, view }: Relation): string[] {
  return view?.kind === 'filtered' ? [LIVE.replace('@', alias)] : [];
}

export function generateQuery(random: Random, schema: SkewedSchema): SkewedQuery {
  return new Builder(random, schema).query();
}

/**
 * Lists each column as often as conditions should use it. Applications index the columns that they
 * search, and a lookup of an ID leaves the planner little to decide.
 */
function filterColumns({ columns, indexes }: SkewedTable): string[] {
  const indexed = indexes.slice(1).flat();
  return [...Object.keys(columns), ...indexed, ...indexed, 'status', 'status'];
}

/** Joining several tables to one parent multiplies their rows. Larger joins are not ordinary. */
const COMBINATIONS_MAX = 20_000;

/** Returns the number of rows in the join of a parent with those of `tables` that refer to it. */
function combinations(parent: SkewedTable, tables: readonly SkewedTable[]): number {
  const children = tables
    .filter(({ parents }) => parents.includes(parent))
    .map(({ columns }) => countValues(columns[foreignKey(parent)]!));
  let total = 0;
  for (const id of parent.columns['id']!)
    total += children.reduce((product, counts) => product * (counts.get(id) ?? 1), 1);
  return total;
}

function countValues(values: readonly Value[]): Map<Value, number> {
  const counts = new Map<Value, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return counts;
}

class Builder {
  readonly #random: Random;
  readonly #schema: SkewedSchema;
  readonly #relations: Relation[] = [];
  readonly #constants: Value[] = [];
  readonly #earlierConstants: Value[] = [];

  constructor(random: Random, schema: SkewedSchema) {
    this.#random = random;
    this.#schema = schema;
  }

  query(): SkewedQuery {
    const random = this.#random;
    const count = Math.min(random.pick([1, 1, 2, 2, 2, 3, 3, 4]), this.#schema.tables.length);
    this.#add(random.pick(this.#schema.tables), 'inner');
    while (this.#relations.length < count) {
      const isLast = this.#relations.length === count - 1;
      const roles = ['inner', 'inner', 'inner', 'inner', 'left', 'subquery'] as const;
      if (!this.#join(isLast ? random.pick(roles) : 'inner')) break;
    }
    this.#addFilters();
    const { isHard } = this.#schema;
    const output = random.pick<SkewedQuery['output']>(
      isHard
        ? ['rows', 'first rows', 'first rows', 'min', 'max']
        : ['rows', 'rows', 'rows', 'count', 'first rows'],
    );
    const direction = random.pick(['', ' DESC']);
    const first = random.pick(['created', isHard ? 'due' : 'created', 'amount', 'name', 'id']);
    let order = output === 'min' || output === 'max' ? [`{a.${first}}`] : [];
    if (output === 'first rows')
      order = [...new Set([first, 'id'])].map((key) => `{a.${key}}${direction}`);
    return {
      relations: this.#relations,
      output,
      order,
      limit: isHard ? random.pick([1, 1, 10, 50]) : 10,
      subquery: random.pick(['EXISTS', 'NOT EXISTS', 'count'] as const),
      usesParameters: random.chance(1, 2),
      constants: this.#constants,
      earlierConstants: this.#earlierConstants,
    };
  }

  #nextAlias(offset = 0): string {
    return 'abcde'[this.#relations.length + offset]!;
  }

  /** Adds an unused table that a foreign key links to the query, and reports whether there is one. */
  #join(role: Relation['role']): boolean {
    const alias = this.#nextAlias();
    const links = this.#unused(this.#schema.tables).flatMap((table) =>
      this.#relations.flatMap((other) => {
        if (other.view?.kind === 'grouped') return [];
        if (other.table.parents.includes(table))
          return [{ table, link: `{${alias}.id} = {${other.alias}.${foreignKey(table)}}` }];
        if (!table.parents.includes(other.table)) return [];
        const used = this.#relations.map((relation) => relation.table);
        if (combinations(other.table, [table, ...used]) > COMBINATIONS_MAX) return [];
        const link = `{${alias}.${foreignKey(other.table)}} = {${other.alias}.id}`;
        return [{ table, link, parent: other.table }];
      }),
    );
    if (links.length === 0) return false;
    const { table, link, parent } = this.#random.pick<(typeof links)[0] & { parent?: SkewedTable }>(
      links,
    );
    if (parent !== undefined && role !== 'subquery' && this.#random.chance(1, 10)) {
      const view: View = { kind: 'grouped', name: `${table.name}_per_${parent.name}` };
      this.#relations.push({ alias, table, role, view, link, filters: [] });
    } else this.#add(table, role, link);
    return true;
  }

  /** Adds a table, which is sometimes read through a view. */
  #add(table: SkewedTable, role: Relation['role'], link?: string): void {
    const random = this.#random;
    const alias = this.#nextAlias();
    const relation: Relation = { alias, table, role, filters: [], ...(link && { link }) };
    const [parent] = this.#unused(table.parents);
    if (parent !== undefined && role === 'inner' && random.chance(1, 10)) {
      const next = this.#nextAlias(1);
      const name = `${table.name}_with_${parent.name}`;
      const inView = `{${next}.id} = {${alias}.${foreignKey(parent)}}`;
      this.#relations.push(
        { ...relation, view: { kind: 'joined', name, parent: next } },
        { alias: next, table: parent, role, link: inView, filters: [] },
      );
    } else if (random.chance(1, 8)) {
      this.#relations.push({ ...relation, view: { kind: 'filtered', name: `${table.name}_live` } });
    } else this.#relations.push(relation);
  }

  #unused(tables: readonly SkewedTable[]): SkewedTable[] {
    return tables.filter((table) => this.#relations.every((other) => other.table !== table));
  }

  #addFilters(): void {
    const random = this.#random;
    const candidates = this.#relations.filter(({ view }) => view?.kind !== 'grouped');
    let unfiltered = candidates.flatMap((relation) =>
      filterColumns(relation.table).map((column) => ({ relation, column })),
    );
    for (let count = random.pick([1, 2, 2, 2, 3, 3, 4]); count > 0; count--) {
      const { relation, column } = random.pick(unfiltered);
      unfiltered = unfiltered.filter(
        (each) => each.relation !== relation || each.column !== column,
      );
      let filter = this.#comparison(relation, column);
      if (random.chance(1, 8)) {
        const other = random.pick(filterColumns(relation.table));
        filter = `(${filter} OR ${this.#comparison(relation, other)})`;
      }
      relation.filters.push(filter);
    }
  }

  #comparison({ alias, table }: Relation, name: string): string {
    const random = this.#random;
    const column = `{${alias}.${name}}`;
    if (name === 'body') {
      const region = `{${alias}.region}`;
      const list = "SELECT value FROM json_each('[1,2,3,4,5,6,7,8]')";
      const guard = random.pick([
        `json_valid(${column})`,
        `${region} > 0`,
        `${region} IN (${list})`,
      ]);
      return `${guard} AND ${column} ->> 0 = 1`;
    }
    const values = table.columns[name]!.filter((value) => value !== null);
    if (values.length === 0 || (values.length < table.columns[name]!.length && random.chance(1, 6)))
      return `${column} ${random.pick(['IS NULL', 'IS NULL', 'IS NOT NULL'])}`;
    // The value of a random row is usually common, and a random distinct value is usually rare.
    const distinct = [...new Set(values)];
    const any = (): Value => random.pick(random.chance(1, 2) ? values : distinct);
    const value = (): string => this.#placeholders(() => [any()])[0]!;
    if (name === 'name' && random.chance(2, 3)) {
      const prefix = (): Value[] => [`${String(any()).slice(0, random.between(1, 5))}%`];
      return `${column} LIKE ${this.#placeholders(prefix)[0]}`;
    }
    if (['created', 'due', 'amount'].includes(name) || (name === 'id' && random.chance(1, 3)))
      return this.#range(column, values as number[]);
    if (name !== 'status' && random.chance(1, 4))
      return `${column} IN (${Array.from({ length: random.between(2, 6) }, value).join(', ')})`;
    return `${column} = ${value()}`;
  }

  /** Returns a range that contains from 0.2% to 90% of the values. */
  #range(column: string, values: number[]): string {
    const random = this.#random;
    const sorted = values.toSorted((a, b) => a - b);
    const width = (): number =>
      Math.floor((sorted.length * random.pick([2, 10, 50, 200, 500, 900])) / 1000);
    const between = (): Value[] => {
      const count = width();
      const start = random.below(sorted.length - count);
      return [sorted[start]!, sorted[start + count]!];
    };
    return random.pick([
      () => `${column} BETWEEN ${this.#placeholders(between).join(' AND ')}`,
      () => `${column} >= ${this.#placeholders(() => [sorted.at(-1 - width())!])[0]}`,
      () => `${column} < ${this.#placeholders(() => [sorted[width()]! + 1])[0]}`,
    ])();
  }

  /** Draws constants for this run and for an earlier one, and returns their placeholders. */
  #placeholders(draw: () => Value[]): string[] {
    this.#earlierConstants.push(...draw());
    return draw().map((value) => `?${this.#constants.push(value)}`);
  }
}
