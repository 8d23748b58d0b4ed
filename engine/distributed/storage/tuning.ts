// The store sizes of real storage servers. The defaults are smaller, so that a cluster fits in a tab.

import type { StorageOptions } from './view.ts';

/** Options for a storage server that runs in its own process. */
export const PRODUCTION_STORAGE = {
  store: {
    memtableBytes: 8 << 20,
    logBytes: 16 << 20,
    tableBytes: 8 << 20,
    levelBytes: 64 << 20,
    blockCacheBytes: 32 << 20,
  },
} as const satisfies Partial<StorageOptions>;
