// INSERT. Rows are processed in batches: one round trip for each unique index loads the keys that
// a batch will check, and the rows are then inserted in order, each seeing those before it.

import type { SqlContext } from '../context.ts';
import { invalid } from '../errors.ts';
import type { PlanNode } from '../plan/plan-node.ts';
import {
  type Execution,
  forEachBatch,
  planExpressions,
  planSelect,
  type RowExpressions,
} from '../query/index.ts';
import type { Steps } from '../requests.ts';
import { requireTable } from '../storage/catalog.ts';
import type { KeyPart, Table } from '../storage/schema.ts';
import type { Expression, Insert, Select, Values } from '../syntax/ast.ts';
import type { Row, SqlValue } from '../values/value.ts';
import { type Change, type ChangeResult, planReturning, type Returning } from './change.ts';
import { StatementIds } from './ids.ts';
import { checkRow, convertRow, newRow, requireColumn } from './row-rules.ts';
import { type KeyedRow, TableWriter } from './table-writer.ts';
import { planUpsert, type Upsert } from './upsert.ts';

/** The rows of VALUES or SELECT. */
interface RowSource {
  readonly width: number;
  forEachBatch(consume: (rows: Row[]) => Steps<void>): Steps<void>;
  explain(): PlanNode[];
}

const REMEDY = 'insert fewer rows in each statement';

export function* planInsert(statement: Insert, execution: Execution): Steps<Change> {
  const { context } = execution;
  const table = yield* requireTable(context, statement.table.text, statement.table.span);
  const source =
    statement.source.kind === 'values'
      ? yield* planValues(statement.source, execution)
      : yield* planQuery(statement.source, execution);
  const columns = targetColumns(statement, table, source.width);
  const upsert = statement.onConflict && (yield* planUpsert(statement, table, execution));
  const returning = yield* planReturning(statement, table, execution);

  return {
    columns: returning?.columns ?? [],
    run: () => insertAll(new Inserter(context, table, upsert), source, columns, returning),
    explain: () => ({
      operator: 'Insert',
      detail: `on ${table.name}`,
      children: [
        ...source.explain(),
        ...(upsert?.explain() ?? []),
        ...(returning?.explain() ?? []),
      ],
    }),
  };
}

function* insertAll(
  inserter: Inserter,
  source: RowSource,
  columns: readonly number[],
  returning: Returning | undefined,
): Steps<ChangeResult> {
  const { writer, ids, result } = inserter;
  let succeeded = false;
  try {
    yield* source.forEachBatch((batch) => {
      const rows = batch.map((row) => newRow(writer.table, columns, row));
      return insertBatch(inserter, rows, returning);
    });
    yield* writer.finish();
    succeeded = true;
  } finally {
    ids?.release(succeeded);
  }
  return { rows: returning?.rows ?? [], ...result };
}

function* insertBatch(inserter: Inserter, rows: Row[], returning?: Returning): Steps<void> {
  const written = yield* inserter.insert(rows);
  if (returning) for (const row of written) yield* returning.add(row);
}

class Inserter {
  readonly writer: TableWriter;
  readonly ids: StatementIds | undefined;
  readonly result: Omit<ChangeResult, 'rows'> = { changes: 0 };
  readonly #upsert: Upsert | undefined;

  constructor(context: SqlContext, table: Table, upsert: Upsert | undefined) {
    this.writer = new TableWriter(context, table, REMEDY);
    if (table.generatesIds) this.ids = new StatementIds(context, table, this.writer.pending);
    this.#upsert = upsert;
  }

  /** Inserts a batch, and returns the rows that were inserted or updated. */
  *insert(rows: Row[]): Steps<Row[]> {
    const { writer, ids, result } = this;
    const { table } = writer;
    const idColumn = (table.primaryKey.parts[0] as KeyPart).column;
    const lacksId = (row: Row): boolean => ids !== undefined && row[idColumn] === null;

    for (const row of rows) convertRow(table, row);
    let idsWanted = rows.filter(lacksId).length;
    const batch = rows.map((row) => writer.keyed(row));
    // A single row has nothing to share a round trip with.
    if (batch.length > 1) yield* writer.prefetch(batch.map((after) => ({ after })));
    if (batch.length > 1 && this.#upsert) yield* this.#upsert.prefetch(writer, batch);

    const written: Row[] = [];
    for (let keyed of batch) {
      if (ids !== undefined && lacksId(keyed.row)) {
        keyed.row[idColumn] = yield* ids.next(idsWanted--);
        keyed = writer.keyed(keyed.row);
      }
      const row = yield* this.#insertRow(keyed);
      if (row === undefined) continue;
      written.push(row);
      result.changes++;
      if (ids === undefined) continue;
      const id = row[idColumn] as bigint;
      ids.written(id);
      if (row === keyed.row && !table.columns[idColumn]?.hidden) result.lastInsertId = id;
    }
    return written;
  }

  *#insertRow(keyed: KeyedRow): Steps<Row | undefined> {
    const { writer } = this;
    checkRow(writer.table, keyed.row);
    const duplicate = this.#upsert && (yield* this.#upsert.findDuplicate(writer, keyed));
    if (this.#upsert && duplicate) return yield* this.#upsert.resolve(writer, duplicate, keyed.row);
    yield* writer.change(undefined, keyed);
    return keyed.row;
  }
}

/** Returns the position in the table of each value in a source row. */
function targetColumns({ columns: names, source }: Insert, table: Table, width: number): number[] {
  const columns =
    names?.map((name) => requireColumn(table, name)) ??
    [...table.columns.keys()].filter((column) => !table.columns[column]?.hidden);
  const repeated = names?.find((_, i) => columns.indexOf(columns[i] as number) < i);
  if (repeated) throw invalid(`column ${repeated.text} is listed twice`, repeated.span);
  if (columns.length === width) return columns;
  const message = names
    ? `${width} values for ${columns.length} columns`
    : `table ${table.name} has ${columns.length} columns but ${width} values were supplied`;
  throw invalid(message, source.span);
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
    forEachBatch: (consume) => consumeValues(rows, compiled, execution, consume),
    explain: () => compiled?.explain() ?? [],
  };
}

/** @param compiled the values that are neither literals nor parameters, in order */
function* consumeValues(
  rows: Values['rows'],
  compiled: RowExpressions | undefined,
  { parameters }: Execution,
  consume: (rows: Row[]) => Steps<void>,
): Steps<void> {
  const computed = compiled ? yield* compiled.evaluate([]) : [];
  let next = 0;
  const evaluate = (value: Expression): SqlValue => {
    if (value.kind === 'literal') return value.value;
    return (value.kind === 'parameter' ? parameters[value.index] : computed[next++]) ?? null;
  };
  yield* consume(rows.map((row) => row.map(evaluate)));
}
