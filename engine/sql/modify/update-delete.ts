// UPDATE and DELETE. The planner finds the matching rows, as it would for a SELECT. They are then
// changed in primary key order, so that the outcome of a uniqueness check never depends on the plan.
//
// REPLACE or a foreign key action can change a matching row before the statement reaches it. As in
// SQLite, the statement then skips the row if it is gone, and otherwise uses its new version.

import { compareBytes, equalBytes } from '../../base/bytes.ts';
import { isFerrisError } from '../../base/errors.ts';
import type { SqlContext } from '../context.ts';
import { unsupported } from '../errors.ts';
import { MemoryAccount, rowBytes } from '../query/execution.ts';
import {
  Execution,
  forEachBatch,
  type NamedTable,
  planMatches,
  type Query,
} from '../query/index.ts';
import { type SqlWrite, type Steps, scanPage, write } from '../requests.ts';
import { requireTable } from '../storage/catalog.ts';
import { dataPrefix, prefixRange } from '../storage/keys.ts';
import type { Table } from '../storage/schema.ts';
import type { Delete, Resolution, Span, Update } from '../syntax/ast.ts';
import { rowHashKey } from '../values/compare.ts';
import type { Row } from '../values/value.ts';
import { changeRow, prefetchActions } from './cascade.ts';
import {
  type Assignments,
  type Change,
  type ChangeResult,
  checkUpdated,
  joinedAssignments,
  planAssignments,
  planReturning,
  type Returning,
} from './change.ts';
import { ChangedTables } from './changed-tables.ts';
import { type KeyResolution, keyResolutions, resolveDuplicates } from './conflicts.ts';
import { checkForeignKeys } from './foreign-keys.ts';
import { StatementIds } from './ids.ts';
import { planSearch } from './matches.ts';
import { idColumn } from './row-rules.ts';
import { changesColumn, type KeyedRow, keyBytes } from './table-writer.ts';

interface Plan {
  /** The changes of the current run. The other fields serve every run. */
  readonly tables: ChangedTables;
  /** Finds the matching rows. Each of its rows starts with all columns of the table. */
  readonly query: Query;
  /** The position of FROM in UPDATE ... FROM. */
  readonly from?: Span | undefined;
  /** Absent for DELETE. */
  readonly set?: Assignments | undefined;
  readonly or?: Resolution | undefined;
  readonly resolutions?: KeyResolution[] | undefined;
  readonly returning?: Returning | undefined;
}

interface Match {
  /** The row of the query. */
  readonly input: Row;
  before: KeyedRow;
  /** The new version. It is undefined for a DELETE, and for an update that is skipped or fails. */
  after: KeyedRow | undefined;
  /** The constraint that the new version violates. */
  error: unknown;
}

const REMEDY = 'change fewer rows in each statement, for example by ranges of the primary key';

export function* planUpdateOrDelete(
  statement: Update | Delete,
  table: Table,
  execution: Execution,
): Steps<Change> {
  const target: NamedTable = { name: statement.alias?.text ?? table.name, table };
  const query = yield* planSearch(statement, target, execution);
  const from = statement.kind === 'update' ? statement.from[0]?.span : undefined;
  let set: Assignments | undefined;
  if (statement.kind === 'update')
    set = from
      ? joinedAssignments(statement.assignments, table)
      : yield* planAssignments(statement.assignments, [target], execution);
  const returning = yield* planReturning(statement, table, execution);
  const or = statement.kind === 'update' ? statement.or : undefined;
  const resolutions = set && keyResolutions(table, or);
  const deletesAll = !set && !statement.where && !statement.limit && !returning;

  return {
    columns: returning?.columns ?? [],
    run() {
      const isReferenced = execution.context.session.foreignKeys && table.referencedBy.length > 0;
      if (deletesAll && !isReferenced) return deleteAll(table, query, execution);
      const tables = new ChangedTables(execution, table, REMEDY);
      return run({ tables, query, from, set, or, resolutions, returning });
    },
    explain: () => ({
      operator: set ? 'Update' : 'Delete',
      detail: `on ${table.name}`,
      children: [query.explain(), ...(set?.explain() ?? []), ...(returning?.explain() ?? [])],
    }),
  };
}

/**
 * As in SQLite, DROP TABLE first deletes the table's rows, which runs the actions of the foreign
 * keys that reference it. Returns the writes to other tables. @throws FERRIS_SQL_CONSTRAINT
 */
export function* deleteBeforeDrop(context: SqlContext, table: Table): Steps<SqlWrite[]> {
  if (!context.session.foreignKeys || !(yield* mayHaveChildren(context, table))) return [];
  const execution = new Execution(context, []);
  const remedy = `first drop the tables that reference ${table.name}, or delete its rows in batches`;
  const tables = new ChangedTables(execution, table, remedy);
  tables.ignoresMismatches = true;
  const query = yield* planMatches({ name: table.name, table }, undefined, execution);
  yield* changeMatches({ tables, query });
  yield* checkForeignKeys(tables);
  return tables.pending.writes.filter(({ source }) => source.table !== table.name);
}

/** Reports whether another table references `table` and has rows. */
function* mayHaveChildren(context: SqlContext, table: Table): Steps<boolean> {
  for (const name of table.referencedBy) {
    if (name === table.name) continue;
    const { source, prefix } = (yield* requireTable(context, name)).primaryKey;
    if ((yield* scanPage(source, prefixRange(prefix), 1)).length > 0) return true;
  }
  return false;
}

function* run(plan: Plan): Steps<ChangeResult> {
  const changes = yield* changeMatches(plan);
  yield* checkForeignKeys(plan.tables);
  yield* plan.tables.pending.flush();
  if (plan.set) skipAssignedIds(plan.tables);
  return { changes, rows: plan.returning?.takeRows() ?? [] };
}

/** Returns the number of rows changed, which excludes those that REPLACE or an action changes. */
function* changeMatches(plan: Plan): Steps<number> {
  const { tables, set, resolutions, returning } = plan;
  const { target } = tables;
  const matches = yield* findMatches(plan);
  const expected = set ? matches.filter(({ after }) => after !== undefined) : matches;
  yield* target.prefetch(expected);
  if (target.table.referencedBy.length > 0) yield* prefetchActions(tables, expected);

  let changes = 0;
  for (const match of matches) {
    const hasSideEffects = target.changes.length > changes;
    const latest = hasSideEffects ? yield* target.refresh(match.before) : match.before;
    if (latest !== match.before) {
      if (latest === undefined) continue;
      match.before = latest;
      const input = [...latest.row, ...match.input.slice(latest.row.length)];
      if (set) setNewVersion(plan, match, yield* set.apply(latest.row, input));
    }
    if (match.error !== undefined) throw match.error;
    const { after } = match;
    if (set && after === undefined) continue;
    if (after && resolutions) {
      if (!(yield* resolveDuplicates(tables, resolutions, after, match.before.key))) continue;
      // Deleting a duplicate can cascade to the row itself.
      const current = yield* target.refresh(match.before);
      if (current === undefined) continue;
      match.before = current;
    }
    yield* changeRow(tables, match);
    changes++;
    if (returning) yield* returning.add((after ?? match.before).row);
  }
  return changes;
}

/** Collects the changes in key order. It stops reading as soon as they are known to be too large. */
function* findMatches(plan: Plan): Steps<Match[]> {
  const { execution } = plan.tables;
  const memory = new MemoryAccount(execution, 'the set of rows to change', 'change fewer rows');
  const matches: Match[] = [];
  yield* forEachBatch(plan.query, (rows) => addMatches(plan, rows, matches, memory));
  matches.sort((a, b) => compareBytes(a.before.key, b.before.key));
  return plan.from ? withoutRepeats(matches, plan.from) : matches;
}

function* addMatches(
  plan: Plan,
  rows: Row[],
  matches: Match[],
  memory: MemoryAccount,
): Steps<void> {
  const { set, from } = plan;
  const { target } = plan.tables;
  for (const input of rows) {
    const row = from ? input.slice(0, target.table.columns.length) : input;
    const match: Match = { input, before: target.keyed(row), after: undefined, error: undefined };
    if (set) setNewVersion(plan, match, yield* set.apply(row, input));
    // A row that may be skipped counts as memory.
    if (!set || match.after) target.expect(match.before, match.after);
    else memory.add(keyBytes(match.before));
    memory.add(rowBytes(input));
    matches.push(match);
  }
}

/** A join can find a row several times. SQLite then uses an arbitrary one of the matches. */
function withoutRepeats(sorted: Match[], from: Span): Match[] {
  return sorted.filter(({ before, input }, i) => {
    const previous = sorted[i - 1];
    if (previous === undefined || !equalBytes(previous.before.key, before.key)) return true;
    if (rowHashKey(previous.input) === rowHashKey(input)) return false;
    const feature = 'an UPDATE ... FROM that finds different values for one row';
    throw unsupported(feature, from, 'join on a unique key, or group the rows in a subquery');
  });
}

/** Checks the new version of a row. If a side effect may still change the row, an error waits. */
function setNewVersion({ tables, or, resolutions }: Plan, match: Match, row: Row): void {
  const { target, execution } = tables;
  const { table } = target;
  match.after = undefined;
  match.error = undefined;
  try {
    if (checkUpdated(table, row, execution, or)) match.after = target.rekeyed(match.before, row);
  } catch (error) {
    const mayChange =
      resolutions || table.foreignKeys.some(({ onUpdate }) => onUpdate !== 'NO ACTION');
    if (!mayChange || !isFerrisError(error, 'FERRIS_SQL_CONSTRAINT')) throw error;
    match.error = error;
  }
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
function skipAssignedIds({ execution, writers }: ChangedTables): void {
  for (const { table, pending, changes } of writers) {
    if (!table.generatesIds || table.autoincrement) continue;
    const column = idColumn(table);
    const ids = new StatementIds(execution.context, table, pending);
    for (const change of changes)
      if (change.after && changesColumn(change, column))
        ids.written(change.after.row[column] as bigint);
    ids.release(true);
  }
}
