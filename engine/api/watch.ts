// `db.watch`: wait until a key holds something else.

import { copyOf } from '../base/bytes.ts';
import type { Backend, WatchId } from './backend.ts';
import { type BytesLike, mayBeLossy, toBytes } from './encoding.ts';
import { checkSignal } from './entry-scan.ts';
import { originalBytes } from './lossy-reads.ts';

export interface WatchOptions {
  /** The value that you know, undefined for none; give it, and no change since you read it is missed. Default: what is there now. */
  readonly seen?: BytesLike | undefined;
  /** Ends the wait when it is aborted: rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

let lastId: WatchId = 0;

/** See `Database.watch`. */
export async function watch(
  backend: Backend,
  key: BytesLike,
  options: WatchOptions,
): Promise<void> {
  const { signal } = options;
  checkSignal(signal)?.throwIfAborted();
  const keyBytes = copyOf(toBytes('key', key)); // it is needed again when the value is there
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
