// FerrisDB's public API as an `AgingStore`.

import type { Database } from '../../engine/index.ts';
import type { AgingStore } from './patterns.ts';

/**
 * @param current returns the open database, whose clock must advance by 1 ms in each step
 * @param reopen closes or abandons that database, and opens it again
 */
export function agingStoreOf(
  current: () => Database<'utf8'>,
  reopen: AgingStore['reopen'],
): AgingStore {
  return {
    put: (key, value) => current().put(key, value),
    putExpiring: (key, value, ttlMs) => current().put(key, value, { ttlMs }),
    delete: (key) => current().delete(key),
    deleteRange: (gte, lt) => current().deleteRange({ gte, lt }),
    first: async (gte) => (await current().scan({ gte, limit: 1 }).all())[0]?.[0],
    flush: () => current().flush(),
    reopen,
  };
}
