// Deferred foreign keys, which have to hold only when the transaction commits.
//
// A statement records the values that it would otherwise check: the references that it added, and
// the parent keys that it removed. Before the commit, each value must have a parent or no children.
// That test reads only the final rows, so it is also correct after ROLLBACK TO.

import type { SqlContext } from '../context.ts';
import type { Steps } from '../requests.ts';
import { checkTemporaryTables } from '../schema/temporary.ts';
import { listTables, readTable } from '../storage/catalog.ts';
import type { ForeignKey, Table } from '../storage/schema.ts';
import { rowHashKey } from '../values/compare.ts';
import type { Row } from '../values/value.ts';
import { PendingWrites } from './pending-writes.ts';
import {
  type ChildKey,
  matchId,
  resolveReference,
  scanChildren,
  violation,
  withoutParents,
} from './references.ts';

/** Leaves `values` for the commit to check, or returns false if the statement must check them. */
export function deferCheck(
  { transaction }: SqlContext,
  { child, foreignKey }: ChildKey,
  values: readonly Row[],
): boolean {
  if (transaction === undefined) return false;
  if (!foreignKey.deferred && !transaction.defersForeignKeys) return false;
  if (values.length === 0) return true;
  let check = transaction.deferred.find((each) => each.foreignKey === foreignKey);
  if (check === undefined) {
    check = { child, foreignKey, values: new Map() };
    transaction.deferred.push(check);
  }
  for (const row of values) check.values.set(rowHashKey(row), row);
  return true;
}

/** @throws FERRIS_SQL_CONSTRAINT if the transaction would leave a row without its parent */
export function* checkDeferredKeys(context: SqlContext): Steps<void> {
  yield* checkTemporaryTables(context);
  for (const { child, foreignKey, values } of context.transaction?.deferred ?? []) {
    const rows = [...values.values()];
    if ((yield* readTable(context, child.name)) === child) {
      yield* checkValues(context, child, foreignKey, rows);
      continue;
    }
    // The table has been altered, renamed or dropped, so check every key that could be this one.
    const altered = (yield* listTables(context)).find(({ id }) => id === child.id);
    if (altered === undefined) continue;
    for (const key of altered.foreignKeys)
      if (key.columns.length === foreignKey.columns.length)
        yield* checkValues(context, altered, key, rows);
  }
}

function* checkValues(
  context: SqlContext,
  child: Table,
  foreignKey: ForeignKey,
  values: readonly Row[],
): Steps<void> {
  const parent = yield* readTable(context, foreignKey.parent);
  if (parent === undefined) {
    const key: ChildKey = { child, foreignKey, referenced: [] };
    return yield* requireNoChildren(key, undefined);
  }
  const reference = resolveReference(child, foreignKey, parent);
  const missing = yield* withoutParents(reference, values, new PendingWrites(context.limits, ''));
  yield* requireNoChildren(
    reference,
    new Map(missing.map((row) => [matchId(reference, row), row])),
  );
}

function requireNoChildren(key: ChildKey, wanted: Map<string, Row> | undefined): Steps<void> {
  return scanChildren(key, wanted, () => {
    throw violation(key, 'child');
  });
}
