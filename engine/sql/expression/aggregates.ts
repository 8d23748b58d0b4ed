// The aggregate functions. All of them ignore NULL arguments. For a group without any other values,
// `count` returns 0, `total` returns 0.0, and the rest return NULL.

import { invalid } from '../errors.ts';
import type { AggregateCall } from '../syntax/ast.ts';
import { compareValues, hashKey } from '../values/compare.ts';
import { parseNumber, toReal, toText } from '../values/convert.ts';
import { checkTextLength } from '../values/text.ts';
import { fitsInteger, type SqlValue } from '../values/value.ts';

/** The state of one aggregate function for one group. */
export interface Accumulator {
  /**
   * Adds the arguments for one row; `count(*)` has none. `min` and `max` return true if the
   * group's bare columns should now come from this row. The other functions return false.
   */
  add(args: readonly SqlValue[]): boolean;
  result(): SqlValue;
  /** With DISTINCT, the number of values that are held in memory. */
  readonly distinctCount?: number;
}

/** Returns an empty accumulator for `call`. */
export function createAccumulator(call: AggregateCall): Accumulator {
  switch (call.name) {
    case 'min':
      return new Extreme(-1);
    case 'max':
      return new Extreme(1);
    case 'count':
      return call.distinct ? new Distinct(new Count()) : new Count();
    case 'group_concat':
      return call.distinct ? new Distinct(new Concatenation()) : new Concatenation();
    default:
      return call.distinct ? new Distinct(new Sum(call)) : new Sum(call);
  }
}

/** Passes only the first occurrence of each value to another accumulator. */
class Distinct implements Accumulator {
  readonly #seen = new Set<string>();
  readonly #inner: Accumulator;

  constructor(inner: Accumulator) {
    this.#inner = inner;
  }

  get distinctCount(): number {
    return this.#seen.size;
  }

  add(args: readonly SqlValue[]): boolean {
    const key = hashKey(args[0]!);
    if (this.#seen.has(key)) return false;
    this.#seen.add(key);
    return this.#inner.add(args);
  }

  result(): SqlValue {
    return this.#inner.result();
  }
}

class Count implements Accumulator {
  #count = 0;

  add(args: readonly SqlValue[]): boolean {
    if (args[0] !== null) this.#count++;
    return false;
  }

  result(): SqlValue {
    return BigInt(this.#count);
  }
}

/** `min` if `sign` is -1, and `max` if it is 1. */
class Extreme implements Accumulator {
  readonly #sign: number;
  #best: SqlValue = null;

  constructor(sign: 1 | -1) {
    this.#sign = sign;
  }

  add(args: readonly SqlValue[]): boolean {
    const value = args[0] ?? null;
    const isBest =
      this.#best === null || (value !== null && this.#sign * compareValues(value, this.#best) > 0);
    if (isBest) this.#best = value;
    return isBest;
  }

  result(): SqlValue {
    return this.#best;
  }
}

class Concatenation implements Accumulator {
  #text: string | null = null;

  add([value = null, separator = ',']: readonly SqlValue[]): boolean {
    if (value === null) return false;
    const prefix = this.#text === null ? '' : this.#text + toText(separator ?? '');
    this.#text = prefix + toText(value);
    checkTextLength(this.#text.length);
    return false;
  }

  result(): SqlValue {
    return this.#text;
  }
}

/**
 * `sum`, `total` and `avg`. The sum is an exact integer until a value is not an integer or the sum
 * overflows. It then continues in floating point with Kahan-Babuška summation, which keeps the
 * rounding errors in a second number and adds them at the end.
 */
class Sum implements Accumulator {
  readonly #call: AggregateCall;
  #count = 0;
  #onlyIntegers = true;
  /** The exact sum, or `undefined` after the switch to floating point. */
  #integer: bigint | undefined = 0n;
  #real = 0;
  #error = 0;

  constructor(call: AggregateCall) {
    this.#call = call;
  }

  add(args: readonly SqlValue[]): boolean {
    const argument = args[0] ?? null;
    if (argument === null) return false;
    this.#count++;
    const value = typeof argument === 'string' ? (parseNumber(argument) ?? argument) : argument;
    if (this.#integer !== undefined) {
      const sum = typeof value === 'bigint' ? this.#integer + value : undefined;
      if (sum !== undefined && fitsInteger(sum)) {
        this.#integer = sum;
        return false;
      }
      this.#addInteger(this.#integer);
      this.#integer = undefined;
    }
    if (typeof value === 'bigint') {
      this.#addInteger(value);
    } else {
      this.#onlyIntegers = false;
      this.#addReal(toReal(value));
    }
    return false;
  }

  result(): SqlValue {
    const { name, span } = this.#call;
    if (this.#count === 0) return name === 'total' ? 0 : null;
    if (name === 'sum' && this.#onlyIntegers) {
      if (this.#integer !== undefined) return this.#integer;
      throw invalid('integer overflow in sum(); use total() for an approximate result', span);
    }
    const correction = Number.isFinite(this.#error) ? this.#error : 0;
    const total = Number(this.#integer ?? this.#real + correction);
    if (Number.isNaN(total)) return null;
    return name === 'avg' ? total / this.#count : total;
  }

  /** Adds a large integer in two parts, each of which a REAL can represent exactly. */
  #addInteger(integer: bigint): void {
    const low = Math.abs(Number(integer)) < 2 ** 52 ? 0n : integer % 16384n;
    this.#addReal(Number(integer - low));
    this.#addReal(Number(low));
  }

  #addReal(real: number): void {
    const before = this.#real;
    const sum = before + real;
    this.#error += Math.abs(before) > Math.abs(real) ? before - sum + real : real - sum + before;
    this.#real = sum;
  }
}
