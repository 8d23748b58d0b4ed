// Follows a foreign key in both directions: from a child's values to its parent, which is a point
// read of a unique key, and from a parent's key to its children, which is a scan.
//
// Values are compared with the affinity and the collation of the parent's column. Without an index
// that compares the referencing columns in the same way, the scan covers the whole child table.

import { compareBytes } from '../../base/bytes.ts';
import { invalid, type SqlError } from '../errors.ts';
import { SQL_KEY_BYTES_MAX } from '../limits.ts';
import { type KeyRange, rangeAfter, type Steps, scanPage } from '../requests.ts';
import { matchingKey, prefixRange } from '../storage/keys.ts';
import { rowDecoder, rowKeyOfEntry } from '../storage/rows.ts';
import {
  type Column,
  type ForeignKey,
  type Index,
  referencedKey,
  type Table,
} from '../storage/schema.ts';
import { type Affinity, applyAffinity } from '../values/affinity.ts';
import { collationKey } from '../values/collation.ts';
import { rowHashKey } from '../values/compare.ts';
import type { Row, SqlValue } from '../values/value.ts';
import type { PendingWrites } from './pending-writes.ts';
import { constraintError } from './row-rules.ts';

/** The referencing side of a foreign key. */
export interface ChildKey {
  readonly child: Table;
  readonly foreignKey: ForeignKey;
  /** The referenced columns, in the order of `foreignKey.columns`. Empty without a parent table. */
  readonly referenced: readonly Column[];
}

/** A foreign key together with the unique key that it references. */
export interface Reference extends ChildKey {
  readonly parent: Table;
  readonly index: Index;
  /** The positions of the referenced columns, in the order of `foreignKey.columns`. */
  readonly positions: readonly number[];
}

/** For more values than this, scans read across the gaps between them to save round trips. */
const EXACT_SCANS_MAX = 16;
const PAGE_ENTRIES = 256;

/** @throws FERRIS_SQL_INVALID if `parent` has no such unique key */
export function resolveReference(child: Table, foreignKey: ForeignKey, parent: Table): Reference {
  const key = referencedKey(parent, foreignKey);
  if (key === undefined)
    throw invalid(
      `foreign key mismatch - "${child.name}" referencing "${parent.name}"; ` +
        `a foreign key must reference a primary or unique key of ${parent.name}`,
    );
  const { index, positions } = key;
  const referenced = positions.map((position) => parent.columns[position] as Column);
  return { child, foreignKey, referenced, parent, index, positions };
}

/** Returns the values of `columns`, or undefined if one is NULL, which references nothing. */
export function keyValues(row: Row, columns: readonly number[]): Row | undefined {
  const values = columns.map((column) => row[column] as SqlValue);
  return values.includes(null) ? undefined : values;
}

/** Returns a string that is the same for a parent's key and for the values that refer to it. */
export function matchId(key: ChildKey, values: Row): string {
  return rowHashKey(comparedValues(key, values));
}

function comparedValues({ referenced }: ChildKey, values: Row): Row {
  return values.map((value, i) =>
    collationKey(applyAffinity(value, referenced[i]?.type), referenced[i]?.collation),
  );
}

/** Returns those of `references` that no parent row has as its key. It takes one round trip. */
export function* withoutParents(
  reference: Reference,
  references: readonly Row[],
  pending: PendingWrites,
): Steps<Row[]> {
  const { index, positions } = reference;
  const keys = references.map((values) =>
    keyOf(index, positions, comparedValues(reference, values)),
  );
  const storable = keys.filter((key) => key !== undefined);
  yield* pending.prefetch(index.source, storable);
  const missing: Row[] = [];
  for (const [i, key] of keys.entries())
    if (key === undefined || (yield* pending.get(index.source, key)) === undefined)
      missing.push(references[i] as Row);
  return missing;
}

/**
 * Visits the stored rows that refer to one of the `wanted` keys, which are listed by `matchId`.
 * If `wanted` is undefined, it visits every row that refers to any key.
 */
export function* scanChildren(
  key: ChildKey,
  wanted: ReadonlyMap<string, Row> | undefined,
  visit: (id: string, rowKey: Uint8Array) => void,
): Steps<void> {
  if (wanted?.size === 0) return;
  const { child } = key;
  const { columns } = key.foreignKey;
  const index = childIndex(key);
  if (index === undefined || wanted === undefined) {
    const decode = rowDecoder(child, columns);
    const { primaryKey } = child;
    return yield* scanRanges(primaryKey, [prefixRange(primaryKey.prefix)], (_, rowKey, value) => {
      const values = keyValues(decode(rowKey, value), columns);
      const id = values && matchId(key, values);
      if (id !== undefined && (wanted === undefined || wanted.has(id))) visit(id, rowKey);
    });
  }
  const ranges: (KeyRange & { id: string })[] = [];
  for (const [id, values] of wanted) {
    const prefix = keyOf(index, columns, comparedValues(key, values));
    if (prefix !== undefined) ranges.push({ id, ...prefixRange(prefix) });
  }
  ranges.sort((a, b) => compareBytes(a.start, b.start));
  yield* scanRanges(index, ranges, ({ id }, entryKey, value) => {
    visit(id, index.id === 0 ? entryKey : rowKeyOfEntry(child, index, entryKey, value));
  });
}

/** Returns an index in which the children of one parent are adjacent, if there is one. */
export function childIndex({ child, foreignKey, referenced }: ChildKey): Index | undefined {
  const { columns } = foreignKey;
  const serves = ({ parts }: Index, column: number, parent?: Column): boolean => {
    const part = parts.slice(0, columns.length).find((each) => each.column === column);
    const { type } = child.columns[column] as Column;
    return (
      part !== undefined && part.collation === parent?.collation && !converts(parent?.type, type)
    );
  };
  if (new Set(columns).size < columns.length) return undefined;
  return [child.primaryKey, ...child.indexes].find(
    (index) =>
      index.state === 'readable' &&
      index.whereSql === undefined &&
      columns.every((column, i) => serves(index, column, referenced[i])),
  );
}

/**
 * Reports whether the parent's affinity can change a value of the child's column. For example, '7'
 * and '07' refer to the same integer, and are far apart in an index of text.
 */
function converts(parent: Affinity | undefined, child: Affinity): boolean {
  if (parent === 'INTEGER' || parent === 'NUMERIC') return child === 'TEXT' || child === 'BLOB';
  return parent !== child && parent !== 'BLOB';
}

/** Returns the error for a row without a parent. `side` is the table whose change caused it. */
export function violation({ child, foreignKey }: ChildKey, side: 'child' | 'parent'): SqlError {
  const names = foreignKey.columns.map((column) => child.columns[column]?.name).join(', ');
  const problem = side === 'child' ? 'would refer to a missing row of' : 'still refers to a row of';
  return constraintError(
    `FOREIGN KEY constraint failed: ${child.name} (${names}) ${problem} ${foreignKey.parent}`,
  );
}

/** Visits every entry in `ranges`, which are sorted and do not overlap. */
function* scanRanges<Range extends KeyRange>(
  index: Index,
  ranges: readonly Range[],
  visit: (range: Range, key: Uint8Array, value: Uint8Array) => void,
): Steps<void> {
  const sharedEnd = ranges.length > EXACT_SCANS_MAX ? ranges.at(-1)?.end : undefined;
  let position = index.prefix;
  let current = 0;
  for (const { start, end } of ranges) {
    if (compareBytes(position, start) < 0) position = start;
    while (compareBytes(position, end) < 0) {
      const scanned = { start: position, end: sharedEnd ?? end };
      const page = yield* scanPage(index.source, scanned, PAGE_ENTRIES);
      for (const [key, value] of page) {
        while (compareBytes(key, (ranges[current] as Range).end) >= 0) current++;
        const range = ranges[current] as Range;
        if (compareBytes(key, range.start) >= 0) visit(range, key, value);
      }
      const last = page[PAGE_ENTRIES - 1];
      position = last === undefined ? scanned.end : rangeAfter(scanned, last[0]).start;
    }
  }
}

/** Encodes the `values` of `columns` for `index`. Returns undefined if no key can have them. */
function keyOf(index: Index, columns: readonly number[], values: Row): Uint8Array | undefined {
  const parts = index.parts.slice(0, columns.length);
  const ordered = parts.map(({ column }) => values[columns.indexOf(column)] as SqlValue);
  const key = matchingKey(index, ordered);
  return key !== undefined && key.length <= SQL_KEY_BYTES_MAX ? key : undefined;
}
