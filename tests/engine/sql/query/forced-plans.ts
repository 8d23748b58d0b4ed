// Writes a query of skewed-queries.ts as an application would, and in every form that forces a plan.
//
// The forms use only SQL, so they know nothing of the planner:
//
// - CROSS JOIN fixes the order of the tables. Views without groups are replaced by their tables.
// - A unary plus hides a column from the indexes. Each form leaves the columns of one index of each
//   table visible, or those of one OR. Hiding a join column turns a lookup join into a hash join.
// - A unary plus in ORDER BY forces a sort.

import { type Relation, type SkewedQuery, viewFilters } from './skewed-queries.ts';
import { literal } from './skewed-schema.ts';

/** The relations in the order of their joins, and the text that replaces each `{a.column}`. */
interface Form {
  readonly relations: readonly Relation[];
  readonly isForced: boolean;
  readonly column: (alias: string, name: string, expression: string) => string;
}

/** The columns of one relation that stay visible, in all its conditions or only in `within`. */
interface Access {
  readonly columns: readonly string[];
  readonly within?: string;
}

const COLUMN = /\{(\w)\.(\w+)\}/g;

export function naturalText(query: SkewedQuery): string {
  const viewOf = (alias: string): Relation | undefined =>
    query.relations.find(({ view }) => view?.kind === 'joined' && view.parent === alias);
  return write(query, {
    relations: query.relations.filter(({ alias }) => viewOf(alias) === undefined),
    isForced: false,
    column: (alias, name) => {
      const view = viewOf(alias);
      return view ? `${view.alias}.parent_${name}` : `${alias}.${name}`;
    },
  });
}

/**
 * Yields the text of every forced plan.
 * @param isSmall whether few rows pass a relation's filters. Other cross products are left out,
 *   because they compute for a long time without reading a key.
 */
export function* forcedTexts(
  query: SkewedQuery,
  isSmall: (relation: Relation) => boolean,
): Generator<string> {
  const inner = query.relations.filter(({ role }) => role === 'inner');
  const last = query.relations.filter(({ role }) => role !== 'inner');
  for (const order of joinOrders(query, [], inner, isSmall)) {
    const relations = [...order, ...last];
    const choices = relations.map((relation, at) =>
      accessesOf(relation, conditionsAt(query, relation, relations.slice(0, at))),
    );
    const sorts = query.order.length > 0 && order[0]!.alias === 'a' ? [true, false] : [true];
    for (const accesses of product(choices)) {
      for (const isSorted of sorts) {
        const column = (alias: string, name: string, expression: string): string => {
          const at = relations.findIndex((relation) => relation.alias === alias);
          const { columns, within = expression } = accesses[at]!;
          const isVisible = query.order.includes(expression)
            ? !isSorted
            : columns.includes(name) && within === expression;
          return `${isVisible ? '' : '+'}${alias}.${name}`;
        };
        yield write(query, { relations, isForced: true, column });
      }
    }
  }
}

/** Returns a query that counts the rows of one relation that pass its filters. */
export function countText(query: SkewedQuery, relation: Relation): string {
  const where = ['1', ...relation.filters].join(' AND ').replace(COLUMN, '$1.$2');
  return withLiterals(query, `SELECT count(*) FROM ${sourceOf(relation, false)} WHERE ${where}`);
}

function* joinOrders(
  query: SkewedQuery,
  joined: Relation[],
  rest: Relation[],
  isSmall: (relation: Relation) => boolean,
): Generator<Relation[]> {
  if (rest.length === 0) yield joined;
  for (const next of rest) {
    const isLinked = conditionsAt(query, next, joined).length > next.filters.length;
    if (!isLinked && !joined.every(isSmall) && !isSmall(next)) continue;
    const others = rest.filter((other) => other !== next);
    yield* joinOrders(query, [...joined, next], others, isSmall);
  }
}

/** Returns the conditions that can be checked when `relation` is read after `earlier`. */
function conditionsAt(query: SkewedQuery, relation: Relation, earlier: Relation[]): string[] {
  const links = query.relations.flatMap(({ link }) => link ?? []);
  const mentions = (link: string, { alias }: Relation): boolean => link.includes(`{${alias}.`);
  return [
    ...relation.filters,
    ...links.filter(
      (link) => mentions(link, relation) && earlier.some((other) => mentions(link, other)),
    ),
  ];
}

function accessesOf({ alias, table, view, link }: Relation, conditions: string[]): Access[] {
  const columnsOf = (text: string): string[] =>
    [...text.matchAll(COLUMN)].filter((match) => match[1] === alias).map((match) => match[2]!);
  if (view?.kind === 'grouped') return [{ columns: columnsOf(link!) }, { columns: [] }];
  const constrained = conditions.flatMap(columnsOf);
  const accesses: Access[] = [];
  for (const index of table.indexes) {
    // The entries of an index end with the primary key.
    const key = [...new Set([...index, 'id'])];
    for (let length = 1; constrained.includes(key[length - 1]!); length++)
      accesses.push({ columns: key.slice(0, length) });
  }
  for (const within of conditions) {
    const columns = columnsOf(within);
    const isShared = constrained.filter((column) => column === columns[0]).length > 1;
    if (within.includes(' OR ') || isShared) accesses.push({ columns, within });
  }
  accesses.push({ columns: [] });
  return [...new Map(accesses.map((access) => [JSON.stringify(access), access])).values()];
}

function* product<T>([first, ...rest]: T[][]): Generator<T[]> {
  if (first === undefined) yield [];
  else for (const item of first) for (const others of product(rest)) yield [item, ...others];
}

function write(query: SkewedQuery, { relations, isForced, column }: Form): string {
  const expand = (text: string): string =>
    text.replace(COLUMN, (_, alias, name) => column(alias, name, text));
  const linkOf = ({ link }: Relation): string[] => (link ? [expand(link)] : []);
  const filtersOf = (relation: Relation): string[] =>
    [...relation.filters, ...(isForced ? viewFilters(relation) : [])].map(expand);

  const inFrom = query.relations.filter(({ role }) => role !== 'subquery');
  const ids = inFrom.map(({ alias }) => expand(`{${alias}.id}`).replace('+', ''));
  // Rows that tie in ORDER BY come from one row of `a`, and must look the same in every plan.
  const list = [...(query.output === 'first rows' ? ['a.id'] : ids), 'a.amount'];
  const where = inFrom.filter(({ role }) => role === 'inner').flatMap(filtersOf);
  const isExtreme = query.output === 'min' || query.output === 'max';
  let from = '';
  for (const relation of relations) {
    const source = sourceOf(relation, isForced);
    const on = [...linkOf(relation), ...filtersOf(relation)].join(' AND ');
    if (relation.role === 'left') from += ` LEFT JOIN ${source} ON ${on}`;
    else if (relation.role === 'subquery') {
      const body = `FROM ${source} WHERE ${on}`;
      if (query.subquery !== 'count') where.push(`${query.subquery} (SELECT 1 ${body})`);
      else (isExtreme ? where : list).push(`(SELECT count(*) ${body})`);
    } else if (isForced) {
      from += from === '' ? source : ` CROSS JOIN ${source}`;
      where.push(...linkOf(relation));
    } else from += from === '' ? source : ` JOIN ${source} ON ${linkOf(relation)}`;
  }

  let columns = query.output === 'count' ? `count(*), sum(${list.at(-1)})` : list.join(', ');
  if (isExtreme) columns = `${query.output}(${expand(query.order[0]!)})`;
  let text = `SELECT ${columns} FROM ${from}`;
  if (where.length > 0) text += ` WHERE ${where.join(' AND ')}`;
  if (query.output === 'first rows')
    text += ` ORDER BY ${query.order.map(expand).join(', ')} LIMIT ${query.limit}`;
  return query.usesParameters ? text : withLiterals(query, text);
}

function sourceOf({ alias, table, view }: Relation, isForced: boolean): string {
  const usesView = view !== undefined && (!isForced || view.kind === 'grouped');
  return `${usesView ? view.name : table.name} ${alias}`;
}

function withLiterals({ constants }: SkewedQuery, text: string): string {
  return text.replace(/\?(\d+)/g, (_, number) => literal(constants[number - 1]!));
}
