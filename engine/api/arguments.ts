// Checks of the arguments that several calls share, and warnings about calls that succeed but
// probably do not do what the program intends. For example, an unknown option is ignored:
//
//     db.put('a', '1', { ttl: 5 })
//     put has no option "ttl", so it has no effect; valid options include ttlMs
//
// Each module declares the option names of its own calls in a `KnownOptions` table.

import { FerrisError } from '../base/errors.ts';
/** The names of the options in `T`. It is a record so that the compiler detects a missing name. */
export type KnownOptions<T> = Readonly<Record<keyof T, true>>;

/** Returns the options passed to `call`, or an empty object, and warns about unknown ones. */
export function optionsOf<T extends object>(
  call: string,
  given: T | null | undefined,
  known: KnownOptions<T>,
): Partial<T> {
  if (given === undefined || given === null) return {};
  if (typeof given !== 'object') {
    const [first] = Object.keys(known);
    warnOnce(
      `${call} expects options like { ${first}: ... }; the ${typeof given} argument has no effect`,
    );
    return {};
  }
  for (const name in given)
    if (!(name in known)) warnOnce(unknownOption(call, name, Object.keys(known)));
  return given;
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
  for (const name of Object.keys(known) as (keyof T)[])
    if (name in options) copy[name] = copyIfArray(options[name]);
  return copy;
}

/** Returns a shallow copy of an array. Any other value is left for the caller to validate. */
export function copyIfArray<T>(value: T): T {
  return Array.isArray(value) ? ([...value] as T) : value;
}

/** Builds the warning. It suggests the options that start like `name`, or else all of them. */
function unknownOption(call: string, name: string, known: readonly string[]): string {
  const prefix = name.slice(0, 3).toLowerCase();
  const similar = known.filter((option) => option.toLowerCase().startsWith(prefix));
  const suggestions = (similar.length > 0 ? similar : known).join(', ');
  return `${call} has no option "${name}", so it has no effect; valid options include ${suggestions}`;
}

const printed = new Set<string>();

/** Prints `message` to the console unless this thread has already printed it. */
export function warnOnce(message: string): void {
  if (printed.has(message)) return;
  printed.add(message);
  warn(message);
}

export function warn(message: string): void {
  // biome-ignore lint/suspicious/noConsole: the console is the only channel for warnings
  console.warn(`FerrisDB: ${message}`);
}

/** Lets `warnOnce` print each message again. */
export function forgetWarnings(): void {
  printed.clear();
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

/** @throws FERRIS_INVALID_ARGUMENT for anything but an AbortSignal */
export function checkSignal(signal: AbortSignal | undefined): AbortSignal | undefined {
  if (signal === undefined || typeof signal?.throwIfAborted === 'function') return signal;
  const message = 'signal must be an AbortSignal';
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** Rejects non-iterables and also strings, whose characters are rarely the intended keys. */
export function checkIterable<Key>(keys: Iterable<Key>): Iterable<Key> {
  if (typeof keys === 'object' && keys !== null && Symbol.iterator in keys) return keys;
  const message = `getMany requires an array of keys, not ${keys === null ? 'null' : typeof keys}`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
