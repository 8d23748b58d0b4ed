// The block or page cache size for every store in which it is configurable.
//
// All stores get FerrisDB's default, so that cache size does not skew read results. LMDB and
// IndexedDB have no such setting: LMDB maps its file and uses the whole OS page cache, and
// IndexedDB runs in another process with its own caches.

export const CACHE_BYTES = 32 << 20;
