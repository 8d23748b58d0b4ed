// Finds the time at which a key range will next change without a write, for range watches.

import type { KeySpan } from './key-span.ts';
import type { Store } from './store.ts';

/** Both limits are well above those of a subscription, so only a range that outgrew it hits them. */
const ENTRIES_MAX = 20_000;
const BYTES_MAX = 32 << 20;

/**
 * Returns the earliest expiry time in the span, or infinity if nothing expires. If the span is too
 * large to search, returns negative infinity, so that the caller treats it as already changed.
 * @throws FERRIS_CORRUPTION, FERRIS_IO
 */
export function nextExpiryMs(store: Store, { start, end }: KeySpan): number {
  const scan = store.scan({ gte: start, lt: end });
  let earliestMs = Number.POSITIVE_INFINITY;
  let count = 0;
  let bytes = 0;
  try {
    while (scan.next()) {
      bytes += scan.key.length + scan.value.length;
      if (++count > ENTRIES_MAX || bytes > BYTES_MAX) return Number.NEGATIVE_INFINITY;
      // The base value beneath merge operands can expire too.
      earliestMs = Math.min(earliestMs, scan.baseExpiresMs ?? earliestMs);
    }
    return earliestMs;
  } finally {
    scan.close();
  }
}
