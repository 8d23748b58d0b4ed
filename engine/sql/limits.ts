// The limits on a statement's size and memory. A statement that exceeds one fails with
// FERRIS_TOO_LARGE and writes nothing.

import { FerrisError } from '../base/errors.ts';
import { type Position, SqlError } from './errors.ts';

/** Limits on one SQL statement. */
export interface SqlLimits {
  /** The approximate memory for parsing, planning, sorts, groups and joins, in bytes. Default 256 MiB. */
  readonly memoryBytesMax: number;
  /**
   * The total size of the keys and values that a statement writes, including index entries, plus
   * 16 bytes for each. Default 8 MiB, half of what one commit on a cluster can hold.
   */
  readonly writeBytesMax: number;
  /** The number of rows in one transaction of an online index build. Default 1,000. */
  readonly backfillRowsMax: number;
}

export const DEFAULT_LIMITS: SqlLimits = {
  memoryBytesMax: 256 << 20,
  writeBytesMax: 8 << 20,
  backfillRowsMax: 1000,
};

/** The size of an encoded primary key or index key. Keys are copied into every conflict check. */
export const SQL_KEY_BYTES_MAX = 10_000;
/** The number of columns in a table, as in SQLite. */
export const COLUMNS_MAX = 2000;
/** The number of tables in a join. The planner represents a set of them as a bit mask. */
export const JOIN_TABLES_MAX = 30;

/** A syntax tree or a plan counts only beyond this size, so that a low limit admits short statements. */
export const PLAN_BYTES_FREE = 1 << 20;

/** Returns the error for exceeding `memoryBytesMax`. `purpose` is what needed the memory. */
export function memoryError(
  purpose: string,
  bytesMax: number,
  remedy: string,
  at?: Position,
): SqlError {
  const problem = `${purpose} exceeds the statement's memory limit of ${bytesMax} bytes`;
  return new SqlError(
    'FERRIS_TOO_LARGE',
    `${problem}; ${remedy}, or raise limits.memoryBytesMax`,
    at,
  );
}

/** Returns the error for a row or a definition that exceeds the transaction's `valueBytesMax`. */
export function storedValueError(
  { kind, table }: { readonly kind: string; readonly table: string },
  sizeBytes: number,
  bytesMax: number,
): FerrisError {
  const subject = `${kind === 'schema' ? 'the definition' : 'a row'}${table && ` of ${table}`}`;
  const message = `${subject} has ${sizeBytes} bytes, and the limit is ${bytesMax}; shorten it, or raise transaction.valueBytesMax`;
  return new FerrisError('FERRIS_TOO_LARGE', message);
}

/** Fills in the defaults. @throws FERRIS_INVALID_ARGUMENT for an unknown or invalid limit */
export function resolveLimits(given: Partial<SqlLimits> = {}): SqlLimits {
  const limits = { ...DEFAULT_LIMITS };
  for (const [name, value] of Object.entries(given)) {
    if (!Object.hasOwn(DEFAULT_LIMITS, name)) {
      const known = Object.keys(DEFAULT_LIMITS).join(', ');
      throw new FerrisError('FERRIS_INVALID_ARGUMENT', `unknown SQL limit ${name}; use ${known}`);
    }
    if (value === undefined) continue;
    if (!Number.isSafeInteger(value) || value < 1) {
      const message = `limits.${name} must be a positive integer, not ${String(value)}`;
      throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
    }
    limits[name as keyof SqlLimits] = value;
  }
  return limits;
}
