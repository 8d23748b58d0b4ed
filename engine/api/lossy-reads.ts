// Recovers the bytes behind a string that was decoded from invalid UTF-8, for `watch`.
//
//     const seen = await db.get('counter');     // 128 and 129 decode to the same string
//     await db.watch('counter', { seen });
//
// Encoding `seen` again never gives the stored bytes, so the watch would resolve immediately.
// Comparing decoded text would miss an increment between the two calls. Reads therefore record the
// bytes of short lossy values, and the next watch on the key takes them.

import { copyOf, hex, text, utf8 } from '../base/bytes.ts';
import type { Backend } from './backend.ts';

/** These limits bound the memory used by a program that reads binary data and never watches it. */
const KEYS_MAX = 256;
const ENTRY_BYTES_MAX = 1024;

const lossyReads = new WeakMap<Backend, Map<string, Uint8Array>>();

/** Reports whether `value` is a string with U+FFFD, the decoder's substitute for invalid bytes. */
export function mayBeLossy(value: unknown): value is string {
  return typeof value === 'string' && value.includes('\ufffd');
}

/** Records that `value` was returned as a lossy string. */
export function recordLossyRead(backend: Backend, key: Uint8Array, value: Uint8Array): void {
  if (key.length + value.length > ENTRY_BYTES_MAX) return;
  const values = lossyReads.get(backend) ?? new Map<string, Uint8Array>();
  lossyReads.set(backend, values);
  values.set(hex(key), copyOf(value));
  if (values.size > KEYS_MAX) values.delete(values.keys().next().value as string);
}

/** Returns the recorded or current value of `key` if it decodes to `seen`, else `seen` as UTF-8. */
export async function originalBytes(
  backend: Backend,
  key: Uint8Array,
  seen: string,
): Promise<Uint8Array> {
  const values = lossyReads.get(backend);
  const recorded = values?.get(hex(key));
  values?.delete(hex(key)); // a stale record must not resolve more than one watch
  if (recorded !== undefined && text(recorded) === seen) return recorded;
  const current = await backend.get(key, undefined);
  return current !== undefined && text(current) === seen ? current : utf8(seen);
}
