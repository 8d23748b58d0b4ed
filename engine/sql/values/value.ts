// SQL values. Each of SQLite's five storage classes is a different JavaScript type, so `typeof`
// identifies the class and a value needs no wrapper:
//
//   NULL   null        INTEGER   bigint (64-bit, signed)     REAL   number (never NaN)
//   TEXT   string      BLOB      Uint8Array

/** A SQL value. An INTEGER is a `bigint`, and a REAL is a `number`. */
export type SqlValue = null | bigint | number | string | Uint8Array;

/** The values of one row, in column order. */
export type Row = SqlValue[];

/** The type of a column, or the target of a CAST. */
export type ColumnType = 'INTEGER' | 'REAL' | 'TEXT' | 'BLOB';

export const INTEGER_MIN = -(2n ** 63n);
export const INTEGER_MAX = 2n ** 63n - 1n;

/** Reports whether `integer` fits in 64 bits. */
export function fitsInteger(integer: bigint): boolean {
  return BigInt.asIntN(64, integer) === integer;
}

/** Returns the storage class of `value`. */
export function typeOf(value: SqlValue): ColumnType | 'NULL' {
  switch (typeof value) {
    case 'bigint':
      return 'INTEGER';
    case 'number':
      return 'REAL';
    case 'string':
      return 'TEXT';
    default:
      return value === null ? 'NULL' : 'BLOB';
  }
}
