// Checks foreign keys at the end of a statement.
//
//     a child row gains a reference    read the parent's key, which must exist
//     a parent row loses its key       scan the child rows with that value, which must not exist
//
// No locks are needed. If one transaction inserts a child while another deletes its parent, each
// reads a key that the other writes, so the second to commit is aborted. Without an index on the
// referencing columns, the scan covers the whole child table and conflicts with every write to it.

import { assert } from '../../base/assert.ts';
import { compareBytes } from '../../base/bytes.ts';
import type { SqlContext } from '../context.ts';
import { type KeyRange, rangeAfter, type Steps, scanPage } from '../requests.ts';
import { requireTable } from '../storage/catalog.ts';
import { encodeKey, prefixRange } from '../storage/keys.ts';
import { indexDecoder, rowDecoder, rowKey } from '../storage/rows.ts';
import {
  type Column,
  type ForeignKey,
  findColumn,
  findUniqueKey,
  type Index,
  type Table,
} from '../storage/schema.ts';
import { rowHashKey } from '../values/compare.ts';
import type { Row, SqlValue } from '../values/value.ts';
import { keyId, type PendingWrites } from './pending-writes.ts';
import { constraintError } from './row-rules.ts';

/** What one row key held before the statement, and what it holds after it. */
export interface RowChange {
  readonly before: Row | undefined;
  readonly after: Row | undefined;
}

/** Changes by the `keyId` of the row key. */
type Changes = ReadonlyMap<string, RowChange>;

/** For more removed keys than this, scans read across the gaps between them to save round trips. */
const EXACT_SCANS_MAX = 16;
const PAGE_ENTRIES = 256;

/** @throws FERRIS_SQL_CONSTRAINT if the changes to `table` leave a row without its parent */
export function* checkForeignKeys(
  context: SqlContext,
  table: Table,
  changes: Changes,
  pending: PendingWrites,
): Steps<void> {
  for (const foreignKey of table.foreignKeys) {
    const added = valuesOnlyOn(changes, foreignKey.columns, 'after');
    if (added.size === 0) continue;
    const parent =
      foreignKey.parent === table.name ? table : yield* requireTable(context, foreignKey.parent);
    yield* checkParents(table, foreignKey, parent, [...added.values()], pending);
  }
  if (table.referencedBy.length === 0 || !mayRemoveKeys(table, changes)) return;
  for (const name of table.referencedBy) {
    const child = name === table.name ? table : yield* requireTable(context, name);
    for (const foreignKey of child.foreignKeys) {
      if (foreignKey.parent !== table.name) continue;
      const removed = valuesOnlyOn(changes, parentPositions(table, foreignKey), 'before');
      if (removed.size > 0)
        yield* checkChildren(child, foreignKey, removed, child === table ? changes : new Map());
    }
  }
}

/** Returns the positions in `parent` of the columns that `foreignKey` references. */
export function parentPositions(parent: Table, foreignKey: ForeignKey): number[] {
  return foreignKey.parentColumns.map((name) => findColumn(parent, name));
}

/**
 * Returns the values of `columns` that the changed rows have on one `side` of the statement but not
 * on the other, by their hash keys. Values that include a NULL reference nothing, and are omitted.
 */
function valuesOnlyOn(
  changes: Changes,
  columns: readonly number[],
  side: keyof RowChange,
): Map<string, Row> {
  const found = new Map<string, Row>();
  for (const { [side]: row } of changes.values()) {
    const values = row && pick(row, columns);
    if (values && !values.includes(null)) found.set(rowHashKey(values), values);
  }
  for (const { [side === 'before' ? 'after' : 'before']: row } of changes.values())
    if (row) found.delete(rowHashKey(pick(row, columns)));
  return found;
}

/** Most statements keep every unique key, and then the child tables need not be read at all. */
function mayRemoveKeys(table: Table, changes: Changes): boolean {
  return [table.primaryKey, ...table.indexes].some(({ unique, parts }) => {
    const columns = parts.map(({ column }) => column);
    return unique && valuesOnlyOn(changes, columns, 'before').size > 0;
  });
}

function* checkParents(
  child: Table,
  foreignKey: ForeignKey,
  parent: Table,
  references: Row[],
  pending: PendingWrites,
): Steps<void> {
  const positions = parentPositions(parent, foreignKey);
  const index = findUniqueKey(parent, positions);
  assert(index !== undefined, 'a referenced key cannot be dropped');
  const keys = references.map((values) => keyOf(index, positions, values));
  yield* pending.prefetch(index.source, keys);
  for (const key of keys)
    if ((yield* pending.get(index.source, key)) === undefined)
      throw violation(child, foreignKey, 'would refer to a missing row of');
}

/** `changes` are the statement's changes to `child`, which its scans do not see. */
function* checkChildren(
  child: Table,
  foreignKey: ForeignKey,
  removed: Map<string, Row>,
  changes: Changes,
): Steps<void> {
  const { columns } = foreignKey;
  const check = (row: Row | undefined): void => {
    if (row && removed.has(rowHashKey(pick(row, columns))))
      throw violation(child, foreignKey, 'still refers to a row of');
  };
  for (const { after } of changes.values()) check(after);

  const usable = [child.primaryKey, ...child.indexes].find((index) => startsWith(index, columns));
  const index = usable ?? child.primaryKey;
  const decode = index.id === 0 ? rowDecoder(child) : indexDecoder(child, index);
  const prefixes = usable
    ? [...removed.values()].map((values) => keyOf(usable, columns, values)).sort(compareBytes)
    : [index.prefix];
  yield* scanRanges(index, prefixes.map(prefixRange), (key, value) => {
    const row = decode(key, value);
    if (changes.size === 0 || !changes.has(keyId(rowKey(child, row)))) check(row);
  });
}

/** Visits every entry in the sorted `ranges`, and possibly some entries between them. */
function* scanRanges(
  index: Index,
  ranges: KeyRange[],
  visit: (key: Uint8Array, value: Uint8Array) => void,
): Steps<void> {
  const sharedEnd = ranges.length > EXACT_SCANS_MAX ? ranges.at(-1)?.end : undefined;
  let position = index.prefix;
  for (const { start, end } of ranges) {
    if (compareBytes(position, start) < 0) position = start;
    while (compareBytes(position, end) < 0) {
      const range = { start: position, end: sharedEnd ?? end };
      const page = yield* scanPage(index.source, range, PAGE_ENTRIES);
      for (const [key, value] of page) visit(key, value);
      const last = page[PAGE_ENTRIES - 1];
      position = last === undefined ? range.end : rangeAfter(range, last[0]).start;
    }
  }
}

/** Reports whether `index` is readable and its first columns are `columns`, in any order. */
function startsWith({ parts, state }: Index, columns: readonly number[]): boolean {
  const first = parts.slice(0, columns.length).map(({ column }) => column);
  return (
    state === 'readable' &&
    new Set(first).size === columns.length &&
    first.every((column) => columns.includes(column))
  );
}

/** Encodes the `values` of `columns` in the order that the columns have in `index`. */
function keyOf(index: Index, columns: readonly number[], values: Row): Uint8Array {
  const order = index.parts.slice(0, columns.length).map(({ column }) => columns.indexOf(column));
  return encodeKey(index, pick(values, order));
}

function pick(row: Row, columns: readonly number[]): Row {
  return columns.map((column) => row[column] as SqlValue);
}

function violation(child: Table, { columns, parent }: ForeignKey, problem: string): Error {
  const names = columns.map((column) => (child.columns[column] as Column).name).join(', ');
  return constraintError(
    `FOREIGN KEY constraint failed: ${child.name} (${names}) ${problem} ${parent}`,
  );
}
