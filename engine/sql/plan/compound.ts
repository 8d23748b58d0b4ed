// Plans a compound query: queries that are combined by UNION, INTERSECT or EXCEPT. As in SQLite, and
// unlike in the standard, these operators have equal precedence and apply from left to right.

import { invalid } from '../errors.ts';
import { computed, type Operator } from '../query/operator.ts';
import { Append, SetOperation } from '../query/set-operations.ts';
import { Sort, type SortKey } from '../query/sort.ts';
import { Limit, type RowCount } from '../query/streaming.ts';
import type { Expression, Select } from '../syntax/ast.ts';
import { withoutCollate } from '../syntax/walk.ts';
import { comparisonAffinity } from '../values/affinity.ts';
import type { Collations } from '../values/order.ts';
import type { RelationColumn, ResolvedQuery, Restriction } from './relation.ts';
import { type QueryScope, sortKey } from './scope.ts';
import { ordinalPosition } from './select-list.ts';

export function resolveCompound(select: Select, scope: QueryScope): ResolvedQuery {
  const { execution } = scope;
  const parts = [firstParts(select, 1), ...select.compound.map((part) => part.select)];
  const queries = parts.map((part) => scope.resolveQuery(part, execution, scope.outer));
  const columns = combineColumns(queries, select.compound);
  const collations = compoundCollations(select, queries);
  const sortKeys = planCompoundOrder(select, queries, collations.order);
  const applyLimit = resolveLimit(select, scope);
  /** A condition can move into the queries only if all of them compare its column in the same way. */
  const canMove = ({ position }: Restriction): boolean => {
    const { affinity, collation } = columns[position]!;
    const own = queries.map((query) => query.columns[position]!);
    return (
      !select.limit &&
      own.every((column) => column.affinity === affinity && column.collation === collation)
    );
  };

  return {
    columns,
    operands: queries.at(-1)!.operands ?? queries.at(-1)!.columns,
    correlated: queries.some(({ correlated }) => correlated),
    findOutput: (expression) => findOutput(expression, queries),
    plan(request) {
      const restrictions = request?.restrictions?.filter(canMove) ?? [];
      let inputs = [queries[0]!.plan({ restrictions })];
      for (const [at, { operator }] of select.compound.entries()) {
        inputs.push(queries[at + 1]!.plan({ restrictions }));
        if (select.compound[at + 1]?.operator === operator) continue;
        inputs = [
          operator === 'UNION ALL'
            ? new Append(inputs)
            : new SetOperation(operator, inputs, collations.distinct, execution),
        ];
      }
      if (sortKeys.length === 0) return applyLimit(inputs[0]!);
      return applyLimit(new Sort(inputs[0]!, sortKeys, select.limit !== undefined, execution));
    },
  };
}

/** Returns the first `count` queries of a compound, without its ORDER BY and LIMIT. */
export function firstParts(select: Select, count: number): Select {
  return {
    ...select,
    compound: select.compound.slice(0, count - 1),
    orderBy: [],
    limit: undefined,
    offset: undefined,
  };
}

/**
 * Returns the columns as an enclosing query sees them. They have the names and collations of the
 * first query, and the affinity of the first query that has one.
 * @param operations the operation that adds each query after the first
 */
export function combineColumns(
  queries: readonly ResolvedQuery[],
  operations: Select['compound'],
): RelationColumn[] {
  const { columns } = queries[0]!;
  for (const [at, { operator, select }] of operations.entries()) {
    const { length } = queries[at + 1]!.columns;
    if (length === columns.length) continue;
    throw invalid(
      `the queries of ${operator} must have the same number of columns, not ${columns.length} and ${length}`,
      select.span,
    );
  }
  const collations = firstCollations(queries);
  return columns.map((first, position) => {
    const all = queries.map((query) => query.columns[position]!);
    const affinity = all.find((column) => column.affinity)?.affinity;
    const kind = comparisonAffinity(affinity, undefined);
    // An affinity is dropped if it would convert the values of another query.
    const isMixed =
      kind &&
      !all.every((column) =>
        column.affinity
          ? comparisonAffinity(column.affinity, undefined) === kind
          : returnsOnly(kind, column.source),
      );
    const column = { ...first, affinity, compoundCollation: collations[position] };
    return isMixed ? { ...column, affinity: 'BLOB', declaredType: undefined } : column;
  });
}

/**
 * Returns the collations by which a compound removes duplicates and sorts, as SQLite does. A final
 * UNION ALL has no effect on the earlier operations. An ORDER BY with a COLLATE sorts distinct rows
 * as an enclosing query would.
 */
function compoundCollations(
  { compound, orderBy }: Select,
  queries: readonly ResolvedQuery[],
): Record<'distinct' | 'order', Collations> {
  const lastDistinct = compound.findLastIndex(({ operator }) => operator !== 'UNION ALL');
  const hasCollate = orderBy.some(({ expression }) => expression.kind === 'collate');
  return {
    distinct: firstCollations(queries.slice(0, lastDistinct + 2)),
    order: firstCollations(lastDistinct >= 0 && hasCollate ? queries.slice(0, 1) : queries),
  };
}

/** Returns the collation of each column in the first query that gives it one. */
export function firstCollations(queries: readonly ResolvedQuery[]): Collations {
  return queries[0]!.columns.map((_, position) =>
    queries
      .map(({ columns }) => columns[position]!.compoundCollation ?? columns[position]!.collation)
      .find(Boolean),
  );
}

/** Reports whether the form of an expression shows that the affinity `kind` never changes its value. */
function returnsOnly(kind: 'NUMERIC' | 'TEXT', node: Expression | undefined): boolean {
  if (node?.kind === 'literal')
    return typeof node.value === 'object' || (typeof node.value === 'string') === (kind === 'TEXT');
  if (node?.kind === 'binary') return (node.operator === '||') === (kind === 'TEXT');
  return false;
}

/** Resolves the ORDER BY of a compound, whose terms must be result columns. */
export function planCompoundOrder(
  { orderBy }: Select,
  queries: readonly ResolvedQuery[],
  collations: Collations,
): SortKey[] {
  const { columns } = queries[0]!;
  return orderBy.map((term) => {
    const bare = withoutCollate(term.expression);
    let position = ordinalPosition(bare, columns.length, 'ORDER BY');
    if (position < 0) position = findOutput(bare, queries);
    if (position < 0)
      throw invalid(
        'the ORDER BY of a compound query must name a result column; to sort by an expression, make the compound a subquery',
        term.span,
      );
    const { name } = columns[position]!;
    const key = sortKey(
      term,
      computed(
        () => name,
        (row) => row[position]!,
      ),
      position,
    );
    return { ...key, collation: key.collation ?? collations[position] };
  });
}

function findOutput(expression: Expression, queries: readonly ResolvedQuery[]): number {
  for (const query of queries) {
    const position = query.findOutput?.(expression) ?? -1;
    if (position >= 0) return position;
  }
  return -1;
}

/** Resolves the LIMIT and OFFSET of any query, and returns a function that adds them to a plan. */
export function resolveLimit(
  { limit, offset }: Select,
  scope: QueryScope,
): (input: Operator) => Operator {
  if (limit === undefined) return (input) => input;
  const plan = (count: Expression): RowCount => ({
    expression: scope.planConstant(count, 'LIMIT'),
    position: count.span,
  });
  const skipped = offset && plan(offset);
  const returned = plan(limit);
  return (input) => new Limit(input, returned, skipped);
}
