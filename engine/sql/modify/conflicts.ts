// The handling of a row that violates a constraint. The OR clause of the statement decides, or
// without one, the ON CONFLICT clause of the constraint:
//
//               UNIQUE, PRIMARY KEY       NOT NULL           CHECK
//     ABORT     fail                      fail               fail
//     IGNORE    skip the row              skip the row       skip the row
//     REPLACE   delete the other row      use the default    fail
//
// This file handles unique keys, and row-rules.ts handles the other two. A wrong type or a missing
// parent always fails.

import { equalBytes } from '../../base/bytes.ts';
import type { Steps } from '../requests.ts';
import type { Index, Table } from '../storage/schema.ts';
import type { Resolution } from '../syntax/ast.ts';
import { changeRow, prefetchActions, prefetchRows } from './cascade.ts';
import type { ChangedTables } from './changed-tables.ts';
import { keyId } from './pending-writes.ts';
import { duplicateError, type KeyedRow, type RowChange } from './table-writer.ts';

/** A unique key, and what a statement does about a duplicate in it. */
export interface KeyResolution {
  readonly index: Index;
  readonly resolution: Resolution;
}

/**
 * Returns the unique keys of a table in the order in which SQLite checks them. A write-only index
 * is not among them, because its build may still fail. A duplicate in it is always an error.
 */
export function uniqueKeys({ primaryKey, indexes, generatesIds }: Table): Index[] {
  const unique = indexes.filter(({ unique, state }) => unique && state === 'readable').reverse();
  return generatesIds ? [primaryKey, ...unique] : [...unique, primaryKey];
}

/** Returns the resolution of each unique key, or undefined if every duplicate is an error. */
export function keyResolutions(
  table: Table,
  or: Resolution | undefined,
  hasConflictTarget = false,
): KeyResolution[] | undefined {
  const resolutionOf = (index: Index): Resolution => or ?? index.onConflict ?? 'ABORT';
  const aborts = (index: Index): boolean => resolutionOf(index) === 'ABORT';
  if (aborts(table.primaryKey) && table.indexes.every(aborts)) return undefined;
  const keys = uniqueKeys(table).map((index) => ({ index, resolution: resolutionOf(index) }));
  // REPLACE comes last, so that a row that is skipped deletes nothing. In an upsert, SQLite checks
  // the ID right after the targets.
  const isLate = ({ index, resolution }: KeyResolution): boolean =>
    resolution === 'REPLACE' && !(hasConflictTarget && index.id === 0 && table.generatesIds);
  return [...keys.filter((key) => !isLate(key)), ...keys.filter(isLate)];
}

/**
 * Deletes the rows that `keyed` replaces, or returns false if it must be skipped.
 * @param ownKey for an update, the current key of the row, which does not conflict with itself
 */
export function* resolveDuplicates(
  tables: ChangedTables,
  resolutions: readonly KeyResolution[],
  keyed: KeyedRow,
  ownKey?: Uint8Array,
): Steps<boolean> {
  const { target } = tables;
  for (const { index, resolution } of resolutions) {
    const key = yield* target.findDuplicate(index, keyed);
    if (key === undefined || (ownKey !== undefined && equalBytes(key, ownKey))) continue;
    if (resolution === 'IGNORE') return false;
    if (resolution === 'ABORT') throw duplicateError(target.table, index, keyed.row);
    yield* changeRow(tables, { before: yield* target.read(key), after: undefined });
  }
  return true;
}

/** Reads ahead the rows that `batch` will replace, and the children of those rows. */
export function* prefetchReplaced(
  tables: ChangedTables,
  resolutions: readonly KeyResolution[],
  batch: readonly KeyedRow[],
): Steps<void> {
  const { target } = tables;
  const keys = new Map<string, Uint8Array>();
  for (const { index, resolution } of resolutions) {
    if (resolution !== 'REPLACE') continue;
    for (const keyed of batch) {
      const key = yield* target.findDuplicate(index, keyed);
      if (key !== undefined) keys.set(keyId(key), key);
    }
  }
  yield* prefetchRows(tables, target, [...keys.values()]);
  if (target.table.referencedBy.length === 0) return;
  const deletes: RowChange[] = [];
  for (const key of keys.values())
    deletes.push({ before: yield* target.read(key), after: undefined });
  yield* prefetchActions(tables, deletes);
}
