// What the rest of the SQL layer uses to run queries.
//
//   const execution = new Execution(context, parameters, analyze);   // once per statement
//   const query = yield* planSelect(select, execution);              // reads only table descriptors
//   yield* sendRows(query, execution);                               // or collectRows
//   const plan = query.explain(execution);                           // has `actual` if `analyze`

import { splitConditions } from '../plan/conditions.ts';
import { planFrom } from '../plan/joins.ts';
import type { PlanNode } from '../plan/plan-node.ts';
import { type Clause, QueryScope } from '../plan/scope.ts';
import { planQuery } from '../plan/select.ts';
import { readTables } from '../plan/tables.ts';
import type { Steps } from '../requests.ts';
import { foldName, type Table } from '../storage/schema.ts';
import type { Expression, Select } from '../syntax/ast.ts';
import type { Row } from '../values/value.ts';
import { type Execution, MemoryAccount, rowBytes } from './execution.ts';
import { explainSubplans, type Operator, project } from './operator.ts';

export { planRows } from '../plan/plan-node.ts';
export { Execution } from './execution.ts';

export interface Query {
  readonly columns: string[];
  readonly root: Operator;
  explain(execution: Execution): PlanNode;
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
  evaluate(row: Row, execution: Execution): Steps<Row>;
  /** The plans of the subqueries, if any. */
  explain(execution: Execution): PlanNode[];
}

const CHANGE: Clause = {
  name: 'VALUES, SET or RETURNING',
  allowsAliases: false,
  allowsAggregates: false,
};

export function* planSelect(select: Select, execution: Execution): Steps<Query> {
  yield* readTables([select], execution);
  const { root, columns } = planQuery(select, execution, undefined);
  return createQuery(root, columns);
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
  return createQuery(planFrom(scope, splitConditions(where, scope), []).root, columns);
}

export function* planExpressions(
  expressions: readonly Expression[],
  tables: readonly NamedTable[],
  execution: Execution,
): Steps<RowExpressions> {
  const scope = createScope(tables, execution);
  yield* readTables(expressions, execution);
  const planned = expressions.map((expression) => scope.plan(expression, CHANGE));
  return {
    *evaluate(row) {
      return (yield* project(planned, [row]))[0]!;
    },
    explain: () => explainSubplans(planned, execution),
  };
}

/** Runs a query and passes each batch of rows to `consume`, which may make its own requests. */
export function forEachBatch(
  query: Query,
  _execution: Execution,
  consume: (rows: Row[]) => Steps<void>,
): Steps<void> {
  return query.root.run(function* (rows) {
    yield* consume(rows);
    return true;
  }, Infinity);
}

/** Runs a query and yields its rows to the driver as 'rows' requests. */
export function sendRows({ root, columns }: Query, _execution: Execution): Steps<void> {
  return root.run(function* (rows) {
    yield { kind: 'rows', columns, rows };
    return true;
  }, Infinity);
}

/** Runs a query and returns all of its rows, subject to the memory limit. */
export function* collectRows(query: Query, execution: Execution): Steps<Row[]> {
  const memory = new MemoryAccount(execution, 'the set of rows to change', 'change fewer rows');
  const result: Row[] = [];
  const add = (rows: Row[]): boolean => {
    for (const row of rows) memory.add(rowBytes(row));
    result.push(...rows);
    return true;
  };
  yield* query.root.run(add, Infinity);
  return result;
}

function createScope(tables: readonly NamedTable[], execution: Execution): QueryScope {
  const scope = new QueryScope(execution, undefined, planQuery);
  for (const { name, table, qualifiedOnly } of tables) {
    scope.addRelation({ name, join: 'inner', table, qualifiedOnly });
    execution.tables.set(foldName(table.name), table);
  }
  return scope;
}

function createQuery(root: Operator, columns: readonly { name: string }[]): Query {
  return {
    columns: columns.map(({ name }) => name),
    root,
    explain: (execution) => root.explain(execution),
  };
}
