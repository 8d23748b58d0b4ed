// The aggregate functions. All except the JSON aggregates ignore NULL arguments. For a group without
// any other values, `count` returns 0, `total` returns 0.0, and the rest return NULL.

import { invalid } from '../errors.ts';
import type { AggregateCall, Expression } from '../syntax/ast.ts';
import { type Collation, collationKey } from '../values/collation.ts';
import { compareValues, hashKey } from '../values/compare.ts';
import { type Present, parseNumber, toReal, toText } from '../values/convert.ts';
import { type ColumnOrder, compareRows } from '../values/order.ts';
import { checkTextLength } from '../values/text.ts';
import { fitsInteger, type Row, type SqlValue } from '../values/value.ts';

/** The state of one aggregate function for one group. */
export interface Accumulator {
  /**
   * Adds the arguments for one row; `count(*)` has none. `min` and `max` return true if the
   * group's bare columns should now come from this row. The other functions return false.
   */
  add(args: readonly SqlValue[]): boolean;
  /** Undoes the oldest `add`, when a row leaves the frame of a window. */
  remove?(args: readonly SqlValue[]): void;
  result(): SqlValue;
  /** With DISTINCT, the number of values that are held in memory. */
  readonly distinctCount?: number;
}

/** A call, with what the planner knows about its inputs. */
export interface Aggregation {
  readonly call: AggregateCall;
  /** The collation of the last argument. */
  readonly collation: Collation | undefined;
  /** The call's ORDER BY. The values of its keys follow the arguments. */
  readonly order: readonly ColumnOrder[];
}

export function isMinOrMax({ name }: AggregateCall): boolean {
  return name === 'min' || name === 'max';
}

export function returnsJson({ name }: { name: string }): boolean {
  return name === 'json_group_array' || name === 'json_group_object';
}

/**
 * Returns the arguments that an accumulator receives. A JSON aggregate receives them as JSON text,
 * followed by the plain value if DISTINCT has to compare it.
 */
export function argumentsOf(call: AggregateCall): readonly Expression[] {
  if (!returnsJson(call)) return call.args;
  const value = call.args.at(-1)!;
  const json: Expression = { kind: 'call', name: 'json_quote', args: [value], span: value.span };
  if (call.name === 'json_group_object') return [json, call.args[0]!];
  return call.distinct ? [json, value] : [json];
}

/** Returns an empty accumulator for a group. */
export function createAccumulator({ call, collation, order }: Aggregation): Accumulator {
  if (isMinOrMax(call)) return new Extreme(comparatorFor(call, collation));
  let accumulator: Accumulator;
  if (call.name === 'count') accumulator = new Count();
  else if (call.name === 'group_concat') accumulator = new Concatenation();
  else if (returnsJson(call)) accumulator = new JsonGroup(call.name === 'json_group_object');
  else accumulator = new Sum(call);
  if (order.length > 0) accumulator = new Ordered(accumulator, order);
  return call.distinct
    ? new Distinct(accumulator, returnsJson(call) ? 1 : 0, collation)
    : accumulator;
}

/** Returns an empty accumulator for a window frame whose start moves. */
export function createSlidingAccumulator(aggregation: Aggregation): Accumulator {
  const { call, collation } = aggregation;
  return isMinOrMax(call)
    ? new SlidingExtreme(comparatorFor(call, collation))
    : createAccumulator(aggregation);
}

/** Holds the rows back, and passes them to another accumulator in order. */
class Ordered implements Accumulator {
  readonly #rows: Row[] = [];
  readonly #inner: Accumulator;
  readonly #order: readonly ColumnOrder[];

  constructor(inner: Accumulator, order: readonly ColumnOrder[]) {
    this.#inner = inner;
    this.#order = order;
  }

  add(args: readonly SqlValue[]): boolean {
    this.#rows.push([...args]);
    return false;
  }

  result(): SqlValue {
    const sorted = this.#rows.splice(0).sort((a, b) => compareRows(this.#order, a, b));
    for (const row of sorted) this.#inner.add(row.slice(0, -this.#order.length));
    return this.#inner.result();
  }
}

/** Passes only the first occurrence of each value of one argument to another accumulator. */
class Distinct implements Accumulator {
  readonly #seen = new Set<string>();
  readonly #inner: Accumulator;
  readonly #position: number;
  readonly #collation: Collation | undefined;

  constructor(inner: Accumulator, position: number, collation: Collation | undefined) {
    this.#inner = inner;
    this.#position = position;
    this.#collation = collation;
  }

  get distinctCount(): number {
    return this.#seen.size;
  }

  add(args: readonly SqlValue[]): boolean {
    const key = hashKey(collationKey(args[this.#position]!, this.#collation));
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

  remove(args: readonly SqlValue[]): void {
    if (args[0] !== null) this.#count--;
  }

  result(): SqlValue {
    return BigInt(this.#count);
  }
}

/** Reports whether `a` is less than `b` for `min`, or greater for `max`. */
type Beats = (a: SqlValue, b: SqlValue) => boolean;

function comparatorFor({ name }: AggregateCall, collation: Collation | undefined): Beats {
  const sign = name === 'min' ? -1 : 1;
  return (a, b) => sign * compareValues(collationKey(a, collation), collationKey(b, collation)) > 0;
}

/** `min` and `max`. */
class Extreme implements Accumulator {
  readonly #beats: Beats;
  #best: SqlValue = null;

  constructor(beats: Beats) {
    this.#beats = beats;
  }

  add(args: readonly SqlValue[]): boolean {
    const value = args[0] ?? null;
    const isBest = this.#best === null || (value !== null && this.#beats(value, this.#best));
    if (isBest) this.#best = value;
    return isBest;
  }

  result(): SqlValue {
    return this.#best;
  }
}

/** `min` and `max` with `remove`. A value stays a candidate for as long as it beats all later ones. */
class SlidingExtreme implements Accumulator {
  readonly #beats: Beats;
  /** The arguments from position `#first` onward are the candidates, oldest and best first. */
  readonly #queue: (readonly SqlValue[])[] = [];
  #first = 0;

  constructor(beats: Beats) {
    this.#beats = beats;
  }

  add(args: readonly SqlValue[]): boolean {
    if (args[0] === null) return false;
    const queue = this.#queue;
    while (queue.length > this.#first && !this.#beats(queue.at(-1)![0]!, args[0]!)) queue.pop();
    queue.push(args);
    return false;
  }

  remove(args: readonly SqlValue[]): void {
    if (this.#queue[this.#first] === args) this.#first++;
  }

  result(): SqlValue {
    return this.#queue[this.#first]?.[0] ?? null;
  }
}

/** `json_group_array` and `json_group_object`. An object omits a member whose name is NULL. */
class JsonGroup implements Accumulator {
  readonly #members = new Concatenation();
  readonly #isObject: boolean;

  constructor(isObject: boolean) {
    this.#isObject = isObject;
  }

  add([json = null, name = null]: readonly SqlValue[]): boolean {
    if (!this.#isObject) return this.#members.add([json]);
    return name !== null && this.#members.add([`${JSON.stringify(toText(name))}:${json}`]);
  }

  result(): SqlValue {
    const members = this.#members.result() ?? '';
    return this.#isObject ? `{${members}}` : `[${members}]`;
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
    if (args[0] === null) return false;
    this.#count++;
    this.#addNumber(toSummand(args[0]!));
    return false;
  }

  remove(args: readonly SqlValue[]): void {
    if (args[0] === null) return;
    this.#count--;
    this.#addNumber(-toSummand(args[0]!));
  }

  #addNumber(value: bigint | number): void {
    if (this.#integer !== undefined) {
      const sum = typeof value === 'bigint' ? this.#integer + value : undefined;
      if (sum !== undefined && fitsInteger(sum)) {
        this.#integer = sum;
        return;
      }
      this.#addInteger(this.#integer);
      this.#integer = undefined;
    }
    if (typeof value === 'bigint') {
      this.#addInteger(value);
    } else {
      this.#onlyIntegers = false;
      this.#addReal(value);
    }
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

function toSummand(value: Present): bigint | number {
  if (typeof value === 'bigint') return value;
  return (typeof value === 'string' ? parseNumber(value) : undefined) ?? toReal(value);
}
