// The arithmetic and bitwise operators, with SQLite's rules:
//
//   1. If an operand is NULL, so is the result.
//   2. Two INTEGERs give an INTEGER, so 7 / 2 is 3. If that overflows, the result is a REAL.
//   3. Division by zero gives NULL, as does any result that is not a number.

import { type Present, toInteger, toNumeric } from './convert.ts';
import { fitsInteger, type SqlValue } from './value.ts';

type Operation = (left: Present, right: Present) => SqlValue;

/** The binary operators. The caller applies rule 1. */
export const ARITHMETIC = {
  '+': numeric(
    (a, b) => a + b,
    (a, b) => a + b,
  ),
  '-': numeric(
    (a, b) => a - b,
    (a, b) => a - b,
  ),
  '*': numeric(
    (a, b) => a * b,
    (a, b) => a * b,
  ),
  '/': numeric(
    (a, b) => (b === 0n ? null : a / b),
    (a, b) => (b === 0 ? Number.NaN : a / b),
  ),
  '%': remainder,
  '&': (a, b) => toInteger(a) & toInteger(b),
  '|': (a, b) => toInteger(a) | toInteger(b),
  '<<': (a, b) => shiftLeft(toInteger(a), toInteger(b)),
  '>>': (a, b) => shiftLeft(toInteger(a), -toInteger(b)),
} satisfies Record<string, Operation>;

export function negate(value: SqlValue): SqlValue {
  return value === null ? null : ARITHMETIC['-'](0n, value);
}

function numeric(
  onIntegers: (a: bigint, b: bigint) => bigint | null,
  onReals: (a: number, b: number) => number,
): Operation {
  return (left, right) => {
    const a = toNumeric(left);
    const b = toNumeric(right);
    if (typeof a === 'bigint' && typeof b === 'bigint') {
      const integer = onIntegers(a, b);
      if (integer === null || fitsInteger(integer)) return integer;
    }
    const real = onReals(Number(a), Number(b));
    return Number.isNaN(real) ? null : real;
  };
}

/** Truncates both operands to integers. The result is a REAL if either operand was one. */
function remainder(left: Present, right: Present): SqlValue {
  const divisor = toInteger(right);
  if (divisor === 0n) return null;
  const result = toInteger(left) % divisor;
  const isInteger = typeof toNumeric(left) === 'bigint' && typeof toNumeric(right) === 'bigint';
  return isInteger ? result : Number(result);
}

/** A negative distance shifts to the right. */
function shiftLeft(integer: bigint, distance: bigint): bigint {
  return distance >= 64n ? 0n : BigInt.asIntN(64, integer << (distance < -64n ? -64n : distance));
}
