// Checks of the arguments that several calls share, and the channel for warnings.

import { FerrisError } from '../base/errors.ts';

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
