// Exponentials, logarithms and trigonometry with the same result on every platform.
//
// JavaScript engines may differ in the last bit of `Math.log` or `Math.sin`. A simulation would
// then not replay, and two clients could compute different index entries for one row. These
// functions sum power series in fixed-point bigints and round once at the end, so a result that a
// REAL can hold, such as log10(1000), is exact. They return NaN outside their domain.

import { toBinary } from './decimal.ts';

/** A number multiplied by 2 ** FRACTION_BITS. */
type Fixed = bigint;

const FRACTION_BITS = 160;
const SHIFT = BigInt(FRACTION_BITS);
const ONE: Fixed = 1n << SHIFT;

/** Reducing an angle near 2 ** 1024 to one turn needs this many more bits of pi. */
const EXTRA_BITS = 1040n;
const WIDE_PI = machinPi(SHIFT + EXTRA_BITS);
const PI: Fixed = WIDE_PI >> EXTRA_BITS;
const LN_2: Fixed = 2n * arcSeries(ONE / 3n, 1n);
const LN_10: Fixed = fixedLog(10n * ONE);

/** Below this magnitude, sin(x) and the other odd functions round to x. */
const TINY = 2 ** -30;

/** Two to this power overflows a REAL, and its reciprocal underflows. */
const EXPONENT_MAX = 1100;

type RealFunction = (x: number) => number;

export const ln: RealFunction = logarithm(ONE);
export const log2: RealFunction = logarithm(LN_2);
export const log10: RealFunction = logarithm(LN_10);

export const sin: RealFunction = odd((x) => (x === Infinity ? Number.NaN : toReal(sine(x, 0n))));
export const tan: RealFunction = odd((x) =>
  x === Infinity ? Number.NaN : toReal(divide(sine(x, 0n), sine(x, PI / 2n))),
);
export const asin: RealFunction = odd((x) =>
  x > 1 ? Number.NaN : toReal(angle(toFixed(x), otherLeg(x))),
);
export const sinh: RealFunction = odd((x) => toReal(hyperbolic(x, -1n)));
export const tanh: RealFunction = odd((x) => toReal(divide(hyperbolic(x, -1n), hyperbolic(x, 1n))));
export const asinh: RealFunction = odd((x) => inverseHyperbolic(x, 1n));
export const atanh: RealFunction = odd((x) => {
  if (x >= 1) return x === 1 ? Infinity : Number.NaN;
  return toReal(fixedLog(divide(ONE + toFixed(x), ONE - toFixed(x))) / 2n);
});

export function cos(x: number): number {
  return Number.isFinite(x) ? toReal(sine(Math.abs(x), PI / 2n)) : Number.NaN;
}

export function acos(x: number): number {
  return Math.abs(x) > 1 ? Number.NaN : toReal(angle(otherLeg(x), toFixed(x)));
}

export function cosh(x: number): number {
  return toReal(hyperbolic(Math.abs(x), 1n));
}

export function acosh(x: number): number {
  return x < 1 ? Number.NaN : inverseHyperbolic(x, -1n);
}

export function exp(x: number): number {
  return toReal(...fixedExp(toFixed(x)));
}

export function pow(base: number, power: number): number {
  if (power === 0 || base === 1) return 1;
  if (isNegative(base)) {
    const fraction = Math.abs(power % 1);
    if (fraction > 0 && base < 0 && base > -Infinity) return Number.NaN;
    return (Math.abs(power % 2) === 1 ? -1 : 1) * pow(-base, power);
  }
  if (base === 0) return power > 0 ? 0 : Infinity;
  if (base === Infinity) return power > 0 ? Infinity : 0;
  return toReal(...fixedExp(multiply(toFixed(power), realLog(base))));
}

export function atan2(y: number, x: number): number {
  if (isNegative(y)) return -atan2(-y, x);
  if (y === 0) return isNegative(x) ? Math.PI : 0;
  if (y === Infinity) return atan2(1, Number.isFinite(x) ? 0 : Math.sign(x));
  if (y / Math.abs(x) < TINY * TINY) return x > 0 ? y / x : Math.PI;
  const scale = -52 - toBinary(Math.max(y, Math.abs(x))).exponent;
  return toReal(angle(toFixed(y, scale), toFixed(x, scale)));
}

function isNegative(x: number): boolean {
  return x < 0 || Object.is(x, -0);
}

/** Extends a function of positive numbers by the rule f(-x) = -f(x). */
function odd(ofPositive: RealFunction): RealFunction {
  return (x) => (Math.abs(x) < TINY ? x : Math.sign(x) * ofPositive(Math.abs(x)));
}

function logarithm(lnOfBase: Fixed): RealFunction {
  return (x) => {
    if (!(x > 0)) return Number.NaN;
    return x === Infinity ? x : toReal(divide(realLog(x), lnOfBase));
  };
}

function realLog(x: number): Fixed {
  const { mantissa, exponent } = toBinary(x);
  return fixedLog(mantissa << SHIFT) + BigInt(exponent) * LN_2;
}

/** Splits off a power of two, and uses ln(m) = 2 atanh((m - 1) / (m + 1)) for the rest. */
function fixedLog(x: Fixed): Fixed {
  const exponent = BigInt(bitLength(x + x / 2n) - 1) - SHIFT;
  const rest = x >> exponent;
  return exponent * LN_2 + 2n * arcSeries(divide(rest - ONE, rest + ONE), 1n);
}

/** Returns e to the power x, as a factor and an exponent of two. */
function fixedExp(x: Fixed): [factor: Fixed, exponent: number] {
  const exponent = x / LN_2;
  const rest = x - exponent * LN_2;
  let sum = 0n;
  for (let term = ONE, n = 1n; term !== 0n; n++) {
    sum += term;
    term = multiply(term, rest) / n;
  }
  return [sum, Math.max(-EXPONENT_MAX, Math.min(EXPONENT_MAX, Number(exponent)))];
}

/** Returns cosh(x) if `sign` is 1, and sinh(x) if it is -1. */
function hyperbolic(x: number, sign: bigint): Fixed {
  const [factor, exponent] = fixedExp(toFixed(x));
  const power = factor << BigInt(exponent);
  return (power + sign * divide(ONE, power)) / 2n;
}

/** Returns ln(x + sqrt(x * x + sign)). */
function inverseHyperbolic(x: number, sign: bigint): number {
  if (x === Infinity) return x;
  const fixed = toFixed(x);
  const root = x > 2 ** 64 ? fixed : squareRoot(multiply(fixed, fixed) + sign * ONE);
  return toReal(fixedLog(fixed + root));
}

/** Returns sin(x + phase). */
function sine(x: number, phase: Fixed): Fixed {
  const reduced = (((toFixed(x) + phase) << EXTRA_BITS) % (2n * WIDE_PI)) >> EXTRA_BITS;
  const square = multiply(reduced, reduced);
  let sum = 0n;
  for (let term = reduced, n = 2n; term !== 0n; n += 2n) {
    sum += term;
    term = -multiply(term, square) / (n * (n + 1n));
  }
  return sum;
}

/** Returns the angle of the point (x, y), for y >= 0. Halving it makes the series converge. */
function angle(y: Fixed, x: Fixed): Fixed {
  if (x < 0n) return PI - angle(y, -x);
  if (4n * y < x) return arcSeries(divide(y, x), -1n);
  return 2n * angle(y, x + squareRoot(multiply(x, x) + multiply(y, y)));
}

/** Returns sqrt(1 - x * x). */
function otherLeg(x: number): Fixed {
  return squareRoot(ONE - multiply(toFixed(x), toFixed(x)));
}

/** Sums x + sign x^3 / 3 + x^5 / 5 + ...: atanh(x) if `sign` is 1, and atan(x) if it is -1. */
function arcSeries(x: bigint, sign: bigint, fractionBits: bigint = SHIFT): bigint {
  const ratio = sign * ((x * x) >> fractionBits);
  let sum = 0n;
  for (let power = x, n = 1n; power > 1n || power < -1n; n += 2n) {
    sum += power / n;
    power = (power * ratio) >> fractionBits;
  }
  return sum;
}

/** Machin's formula: pi = 16 atan(1/5) - 4 atan(1/239). */
function machinPi(fractionBits: bigint): bigint {
  const one = 1n << fractionBits;
  return (
    16n * arcSeries(one / 5n, -1n, fractionBits) - 4n * arcSeries(one / 239n, -1n, fractionBits)
  );
}

/** Each step of Newton's method doubles the 53 correct bits of the first estimate. */
function squareRoot(x: Fixed): Fixed {
  if (x === 0n) return x;
  let root = toFixed(Math.sqrt(Number(x) / 2 ** FRACTION_BITS));
  for (let step = 0; step < 2; step++) root = (root + divide(x, root)) / 2n;
  return root;
}

function multiply(a: Fixed, b: Fixed): Fixed {
  return (a * b) >> SHIFT;
}

function divide(a: Fixed, b: Fixed): Fixed {
  return (a << SHIFT) / b;
}

function bitLength(x: bigint): number {
  return x.toString(2).length;
}

/** Converts `x * 2 ** scale`. Infinity counts as the largest finite number. */
function toFixed(x: number, scale = 0): Fixed {
  if (x <= 0) return x === 0 ? 0n : -toFixed(-x, scale);
  const { mantissa, exponent } = toBinary(Math.min(x, Number.MAX_VALUE));
  return mantissa << BigInt(exponent + scale + FRACTION_BITS);
}

/** Rounds `x * 2 ** scale`. Rounding to 90 bits first removes the error of a series from a tie. */
function toReal(x: Fixed, scale = 0): number {
  const excess = bitLength(x) - 90;
  const rounded = Number(((x >> BigInt(excess - 1)) + 1n) >> 1n);
  // One power of two could overflow or underflow even though the result does not.
  const exponent = scale + excess - FRACTION_BITS;
  const half = exponent >> 1;
  return rounded * 2 ** half * 2 ** (exponent - half);
}
