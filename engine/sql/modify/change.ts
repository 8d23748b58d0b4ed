// The parts that INSERT, UPDATE and DELETE share: the planned form, SET lists and RETURNING.
//
// A statement buffers its writes until it ends (pending-writes.ts), so every subquery sees the tables
// as they were before the statement, as the SQL standard requires.

import type { SqlContext } from '../context.ts';
import { invalid } from '../errors.ts';
import type { PlanNode } from '../plan/explain/plan-node.ts';
import { MemoryAccount, rowBytes } from '../query/execution.ts';
import { type Execution, type NamedTable, planExpressions } from '../query/index.ts';
import type { Steps } from '../requests.ts';
import { type Column, foldName, type Table } from '../storage/schema.ts';
import type {
  Assignment,
  ColumnReference,
  Delete,
  Expression,
  Insert,
  Resolution,
  Span,
  Update,
} from '../syntax/ast.ts';
import type { Row, SqlValue } from '../values/value.ts';
import { assignedColumn, checkRow, convertRow, findColumnOrId, replaceNulls } from './row-rules.ts';

/** A planned INSERT, UPDATE or DELETE. It can run again after `Execution.reset`. */
export interface Change {
  /** The names of the RETURNING columns. */
  readonly columns: string[];
  run(): Steps<ChangeResult>;
  explain(): PlanNode;
}

export interface ChangeResult {
  changes: number;
  lastInsertId?: bigint;
  /** The RETURNING rows, which are held back until the statement has succeeded. */
  rows: Row[];
}

export interface Returning {
  readonly columns: string[];
  /** Evaluates the clause for a changed row, and holds the result. */
  add(row: Row): Steps<void>;
  /** Removes and returns the results so far. */
  takeRows(): Row[];
  explain(): PlanNode[];
}

export interface Assignments {
  /** Returns `row` with the assigned values, which are computed from `input`. See `checkUpdated`. */
  apply(row: Row, input: Row): Steps<Row>;
  explain(): PlanNode[];
}

/** @param named the tables whose columns form the input, starting with the changed one */
export function* planAssignments(
  assignments: readonly Assignment[],
  named: readonly [NamedTable, ...NamedTable[]],
  execution: Execution,
): Steps<Assignments> {
  const columns = assignments.map(({ column }) => assignedColumn(named[0].table, column));
  const values = assignments.map(({ value }) => value);
  const expressions = yield* planExpressions(values, named, execution);
  return {
    apply: (row, input) => assign(row, columns, expressions.evaluate(input)),
    explain: () => expressions.explain(),
  };
}

/** Returns the assignments of UPDATE ... FROM, whose values follow the row in the input. */
export function joinedAssignments(assignments: readonly Assignment[], table: Table): Assignments {
  const columns = assignments.map(({ column }) => assignedColumn(table, column));
  return {
    // biome-ignore lint/correctness/useYield: the search has already computed the values
    *apply(row, input) {
      return withValues(row, columns, input.slice(row.length));
    },
    explain: () => [],
  };
}

// This is not written inline because V8 takes microseconds to create a generator function.
function* assign(row: Row, columns: readonly number[], values: Steps<Row>): Steps<Row> {
  return withValues(row, columns, yield* values);
}

function withValues(row: Row, columns: readonly number[], values: Row): Row {
  const updated = row.slice();
  for (const [i, column] of columns.entries()) updated[column] = values[i] as SqlValue;
  return updated;
}

/** Converts and checks the new version of a row. Returns false if the update must be skipped. */
export function checkUpdated(
  table: Table,
  row: Row,
  execution: Execution,
  or: Resolution | undefined,
): boolean {
  replaceNulls(table, row, execution, or);
  convertRow(table, row);
  return checkRow(table, row, execution, or);
}

/** Runs a planned statement, and records its outcome in the counters. */
export function* runChange(
  change: Change,
  { session, counters, inTransaction }: SqlContext,
): Steps<ChangeResult> {
  let result: ChangeResult | undefined;
  try {
    result = yield* change.run();
    return result;
  } finally {
    counters.changes = result?.changes ?? 0;
    // PRAGMA defer_foreign_keys lasts for one transaction.
    if (!inTransaction) session.defersForeignKeys = false;
  }
}

export function* planReturning(
  { returning }: Insert | Update | Delete,
  table: Table,
  execution: Execution,
): Steps<Returning | undefined> {
  if (returning.length === 0) return undefined;
  const columns: string[] = [];
  const list: Expression[] = [];
  for (const result of returning) {
    if (result.kind === 'expression') {
      const { expression, alias, text } = result;
      const position = expression.kind === 'column' ? findColumnOrId(table, expression.column) : -1;
      columns.push(alias?.text ?? table.columns[position]?.name ?? text);
      list.push(expression);
      continue;
    }
    if (result.table) throw invalid('RETURNING does not allow table.*; use *', result.span);
    for (const column of table.columns.filter(({ hidden }) => !hidden)) {
      columns.push(column.name);
      list.push(referenceTo(column, result.span));
    }
  }
  // As in SQLite, the table's alias does not apply here.
  const expressions = yield* planExpressions(list, [{ name: table.name, table }], execution);
  const memory = new MemoryAccount(execution, 'the result of RETURNING', 'change fewer rows');
  const rows: Row[] = [];
  return {
    columns,
    takeRows() {
      memory.release();
      return rows.splice(0);
    },
    *add(row) {
      const result = yield* expressions.evaluate(row);
      memory.add(rowBytes(result));
      rows.push(result);
    },
    explain: () => expressions.explain(),
  };
}

function referenceTo({ name }: Column, span: Span): ColumnReference {
  return { kind: 'column', column: { text: name, key: foldName(name), span }, span };
}
