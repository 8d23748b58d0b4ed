// Conversions between storage classes, with SQLite's rules. Text that is used as a number
// contributes its longest numeric prefix, so '12 apples' is 12 and 'apples' is 0.

import { text as decodeLossy, utf8 } from '../../base/bytes.ts';
import { unsupported } from '../errors.ts';
import { formatReal } from './format.ts';
import { type ColumnType, fitsInteger, INTEGER_MAX, INTEGER_MIN, type SqlValue } from './value.ts';

/** Any value except NULL. */
export type Present = Exclude<SqlValue, null>;

const NUMBER_PREFIX = /^[ \t-\r]*([+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?)[ \t-\r]*/i;
const INTEGER_PREFIX = /^[ \t-\r]*([+-]?\d+)/;

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Reports whether a condition holds. NULL, which means unknown, does not. */
export function isTrue(value: SqlValue): boolean {
  if (typeof value === 'bigint') return value !== 0n;
  return value !== null && toReal(value) !== 0;
}

export function toText(value: Present): string {
  if (typeof value === 'string') return value;
  if (typeof value === 'bigint') return `${value}`;
  if (typeof value === 'number') return formatReal(value);
  try {
    return decoder.decode(value);
  } catch {
    // SQLite's TEXT can hold any bytes, but a JavaScript string cannot.
    throw unsupported('using a BLOB that is not valid UTF-8 as text', undefined, 'use hex()');
  }
}

export function toBlob(value: Present): Uint8Array {
  return typeof value === 'object' ? value : utf8(toText(value));
}

export function toReal(value: Present): number {
  if (typeof value === 'number' || typeof value === 'bigint') return Number(value);
  return Number(prefixOf(value, NUMBER_PREFIX));
}

/** Converts to an INTEGER, rounding toward zero and clamping to 64 bits. */
export function toInteger(value: Present): bigint {
  if (typeof value === 'bigint') return value;
  const number = typeof value === 'number' ? value : readNumber(prefixOf(value, INTEGER_PREFIX));
  if (number >= INTEGER_MAX) return INTEGER_MAX;
  if (number <= INTEGER_MIN) return INTEGER_MIN;
  return typeof number === 'bigint' ? number : BigInt(Math.trunc(number));
}

/** Converts an operand of arithmetic. Text becomes an INTEGER or a REAL, as it is written. */
export function toNumeric(value: Present): bigint | number {
  if (typeof value === 'bigint' || typeof value === 'number') return value;
  return readNumber(prefixOf(value, NUMBER_PREFIX));
}

function prefixOf(value: string | Uint8Array, pattern: RegExp): string {
  return pattern.exec(typeof value === 'string' ? value : decodeLossy(value))?.[1] ?? '0';
}

/** Returns the number that `text` spells, or `undefined` if it contains anything else. */
export function parseNumber(text: string): bigint | number | undefined {
  const match = NUMBER_PREFIX.exec(text);
  return match?.[0].length === text.length ? readNumber(match[1]!) : undefined;
}

/** Converts a well-formed decimal number. An integer that exceeds 64 bits becomes a REAL. */
export function readNumber(digits: string): bigint | number {
  const real = Number(digits);
  if (Math.abs(real) > 2 ** 63 || /[.e]/i.test(digits)) return real;
  const integer = BigInt(digits);
  return fitsInteger(integer) ? integer : real;
}

/** Returns the INTEGER that equals `real`, if there is one. */
export function exactInteger(real: number): bigint | undefined {
  return Number.isInteger(real) && Math.abs(real) < 2 ** 63 ? BigInt(real) : undefined;
}

/** Evaluates `CAST(value AS type)`. */
export function cast(value: SqlValue, type: ColumnType | 'NUMERIC'): SqlValue {
  if (value === null) return null;
  switch (type) {
    case 'INTEGER':
      return toInteger(value);
    case 'REAL':
      return toReal(value);
    case 'TEXT':
      return toText(value);
    case 'BLOB':
      return toBlob(value);
    case 'NUMERIC': {
      if (typeof value === 'number') return value;
      const number = toNumeric(value);
      // SQLite converts a REAL here only if it has at most 51 bits.
      const isSmall = typeof number === 'number' && number >= -(2 ** 51) && number < 2 ** 51;
      return isSmall ? (exactInteger(number) ?? number) : number;
    }
  }
}
