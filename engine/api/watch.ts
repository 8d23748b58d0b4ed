// `db.watch`, which waits for the value of a key to change.

import { copyOf, equalBytes } from '../base/bytes.ts';
import type { Backend, WatchId } from './backend.ts';
import type { BytesLike, ValueEncoding, ValueOptions } from './encoding.ts';
import type { Coder } from './encoding-coders.ts';
import type { EncodingPair } from './encoding-pair.ts';
import { checkSignal } from './entry-scan.ts';
import type { KnownOptions } from './known-options.ts';
import { mayBeLossy, originalBytes } from './lossy-reads.ts';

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

export const WATCH_OPTIONS: KnownOptions<AnyWatchOptions> = {
  seen: true,
  valueEncoding: true,
  signal: true,
};

let lastId: WatchId = 0;

/** See `Database.watch`. */
export async function watch(
  backend: Backend,
  encodings: EncodingPair,
  key: unknown,
  options: AnyWatchOptions,
): Promise<void> {
  const { signal, seen, valueEncoding } = options;
  checkSignal(signal)?.throwIfAborted();
  const keyBytes = copyOf(encodings.encodeKey(key)); // copied because it is used after an await
  const { values } = encodings.with({ valueEncoding });
  const isText = values.name === 'bytes' || values.name === 'utf8';
  let baseline: Uint8Array | undefined;
  if (!('seen' in options)) baseline = await backend.get(keyBytes, undefined);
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
