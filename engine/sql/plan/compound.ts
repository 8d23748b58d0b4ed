// Plans a compound query: queries that are combined by UNION, INTERSECT or EXCEPT. As in SQLite, and
// unlike in the standard, these operators have equal precedence and apply from left to right.

import { invalid } from '../errors.ts';
import type { Execution } from '../query/execution.ts';
import { computed, type Estimate, type Operator } from '../query/operator.ts';
import { Append, SetOperation } from '../query/set-operations.ts';
import { Sort, type SortKey } from '../query/sort.ts';
import { Limit, type RowCount } from '../query/streaming.ts';
import type { Expression, Select } from '../syntax/ast.ts';
import { isConstant, withoutCollate } from '../syntax/walk.ts';
import { comparisonAffinity } from '../values/affinity.ts';
import type { Collations } from '../values/order.ts';
import { heldRowsCost } from './optimize/cost.ts';
import { factsOf } from './optimize/facts.ts';
import type { RelationColumn, ResolvedQuery } from './resolve/relation.ts';
import { type QueryScope, sortKey } from './resolve/scope.ts';
import { ordinalPosition } from './resolve/select-list.ts';

export function resolveCompound(select: Select, scope: QueryScope): ResolvedQuery {
  const { execution } = scope;
  const parts = [firstParts(select, 1), ...select.compound.map((part) => part.select)];
  const queries = parts.map((part) => scope.resolveQuery(part, execution, scope.outer));
  const columns = combineColumns(queries, select.compound);
  const collations = firstCollations(queries);
  const sortKeys = planCompoundOrder(select, queries, collations);
  const limit = resolveLimit(select, scope);
  /** A condition can move into the queries only if all of them compare its column in the same way. */
  const canMove = (position: number): boolean => {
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
    *plan({ restrictions = [], isCompared } = {}) {
      const movable = restrictions.filter(({ positions }) => positions.every(canMove));
      const request = { restrictions: movable, isCompared };
      let inputs = [yield* queries[0]!.plan(request)];
      for (const [at, { operator }] of select.compound.entries()) {
        inputs.push(yield* queries[at + 1]!.plan(request));
        if (select.compound[at + 1]?.operator === operator) continue;
        const { rows, cost } = totalEstimate(inputs);
        const combined =
          operator === 'UNION ALL'
            ? new Append(inputs)
            : new SetOperation(operator, inputs, collations, execution);
        const isUnion = operator.startsWith('UNION');
        inputs = [combined.expect(isUnion ? rows : inputs[0]!.estimate.rows, cost)];
      }
      return limit.apply(sorted(inputs[0]!, sortKeys, select, execution));
    },
  };
}

export function totalEstimate(inputs: readonly Operator[]): Estimate {
  const total = (field: keyof Estimate): number =>
    inputs.reduce((sum, { estimate }) => sum + estimate[field], 0);
  return { rows: total('rows'), cost: total('cost') };
}

/** Adds the sort for the ORDER BY of any query, unless there are no keys. */
export function sorted(
  input: Operator,
  keys: readonly SortKey[],
  { limit }: Select,
  execution: Execution,
  isPresorted = false,
): Operator {
  if (keys.length === 0) return input;
  const { rows, cost } = input.estimate;
  const sort = new Sort(input, keys, limit !== undefined, execution);
  sort.isPresorted = isPresorted;
  return sort.expect(rows, cost + heldRowsCost(rows));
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

/** The LIMIT and OFFSET of a query. */
export interface ResolvedLimit {
  /** Estimates the number of rows that the query reads from its input, or returns Infinity. */
  wanted(): number;
  /** Adds the clauses to a plan. */
  apply(input: Operator): Operator;
}

const NO_LIMIT: ResolvedLimit = { wanted: () => Infinity, apply: (input) => input };
/** The number of rows that is assumed for a LIMIT or OFFSET that is not a constant. */
const COUNT_GUESS = 100;

export function resolveLimit({ limit, offset }: Select, scope: QueryScope): ResolvedLimit {
  if (limit === undefined) return NO_LIMIT;
  const plan = (count: Expression): RowCount => ({
    expression: scope.planConstant(count, 'LIMIT'),
    position: count.span,
  });
  const skipped = offset && plan(offset);
  const returned = plan(limit);
  const estimate = ({ expression: { node, compiled } }: RowCount): number =>
    factsOf(scope.execution).estimate(() => {
      const count = isConstant(node!) ? Number(compiled.evaluate([])) : COUNT_GUESS;
      return count >= 0 ? count : Infinity;
    });
  return {
    wanted: () => estimate(returned) + (skipped ? estimate(skipped) : 0),
    apply: (input) => {
      const { rows, cost } = input.estimate;
      return new Limit(input, returned, skipped).expect(Math.min(rows, estimate(returned)), cost);
    },
  };
}
