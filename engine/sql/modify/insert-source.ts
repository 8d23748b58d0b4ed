// The rows that an INSERT receives from VALUES or from a query, and the columns that they fill.

import { invalid } from '../errors.ts';
import type { PlanNode } from '../plan/explain/plan-node.ts';
import {
  type Execution,
  forEachBatch,
  planExpressions,
  planSelect,
  type RowExpressions,
} from '../query/index.ts';
import type { Steps } from '../requests.ts';
import type { Table } from '../storage/schema.ts';
import type { Expression, Insert, Select, Values } from '../syntax/ast.ts';
import type { Row, SqlValue } from '../values/value.ts';
import { assignedColumn } from './row-rules.ts';

/** A batch is encoded before the write limit applies to it, so its size must be bounded. */
const VALUES_BATCH_ROWS = 5000;

/** The rows of VALUES or SELECT. */
export interface RowSource {
  readonly width: number;
  forEachBatch(consume: (rows: Row[]) => Steps<void>): Steps<void>;
  explain(): PlanNode[];
}

export function planSource({ source }: Insert, execution: Execution): Steps<RowSource> {
  return source.kind === 'values' ? planValues(source, execution) : planQuery(source, execution);
}

/** Returns the position in the table of each value in a source row. */
export function targetColumns(
  { columns: names, source }: Insert,
  table: Table,
  width: number,
): number[] {
  const columns = names?.map((name) => assignedColumn(table, name)) ?? assignableColumns(table);
  const repeated = names?.find((_, i) => columns.indexOf(columns[i] as number) < i);
  if (repeated) throw invalid(`column ${repeated.text} is listed twice`, repeated.span);
  if (columns.length === width) return columns;
  const message = names
    ? `${width} values for ${columns.length} columns`
    : `table ${table.name} has ${columns.length} columns but ${width} values were supplied`;
  throw invalid(message, source.span);
}

function assignableColumns({ columns }: Table): number[] {
  const positions: number[] = [];
  columns.forEach(({ hidden, generated }, position) => {
    if (!hidden && !generated) positions.push(position);
  });
  return positions;
}

function* planQuery(select: Select, execution: Execution): Steps<RowSource> {
  const query = yield* planSelect(select, execution);
  return {
    width: query.columns.length,
    forEachBatch: (consume) => forEachBatch(query, consume),
    explain: () => [query.explain()],
  };
}

/** Nearly all values are literals or parameters, which need no compiling. */
function* planValues({ rows }: Values, execution: Execution): Steps<RowSource> {
  const others: Expression[] = [];
  for (const row of rows)
    for (const value of row)
      if (value.kind !== 'literal' && value.kind !== 'parameter') others.push(value);
  const compiled = others.length > 0 ? yield* planExpressions(others, [], execution) : undefined;
  return {
    width: rows[0]?.length ?? 0,
    forEachBatch: (consume) =>
      compiled === undefined && rows.length <= VALUES_BATCH_ROWS
        ? consume(rows.map(rowEvaluator(execution, [])))
        : consumeValues(rows, compiled, execution, consume),
    explain: () => compiled?.explain() ?? [],
  };
}

/** @param compiled the values that are neither literals nor parameters, in order */
function* consumeValues(
  rows: Values['rows'],
  compiled: RowExpressions | undefined,
  execution: Execution,
  consume: (rows: Row[]) => Steps<void>,
): Steps<void> {
  const evaluate = rowEvaluator(execution, compiled ? yield* compiled.evaluate([]) : []);
  for (let start = 0; start < rows.length; start += VALUES_BATCH_ROWS)
    yield* consume(rows.slice(start, start + VALUES_BATCH_ROWS).map(evaluate));
}

/** Returns a function to call for each row in order. `computed` has the results of expressions. */
function rowEvaluator(
  { parameters }: Execution,
  computed: Row,
): (row: readonly Expression[]) => Row {
  let next = 0;
  const evaluate = (value: Expression): SqlValue => {
    if (value.kind === 'literal') return value.value;
    return (value.kind === 'parameter' ? parameters[value.index] : computed[next++]) ?? null;
  };
  return (row) => row.map(evaluate);
}
