// INSERT, UPDATE and DELETE on sqlite_sequence. Dumps use them to restore the sequences of
// AUTOINCREMENT tables (sequences.ts), and test suites use them to restart IDs at 1.
//
// The table is not stored as rows. Each of its rows stands for the sequence of one table, so
// inserting a second row for a table replaces the first.

import { unsupported } from '../errors.ts';
import { type Execution, planExpressions } from '../query/index.ts';
import { type SqlWrite, type Steps, write } from '../requests.ts';
import { readTable } from '../storage/catalog.ts';
import { tableOf } from '../storage/descriptor.ts';
import type { Column, Table } from '../storage/schema.ts';
import type { Delete, Insert, Span, Update } from '../syntax/ast.ts';
import { applyAffinity } from '../values/affinity.ts';
import { isTrue } from '../values/convert.ts';
import type { Row, SqlValue } from '../values/value.ts';
import { type Change, planAssignments } from './change.ts';
import { planSource, targetColumns } from './insert-source.ts';
import { newRow } from './row-rules.ts';
import { readSequences, sequenceWrite } from './sequences.ts';

export const SEQUENCE_TABLE_NAME = 'sqlite_sequence';

const OPERATORS = { insert: 'Insert', update: 'Update', delete: 'Delete' } as const;
const UNTYPED: Omit<Column, 'name'> = {
  type: 'BLOB',
  flexible: true,
  notNull: false,
  hidden: false,
  missing: null,
};

/** Describes the columns to the planner. */
const TABLE: Table = tableOf(new Uint8Array(), {
  id: 0,
  name: SEQUENCE_TABLE_NAME,
  columns: [
    { ...UNTYPED, name: 'name' },
    { ...UNTYPED, name: 'seq' },
  ],
  primaryKey: {
    id: 0,
    name: '',
    parts: [],
    unique: true,
    state: 'readable',
    origin: 'primary key',
  },
  indexes: [],
  lastIndexId: 0,
  generatesIds: false,
  checks: [],
  foreignKeys: [],
  referencedBy: [],
});

/** Receives the old and the new version of each row that a statement changes. */
type Visit = (before: Row | undefined, after: Row | undefined) => Steps<void>;

export function planSequenceChange(
  statement: Insert | Update | Delete,
  execution: Execution,
): Change {
  const { span } = statement.table;
  const clause = unsupportedClause(statement);
  if (clause) throw unsupported(`${clause} on sqlite_sequence`, span);
  return {
    columns: [],
    *run() {
      const { context } = execution;
      const writes = new Map<number, SqlWrite>();
      let changes = 0;
      function* visit(before: Row | undefined, after: Row | undefined): Steps<void> {
        changes++;
        const old = before && (yield* tableOfRow(execution, before, span));
        if (old && !writes.has(old.id)) writes.set(old.id, sequenceWrite(context, old));
        if (after === undefined) return;
        const table = yield* tableOfRow(execution, after, span);
        const value = applyAffinity(after[1] as SqlValue, 'INTEGER');
        if (typeof value !== 'bigint')
          throw unsupported('a value of sqlite_sequence.seq that is not an integer', span);
        writes.set(table.id, sequenceWrite(context, table, value));
      }
      if (statement.kind === 'insert') yield* visitInserted(statement, execution, visit);
      else yield* visitMatches(statement, execution, visit);
      yield* write([...writes.values()]);
      return { changes, rows: [] };
    },
    explain: () => ({
      operator: OPERATORS[statement.kind],
      detail: `on ${TABLE.name}`,
      children: [],
    }),
  };
}

function unsupportedClause(statement: Insert | Update | Delete): string | undefined {
  if (statement.returning.length > 0) return 'RETURNING';
  if (statement.kind === 'insert')
    return statement.onConflict.length > 0 ? 'ON CONFLICT' : undefined;
  if (statement.kind === 'update' && statement.from.length > 0) return 'UPDATE ... FROM';
  return statement.limit && 'LIMIT';
}

function* visitInserted(statement: Insert, execution: Execution, visit: Visit): Steps<void> {
  const source = yield* planSource(statement, execution);
  const columns = targetColumns(statement, TABLE, source.width);
  yield* source.forEachBatch(function* (rows) {
    for (const row of rows) yield* visit(undefined, newRow(TABLE, columns, row, execution));
  });
}

function* visitMatches(
  statement: Update | Delete,
  execution: Execution,
  visit: Visit,
): Steps<void> {
  // Under its own name, the description would take the place of the real table in subqueries.
  const table = { ...TABLE, name: `main.${TABLE.name}` };
  const named = [{ name: (statement.alias ?? statement.table).text, table }] as const;
  const filter = statement.where && (yield* planExpressions([statement.where], named, execution));
  const set =
    statement.kind === 'update'
      ? yield* planAssignments(statement.assignments, named, execution)
      : undefined;
  for (const row of yield* readSequences(execution.context)) {
    if (filter && !isTrue((yield* filter.evaluate(row))[0] as SqlValue)) continue;
    yield* visit(row, set && (yield* set.apply(row, row)));
  }
}

function* tableOfRow({ context }: Execution, [name = null]: Row, at: Span): Steps<Table> {
  const table = typeof name === 'string' ? yield* readTable(context, name) : undefined;
  if (table?.autoincrement && table.name === name) return table;
  const feature = 'a row of sqlite_sequence that names no AUTOINCREMENT table';
  throw unsupported(feature, at, 'create the table first, and spell its name exactly');
}
