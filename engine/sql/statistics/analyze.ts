// ANALYZE and PRAGMA optimize: which tables they analyze, and in which transactions.
//
// 1. They conflict with no writer. Their reads of rows join no read set, and no writer reads the
//    key that they write.
// 2. They normally run in separate transactions, one for each page of rows and one to store a
//    table's statistics. A caller's transaction that has only read therefore stays read-only.
// 3. A transaction that has written has rows and tables that no other can see, so they run in it.
// 4. Statistics are optional. They skip an unknown name, and stop if the database is read-only or
//    if they would use up the time limit of the caller's transaction.

import { type ErrorCode, isFerrisError } from '../../base/errors.ts';
import type { SqlContext } from '../context.ts';
import { commitSeparately } from '../modify/retry.ts';
import { probeRows } from '../plan/optimize/probe.ts';
import { type Steps, write } from '../requests.ts';
import { readIndex } from '../schema/indexes.ts';
import { listTables, readTable } from '../storage/catalog.ts';
import { statisticsKey } from '../storage/keys.ts';
import { isUnusable } from '../storage/load-marks.ts';
import type { Table } from '../storage/schema.ts';
import { collect, type Run } from './collect.ts';
import { readStatistics, type TableStatistics } from './stored.ts';
import { subjectsOf } from './subjects.ts';

/** PRAGMA optimize analyzes a table this small again, which is quick unless the table has grown. */
const SMALL_TABLE_ROWS = 1000;
const SIZE_CHANGE_MAX = 0.2;
/** The database is read-only, or it has tables in a newer format. */
const IGNORED_ERRORS: readonly ErrorCode[] = ['FERRIS_READ_ONLY', 'FERRIS_UNSUPPORTED'];

class OutOfTime extends Error {}

/** Analyzes a table, the table of an index, or without a name, all tables. */
export function analyze(context: SqlContext, name?: string): Steps<void> {
  return analyzeTables(context, function* () {
    if (name === undefined) return yield* listTables(context);
    const table =
      (yield* readTable(context, name, 'schema')) ?? (yield* readIndex(context, name))?.table;
    return table === undefined ? [] : [table];
  });
}

/** Analyzes the tables that were small at their last analysis, have changed size, or lack statistics. */
export function optimize(context: SqlContext): Steps<void> {
  return analyzeTables(context, function* () {
    const tables = yield* listTables(context);
    const stored = yield* readStatistics(context, tables);
    const due: Table[] = [];
    for (const [i, table] of tables.entries()) if (yield* isDue(table, stored[i])) due.push(table);
    return due;
  });
}

function* isDue(table: Table, stored: TableStatistics | undefined): Steps<boolean> {
  if (stored === undefined || stored.rows < SMALL_TABLE_ROWS) return true;
  if (stored.distributions.length < subjectsOf(table).length) return true;
  return Math.abs((yield* probeRows(table)) / stored.probedRows - 1) > SIZE_CHANGE_MAX;
}

function* analyzeTables(context: SqlContext, choose: () => Steps<Table[]>): Steps<void> {
  const { env, transaction } = context;
  const isOwn = transaction?.hasWrites() ?? false;
  const deadlineMs = transaction?.spareUntilMs ?? Infinity;
  const read: Run = (attempt) => {
    if (env.now() > deadlineMs) throw new OutOfTime();
    if (isOwn) return untracked(attempt(0));
    return commitSeparately('sample rows', (failures) => untracked(attempt(failures)));
  };
  try {
    for (const table of yield* read(choose)) {
      if (isUnusable(context, table)) continue;
      const value = yield* collect(context, table, read);
      if (isOwn) yield* store(context, table, value);
      else yield* commitSeparately('store statistics', () => storeIfExists(context, table, value));
      context.analyses.count++;
    }
  } catch (error) {
    const isIgnored = isFerrisError(error) && IGNORED_ERRORS.includes(error.code);
    if (!isIgnored && !(error instanceof OutOfTime)) throw error;
  }
}

/** Reading the descriptor conflicts with a concurrent DROP TABLE, so no key is left behind. */
function* storeIfExists(context: SqlContext, table: Table, value?: Uint8Array): Steps<void> {
  const current = yield* readTable(context, table.name, 'schema');
  if (current?.id === table.id) yield* store(context, table, value);
}

function store({ prefix }: SqlContext, table: Table, value?: Uint8Array): Steps<void> {
  const source = { kind: 'statistics', table: table.name } as const;
  const key = statisticsKey(prefix, table.id);
  return write([value ? { kind: 'put', source, key, value } : { kind: 'delete', source, key }]);
}

/** Runs `steps` without adding their reads to the read set. */
function* untracked<T>(steps: Steps<T>): Steps<T> {
  let step = steps.next();
  while (!step.done) {
    const request = step.value;
    step = steps.next(
      yield 'source' in request
        ? { ...request, source: { ...request.source, kind: 'statistics' } }
        : request,
    );
  }
  return step.value;
}
