// Plans a SELECT. The operators follow the order in which SQL defines the clauses:
//
//     FROM and WHERE   joins.ts
//     GROUP BY         Aggregate
//     HAVING           Filter
//     OVER             WindowAggregate
//     select list      Project
//     DISTINCT         Distinct
//     ORDER BY         Sort
//     LIMIT            Limit
//
// Under a LIMIT without DISTINCT, the functions and subqueries of the select list run last instead.
//
// All names are resolved first, because the choice of an index depends on the columns that the
// query uses, on the order that it needs, and on the conditions of an enclosing query.

import { invalid, unsupported } from '../errors.ts';
import { isMinOrMax } from '../expression/aggregates.ts';
import { Aggregate } from '../query/aggregate.ts';
import { DeferredProject, isDeferrable } from '../query/deferred-project.ts';
import type { Execution } from '../query/execution.ts';
import {
  collationsOf,
  computed,
  type Operator,
  type PlannedExpression,
} from '../query/operator.ts';
import { Race } from '../query/race.ts';
import type { SortKey } from '../query/sort.ts';
import { Distinct, Filter, Project, ValuesScan } from '../query/streaming.ts';
import { type PlannedWindow, WindowAggregate } from '../query/window.ts';
import { finished, type Steps } from '../requests.ts';
import type { Expression, OrderTerm, Select, Values } from '../syntax/ast.ts';
import { checkLimit, SYNTAX_LIMITS } from '../syntax/parser.ts';
import { plainValues } from '../syntax/queries.ts';
import { withoutCollate } from '../syntax/walk.ts';
import type { Row, SqlValue } from '../values/value.ts';
import { type ResolvedLimit, resolveCompound, resolveLimit, sorted } from './compound.ts';
import { type FromRequest, type PlannedFrom, planFrom } from './joins.ts';
import { resolveName } from './named-queries.ts';
import { heldRowsCost, rowsCost } from './optimize/cost.ts';
import { factsOf } from './optimize/facts.ts';
import { isComputable, unlessFailing } from './optimize/terms.ts';
import { Condition } from './resolve/conditions.ts';
import { addRelations, planConditions } from './resolve/from.ts';
import type {
  OfferedOrder,
  OrderRequest,
  PlanRequest,
  RelationColumn,
  ResolvedQuery,
  Restriction,
} from './resolve/relation.ts';
import { type Clause, type ExpressionScope, QueryScope, sortKey } from './resolve/scope.ts';
import {
  aliasPosition,
  type Output,
  ordinalPosition,
  planSelectList,
} from './resolve/select-list.ts';
import { impliedConditions } from './rewrite/implied-conditions.ts';
import { simplifyLeftJoins } from './rewrite/outer-joins.ts';
import { hasAggregateInWindow, planWindows } from './windows.ts';

const VALUES: Clause = {
  name: 'VALUES',
  allowsAliases: false,
  allowsAggregates: true,
  allowsWindows: true,
};
/** The share of the groups that is assumed to pass HAVING. */
const HAVING_GUESS = 0.1;
const GROUP_BY: Clause = { name: 'GROUP BY', allowsAliases: true, allowsAggregates: false };
const HAVING: Clause = { name: 'HAVING', allowsAliases: true, allowsAggregates: true };
const GROUPED_ORDER_BY: Clause = { ...HAVING, name: 'ORDER BY', allowsWindows: true };
const UNGROUPED_ORDER_BY: Clause = {
  name: 'the ORDER BY of a query without grouping',
  allowsAliases: true,
  allowsAggregates: false,
  allowsWindows: true,
};

/** Adds the operators of the later clauses to a plan of FROM and WHERE. */
type Finish = (input: PlannedFrom) => Operator;

/** Resolves any query. The descriptors of its tables must be in `execution.tables`. */
export function resolveQuery(
  select: Select,
  execution: Execution,
  outer: ExpressionScope | undefined,
): ResolvedQuery {
  const scope = new QueryScope(execution, outer, resolveQuery);
  const values = plainValues(select);
  if (values) return resolveValues(values, scope);
  if (select.compound.length > 0 || select.values) return resolveCompound(select, scope);
  execution.nestedTables += select.from.length;
  checkLimit(
    execution.nestedTables,
    SYNTAX_LIMITS.nestedTables,
    'tables in nested queries',
    select.span,
  );
  const query = new SimpleSelect(select, scope);
  execution.nestedTables -= select.from.length;
  return query;
}

function resolveValues(values: Values, scope: QueryScope): ResolvedQuery {
  const rows = values.rows.map((row) => row.map((value) => scope.plan(value, VALUES)));
  const call = scope.aggregates[0]?.call ?? scope.windowCalls[0]?.node;
  if (call) throw unsupported('an aggregate or window function in VALUES', call.span, 'use SELECT');
  return {
    columns: rows[0]!.map(({ node, compiled: { affinity, collation } }, at) => ({
      source: node,
      name: `column${at + 1}`,
      affinity,
      collation,
    })),
    operands: rows.at(-1)!.map(({ compiled }) => compiled),
    correlated: scope.correlated,
    plan: () => finished(new ValuesScan(rows).expect(rows.length, rowsCost(rows.length))),
  };
}

/** A SELECT without set operations. */
class SimpleSelect implements ResolvedQuery {
  readonly columns: readonly RelationColumn[];
  readonly correlated: boolean;
  readonly summarizes: boolean;
  readonly #select: Select;
  readonly #scope: QueryScope;
  readonly #outputs: readonly Output[];
  /** The result columns, followed by the sort keys that are not among them. */
  readonly #values: PlannedExpression[];
  readonly #isGrouped: boolean;
  readonly #conditions: readonly Condition[];
  readonly #sortKeys: readonly SortKey[];
  readonly #groupKeys: readonly PlannedExpression[];
  readonly #having: PlannedExpression | undefined;
  readonly #windows: readonly PlannedWindow[];
  readonly #limit: ResolvedLimit;

  constructor(select: Select, scope: QueryScope) {
    this.#select = select;
    this.#scope = scope;
    addRelations(select.from, scope, resolveName);
    this.#outputs = planSelectList(select.columns, scope);
    this.#values = this.#outputs.map(({ value }) => value);
    this.#isGrouped =
      select.groupBy.length > 0 ||
      scope.aggregates.length > 0 ||
      hasAggregateInWindow(select, scope);
    if (select.having && !this.#isGrouped)
      throw invalid(
        'HAVING requires GROUP BY or an aggregate in the select list',
        select.having.span,
      );
    const written = planConditions(select, scope);
    this.#conditions = written.concat(written.flatMap(impliedConditions));
    this.#sortKeys = select.orderBy.map((term) => this.#planSortKey(term));
    this.#groupKeys = select.groupBy.map((expression) => this.#planGroupKey(expression));
    this.#having = select.having && scope.plan(select.having, HAVING);
    this.#windows = planWindows(select, scope);
    this.#limit = resolveLimit(select, scope);
    this.columns = this.#outputs.map(({ column }) => column);
    this.correlated = scope.correlated;
    this.summarizes = this.#isGrouped || this.#windows.length > 0;
  }

  #planSortKey(term: OrderTerm): SortKey {
    // Only here does an alias take precedence over a column of the same name.
    const bare = withoutCollate(term.expression);
    let column = aliasPosition(bare, this.#outputs);
    if (column < 0) column = ordinalPosition(bare, this.#outputs.length, 'ORDER BY');
    const clause = this.#isGrouped ? GROUPED_ORDER_BY : UNGROUPED_ORDER_BY;
    if (column < 0) column = this.#values.push(this.#scope.plan(term.expression, clause)) - 1;
    return sortKey(term, this.#values[column]!, column);
  }

  #planGroupKey(key: Expression): PlannedExpression {
    const position = ordinalPosition(withoutCollate(key), this.#outputs.length, 'GROUP BY');
    const operand = this.#outputs[position]?.source;
    if (operand === undefined) return this.#scope.plan(key, GROUP_BY);
    return this.#scope.plan(key.kind === 'collate' ? { ...key, operand } : operand, GROUP_BY);
  }

  findOutput(expression: Expression): number {
    const position = aliasPosition(expression, this.#outputs);
    if (position >= 0) return position;
    const wanted = this.#scope.fingerprint(expression);
    return this.#outputs.findIndex(
      ({ source }) => this.#scope.fingerprint(withoutCollate(source)) === wanted,
    );
  }

  *plan({
    restrictions = [],
    order,
    isCompared,
    prefersIndexes,
    reportsJson,
  }: PlanRequest = {}): Steps<Operator> {
    const { distinct, limit } = this.#select;
    const added = restrictions.flatMap((restriction) => this.#restrict(restriction) ?? []);
    const from: FromRequest = {
      conditions: [...this.#conditions, ...added],
      isCompared,
      prefersIndexes,
    };
    simplifyLeftJoins(from.conditions, this.#scope);
    const hasOwnOrder = this.summarizes || distinct || limit || this.#sortKeys.length > 0;
    const finish: Finish = (input) => this.#planResult(input, reportsJson);
    if (order && !hasOwnOrder) return yield* this.#planInOrder(order, from, finish);
    if (this.summarizes) return finish(yield* this.#planSummary(from));
    const wanted = this.#limit.wanted();
    return yield* this.#withRival(yield* this.#planSortedRows(from, wanted), wanted, finish);
  }

  /** Finishes a plan that needs its first `wanted` rows, and races it against its rival, if any. */
  *#withRival(input: PlannedFrom, wanted: number, finish: Finish): Steps<Operator> {
    const { execution, relations } = this.#scope;
    const rival =
      input.planRival && (yield* factsOf(execution).planRival(finishRival(input, finish)));
    if (rival === undefined) return finish(input);
    // Each row takes an index entry, and a row of each table.
    const expected = { keysMin: wanted * (1 + relations.length), cost: input.root.estimate.cost };
    return new Race(finish(input), rival, expected, () => this.#identify(), execution);
  }

  /**
   * Names the query by its tables, its order and the values that its equalities search for. The bounds
   * of ranges are left out, because a retry often has other ones, such as the current time.
   */
  #identify(): string {
    const { relations, aggregates } = this.#scope;
    const describe = (operand: PlannedExpression): unknown =>
      isComputable(operand) ? unlessFailing(() => operand.compiled.evaluate([])) : operand.slot;
    return [
      relations.map(({ table, name }) => table?.name ?? name),
      aggregates.map(({ call }) => call.name),
      this.#sortKeys.map(({ expression, descending }) => [expression.slot, descending]),
      this.#conditions.map(({ operands, test }) => operands?.map(describe) ?? test.slots),
    ].join(';');
  }

  /** Plans the select list, DISTINCT, ORDER BY and LIMIT. */
  #planResult(input: PlannedFrom, reportsJson: boolean | undefined): Operator {
    const { distinct, limit } = this.#select;
    const { execution } = this.#scope;
    const needsSort = this.#sortKeys.length > 0 && !input.isOrdered;
    const results = this.#values.slice(0, this.columns.length);
    const unsorted = reportsJson ? withJsonFlag(results) : results;

    const keys = needsSort ? this.#sortKeys : [];
    if (limit && !distinct && results.some((value, at) => isDeferrable(value, at, keys)))
      return needsSort
        ? this.#planDeferred(input)
        : projected(this.#limit.apply(input.root), unsorted);

    const { rows, cost } = input.root.estimate;
    let root = projected(input.root, needsSort ? this.#values : unsorted);
    if (distinct) {
      root = new Distinct(root, collationsOf(results), execution);
      root.expect(Math.min(rows, input.countGroups(results)), cost + rowsCost(rows));
    }
    if (needsSort) root = sorted(root, this.#sortKeys, this.#select, execution, input.isPresorted);
    root = this.#limit.apply(root);
    if (!needsSort || this.#values.length === results.length) return root;
    return projected(root, this.columns.map(readResult));
  }

  /** Plans ORDER BY and LIMIT ahead of the result columns that the sort does not need. */
  #planDeferred({ root, isPresorted = false }: PlannedFrom): Operator {
    const { rows, cost } = root.estimate;
    const deferred = new DeferredProject(root, this.#values, this.#sortKeys, this.#scope.execution);
    deferred.sort.isPresorted = isPresorted;
    return projected(
      this.#limit.apply(deferred.sort.expect(rows, cost + heldRowsCost(rows))),
      this.columns.map((column, at) => deferred.completion(at) ?? readResult(column, at)),
    );
  }

  /** Returns a condition of the enclosing query for WHERE, if it cannot change the other rows. */
  #restrict(restriction: Restriction): Condition | undefined {
    const canMove = (position: number): boolean => {
      const { slot } = this.#outputs[position]!.value;
      const isAmong = (keys: readonly PlannedExpression[]): boolean =>
        keys.some((key) => key.slot === slot);
      if (slot === undefined || (this.#isGrouped && !isAmong(this.#groupKeys))) return false;
      return this.#windows.every(({ partitionBy }) => isAmong(partitionBy));
    };
    if (this.#select.limit || !restriction.positions.every(canMove)) return undefined;
    const sources = this.#outputs.map(({ source }) => source);
    const condition = new Condition(restriction.applyTo(sources), this.#scope, undefined);
    condition.span = restriction.span;
    condition.isTentative = restriction.isTentative;
    restriction.isApplied = true;
    return condition;
  }

  /** Tries to provide the order of the enclosing query. */
  *#planInOrder(order: OfferedOrder, from: FromRequest, finish: Finish): Steps<Operator> {
    const keys = order.keys.map((key) => ({ ...key, expression: this.#values[key.position]! }));
    const input = yield* planFrom(this.#scope, { ...from, order: keys, limit: order.limit });
    order.isProvided = input.isOrdered;
    order.planRival = () => finishRival(input, finish);
    return finish(input);
  }

  /** Plans the groups and windows from which the select list is computed. */
  *#planSummary(from: FromRequest): Steps<PlannedFrom> {
    const scope = this.#scope;
    const input = yield* this.#isGrouped ? this.#planGroups(from) : planFrom(scope, from);
    if (this.#windows.length === 0) return input;
    // As in SQLite, the first window is computed last, so the rows stay in its order.
    const width = scope.windowSlot(scope.windowCalls.length);
    let { root } = input;
    for (const window of this.#windows.toReversed()) {
      const { rows, cost } = root.estimate;
      root = new WindowAggregate(root, window, width, scope.execution);
      root.expect(rows, cost + heldRowsCost(rows));
    }
    return { ...input, root, isOrdered: false };
  }

  /** Tries to provide the order of ORDER BY, or under a LIMIT, at least that of its first key. */
  *#planSortedRows(from: FromRequest, limit: number): Steps<PlannedFrom> {
    const scope = this.#scope;
    const order = this.#sortKeys;
    const whole = yield* planFrom(scope, { ...from, order, limit });
    // Planning a view twice at each level of nesting would take exponential time.
    const hasView = scope.relations.some(({ query }) => query !== undefined);
    if (whole.isOrdered || order.length < 2 || limit === Infinity || hasView) return whole;
    const ties = whole.root.estimate.rows / whole.countGroups([order[0]!.expression]);
    const partly = yield* planFrom(scope, {
      ...from,
      order: [order[0]!],
      limit: limit + ties,
      isPartialOrder: true,
    });
    return partly.isPresorted ? partly : whole;
  }

  /** Plans everything up to and including HAVING, for a query with GROUP BY or aggregates. */
  *#planGroups(from: FromRequest): Steps<PlannedFrom> {
    const keys = this.#groupKeys;
    const { aggregates, width, execution } = this.#scope;
    // A lone min or max of a column is the first value in that column's order.
    const order: OrderRequest[] = [];
    if (keys.length === 0 && aggregates.length === 1 && isMinOrMax(aggregates[0]!.call)) {
      const { call, args, collation } = aggregates[0]!;
      order.push({
        expression: args[0]!,
        collation,
        descending: call.name === 'max',
        nullsFirst: undefined,
      });
    }
    const limit = order.length > 0 ? 1 : Infinity;
    const input = yield* planFrom(this.#scope, { ...from, order, limit, needsSort: false });
    const count =
      keys.length === 0 ? 1 : Math.min(input.root.estimate.rows, input.countGroups(keys));
    let root = yield* this.#withRival(input, limit, ({ root: rows, isOrdered }) => {
      const stopsAtFirstValue = order.length > 0 && isOrdered;
      const groups = new Aggregate(rows, { keys, aggregates, width, stopsAtFirstValue }, execution);
      return groups.expect(count, rows.estimate.cost + rowsCost(rows.estimate.rows));
    });
    if (this.#having)
      root = new Filter(root, [this.#having]).expect(count * HAVING_GUESS, root.estimate.cost);
    return { ...input, root, isOrdered: keys.length === 0 };
  }
}

function projected(input: Operator, expressions: readonly PlannedExpression[]): Operator {
  return new Project(input, expressions).expect(input.estimate.rows, input.estimate.cost);
}

/** Returns the expression that reads a result column from a sorted row. */
function readResult({ name }: RelationColumn, position: number): PlannedExpression {
  return computed(
    () => name,
    (row) => row[position]!,
  );
}

function* finishRival({ planRival }: PlannedFrom, finish: Finish): Steps<Operator | undefined> {
  const rival = planRival && (yield* planRival());
  return rival && finish(rival);
}

/**
 * Appends the value that tells an enclosing JSON function to embed the result of a subquery. It is
 * computed together with the result, so that nested subqueries do not run a second time.
 */
function withJsonFlag(results: PlannedExpression[]): PlannedExpression[] {
  const result = results[0]!;
  const { isJson, evaluate } = result.compiled;
  if (results.length > 1 || isJson === undefined) return results;
  let flag = 0n;
  const evaluateBoth = (row: Row): SqlValue => {
    const value = evaluate(row);
    flag = typeof value === 'string' && isJson(row) ? 1n : 0n;
    return value;
  };
  const compiled = { ...result.compiled, evaluate: evaluateBoth };
  return [
    { ...result, compiled },
    computed(
      () => 'is JSON',
      () => flag,
    ),
  ];
}
