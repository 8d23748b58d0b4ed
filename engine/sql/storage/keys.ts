// The layout of the SQL layer's keys, and the key ranges that correspond to conditions on an index.
// Every key starts with the connection's prefix, followed by values as codec.ts encodes them:
//
//     key                                        value
//     (0, 'format')                              the format version
//     (0, 'tables')                              the last table ID assigned
//     (0, 'tables', table ID)                    empty; marks that ID (schema/unused-ids.ts)
//     (0, 'table', name)                         the descriptor of a table or view (descriptor.ts)
//     (0, 'index', name)                         the name of the index's table
//     (0, 'ids', table ID)                       the last generated ID that has been reserved
//     (0, 'build', table ID, index ID)           the key at which an index build continues
//     (0, 'setting', name)                       the value of a pragma such as user_version
//     (table ID, 'statistics')                   the result of ANALYZE (statistics/stored.ts)
//     (table ID, 0, primary key...)              the row's other columns
//     (table ID, index ID, columns..., primary key...)    empty
//     (table ID, index ID, columns...)           the primary key, if the index is unique
//
// Two rows with the same values in a unique index would have the same key, so a point read checks
// the constraint, and two concurrent inserts conflict. NULLs are never duplicates, so an entry that
// contains one has the non-unique form.

import { compareBytes, prefixEnd } from '../../base/bytes.ts';
import type { KeyRange } from '../requests.ts';
import type { SqlValue } from '../values/value.ts';
import { encodeValues, ValueWriter } from './codec.ts';
import { TYPE_RANKS, writePart } from './key-parts.ts';
import type { Index, KeyPart } from './schema.ts';

/** One end of a range of values. */
export interface Bound {
  readonly value: SqlValue;
  readonly inclusive: boolean;
}

export type SchemaKeyKind = 'format' | 'tables' | 'table' | 'index' | 'ids' | 'build' | 'setting';

const INTEGER_LIMIT = 2 ** 63;

const writer = new ValueWriter();

/** Returns a key of the catalog. Names must be folded. */
export function schemaKey(
  prefix: Uint8Array,
  kind: SchemaKeyKind,
  ...path: (string | number)[]
): Uint8Array {
  const items = path.map((item) => (typeof item === 'number' ? BigInt(item) : item));
  return encodeValues([0n, kind, ...items], prefix);
}

/** Returns the prefix of a table's keys, or with `indexId`, of one of its indexes. */
export function dataPrefix(prefix: Uint8Array, tableId: number, indexId?: number): Uint8Array {
  const ids = indexId === undefined ? [tableId] : [tableId, indexId];
  return encodeValues(ids.map(BigInt), prefix);
}

/** Returns the key of a table's statistics, which precedes its rows. */
export function statisticsKey(prefix: Uint8Array, tableId: number): Uint8Array {
  return encodeValues([BigInt(tableId), 'statistics'], prefix);
}

/** Returns the range of the keys that start with `prefix`. */
export function prefixRange(prefix: Uint8Array): KeyRange {
  return { start: prefix, end: prefixEnd(prefix) as Uint8Array };
}

/**
 * Encodes values for the first columns of an index. Each must be NULL or have its part's type.
 * With a non-NULL value for every column of a unique index or primary key, the result is a complete
 * key for a point read. Otherwise, it is the prefix of the matching keys.
 */
export function encodeKey(index: Index, values: readonly SqlValue[]): Uint8Array {
  writer.raw(index.prefix);
  for (let i = 0; i < values.length; i++)
    writePart(writer, index.parts[i] as KeyPart, values[i] as SqlValue);
  return writer.finish();
}

/**
 * Like `encodeKey`, for values of any type: 2.0 matches the INTEGER 2. Returns undefined if no
 * stored value can be equal, as for 2.5. NULL matches NULL, and no affinity is applied.
 */
export function matchingKey(index: Index, values: readonly SqlValue[]): Uint8Array | undefined {
  const stored: SqlValue[] = [];
  for (let i = 0; i < values.length; i++) {
    const value = values[i] as SqlValue;
    const nearest = value === null ? null : nearestOfType(value, (index.parts[i] as KeyPart).type);
    if (typeof nearest === 'string' || (nearest !== null && nearest.order !== 0)) return undefined;
    stored.push(nearest === null ? null : nearest.value);
  }
  return encodeKey(index, stored);
}

/**
 * Returns the keys of an index whose first columns match `equal`, as in `matchingKey`, and whose
 * next column is within the bounds, or undefined if there can be none. The bounds are on values,
 * whatever the column's direction, and may have any type. Any bound excludes NULLs, and a bound of
 * NULL excludes everything.
 */
export function keyRange(
  index: Index,
  equal: readonly SqlValue[] = [],
  lower?: Bound,
  upper?: Bound,
): KeyRange | undefined {
  const prefix = matchingKey(index, equal);
  if (prefix === undefined) return undefined;
  const whole = prefixRange(prefix);
  if (lower === undefined && upper === undefined) return whole;

  const part = index.parts[equal.length] as KeyPart;
  const { type, descending } = part;
  const low = lower === undefined ? 'all' : boundOfType(lower, type, 1);
  const high = upper === undefined ? 'all' : boundOfType(upper, type, -1);
  if (low === 'none' || high === 'none') return undefined;
  const bounds = [
    low === 'all' ? { value: null, inclusive: false } : low,
    high === 'all' ? undefined : high,
  ];
  const [first, last] = descending ? bounds.reverse() : bounds;
  const keysOf = ({ value }: Bound): KeyRange => {
    writer.raw(prefix);
    writePart(writer, part, value);
    return prefixRange(writer.finish());
  };
  const start = first ? keysOf(first)[first.inclusive ? 'start' : 'end'] : whole.start;
  const end = last ? keysOf(last)[last.inclusive ? 'end' : 'start'] : whole.end;
  return compareBytes(start, end) < 0 ? { start, end } : undefined;
}

/** Converts a lower (`side` 1) or upper (-1) bound to an equivalent one of the column's type. */
function boundOfType(bound: Bound, type: KeyPart['type'], side: 1 | -1): Bound | 'all' | 'none' {
  if (bound.value === null) return 'none';
  const nearest = nearestOfType(bound.value, type);
  if (nearest === 'below all') return side === 1 ? 'all' : 'none';
  if (nearest === 'above all') return side === 1 ? 'none' : 'all';
  const { value, order } = nearest;
  return { value, inclusive: order === 0 ? bound.inclusive : order === side };
}

/** Finds an adjacent value of `type`. `order` is 1 if that is greater, and -1 if it is less. */
function nearestOfType(
  value: NonNullable<SqlValue>,
  type: KeyPart['type'],
): { value: SqlValue; order: number } | 'below all' | 'above all' {
  if (type === 'ANY') return { value, order: 0 };
  const isNumeric = typeof value === 'bigint' || typeof value === 'number';
  const rank = TYPE_RANKS[isNumeric ? 'REAL' : typeof value === 'string' ? 'TEXT' : 'BLOB'];
  if (rank !== TYPE_RANKS[type]) return rank < TYPE_RANKS[type] ? 'below all' : 'above all';
  if (type === 'INTEGER' && typeof value === 'number') {
    if (value >= INTEGER_LIMIT) return 'above all';
    if (value < -INTEGER_LIMIT) return 'below all';
    return { value: BigInt(Math.floor(value)), order: Number.isInteger(value) ? 0 : -1 };
  }
  if (type === 'REAL' && typeof value === 'bigint') {
    const real = Number(value);
    return { value: real, order: Math.sign(Number(BigInt(real) - value)) };
  }
  return { value, order: 0 };
}
