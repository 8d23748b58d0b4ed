// The numeric functions, most of which are described at https://sqlite.org/lang_mathfunc.html.
// Except for abs() and round(), they return NULL for an argument that is not a number or is
// outside their domain.

import { invalid } from '../../errors.ts';
import { type Present, parseNumber, toInteger, toReal } from '../../values/convert.ts';
import * as elementary from '../../values/elementary.ts';
import { roundReal } from '../../values/format.ts';
import { INTEGER_MIN, type SqlValue } from '../../values/value.ts';
import { type CallSite, type FunctionTable, type ScalarFunction, strict } from './define.ts';

export const MATH_FUNCTIONS: FunctionTable = {
  abs: strict(1, 1, abs),
  acos: ofReals(1, elementary.acos),
  acosh: ofReals(1, elementary.acosh),
  asin: ofReals(1, elementary.asin),
  asinh: ofReals(1, elementary.asinh),
  atan: ofReals(1, (x) => elementary.atan2(x, 1)),
  atan2: ofReals(2, elementary.atan2),
  atanh: ofReals(1, elementary.atanh),
  ceil: rounding(Math.ceil),
  ceiling: rounding(Math.ceil),
  cos: ofReals(1, elementary.cos),
  cosh: ofReals(1, elementary.cosh),
  degrees: ofReals(1, (x) => x * (180 / Math.PI)),
  exp: ofReals(1, elementary.exp),
  floor: rounding(Math.floor),
  ln: ofReals(1, elementary.ln),
  log: strict(1, 2, log),
  log10: ofReals(1, elementary.log10),
  log2: ofReals(1, elementary.log2),
  mod: ofReals(2, (x, y) => x % y),
  pi: ofReals(0, () => Math.PI),
  pow: ofReals(2, elementary.pow),
  power: ofReals(2, elementary.pow),
  radians: ofReals(1, (x) => x * (Math.PI / 180)),
  round: strict(1, 2, round),
  sign: strict(1, 1, sign),
  sin: ofReals(1, elementary.sin),
  sinh: ofReals(1, elementary.sinh),
  sqrt: ofReals(1, Math.sqrt),
  tan: ofReals(1, elementary.tan),
  tanh: ofReals(1, elementary.tanh),
  trunc: rounding(Math.trunc),
};

function ofReals(count: number, apply: (...reals: number[]) => number): ScalarFunction {
  return strict(count, count, (args) => {
    const numbers = args.map(numberOf);
    return numbers.includes(undefined) ? null : nullIfNaN(apply(...numbers.map(Number)));
  });
}

/** Defines a function that rounds a REAL and returns an INTEGER unchanged. */
function rounding(apply: (real: number) => number): ScalarFunction {
  return strict(1, 1, ([value]) => {
    const number = numberOf(value!) ?? null;
    return typeof number === 'number' ? apply(number) : number;
  });
}

function numberOf(value: Present): bigint | number | undefined {
  if (typeof value === 'object') return undefined;
  return typeof value === 'string' ? parseNumber(value) : value;
}

function nullIfNaN(real: number): SqlValue {
  return Number.isNaN(real) ? null : real;
}

function abs([value]: Present[], { at }: CallSite): SqlValue {
  if (typeof value !== 'bigint') return Math.abs(toReal(value!));
  if (value === INTEGER_MIN) throw invalid('integer overflow in abs()', at);
  return value < 0n ? -value : value;
}

function round([value, places = 0n]: Present[]): number {
  return roundReal(toReal(value!), Math.max(0, Math.min(30, Number(toInteger(places)))));
}

function sign([value]: Present[]): SqlValue {
  const number = numberOf(value!);
  return number === undefined ? null : BigInt(Math.sign(Number(number)));
}

/** log(x) has base 10. log(base, x) requires a base above 1 and divides two logarithms. */
function log([first, second]: Present[]): SqlValue {
  const real = Number(numberOf(first!));
  if (second === undefined) return nullIfNaN(elementary.log10(real));
  return real > 1 ? nullIfNaN(elementary.ln(toReal(second)) / elementary.ln(real)) : null;
}
