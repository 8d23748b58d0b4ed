// Type affinity: the implicit conversions that SQLite applies when it stores or compares a value.
// They are the reason that `id = '7'` finds the row whose INTEGER column `id` is 7.
// See https://sqlite.org/datatype3.html#type_affinity.

import { exactInteger, parseNumber, toText } from './convert.ts';
import type { ColumnType, SqlValue } from './value.ts';

/** The type that an expression prefers. Only columns, casts and subqueries of them have one. */
export type Affinity = ColumnType | 'NUMERIC';

/** The conversion that a comparison applies to both of its operands, if any. */
export type ComparisonAffinity = 'NUMERIC' | 'TEXT' | undefined;

/** Returns the conversion for a comparison between operands with the given affinities. */
export function comparisonAffinity(
  left: Affinity | undefined,
  right: Affinity | undefined,
): ComparisonAffinity {
  if (isNumeric(left) || isNumeric(right)) return 'NUMERIC';
  if (left !== undefined && right !== undefined) return undefined;
  return (left ?? right) === 'TEXT' ? 'TEXT' : undefined;
}

function isNumeric(affinity: Affinity | undefined): boolean {
  return affinity === 'INTEGER' || affinity === 'REAL' || affinity === 'NUMERIC';
}

/**
 * Converts `value` to the preferred type if possible, and otherwise returns it unchanged. A STRICT
 * table applies the column's type, and rejects the result if it is neither NULL nor of that type.
 */
export function applyAffinity(value: SqlValue, affinity: Affinity | undefined): SqlValue {
  if (affinity === undefined || affinity === 'BLOB' || typeof value === 'object') return value;
  if (affinity === 'TEXT') return toText(value);
  const number = typeof value === 'string' ? parseNumber(value) : value;
  if (number === undefined) return value;
  if (affinity === 'REAL') return Number(number);
  return typeof number === 'number' ? (exactInteger(number) ?? number) : number;
}
