// The order of SQL values, which comparisons, ORDER BY and indexes share:
//
//   NULL  <  INTEGER and REAL, by value  <  TEXT, by UTF-8 bytes  <  BLOB, by bytes

import { compareBytes } from '../../base/bytes.ts';
import type { SqlValue } from './value.ts';

/** Returns a negative number if `a` sorts first, a positive number if `b` does, and otherwise 0. */
export function compareValues(a: SqlValue, b: SqlValue): number {
  if (typeof a === 'bigint' && typeof b === 'bigint') return a < b ? -1 : a > b ? 1 : 0;
  const difference = rankOf(a) - rankOf(b);
  if (difference !== 0 || a === null || b === null) return difference;
  if (typeof a === 'string') return compareText(a, b as string);
  if (typeof a === 'object') return compareBytes(a, b as Uint8Array);
  // JavaScript compares a bigint with a number exactly, without rounding either.
  return a < (b as number) ? -1 : a > (b as number) ? 1 : 0;
}

function rankOf(value: SqlValue): number {
  if (typeof value === 'bigint' || typeof value === 'number') return 1;
  if (typeof value === 'string') return 2;
  return value === null ? 0 : 3;
}

// JavaScript's `<` compares UTF-16 code units. That order differs from UTF-8 order only in that it
// puts surrogates, which encode the highest code points, before U+E000 to U+FFFF.
function compareText(a: string, b: string): number {
  if (a === b) return 0;
  const length = Math.min(a.length, b.length);
  for (let index = 0; index < length; index++) {
    const unitA = a.charCodeAt(index);
    const unitB = b.charCodeAt(index);
    if (unitA !== unitB) return liftSurrogate(unitA) - liftSurrogate(unitB);
  }
  return a.length - b.length;
}

function liftSurrogate(unit: number): number {
  return unit >= 0xd800 && unit <= 0xdfff ? unit + 0x10000 : unit;
}

/**
 * Returns a key for a `Map` or `Set`. Two values have the same key exactly when `compareValues`
 * finds them equal, so 1 and 1.0 share a key, and 1 and '1' do not.
 */
export function hashKey(value: SqlValue): string {
  switch (typeof value) {
    case 'bigint':
      return `${value}`;
    case 'number':
      return Number.isInteger(value) ? `${BigInt(value)}` : `${value}`;
    case 'string':
      // The length keeps a comma in the text from being mistaken for a separator in `rowHashKey`.
      return `t${value.length}:${value}`;
    default:
      return value === null ? 'null' : `b${value.toHex()}`;
  }
}

/** Like `hashKey`, for a list of values. NULLs are equal, as in GROUP BY and DISTINCT. */
export function rowHashKey(values: readonly SqlValue[]): string {
  return values.length === 1 ? hashKey(values[0]!) : values.map(hashKey).join(',');
}
