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
import { SQL_KEY_BYTES_MAX } from '../limits.ts';
import { type KeyRange, rangeAfter, type Steps, scanPage } from '../requests.ts';
import { requireTable } from '../storage/catalog.ts';
import { encodeKey, prefixRange } from '../storage/keys.ts';
import { indexDecoder, rowDecoder } from '../storage/rows.ts';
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
import type { PendingWrites } from './pending-writes.ts';
import { constraintError } from './row-rules.ts';

/** An insert (no `before`), a delete (no `after`) or an update. */
export interface RowChange {
  readonly before: Row | undefined;
  readonly after: Row | undefined;
}

/** Values of a foreign key or of the key that it references, by their hash keys. */
type Values = Map<string, Row>;

/** For more removed keys than this, scans read across the gaps between them to save round trips. */
const EXACT_SCANS_MAX = 16;
const PAGE_ENTRIES = 256;

/** @throws FERRIS_SQL_CONSTRAINT if `changes`, in this order, leave a row without its parent */
export function* checkForeignKeys(
  context: SqlContext,
  table: Table,
  changes: readonly RowChange[],
  pending: PendingWrites,
): Steps<void> {
  for (const foreignKey of table.foreignKeys) {
    const added = netValues(changes, foreignKey.columns, 1);
    if (added.size === 0) continue;
    const parent =
      foreignKey.parent === table.name ? table : yield* requireTable(context, foreignKey.parent);
    yield* checkParents(table, foreignKey, parent, [...added.values()], pending);
  }
  if (table.referencedBy.length === 0 || !mayRemoveKeys(table, changes)) return;
  for (const name of table.referencedBy) {
    const child = name === table.name ? table : yield* requireTable(context, name);
    for (const foreignKey of child.foreignKeys)
      if (foreignKey.parent === table.name) yield* checkChildren(table, child, foreignKey, changes);
  }
}

/** Returns the positions in `parent` of the columns that `foreignKey` references. */
export function parentPositions(parent: Table, foreignKey: ForeignKey): number[] {
  return foreignKey.parentColumns.map((name) => findColumn(parent, name));
}

/** Returns the values of `columns` that more (`sign` 1) or fewer (-1) rows have after `changes`. */
function netValues(
  changes: readonly RowChange[],
  columns: readonly number[],
  sign: 1 | -1,
): Values {
  const counts = new Counts(columns);
  for (const change of changes) counts.apply(change);
  const found: Values = new Map();
  for (const [id, { values, net }] of counts.byId) if (net * sign > 0) found.set(id, values);
  return found;
}

/** Counts how many rows have gained each value of some columns, minus those that have lost it. */
class Counts {
  readonly byId = new Map<string, { values: Row; net: number }>();
  readonly #columns: readonly number[];

  constructor(columns: readonly number[]) {
    this.#columns = columns;
  }

  apply({ before, after }: RowChange): void {
    if (before) this.#add(before, -1);
    if (after) this.#add(after, 1);
  }

  net(id: string): number {
    return this.byId.get(id)?.net ?? 0;
  }

  #add(row: Row, count: number): void {
    const values = pick(row, this.#columns);
    if (values.includes(null)) return; // a value with a NULL references nothing
    const id = rowHashKey(values);
    this.byId.set(id, { values, net: this.net(id) + count });
  }
}

/** Most statements keep every unique key, and then the child tables need not be read at all. */
function mayRemoveKeys(table: Table, changes: readonly RowChange[]): boolean {
  return [table.primaryKey, ...table.indexes].some(({ unique, parts }) => {
    const columns = parts.map(({ column }) => column);
    return unique && changes.some((change) => removedBy(change, columns) !== undefined);
  });
}

/** Returns the values of `columns` that a change takes from its row, if any. */
function removedBy({ before, after }: RowChange, columns: readonly number[]): Row | undefined {
  const values = before && pick(before, columns);
  if (values === undefined || values.includes(null)) return undefined;
  return after && rowHashKey(pick(after, columns)) === rowHashKey(values) ? undefined : values;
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
  const isStorable = keys.every((key) => key.length <= SQL_KEY_BYTES_MAX);
  if (isStorable) yield* pending.prefetch(index.source, keys);
  for (const key of keys)
    if (!isStorable || (yield* pending.get(index.source, key)) === undefined)
      throw violation(child, foreignKey, 'would refer to a missing row of');
}

/**
 * A removed key must have no children at the end of the statement, and under RESTRICT, also at the
 * moment of its removal. A scan sees the children from before the statement, so if a table
 * references itself, those that the statement has removed by that time are allowed.
 */
function* checkChildren(
  parent: Table,
  child: Table,
  foreignKey: ForeignKey,
  changes: readonly RowChange[],
): Steps<void> {
  const positions = parentPositions(parent, foreignKey);
  const references = new Counts(foreignKey.columns);
  const allowed = new Map<string, { values: Row; children: number }>();
  const requireNoChildren = (values: Row): void => {
    const id = rowHashKey(values);
    const children = Math.min(-references.net(id), allowed.get(id)?.children ?? Infinity);
    if (children < 0) throw violation(child, foreignKey, 'still refers to a row of');
    allowed.set(id, { values, children });
  };
  for (const change of changes) {
    if (child === parent) references.apply(change);
    if ((change.after ? foreignKey.onUpdate : foreignKey.onDelete) !== 'RESTRICT') continue;
    const values = removedBy(change, positions);
    if (values !== undefined) requireNoChildren(values);
  }
  for (const values of netValues(changes, positions, -1).values()) requireNoChildren(values);
  if (allowed.size === 0) return;

  const { columns } = foreignKey;
  const usable = [child.primaryKey, ...child.indexes].find((index) => startsWith(index, columns));
  const index = usable ?? child.primaryKey;
  const decode = index.id === 0 ? rowDecoder(child, columns) : indexDecoder(child, index);
  const prefixes = usable
    ? [...allowed.values()].map(({ values }) => keyOf(usable, columns, values)).sort(compareBytes)
    : [index.prefix];
  yield* scanRanges(index, prefixes.map(prefixRange), (key, value) => {
    const removed = allowed.get(rowHashKey(pick(decode(key, value), columns)));
    if (removed !== undefined && --removed.children < 0)
      throw violation(child, foreignKey, 'still refers to a row of');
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
