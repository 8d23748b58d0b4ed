// Formats values as text.

import { hex } from '../../base/bytes.ts';
import type { SqlValue } from './value.ts';

/**
 * Formats a REAL as SQLite 3.53 does. The result always has a decimal point (1.0, 1.0e+20), and
 * converting it back gives the same number.
 */
export function formatReal(real: number): string {
  if (real < 0) return `-${formatReal(-real)}`;
  if (real === Infinity) return 'Inf';
  if (real === 0) return '0.0';
  const [mantissa, power] = significantDigits(real);
  const digits = mantissa.replace(/0+$/, '');
  if (power < -4 || power > 16) {
    const exponent = `${power < 0 ? '-' : '+'}${`${Math.abs(power)}`.padStart(2, '0')}`;
    return `${digits[0]}.${digits.slice(1) || '0'}e${exponent}`;
  }
  if (power < 0) return `0.${'0'.repeat(-power - 1)}${digits}`;
  return `${digits.slice(0, power + 1).padEnd(power + 1, '0')}.${digits.slice(power + 1) || '0'}`;
}

// JavaScript prints the fewest digits that identify a number. SQLite rounds 18 digits to 17, and
// looks for a shorter form only if the digits end in a run of zeros or nines, or the number is huge.
// Its 18th digit is approximate and ours is exact, so about one number in 1,000 that is printed
// with 17 digits differs in the last one. Both spellings denote the same number.
function significantDigits(real: number): [digits: string, power: number] {
  const [digits, power] = decompose(real.toExponential(17));
  const shortest = decompose(real.toExponential());
  const endsInNines = digits.startsWith('99', 14);
  const endsInZeros = digits.startsWith('000', 13) || power >= 17;
  if (shortest[0].length <= (endsInNines ? 14 : endsInZeros ? 13 : 0)) return shortest;
  const rounded = `${(BigInt(digits) + 5n) / 10n}`;
  return [rounded, power + rounded.length - 17];
}

/** Rounds half away from zero, to `places` decimal places. Like SQLite, it starts from 18 digits. */
export function roundReal(real: number, places: number): number {
  if (real < 0) return -roundReal(-real, places);
  if (real > 2 ** 52) return real;
  if (places === 0) return Math.trunc(real + 0.5);
  const [digits, power] = decompose(real.toExponential(17));
  const dropped = 17 - power - places;
  if (dropped <= 0) return real;
  const unit = 10n ** BigInt(dropped);
  return Number(`${(BigInt(digits) + unit / 2n) / unit}e-${places}`);
}

/** Splits '1.25e+3' into the digits '125' and the power 3. */
function decompose(exponential: string): [digits: string, power: number] {
  const [mantissa, power] = exponential.split('e');
  return [mantissa!.replace('.', ''), Number(power)];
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
  return hex(bytes).toUpperCase();
}
