// Checks the options of a public call, so that a misspelled or misplaced option is never ignored.
//
//     db.put('a', '1', { ttl: 5 })
//     FERRIS_INVALID_ARGUMENT: put has no option "ttl"; use ttlMs
//
// Each module declares the options of its calls in a `KnownOptions` table. Any other option is an
// error, unless it cannot change the result (docs/decisions/0026):
//
// 1. Its value is undefined or null.
// 2. It is in `HARMLESS`, or is false in the call's table. Programs pass one object to many calls.
// 3. It selects the encoding that the call uses anyway.

import { FerrisError } from './errors.ts';

/** The names of the options in `T`. It is a record so that the compiler detects a missing name. */
export type KnownOptions<T> = Readonly<Record<keyof T, true>>;

/** The encodings that a call uses unless it has an option for them. */
export interface DefaultEncodings {
  isSelectedBy(option: string, value: unknown): boolean;
}

/** A call that lacks one of these options has nothing to cancel, lend, isolate, retry or report. */
const HARMLESS = ['signal', 'borrow', 'isolation', 'triesMax', 'retryMsMax', 'onProgress'];

/** A string, such as an environment variable, would turn these options on even if it is "false". */
const SWITCHES = /* @__PURE__ */ new Set(['reverse', 'unsigned', 'readOnly', 'force', 'replace']);

/** Returns table entries for options of other calls, which a call accepts and does not read. */
export function ignoring(...names: readonly string[]): object {
  return Object.fromEntries(names.map((name) => [name, false]));
}

/**
 * Returns the options passed to `call`, or an empty object.
 * @throws FERRIS_INVALID_ARGUMENT if they are not an object, or one of them would be ignored
 */
export function optionsOf<T extends object>(
  call: string,
  given: T | null | undefined,
  known: KnownOptions<T>,
  encodings?: DefaultEncodings,
): Partial<T> {
  // False is the result of `condition && { ... }`.
  if (given === undefined || given === null || (given as unknown) === false) return {};
  if (!isRecord(given)) throw notOptions(call, given, namesIn(known));
  for (const name in given) {
    const value = given[name];
    if (typeof value === 'string' && SWITCHES.has(name))
      throw invalid(`${name} must be true or false, not the string "${value}"`);
    if (name in known) continue;
    if (value === undefined || value === null || HARMLESS.includes(name)) continue;
    if (!encodings?.isSelectedBy(name, value))
      throw invalid(`${call} has no option "${name}"; ${remedyFor(name, namesIn(known))}`);
  }
  return given;
}

/** Checks the argument that follows the last parameter of `call`. @throws as `optionsOf` does */
export function checkNoOptions(call: string, surplus: unknown): void {
  if (surplus !== undefined) optionsOf(call, surplus, {});
}

/**
 * Like `optionsOf`, for a call that reads its options after it returns, when the caller may have
 * reused them. It copies the known options, including inherited ones, and the arrays among them.
 */
export function copyOptions<T extends object>(
  call: string,
  given: T | null | undefined,
  known: KnownOptions<T>,
): Partial<T> {
  const options = optionsOf(call, given, known);
  const copy: Partial<T> = {};
  for (const name of namesIn(known) as (keyof T)[])
    if (name in options) copy[name] = copyIfArray(options[name]);
  return copy;
}

/** Returns a shallow copy of an array. Any other value is left for the caller to validate. */
export function copyIfArray<T>(value: T): T {
  return Array.isArray(value) ? ([...value] as T) : value;
}

/** Reports whether `await` would wait for `value`, whichever library or realm created it. */
export function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as PromiseLike<unknown> | null | undefined)?.then === 'function';
}

/** Describes the type of an invalid argument for an error message. */
export function describeType(given: unknown): string {
  if (given === null || typeof given !== 'object') return given === null ? 'null' : typeof given;
  if (isThenable(given)) return 'a promise: await it first';
  const name = given.constructor?.name ?? 'Object';
  return name === 'Object' ? 'object' : name;
}

/** Rejects primitives, arrays and built-in objects such as a RegExp, from any realm. */
function isRecord(given: object): boolean {
  if (Object.getPrototypeOf(given) === Object.prototype) return true;
  return Object.prototype.toString.call(given) === '[object Object]';
}

function namesIn(known: object): string[] {
  return Object.entries(known).flatMap(([name, isRead]) => (isRead ? [name] : []));
}

function notOptions(call: string, given: unknown, names: readonly string[]): FerrisError {
  if (names.length === 0) return invalid(`${call} was given too many arguments`);
  const expected = names.includes('prefix')
    ? 'a range such as { prefix: key } or { gte: first, lt: end }'
    : `options such as { ${names[0]}: ... }`;
  return invalid(`${call} expects ${expected}, not ${describeType(given)}`);
}

/** The names that other databases use for an option. */
const SYNONYMS: Readonly<Record<string, RegExp>> = {
  prefix: /^(start|begin)sWith$/i,
  gte: /^(start(?!s)|begin(?!s)|from|lower|min$)/i,
  gt: /^after/i,
  lt: /^(end(?!s)|stop|to$|until|before|upper|max$)/i,
  limit: /^(count|take)$/i,
  ttlMs: /ttl|^expir|^maxAge|^[ep]x$/i,
};

/** Where to ask for a protection that the call does not offer. */
const ELSEWHERE: readonly (readonly [RegExp, string])[] = [
  [/ttl|^expir/i, 'only put sets an expiry time, with ttlMs'],
  [/^readOnly$/i, 'pass { readOnly: true } to nodeFiles'],
  [/crypt|cipher/i, 'to encrypt a database, wrap its storage backend with wrapFiles'],
];

function remedyFor(name: string, names: readonly string[]): string {
  const start = name.slice(0, 4).toLowerCase();
  const synonym = names.find((option) => SYNONYMS[option]?.test(name));
  const similar = synonym ? [synonym] : names.filter((one) => one.toLowerCase().startsWith(start));
  if (similar.length > 0) return `use ${similar.join(' or ')}`;
  const elsewhere = ELSEWHERE.find(([pattern]) => pattern.test(name))?.[1];
  return (
    elsewhere ??
    (names.length > 0 ? `its options are ${names.join(', ')}` : 'this argument is surplus')
  );
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
