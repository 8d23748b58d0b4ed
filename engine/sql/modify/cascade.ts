// Foreign key actions: what happens to the children of a row that is deleted or loses its key.
//
//     CASCADE       delete them, or give them the new key
//     SET NULL      set their referencing columns to NULL
//     SET DEFAULT   set their referencing columns to the defaults
//     RESTRICT      fail if there are any at this moment
//     NO ACTION     nothing; foreign-keys.ts checks every foreign key at the end of the statement
//
// An action changes rows, which can start further actions. As in SQLite, they run depth first, and
// the newest foreign key comes first. The remaining work is kept in an array instead of on the call
// stack, so only the statement's limits bound the length of a chain.

import { compareBytes } from '../../base/bytes.ts';
import { rowBytes } from '../query/execution.ts';
import { BATCH_ROWS_MAX } from '../query/operator.ts';
import type { Steps } from '../requests.ts';
import type { ForeignKeyAction } from '../syntax/ast.ts';
import { collationKey } from '../values/collation.ts';
import { compareValues } from '../values/compare.ts';
import type { Row, SqlValue } from '../values/value.ts';
import type { ChangedTables, Link } from './changed-tables.ts';
import { keyId } from './pending-writes.ts';
import { keyValues, type Reference } from './references.ts';
import { checkRow, convertRow, defaultValue } from './row-rules.ts';
import { type KeyedRow, keyBytes, type RowChange, type TableWriter } from './table-writer.ts';

/** The action of one foreign key for one change to a parent row. */
interface Task {
  readonly link: Link;
  readonly cause: RowChange;
  /** The children that remain to be changed, last first. It is unset until the task starts. */
  keys?: Uint8Array[];
}

/** Applies a change to the statement's table, followed by all the actions that it causes. */
export function changeRow(tables: ChangedTables, change: RowChange): Steps<void> {
  const { target } = tables;
  return tables.mayAffectChildren(target, change) ? cascade(tables, change) : target.change(change);
}

function* cascade(tables: ChangedTables, first: RowChange): Steps<void> {
  const stack: Task[] = [];
  yield* applyChange(tables, tables.target, first, stack);
  for (let task = stack.at(-1); task !== undefined; task = stack.at(-1)) {
    task.keys ??= yield* startTask(tables, task);
    const key = task.keys.pop();
    if (key === undefined) {
      stack.pop();
      continue;
    }
    const { writer } = task.link;
    const before = yield* writer.find(key);
    if (before === undefined) continue; // another action has deleted it
    tables.memory.add(rowBytes(before.row) + keyBytes(before));
    yield* applyChange(tables, writer, childChange(tables, task, before), stack);
  }
}

function* applyChange(
  tables: ChangedTables,
  writer: TableWriter,
  cause: RowChange,
  stack: Task[],
): Steps<void> {
  yield* writer.change(cause);
  if (!tables.mayAffectChildren(writer, cause)) return;
  for (const link of yield* tables.linksTo(writer, cause))
    if (actionOf(link, cause) !== 'NO ACTION') stack.push({ link, cause });
}

/** Returns the keys of the rows that a task changes, in descending order. */
function* startTask(tables: ChangedTables, { link, cause }: Task): Steps<Uint8Array[]> {
  const removed = removedKey(link.reference, cause);
  if (removed === undefined) return [];
  if (actionOf(link, cause) === 'RESTRICT') {
    const { transaction, session } = tables.execution.context;
    if (!(transaction ?? session).defersForeignKeys) link.children.requireNone(removed);
    return [];
  }
  const keys = yield* link.children.find(removed);
  yield* prefetchRows(tables, link.writer, keys);
  return keys.sort((a, b) => compareBytes(b, a));
}

/** Returns the change that a task makes to one child. @throws FERRIS_SQL_CONSTRAINT */
function childChange(tables: ChangedTables, task: Task, before: KeyedRow): RowChange {
  const row = childAfter(tables, task, before.row);
  if (row === undefined) return { before, after: undefined };
  const { writer } = task.link;
  convertRow(writer.table, row);
  checkRow(writer.table, row, tables.execution, 'ABORT');
  return { before, after: writer.rekeyed(before, row) };
}

function childAfter(
  { execution }: ChangedTables,
  { link, cause }: Task,
  old: Row,
): Row | undefined {
  const action = actionOf(link, cause);
  if (action === 'CASCADE' && cause.after === undefined) return undefined;
  const { child, foreignKey, positions } = link.reference;
  const row = old.slice();
  for (const [i, column] of foreignKey.columns.entries()) {
    if (action === 'CASCADE') row[column] = cause.after?.row[positions[i] as number] as SqlValue;
    else row[column] = action === 'SET NULL' ? null : defaultValue(child, column, execution);
  }
  return row;
}

function actionOf({ reference }: Link, { after }: RowChange): ForeignKeyAction {
  return after === undefined ? reference.foreignKey.onDelete : reference.foreignKey.onUpdate;
}

/** Returns the referenced key that a change takes from its row, if any. */
function removedKey(reference: Reference, { before, after }: RowChange): Row | undefined {
  const { positions, referenced } = reference;
  const values = before && keyValues(before.row, positions);
  if (values === undefined || after === undefined) return values;
  const isKept = referenced.every(({ collation }, i) => {
    const old = collationKey(values[i] as SqlValue, collation);
    const current = collationKey(after.row[positions[i] as number] as SqlValue, collation);
    return compareValues(old, current) === 0;
  });
  return isKept ? undefined : values;
}

/**
 * Reads ahead the children of `changes`, and the descendants that a cascading delete will reach.
 * Reading level by level takes a few round trips for each level, instead of two for each parent.
 */
export function* prefetchActions(
  tables: ChangedTables,
  changes: readonly RowChange[],
): Steps<void> {
  const seen = new Set<string>();
  const levels = [{ writer: tables.target, changes }];
  for (let level = levels.pop(); level !== undefined; level = levels.pop()) {
    const { writer } = level;
    const causes = level.changes.filter((change) => tables.mayAffectChildren(writer, change));
    const [first] = causes;
    if (first === undefined) continue;
    for (const link of yield* tables.linksTo(writer, first)) {
      const action = actionOf(link, first);
      if (action === 'NO ACTION' || action === 'RESTRICT') continue;
      const keys = yield* unseenChildren(link, causes, seen);
      yield* prefetchRows(tables, link.writer, keys);
      const deletesChildren = action === 'CASCADE' && first.after === undefined;
      if (!deletesChildren || link.writer.table.referencedBy.length === 0) continue;
      const deletes: RowChange[] = [];
      for (const key of keys) {
        const before = yield* link.writer.read(key);
        tables.memory.add(rowBytes(before.row) + keyBytes(before));
        deletes.push({ before, after: undefined });
      }
      levels.push({ writer: link.writer, changes: deletes });
    }
  }
}

function* unseenChildren(link: Link, causes: RowChange[], seen: Set<string>): Steps<Uint8Array[]> {
  const removed = causes
    .map((cause) => removedKey(link.reference, cause))
    .filter((values) => values !== undefined);
  yield* link.children.load(removed);
  const keys: Uint8Array[] = [];
  for (const values of removed)
    for (const key of yield* link.children.find(values)) {
      const id = keyId(key);
      if (!seen.has(id)) keys.push(key);
      seen.add(id);
    }
  return keys;
}

/** Reads rows in batches, so that the memory limit stops a statement that reaches too many. */
export function* prefetchRows(
  { pending, memory }: ChangedTables,
  { table }: TableWriter,
  keys: readonly Uint8Array[],
): Steps<void> {
  for (let start = 0; start < keys.length; start += BATCH_ROWS_MAX) {
    const batch = keys.slice(start, start + BATCH_ROWS_MAX);
    memory.add(yield* pending.prefetch(table.primaryKey.source, batch));
  }
}
