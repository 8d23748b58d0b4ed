// `db.watch`, which waits for the value of a key to change.

import { copyOf } from '../base/bytes.ts';
import type { Backend, WatchId } from './backend.ts';
import { type BytesLike, mayBeLossy, toBytes } from './encoding.ts';
import { checkSignal } from './entry-scan.ts';
import type { KnownOptions } from './known-options.ts';
import { originalBytes } from './lossy-reads.ts';

export interface WatchOptions {
  /**
   * The value that you last read, or undefined if the key was missing. Pass it so that a change
   * since that read is not missed. Default: the current value.
   */
  readonly seen?: BytesLike | undefined;
  /** Cancels the watch when aborted. The promise then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

export const WATCH_OPTIONS: KnownOptions<WatchOptions> = { seen: true, signal: true };

let lastId: WatchId = 0;

/** See `Database.watch`. */
export async function watch(
  backend: Backend,
  key: BytesLike,
  options: WatchOptions,
): Promise<void> {
  const { signal } = options;
  checkSignal(signal)?.throwIfAborted();
  const keyBytes = copyOf(toBytes('key', key)); // copied because it is used after an await
  const { seen } = options;
  let baseline: Uint8Array | undefined;
  if (!('seen' in options)) baseline = await backend.get(keyBytes, undefined);
  else if (mayBeLossy(seen)) baseline = await originalBytes(backend, keyBytes, seen);
  else if (seen !== undefined) baseline = copyOf(toBytes('value', seen));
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
