// `db.watch`, which waits for the value of a key to change.
//
// A string that was decoded from invalid UTF-8 needs special care:
//
//     const seen = await db.get('counter');     // 128 and 129 decode to the same string
//     await db.watch('counter', { seen });
//
// Encoding `seen` again never gives the stored bytes, so the watch would resolve immediately.
// Comparing decoded text would miss an increment between the two calls. Reads therefore record the
// bytes of short lossy values, and the next watch on the key takes them.

import { copyOf, equalBytes, text, utf8 } from '../base/bytes.ts';
import { ignoring, type KnownOptions, optionsOf } from '../base/options.ts';
import { checkSignal } from './arguments.ts';
import type { Backend, WatchId } from './backend.ts';
import type { BytesLike, Coder, EncodingPair, ValueEncoding, ValueOptions } from './encoding.ts';

export interface WatchOptions<Value = BytesLike> {
  /**
   * The value that you last read, or undefined if the key was missing. Pass it so that a change
   * since that read is not missed. Default: the current value.
   */
  readonly seen?: Value | undefined;
  /** Cancels the watch when aborted. The promise then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

type AnyWatchOptions = WatchOptions<unknown> & ValueOptions<ValueEncoding>;

const WATCH_OPTIONS: KnownOptions<AnyWatchOptions> = {
  seen: true,
  valueEncoding: true,
  signal: true,
  ...ignoring('sync'),
};

export interface WatchBackend extends Backend {
  /** Present if `get` can see a write that is called after it. This read cannot. */
  getBeforeWrites?(key: Uint8Array): Promise<Uint8Array | undefined>;
}

let lastId: WatchId = 0;

/** See `Database.watch`. */
export async function watch(
  backend: Backend,
  encodings: EncodingPair,
  key: unknown,
  given: AnyWatchOptions | undefined,
): Promise<void> {
  const options = optionsOf('watch', given, WATCH_OPTIONS, encodings);
  const { signal, seen, valueEncoding } = options;
  checkSignal(signal)?.throwIfAborted();
  const keyBytes = encodings.ownKey(key);
  const { values } = encodings.with({ valueEncoding });
  const isText = values.name === 'bytes' || values.name === 'utf8';
  let baseline: Uint8Array | undefined;
  if (!('seen' in options)) baseline = await currentValue(backend, keyBytes);
  else if (isText && mayBeLossy(seen)) baseline = await originalBytes(backend, keyBytes, seen);
  else if (seen !== undefined) {
    baseline = copyOf(values.encode('value', seen));
    if (!isText) baseline = storedForm(baseline, await backend.get(keyBytes, undefined), values);
  }
  const id = ++lastId;
  await new Promise<void>((resolve, reject) => {
    const abort = (): void => {
      backend.cancelWatch(id);
      reject(signal?.reason);
    };
    signal?.addEventListener('abort', abort);
    backend
      .watch(id, keyBytes, baseline)
      .then(resolve, reject)
      .finally(() => signal?.removeEventListener('abort', abort));
    if (signal?.aborted) abort();
  });
}

function currentValue(backend: WatchBackend, key: Uint8Array): Promise<Uint8Array | undefined> {
  return backend.getBeforeWrites?.(key) ?? backend.get(key, undefined);
}

/**
 * Returns `current` if it decodes to the same value as `seen`, and otherwise `seen`. Another writer
 * may have encoded the value differently, with whitespace in JSON for example. Comparing bytes
 * would then resolve every watch immediately.
 */
function storedForm(seen: Uint8Array, current: Uint8Array | undefined, coder: Coder): Uint8Array {
  if (current === undefined || equalBytes(current, seen)) return seen;
  try {
    const canonical = coder.encode('value', coder.decode(copyOf(current)));
    return equalBytes(canonical, seen) ? current : seen;
  } catch {
    return seen; // a value that cannot be decoded differs from the one that was seen
  }
}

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
  values.set(key.toHex(), copyOf(value));
  if (values.size > KEYS_MAX) values.delete(values.keys().next().value as string);
}

/** Returns the recorded or current value of `key` if it decodes to `seen`, else `seen` as UTF-8. */
async function originalBytes(backend: Backend, key: Uint8Array, seen: string): Promise<Uint8Array> {
  const values = lossyReads.get(backend);
  const recorded = values?.get(key.toHex());
  values?.delete(key.toHex()); // a stale record must not resolve more than one watch
  if (recorded !== undefined && text(recorded) === seen) return recorded;
  const current = await currentValue(backend, key);
  return current !== undefined && text(current) === seen ? current : utf8(seen);
}
