// Formats values as text.

import { formatExponent, fromDecimal, roundToDigits, roundToPlaces } from './decimal.ts';
import type { SqlValue } from './value.ts';

/**
 * Formats a REAL as SQLite 3.53 does. The result always has a decimal point (1.0, 1.0e+20), and
 * converting it back gives the same number.
 */
export function formatReal(real: number): string {
  if (real < 0) return `-${formatReal(-real)}`;
  if (real === Infinity) return 'Inf';
  if (real === 0) return '0.0';
  const { digits, power } = roundToDigits(real, 17);
  if (power < -4 || power > 16)
    return `${digits[0]}.${digits.slice(1) || '0'}${formatExponent(power)}`;
  if (power < 0) return `0.${'0'.repeat(-power - 1)}${digits}`;
  return `${digits.slice(0, power + 1).padEnd(power + 1, '0')}.${digits.slice(power + 1) || '0'}`;
}

/** Rounds half away from zero, to `places` decimal places. */
export function roundReal(real: number, places: number): number {
  if (real < 0) return -roundReal(-real, places);
  if (real > 2 ** 52) return real;
  if (places === 0) return Math.trunc(real + 0.5);
  return fromDecimal(roundToPlaces(real, places, 20));
}

/** Returns a SQL literal that evaluates to exactly `value`. */
export function formatLiteral(value: SqlValue): string {
  switch (typeof value) {
    case 'bigint':
      return `${value}`;
    case 'number':
      return Number.isFinite(value) ? formatReal(value) : `${value < 0 ? '-' : ''}9.0e+999`;
    case 'string':
      return `'${value.replaceAll("'", "''")}'`;
    default:
      return value === null ? 'NULL' : `X'${formatHex(value)}'`;
  }
}

/** Returns two uppercase hexadecimal digits for each byte. */
export function formatHex(bytes: Uint8Array): string {
  return bytes.toHex().toUpperCase();
}
