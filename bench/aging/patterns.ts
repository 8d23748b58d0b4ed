// Application patterns whose live data stays small while their history grows. The benchmark times
// them, and tests/engine/api/aging.test.ts counts their costs.

import type { Random } from '../../engine/base/random.ts';
import type { Maybe } from '../peer.ts';

/** The calls that the patterns need. Time is measured in steps. */
export interface AgingStore {
  put(key: string, value: Uint8Array): Maybe<unknown>;
  /** Absent if the store has no expiry, in which case the application deletes old entries. */
  putExpiring?(key: string, value: Uint8Array, lifeSteps: number): Maybe<unknown>;
  delete(key: string): Maybe<unknown>;
  deleteRange(gte: string, lt: string): Maybe<unknown>;
  /** Returns the first key at or after `gte`. */
  first(gte: string): Maybe<string | undefined>;
  /** Moves the logged writes to the main files, as a backup does. */
  flush(): Maybe<unknown>;
  reopen(): Maybe<unknown>;
}

export interface Application {
  readonly store: AgingStore;
  readonly random: Random;
  readonly value: Uint8Array;
  /** The number of entries that the application keeps. */
  readonly live: number;
}

/** Runs step `n`, counting from 0. @throws if a read returns a wrong result */
export type Pattern = (application: Application, n: number) => Promise<void>;

const PREFIX = 'item/';
/** The interval at which a log's oldest entry is read. */
const READ_STEPS = 10;

export const keyOf = (n: number): string => PREFIX + String(Math.max(0, n)).padStart(9, '0');

async function expectFirst(store: AgingStore, n: number): Promise<void> {
  const found = await store.first(PREFIX);
  if (found !== keyOf(n)) throw new Error(`the first key is ${found} instead of ${keyOf(n)}`);
}

/** Returns a log that is trimmed after each append, from the key that `startOf` returns. */
function trimmedLog(startOf: (oldest: number) => string): Pattern {
  return async ({ store, value, live }, n) => {
    await store.put(keyOf(n), value);
    if (n > live) await store.deleteRange(startOf(n - live), keyOf(n - live));
    if (n % READ_STEPS === 0) await expectFirst(store, n - live);
  };
}

export const PATTERNS = {
  async queue({ store, value, live }, n) {
    await store.put(keyOf(n), value);
    if (n < live) return;
    await expectFirst(store, n - live);
    await store.delete(keyOf(n - live));
  },

  'log trimmed from a fixed start': trimmedLog(() => PREFIX),

  'log trimmed in disjoint ranges': trimmedLog((oldest) => keyOf(oldest - 1)),

  /** Scattered keys, of which each is evicted in turn and some are refreshed. */
  async cache({ store, random, value, live }, n) {
    const scattered = (index: number): string => keyOf(Math.imul(index, 0x9e3779b1) >>> 0);
    await store.put(scattered(n), value);
    if (n < live) return;
    await store.delete(scattered(n - live));
    if (random.chance(1, 4)) await store.put(scattered(n - random.below(live)), value);
  },

  async 'expiring entries'({ store, value, live }, n) {
    await (store.putExpiring?.(keyOf(n), value, live) ?? store.put(keyOf(n), value));
    if (!store.putExpiring && n >= live) await store.delete(keyOf(n - live));
  },

  async 'short visits'({ store, value }) {
    await store.put(keyOf(0), value);
    await store.reopen();
  },

  /** The only pattern whose live data grows, by a few bytes for each flush. */
  async 'frequent backups'({ store, value }, n) {
    await store.put(keyOf(n), value.subarray(0, 4));
    await store.flush();
  },
} satisfies Record<string, Pattern>;
