// UPDATE and DELETE. The planner finds the matching rows, as it would for a SELECT. They are then
// changed in primary key order, so that the outcome of a uniqueness check never depends on the plan.

import { compareBytes } from '../../base/bytes.ts';
import type { SqlContext } from '../context.ts';
import { MemoryAccount, rowBytes } from '../query/execution.ts';
import {
  type Execution,
  forEachBatch,
  type NamedTable,
  planMatches,
  type Query,
} from '../query/index.ts';
import { type Steps, write } from '../requests.ts';
import { requireTable } from '../storage/catalog.ts';
import { dataPrefix, prefixRange } from '../storage/keys.ts';
import type { Table } from '../storage/schema.ts';
import type { Delete, Update } from '../syntax/ast.ts';
import {
  type Assignments,
  type Change,
  type ChangeResult,
  planAssignments,
  planReturning,
} from './change.ts';
import { StatementIds } from './ids.ts';
import { rejectOwnReadsInUpdate } from './own-reads.ts';
import { type KeyedRow, TableWriter } from './table-writer.ts';

interface Match {
  readonly before: KeyedRow;
  /** Undefined if the row is deleted. */
  readonly after: KeyedRow | undefined;
}

const REMEDY = 'change fewer rows in each statement, for example by ranges of the primary key';

export function* planUpdateOrDelete(
  statement: Update | Delete,
  execution: Execution,
): Steps<Change> {
  const { context } = execution;
  const table = yield* requireTable(context, statement.table.text, statement.table.span);
  const target: NamedTable = { name: statement.alias?.text ?? table.name, table };
  const query = yield* planMatches(target, statement.where, execution);
  let set: Assignments | undefined;
  if (statement.kind === 'update') {
    set = yield* planAssignments(statement.assignments, [target], execution);
    rejectOwnReadsInUpdate(statement, table);
  }
  const returning = yield* planReturning(statement, table, execution);
  const isReferenced = table.referencedBy.length > 0;

  return {
    columns: returning?.columns ?? [],
    *run() {
      if (!set && !statement.where && !returning && !isReferenced)
        return yield* deleteAll(table, query, execution);
      const writer = new TableWriter(context, table, REMEDY);
      const matches = yield* findMatches(writer, query, set, execution);
      yield* writer.prefetch(matches);
      for (const { before, after } of matches) {
        yield* writer.change(before, after);
        if (returning) yield* returning.add((after ?? before).row);
      }
      yield* writer.finish();
      if (table.generatesIds) skipAssignedIds(context, writer, matches);
      return { changes: matches.length, rows: returning?.rows ?? [] };
    },
    explain: () => ({
      operator: set ? 'Update' : 'Delete',
      detail: `on ${table.name}`,
      children: [query.explain(), ...(set?.explain() ?? []), ...(returning?.explain() ?? [])],
    }),
  };
}

/** Collects the changes in key order. It stops reading as soon as they are known to be too large. */
function* findMatches(
  writer: TableWriter,
  query: Query,
  set: Assignments | undefined,
  execution: Execution,
): Steps<Match[]> {
  const memory = new MemoryAccount(execution, 'the set of rows to change', 'change fewer rows');
  const matches: Match[] = [];
  yield* forEachBatch(query, function* (rows) {
    for (const row of rows) {
      const before = writer.keyed(row);
      const after = set && writer.rekeyed(before, yield* set.apply(row, row));
      writer.expect(before, after);
      memory.add(rowBytes(row));
      matches.push({ before, after });
    }
  });
  return matches.sort((a, b) => compareBytes(a.before.key, b.before.key));
}

/** Deletes all rows and index entries with one range delete. It scans only to count the rows. */
function* deleteAll(table: Table, query: Query, execution: Execution): Steps<ChangeResult> {
  let changes = 0;
  // biome-ignore lint/correctness/useYield: counting needs no requests
  yield* forEachBatch(query, function* (rows) {
    changes += rows.length;
  });
  const range = prefixRange(dataPrefix(execution.context.prefix, table.id));
  if (changes > 0)
    yield* write([{ kind: 'deleteRange', source: table.primaryKey.source, ...range }]);
  return { changes, rows: [] };
}

/** Makes the connection's next generated ID larger than any ID that an UPDATE has assigned. */
function skipAssignedIds(
  context: SqlContext,
  { table, pending }: TableWriter,
  matches: Match[],
): void {
  const column = table.primaryKey.parts[0]?.column as number;
  const ids = new StatementIds(context, table, pending);
  for (const { before, after } of matches)
    if (after && after.row[column] !== before.row[column]) ids.written(after.row[column] as bigint);
  ids.release(true);
}
