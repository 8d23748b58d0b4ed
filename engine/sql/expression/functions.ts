// The scalar functions. Each behaves like the SQLite function of the same name, which is described
// at https://sqlite.org/lang_corefunc.html. All are deterministic, because a transaction can retry.

import { invalid, unsupported } from '../errors.ts';
import type { Call } from '../syntax/ast.ts';
import { compareValues } from '../values/compare.ts';
import { isTrue, type Present, toBlob, toInteger, toReal, toText } from '../values/convert.ts';
import { formatHex, roundReal } from '../values/format.ts';
import {
  beforeNul,
  charactersOf,
  checkTextLength,
  lowerAscii,
  upperAscii,
} from '../values/text.ts';
import { INTEGER_MIN, type SqlValue, typeOf } from '../values/value.ts';
import type { Environment, Evaluator, Operand } from './scope.ts';

interface ScalarFunction {
  readonly argumentsMin: number;
  readonly argumentsMax: number;
  /** Receives evaluators instead of values, so that a function can skip an argument. */
  compile(args: readonly Evaluator[], call: Call): Evaluator;
}

/** Without a count, `substr` returns as many characters as SQLite allows in a string. */
const SUBSTR_COUNT_DEFAULT = 1_000_000_000n;

const FUNCTIONS = new Map<string, ScalarFunction>([
  ['abs', strict(1, 1, ([value], call) => abs(value!, call))],
  ['coalesce', { argumentsMin: 2, argumentsMax: Infinity, compile: coalesce }],
  ['concat', eager(1, Infinity, concat)],
  ['hex', eager(1, 1, ([value]) => hex(value ?? ''))],
  ['ifnull', { argumentsMin: 2, argumentsMax: 2, compile: coalesce }],
  ['iif', { argumentsMin: 2, argumentsMax: Infinity, compile: iif }],
  ['instr', strict(2, 2, ([haystack, needle]) => instr(haystack!, needle!))],
  ['length', strict(1, 1, ([value]) => BigInt(elementsOf(value!).length))],
  ['lower', strict(1, 1, ([value]) => lowerAscii(toText(value!)))],
  ['ltrim', strict(1, 2, (args) => trim(args, 'start'))],
  ['max', strict(2, Infinity, (args) => args.reduce((a, b) => (compareValues(a, b) < 0 ? b : a)))],
  ['min', strict(2, Infinity, (args) => args.reduce((a, b) => (compareValues(a, b) < 0 ? a : b)))],
  ['nullif', eager(2, 2, ([a, b]) => (compareValues(a!, b!) === 0 ? null : a!))],
  ['replace', eager(3, 3, replace)],
  ['round', strict(1, 2, round)],
  ['rtrim', strict(1, 2, (args) => trim(args, 'end'))],
  ['substr', strict(2, 3, substr)],
  ['substring', strict(2, 3, substr)],
  ['trim', strict(1, 2, (args) => trim(args, 'both'))],
  ['typeof', eager(1, 1, ([value]) => typeOf(value!).toLowerCase())],
  ['upper', strict(1, 1, ([value]) => upperAscii(toText(value!)))],
]);

/** Compiles a call of a scalar function, given its compiled arguments. */
export function compileCall(
  call: Call,
  args: readonly Operand[],
  _environment?: Environment,
): Operand {
  const definition = FUNCTIONS.get(call.name);
  if (!definition) {
    const remedy = `the scalar functions are ${[...FUNCTIONS.keys()].join(', ')}`;
    throw unsupported(`the function ${call.name}()`, call.span, remedy);
  }
  if (args.length < definition.argumentsMin || args.length > definition.argumentsMax) {
    throw invalid(`wrong number of arguments to ${call.name}()`, call.span);
  }
  return {
    evaluate: definition.compile(
      args.map(({ evaluate }) => evaluate),
      call,
    ),
  };
}

/** Defines a function that evaluates all of its arguments. */
function eager(
  argumentsMin: number,
  argumentsMax: number,
  apply: (args: SqlValue[], call: Call) => SqlValue,
): ScalarFunction {
  const compile: ScalarFunction['compile'] = (args, call) => (row) => {
    const values = args.map((argument) => argument(row));
    return apply(values, call);
  };
  return { argumentsMin, argumentsMax, compile };
}

/** Defines a function that returns NULL if any of its arguments is NULL. */
function strict(
  argumentsMin: number,
  argumentsMax: number,
  apply: (args: Present[], call: Call) => SqlValue,
): ScalarFunction {
  return eager(argumentsMin, argumentsMax, (args, call) =>
    args.includes(null) ? null : apply(args as Present[], call),
  );
}

function coalesce(args: readonly Evaluator[]): Evaluator {
  return (row) => {
    for (const argument of args) {
      const value = argument(row);
      if (value !== null) return value;
    }
    return null;
  };
}

/** The arguments are pairs of a condition and a result, optionally followed by a default. */
function iif(args: readonly Evaluator[]): Evaluator {
  return (row) => {
    let index = 0;
    for (; index + 1 < args.length; index += 2) {
      if (isTrue(args[index]!(row))) return args[index + 1]!(row);
    }
    return args[index]?.(row) ?? null;
  };
}

function abs(value: Present, call: Call): SqlValue {
  if (typeof value !== 'bigint') return Math.abs(toReal(value));
  if (value === INTEGER_MIN) throw invalid('integer overflow in abs()', call.span);
  return value < 0n ? -value : value;
}

function round([value, places = 0n]: Present[]): number {
  return roundReal(toReal(value!), Math.max(0, Math.min(30, Number(toInteger(places)))));
}

/** Joins values as text, and skips NULLs. */
export function concat(values: readonly SqlValue[]): string {
  let result = '';
  for (const value of values) {
    result += toText(value ?? '');
    checkTextLength(result.length);
  }
  return result;
}

function hex(value: Present): string {
  const bytes = toBlob(value);
  checkTextLength(2 * bytes.length);
  return formatHex(bytes);
}

/** Returns the bytes of a BLOB, or the characters of any other value. */
function elementsOf(value: Present): Uint8Array | string | string[] {
  return typeof value === 'object' ? value : charactersOf(beforeNul(toText(value)));
}

function instr(haystack: Present, needle: Present): bigint {
  const isBinary = typeof haystack === 'object' && typeof needle === 'object';
  const convert = isBinary ? oneCharacterPerByte : toText;
  const text = convert(haystack);
  const index = text.indexOf(convert(needle));
  return index < 0 ? 0n : BigInt(charactersOf(text.slice(0, index)).length + 1);
}

function oneCharacterPerByte(value: Present): string {
  return Array.from(toBlob(value), (byte) => String.fromCharCode(byte)).join('');
}

function replace([value = null, search = null, replacement = null]: SqlValue[]): SqlValue {
  if (value === null || search === null) return null;
  if (beforeNul(toText(search)) === '') return toText(value);
  if (replacement === null) return null;
  const parts = toText(value).split(toText(search));
  const separator = toText(replacement);
  checkTextLength(
    parts.reduce((sum, part) => sum + separator.length + part.length, -separator.length),
  );
  return parts.join(separator);
}

// The first position is 1, and a negative position counts from the end. A negative count selects
// the elements before the position.
function substr([value, position, count]: Present[]): SqlValue {
  // SQLite cannot distinguish an empty BLOB from a missing one here.
  if (typeof value === 'object' && value.length === 0) return null;
  const elements = elementsOf(value!);
  const first = toInteger(position!);
  const from = first < 0n ? first + BigInt(elements.length) : first - 1n;
  const to = from + (count === undefined ? SUBSTR_COUNT_DEFAULT : toInteger(count));
  const [start, end] = from < to ? [from, to] : [to, from];
  const slice = elements.slice(Math.max(0, Number(start)), Math.max(0, Number(end)));
  return Array.isArray(slice) ? slice.join('') : slice;
}

function trim([value, unwanted = ' ']: Present[], side: 'start' | 'end' | 'both'): string {
  const characters = [...toText(value!)];
  const removed = new Set(beforeNul(toText(unwanted)));
  let start = 0;
  let end = characters.length;
  while (side !== 'end' && start < end && removed.has(characters[start]!)) start++;
  while (side !== 'start' && start < end && removed.has(characters[end - 1]!)) end--;
  return characters.slice(start, end).join('');
}
