// The order and equality of rows, for sorts, groups, windows and set operations.

import { type Collation, collationKey } from './collation.ts';
import { compareValues, hashKey, rowHashKey } from './compare.ts';
import type { Row } from './value.ts';

/** The collation of each column of a row. */
export type Collations = readonly (Collation | undefined)[];

/** One column by which rows are ordered. */
export interface ColumnOrder {
  /** The column's position in the rows. */
  readonly column: number;
  readonly collation: Collation | undefined;
  readonly descending: boolean;
  readonly nullsFirst: boolean;
}

/** Returns the ascending order of the first columns of a row. */
export function ascending(collations: Collations): ColumnOrder[] {
  return collations.map((collation, column) => ({
    column,
    collation,
    descending: false,
    nullsFirst: true,
  }));
}

export function compareRows(order: readonly ColumnOrder[], a: Row, b: Row): number {
  for (const { column, collation, descending, nullsFirst } of order) {
    const sign = compareValues(
      collationKey(a[column]!, collation),
      collationKey(b[column]!, collation),
    );
    if (sign === 0) continue;
    const reversed = a[column] === null || b[column] === null ? !nullsFirst : descending;
    return reversed ? -sign : sign;
  }
  return 0;
}

/** Returns a key that rows share if their first columns are equal under `collations`. */
export function collatedHashKey(row: Row, collations: Collations): string {
  if (collations.length === 1) return hashKey(collationKey(row[0]!, collations[0]));
  return rowHashKey(collations.map((collation, column) => collationKey(row[column]!, collation)));
}
