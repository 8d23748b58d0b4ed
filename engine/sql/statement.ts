// The executor's entry point: runs one parsed statement as a sequence of requests (requests.ts).

import type { SqlContext } from './context.ts';
import { invalid } from './errors.ts';
import { type Change, runChange } from './modify/change.ts';
import { planInsert } from './modify/insert.ts';
import { planSequenceChange, SEQUENCE_TABLE_NAME } from './modify/sequence-table.ts';
import { planUpdateOrDelete } from './modify/update-delete.ts';
import type { PlanActual, PlanNode } from './plan/explain/plan-node.ts';
import {
  Execution,
  forEachBatch,
  planRows,
  planSelect,
  type Query,
  sendRows,
  viewPlanner,
} from './query/index.ts';
import { releasePlan, takePlan } from './query/plan-cache.ts';
import { type Entry, finished, isTracked, observable, type Steps } from './requests.ts';
import { changeSchema } from './schema/index.ts';
import { requireTable } from './storage/catalog.ts';
import type { Table } from './storage/schema.ts';
import type { Delete, Explain, Insert, Select, Statement, Update } from './syntax/ast.ts';
import { runPragma } from './system/pragma.ts';
import type { SqlValue } from './values/value.ts';

export type { SqlContext };

/** The result of a statement, apart from its rows, which it yields as requests. */
export interface StatementResult {
  /** The names of the result columns. Empty if the statement returns no rows. */
  columns: string[];
  /** The number of rows inserted, updated or deleted. */
  changes: number;
  /** The INTEGER PRIMARY KEY of the last row inserted, if the table has one. */
  lastInsertId?: bigint;
  /** Set by EXPLAIN, and by a SELECT if the context has `measuresQueries`. */
  plan?: PlanNode;
}

/**
 * Runs a statement. `parameters` has one value for each of `statement.parameters`. The driver
 * handles BEGIN, COMMIT and ROLLBACK itself. Outside an explicit transaction, CREATE INDEX yields
 * only `separately` requests, for as long as the build takes, so it needs no transaction around it.
 */
export function executeStatement(
  statement: Statement,
  parameters: readonly SqlValue[],
  context: SqlContext,
): Steps<StatementResult> {
  if (statement.kind !== 'select') return executeCommand(statement, parameters, context);
  if (context.measuresQueries) return measureSelect(statement, parameters, context);
  return runSelect(statement, parameters, context);
}

function* runSelect(
  select: Select,
  parameters: readonly SqlValue[],
  context: SqlContext,
): Steps<StatementResult> {
  const planAnew = (execution: Execution): Steps<Query> => planSelect(select, execution);
  const cached = yield* takePlan(select, parameters, context, planAnew);
  yield* sendRows(cached.plan);
  releasePlan(cached);
  return { columns: cached.plan.columns, changes: 0 };
}

function* measureSelect(
  select: Select,
  parameters: readonly SqlValue[],
  context: SqlContext,
): Steps<StatementResult> {
  const execution = new Execution(context, parameters, true);
  execution.isExplained = true;
  const query = yield* planSelect(select, execution);
  if (context.observer) query.explain(); // attaches the probes
  yield* sendRows(query);
  return { columns: query.columns, changes: 0, plan: query.explain() };
}

function* executeCommand(
  statement: Exclude<Statement, Select>,
  parameters: readonly SqlValue[],
  context: SqlContext,
): Steps<StatementResult> {
  switch (statement.kind) {
    case 'insert':
    case 'update':
    case 'delete': {
      const table = yield* readTarget(statement, context);
      const planAnew = (execution: Execution): Steps<Change> =>
        planChange(statement, table, execution);
      const cached = yield* takePlan(statement, parameters, context, planAnew, table);
      const { columns } = cached.plan;
      const { rows, changes, lastInsertId } = yield* runChange(cached.plan, context);
      // A change to sqlite_sequence plans its expressions as it runs, so its plan serves only once.
      if (table !== undefined) releasePlan(cached);
      if (rows.length > 0) yield { kind: 'rows', columns, rows };
      return lastInsertId === undefined ? { columns, changes } : { columns, changes, lastInsertId };
    }
    case 'explain':
      return yield* explain(statement, parameters, context);
    case 'pragma': {
      const planView = viewPlanner(statement.name, new Execution(context, parameters));
      return { columns: yield* runPragma(statement, context, planView), changes: 0 };
    }
    case 'begin':
    case 'commit':
    case 'rollback':
    case 'savepoint':
    case 'release':
    case 'rollback-to':
      throw invalid(`${statement.kind.toUpperCase()} is not allowed here`, statement.span);
    default:
      yield* changeSchema(statement, parameters, context);
      return { columns: [], changes: 0 };
  }
}

/** Reads the table that a statement changes, or returns undefined for sqlite_sequence. */
function readTarget(
  { table: { key, text, span } }: Insert | Update | Delete,
  context: SqlContext,
): Steps<Table | undefined> {
  return key === SEQUENCE_TABLE_NAME ? finished(undefined) : requireTable(context, text, span);
}

function planChange(
  statement: Insert | Update | Delete,
  table: Table | undefined,
  execution: Execution,
): Steps<Change> {
  execution.isChange = true;
  if (table === undefined) return finished(planSequenceChange(statement, execution));
  return statement.kind === 'insert'
    ? planInsert(statement, table, execution)
    : planUpdateOrDelete(statement, table, execution);
}

/** As in PostgreSQL, EXPLAIN ANALYZE runs the statement, including its writes. */
function* explain(
  { statement, analyze }: Explain,
  parameters: readonly SqlValue[],
  context: SqlContext,
): Steps<StatementResult> {
  const execution = new Execution(context, parameters, analyze);
  execution.isExplained = true;
  let plan: PlanNode;
  let changes = 0;
  if (statement.kind === 'select') {
    const query = yield* planSelect(statement, execution);
    if (analyze) yield* forEachBatch(query, function* () {});
    plan = query.explain();
  } else {
    const change = yield* planChange(statement, yield* readTarget(statement, context), execution);
    const total: PlanActual = { rows: 0, keys: 0, roundTrips: 0, conflictRanges: 0 };
    if (analyze) ({ changes } = yield* countReads(runChange(change, context), total));
    plan = change.explain();
    if (analyze) plan.actual = { ...withoutChildren(total, plan), rows: changes };
  }
  const { columns, rows } = planRows(plan);
  yield { kind: 'rows', columns, rows };
  return { columns, changes, plan };
}

/** Runs `steps`, and adds the reads of its own transaction to `total`. */
function* countReads<T>(steps: Steps<T>, total: PlanActual): Steps<T> {
  let step = steps.next();
  while (!step.done) {
    const request = observable(step.value);
    const response = yield request;
    if (request.kind === 'get' || request.kind === 'scan') {
      total.roundTrips++;
      total.keys += request.kind === 'get' ? request.keys.length : (response as Entry[]).length;
      if (isTracked(request.source))
        total.conflictRanges += request.kind === 'get' ? request.keys.length : 1;
    }
    step = steps.next(response);
  }
  return step.value;
}

/** Subtracts the reads of the nodes below `node`, which leaves those of the constraint checks. */
function withoutChildren(total: PlanActual, node: PlanNode): PlanActual {
  for (const child of node.children) {
    for (const count of ['keys', 'roundTrips', 'conflictRanges'] as const)
      total[count] -= child.actual?.[count] ?? 0;
    withoutChildren(total, child);
  }
  return total;
}
