// Checks foreign keys at the end of a statement, after their actions have run (cascade.ts).
//
//     a child row gains a reference    read the parent's key, which must exist
//     a parent row loses its key       scan the child rows with that value, which must not exist
//
// No locks are needed. If one transaction inserts a child while another deletes its parent, each
// reads a key that the other writes, so the second to commit is aborted. Without an index on the
// referencing columns, the scan covers the whole child table and conflicts with every write to it.

import { invalid } from '../errors.ts';
import type { Steps } from '../requests.ts';
import { readTable } from '../storage/catalog.ts';
import type { ForeignKey } from '../storage/schema.ts';
import { rowHashKey } from '../values/compare.ts';
import type { Row } from '../values/value.ts';
import type { ChangedTables } from './changed-tables.ts';
import { deferCheck } from './deferred-keys.ts';
import { keyValues, matchId, resolveReference, violation, withoutParents } from './references.ts';
import type { KeyedRow, RowChange, TableWriter } from './table-writer.ts';

/** @throws FERRIS_SQL_CONSTRAINT if the statement leaves a row without its parent */
export function* checkForeignKeys(tables: ChangedTables): Steps<void> {
  const { context } = tables.execution;
  if (!context.session.foreignKeys) return;
  for (const writer of tables.writers)
    for (const foreignKey of writer.table.foreignKeys)
      yield* checkParents(tables, writer, foreignKey);

  for (const [{ changes }, links] of tables.links)
    for (const { reference, children } of links) {
      const identify = (values: Row): string => matchId(reference, values);
      const removed = netValues(changes, reference.positions, -1, identify);
      if (!deferCheck(context, reference, removed))
        for (const values of removed) children.requireNone(values);
      yield* children.check();
    }
}

function* checkParents(
  tables: ChangedTables,
  { table, changes }: TableWriter,
  foreignKey: ForeignKey,
): Steps<void> {
  const added = netValues(changes, foreignKey.columns, 1, rowHashKey);
  if (added.length === 0) return;
  const { context } = tables.execution;
  const name = foreignKey.parent;
  const parent = tables.findWriter(name)?.table ?? (yield* readTable(context, foreignKey.parent));
  if (parent === undefined)
    throw invalid(`no such table: ${name}; create it before the rows of ${table.name} refer to it`);
  const reference = resolveReference(table, foreignKey, parent);
  if (deferCheck(context, reference, added)) return;
  const missing = yield* withoutParents(reference, added, tables.pending);
  if (missing.length > 0) throw violation(reference, 'child');
}

/** Returns the values of `columns` that more (`sign` 1) or fewer (-1) rows have after `changes`. */
function netValues(
  changes: readonly RowChange[],
  columns: readonly number[],
  sign: 1 | -1,
  identify: (values: Row) => string,
): Row[] {
  const counts = new Map<string, { values: Row; net: number }>();
  const add = (keyed: KeyedRow | undefined, count: number): void => {
    const values = keyed && keyValues(keyed.row, columns);
    if (values === undefined) return;
    const id = identify(values);
    counts.set(id, { values, net: (counts.get(id)?.net ?? 0) + count });
  };
  for (const { before, after } of changes) {
    add(before, -1);
    add(after, 1);
  }
  const found: Row[] = [];
  for (const { values, net } of counts.values()) if (net * sign > 0) found.push(values);
  return found;
}
