// The entry points through which the rest of the SQL layer runs queries.
//
//   const execution = new Execution(context, parameters, analyze);   // once per statement
//   const query = yield* planSelect(select, execution);              // reads descriptors and statistics
//   yield* sendRows(query);                                          // or forEachBatch
//   const plan = query.explain();                                    // has `actual` if `analyze`

import type { PlanNode } from '../plan/explain/plan-node.ts';
import { planFrom } from '../plan/joins.ts';
import { viewColumns } from '../plan/named-queries.ts';
import { splitConditions } from '../plan/resolve/conditions.ts';
import type { PlanRequest, RelationColumn } from '../plan/resolve/relation.ts';
import { type Clause, QueryScope } from '../plan/resolve/scope.ts';
import { readTables } from '../plan/resolve/tables.ts';
import { resolveQuery } from '../plan/select.ts';
import type { Steps } from '../requests.ts';
import { foldName, type Table } from '../storage/schema.ts';
import type { Expression, Name, Select } from '../syntax/ast.ts';
import type { ViewPlanner } from '../table-function.ts';
import type { Row } from '../values/value.ts';
import type { Execution } from './execution.ts';
import { explainSubplans, type Operator, type PlannedExpression, project } from './operator.ts';

export { planRows } from '../plan/explain/plan-node.ts';
export { Execution } from './execution.ts';

export interface Query {
  readonly columns: string[];
  /** The affinity and the declared type of each column. */
  readonly columnTypes: readonly RelationColumn[];
  readonly root: Operator;
  explain(): PlanNode;
}

/** A table whose columns an expression may use, under its own name, an alias or `excluded`. */
export interface NamedTable {
  name: string;
  table: Table;
  /** If true, an unqualified column name never refers to this table. For `excluded`. */
  qualifiedOnly?: boolean;
}

/** Expressions that may contain subqueries, for VALUES, SET and RETURNING. */
export interface RowExpressions {
  /** `row` is the columns of each table, concatenated. Returns one value per expression. */
  evaluate(row: Row): Steps<Row>;
  /** The plans of the subqueries, if any. */
  explain(): PlanNode[];
}

const CHANGE: Clause = {
  name: 'VALUES, SET or RETURNING',
  allowsAliases: false,
  allowsAggregates: false,
  runsOncePerRow: true,
};

export function* planSelect(
  select: Select,
  execution: Execution,
  request?: PlanRequest,
): Steps<Query> {
  yield* readTables([select], execution);
  const query = resolveQuery(select, execution, undefined);
  yield* planSubqueries(execution);
  return createQuery(yield* query.plan(request), query.columns, execution);
}

/** Planning can make requests, so a subquery cannot be planned while its expression is compiled. */
function* planSubqueries({ unplanned }: Execution): Steps<void> {
  for (const planning of unplanned.splice(0)) yield* planning;
}

/** Plans the search of an UPDATE or DELETE. Its rows have `table.columns`, all decoded, in order. */
export function* planMatches(
  target: NamedTable,
  where: Expression | undefined,
  execution: Execution,
): Steps<Query> {
  const scope = createScope([target], execution);
  yield* readTables([where], execution);
  const { columns } = target.table;
  for (const position of columns.keys()) scope.relations[0]!.usedColumns.add(position);
  const conditions = splitConditions(where, scope);
  yield* planSubqueries(execution);
  const { root } = yield* planFrom(scope, { conditions, prefersIndexes: true });
  return createQuery(root, columns, execution);
}

/** Returns the planner of the views that a PRAGMA describes. Its errors point to `name`. */
export function viewPlanner(name: Name, execution: Execution): ViewPlanner {
  return (view) => viewColumns(view, name, createScope([], execution));
}

export function* planExpressions(
  expressions: readonly Expression[],
  tables: readonly NamedTable[],
  execution: Execution,
): Steps<RowExpressions> {
  const scope = createScope(tables, execution);
  yield* readTables(expressions, execution);
  const planned = expressions.map((expression) => scope.plan(expression, CHANGE));
  if (execution.unplanned.length > 0) yield* planSubqueries(execution);
  return {
    evaluate: (row) => evaluateRow(planned, row),
    explain: () => explainSubplans(planned, execution),
  };
}

/** Runs a query and passes each batch of rows to `consume`, which may make its own requests. */
export function forEachBatch(query: Query, consume: (rows: Row[]) => Steps<void>): Steps<void> {
  return query.root.run((rows) => thenContinue(consume(rows)), Infinity);
}

/** Runs a query and yields its rows to the driver as 'rows' requests. */
export function sendRows({ root, columns }: Query): Steps<void> {
  return root.run((rows) => sendBatch(columns, rows), Infinity);
}

// These are not written inline because V8 takes microseconds to create a generator function.
function* thenContinue(steps: Steps<void>): Steps<boolean> {
  yield* steps;
  return true;
}

function* sendBatch(columns: string[], rows: Row[]): Steps<boolean> {
  yield { kind: 'rows', columns, rows };
  return true;
}

function* evaluateRow(expressions: readonly PlannedExpression[], row: Row): Steps<Row> {
  return (yield* project(expressions, [row]))[0]!;
}

function createScope(tables: readonly NamedTable[], execution: Execution): QueryScope {
  const scope = new QueryScope(execution, undefined, resolveQuery);
  for (const { name, table, qualifiedOnly } of tables) {
    scope.addRelation({ name, join: 'inner', table, qualifiedOnly });
    execution.tables.set(foldName(table.name), table);
  }
  return scope;
}

function createQuery(
  root: Operator,
  columns: readonly RelationColumn[],
  execution: Execution,
): Query {
  return {
    columns: columns.map(({ name }) => name),
    columnTypes: columns,
    root,
    explain: () => root.explain(execution),
  };
}
