// Conversions between the JavaScript values of an application and SQL values.
//
//     parameter                  SQL value      result
//     7, 7n, true                INTEGER        7 (a bigint beyond 2^53)
//     7.5, 1e300, Infinity       REAL           7.5
//     undefined, NaN, a Date     rejected, because any conversion would hide a mistake

import { copyOf, isBytes } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { describeType } from '../../base/options.ts';
import { checkParameterCount } from '../drivers/common.ts';
import type { Statement } from '../syntax/ast.ts';
import { fitsInteger, type Row, type SqlValue } from '../values/value.ts';
import type { ResultRow, ResultValue } from './types.ts';

/**
 * Returns one SQL value for each parameter of `statement`.
 * @param given an array or an object of values, or undefined if there are none
 * @throws FERRIS_INVALID_ARGUMENT
 */
export function bindParameters({ parameters }: Statement, given: unknown = []): SqlValue[] {
  if (Array.isArray(given)) {
    checkParameterCount(parameters.length, given.length);
    // `$2` is the second value, as in PostgreSQL. SQLite would count the names in order of appearance.
    const isNumbered = parameters.every((name) => name !== undefined && Number(name) - 1 in given);
    return parameters.map((name, i) => {
      const position = isNumbered ? Number(name) : i + 1;
      return toSqlValue(given[position - 1], position);
    });
  }
  if (typeof given !== 'object' || given === null || isBytes(given))
    throw invalid(`parameters must be an array or an object, not ${describeType(given)}`);
  return parameters.map((name, i) => {
    if (name === undefined)
      throw invalid(`parameter ${i + 1} has no name; pass an array of values`);
    if (!Object.hasOwn(given, name))
      throw invalid(`parameter :${name} has no value; add a property named "${name}"`);
    return toSqlValue((given as Record<string, unknown>)[name], `:${name}`);
  });
}

function toSqlValue(value: unknown, parameter: number | string): SqlValue {
  switch (typeof value) {
    case 'number':
      if ((value | 0) === value) return BigInt(value | 0); // V8 converts 32 bits inline
      if (Number.isSafeInteger(value)) return BigInt(value);
      if (!Number.isNaN(value)) return value;
      throw invalid(`parameter ${parameter} is NaN, which is not a SQL value; pass null for NULL`);
    case 'string':
      if (value.isWellFormed()) return value;
      throw invalid(
        `parameter ${parameter} contains a lone surrogate (half a character); call toWellFormed() on the string`,
      );
    case 'bigint':
      if (fitsInteger(value)) return value;
      throw invalid(`parameter ${parameter} does not fit in a 64-bit INTEGER; store it as TEXT`);
    case 'boolean':
      return value ? 1n : 0n;
    default:
      if (value === null) return null;
      // The statement may run, or be retried, after the caller has reused its buffer.
      if (isBytes(value)) return copyOf(value);
      throw invalid(`parameter ${parameter} cannot be ${describeType(value)}; ${remedyFor(value)}`);
  }
}

function remedyFor(value: unknown): string {
  if (value === undefined) return 'pass null for NULL';
  if (value instanceof Date) return 'pass date.toISOString() or date.getTime()';
  if (Array.isArray(value)) return 'use one parameter for each element, as in IN (?, ?)';
  return 'pass null, a boolean, a number, a bigint, a string or a Uint8Array';
}

/** Converts an INTEGER to a number if that is exact. */
export function toResultInteger(integer: bigint): number | bigint {
  const number = Number(integer);
  return Number.isSafeInteger(number) ? number : integer;
}

function toResultValue(value: SqlValue): ResultValue {
  if (typeof value === 'bigint') return toResultInteger(value);
  // A BLOB may be a view of a page, or a literal that belongs to a cached statement.
  return typeof value === 'object' && value !== null ? copyOf(value) : value;
}

/** Converts a row to an array of result values. */
export function toResultArray(row: Row): ResultValue[] {
  return row.map(toResultValue);
}

/** Converts a row to a plain object with one own property for each column. */
export function toResultObject(row: Row, columns: readonly string[]): ResultRow {
  const object: ResultRow = {};
  for (let i = 0; i < columns.length; i++) {
    const name = columns[i] as string;
    const value = toResultValue(row[i] as SqlValue);
    // Assigning to `__proto__` would replace the prototype instead of creating a property.
    if (name !== '__proto__') object[name] = value;
    else Object.defineProperty(object, name, { ...OWN_PROPERTY, value });
  }
  return object;
}

const OWN_PROPERTY: PropertyDescriptor = { writable: true, enumerable: true, configurable: true };

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
