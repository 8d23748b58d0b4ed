// Opens a store in the calling thread, on any storage backend.

import type { Mountable } from '../../env/files.ts';
import type { StoreOptions } from '../../lsm/options.ts';
import { Store } from '../../lsm/store.ts';
import { useDeflate } from '../../lsm/table/deflate.ts';
import { warnOnce } from '../arguments.ts';
import { SYSTEM_CLOCK } from '../scheduling.ts';
import { LocalBackend } from './local-backend.ts';
import { newIdentity } from './new-identity.ts';
import { Receipts } from './receipts.ts';

export interface LocalOptions extends Omit<StoreOptions, 'files'> {
  /** Whether to record the tickets of writes; see receipts.ts. */
  readonly keepsReceipts?: boolean;
}

/** @throws as `Store.open` and the source's `mount` do, after releasing any lock */
export async function openLocal(source: Mountable, options: LocalOptions): Promise<LocalBackend> {
  useDeflate();
  const volume = await source.mount();
  try {
    const clock = options.clock ?? SYSTEM_CLOCK;
    const { files } = volume;
    const store = Store.open({
      ...options,
      clock,
      driven: true,
      files,
      newIdentity: newIdentity(),
      warn: (message) => warnOnce(`${volume.name}: ${message}`),
    });
    const receipts = options.keepsReceipts ? new Receipts(files, store) : undefined;
    return new LocalBackend(volume, store, clock, options.trace, receipts);
  } catch (error) {
    await volume.close().catch(() => {}); // report the original error
    throw error;
  }
}
