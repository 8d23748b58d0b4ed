// Formats values as text.

import type { SqlValue } from './value.ts';

/** Formats a REAL as SQLite does. The result always has a decimal point: 1.0, 1.0e+20. */
export function formatReal(real: number): string {
  if (!Number.isFinite(real)) return real > 0 ? 'Inf' : '-Inf';
  return Number.isInteger(real) ? real.toFixed(1) : `${real}`;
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
  let digits = '';
  for (const byte of bytes) digits += byte.toString(16).padStart(2, '0');
  return digits.toUpperCase();
}
