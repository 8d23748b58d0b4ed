// The watches on a local store. A key watch waits for one value to change, and a range watch wakes
// a subscription.
//
//     watch k, last seen 1   --->   sorted by key   <--- matched against each group of writes
//                                   a   k   k   x          put k 2  ->  both watches on k resolve
//
// 1. A key watch compares values, so writing the same value again does not trigger it.
// 2. If there are no watches, a write costs two extra integer comparisons.
// 3. Expiry counts as a change, even though no write occurs.

import { compareBytes, copyOf, equalBytes } from '../../base/bytes.ts';
import { readBatch, walkBatch } from '../../lsm/batch.ts';
import { KIND_DELETE_RANGE } from '../../lsm/entry.ts';
import { isBefore, type KeySpan } from '../../lsm/key-span.ts';
import { nextExpiryMs } from '../../lsm/next-expiry.ts';
import { SpanIndex } from '../../lsm/span-index.ts';
import type { Store } from '../../lsm/store.ts';
import type { WatchId } from '../backend.ts';
import type { Clock } from '../scheduling.ts';

interface Watch {
  readonly id: WatchId;
  readonly key: Uint8Array;
  readonly seen: Uint8Array | undefined;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
  timer?: ReturnType<typeof setTimeout> | undefined;
}

export class Watches {
  readonly #store: Store;
  readonly #clock: Clock;
  readonly #ranges: RangeWatches;
  readonly #byId = new Map<WatchId, Watch>();
  /** Sorted by key in ascending order. */
  readonly #sorted: Watch[] = [];

  constructor(store: Store, clock: Clock) {
    this.#store = store;
    this.#clock = clock;
    this.#ranges = new RangeWatches(store, clock);
  }

  get count(): number {
    return this.#byId.size + this.#ranges.count;
  }

  /** Resolves when the value of `key` differs from `seen`, where undefined means absent. */
  add(id: WatchId, key: Uint8Array, seen: Uint8Array | undefined): Promise<void> {
    return new Promise((resolve, reject) => {
      const watch: Watch = { id, key: copyOf(key), seen: seen && copyOf(seen), resolve, reject };
      this.#byId.set(id, watch);
      this.#sorted.splice(this.#firstFrom(watch.key), 0, watch);
      this.#check(watch);
    });
  }

  /** Implements `Backend.watchRange`. */
  addRange(
    id: WatchId,
    start: Uint8Array,
    end: Uint8Array | undefined,
    ignoresExpiry?: true,
  ): Promise<void> {
    return this.#ranges.add(id, start, end, ignoresExpiry);
  }

  /** Removes a watch and resolves its promise. */
  cancel(id: WatchId): void {
    this.#ranges.cancel(id);
    const watch = this.#byId.get(id);
    if (watch === undefined) return;
    this.#remove(watch);
    watch.resolve();
  }

  /** Checks the watches on the keys that these applied batches modified. */
  wrote(payloads: readonly Uint8Array[]): void {
    if (this.#ranges.count > 0) this.#ranges.wrote(payloads);
    if (this.#sorted.length === 0) return;
    const touched = new Set<Watch>();
    for (const payload of payloads)
      readBatch(payload, (kind, key, value) => {
        const isIn = (watch: Watch) =>
          kind === KIND_DELETE_RANGE ? isBefore(watch.key, value) : equalBytes(watch.key, key);
        for (let i = this.#firstFrom(key); i < this.#sorted.length; i++) {
          const watch = this.#sorted[i] as Watch;
          if (!isIn(watch)) break;
          touched.add(watch);
        }
      });
    for (const watch of touched) this.#check(watch);
  }

  /** Checks every watch, for when any key may have changed. */
  checkAll(): void {
    this.#ranges.wakeAll();
    for (const watch of [...this.#sorted]) this.#check(watch);
  }

  /** Rejects every watch, for when the database closes. */
  rejectAll(error: unknown): void {
    this.#ranges.rejectAll(error);
    for (const watch of [...this.#sorted]) {
      this.#remove(watch);
      watch.reject(error);
    }
  }

  #check(watch: Watch): void {
    clearTimeout(watch.timer);
    try {
      const { value, expiresMs } = this.#read(watch.key);
      const { seen } = watch;
      const isSame =
        seen === undefined || value === undefined ? seen === value : equalBytes(seen, value);
      if (isSame) {
        if (expiresMs !== undefined) this.#checkAtExpiry(watch, expiresMs);
        return;
      }
      this.#remove(watch);
      watch.resolve();
    } catch (error) {
      this.#remove(watch);
      watch.reject(error);
    }
  }

  #read(key: Uint8Array): { value?: Uint8Array; expiresMs?: number | undefined } {
    const scan = this.#store.scan({ gte: key, lte: key, limit: 1 });
    // The base value beneath merge operands can expire too.
    const expiresMs = () => scan.baseExpiresMs;
    const found = scan.next() ? { value: scan.value, expiresMs: expiresMs() } : {};
    scan.close();
    return found;
  }

  #checkAtExpiry(watch: Watch, expiresMs: number): void {
    watch.timer = setTimeout(() => this.#check(watch), expiryDelayMs(this.#clock, expiresMs));
  }

  #remove(watch: Watch): void {
    clearTimeout(watch.timer);
    this.#sorted.splice(this.#sorted.indexOf(watch, this.#firstFrom(watch.key)), 1);
    this.#byId.delete(watch.id);
  }

  /** Returns the index of the first watch whose key is at or after `key`. */
  #firstFrom(key: Uint8Array): number {
    let low = 0;
    let high = this.#sorted.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (compareBytes((this.#sorted[middle] as Watch).key, key) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

interface RangeWatch extends KeySpan {
  readonly id: WatchId;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
  timer?: ReturnType<typeof setTimeout> | undefined;
}

/** Timers ignore sleep and clock steps, so a pending expiry is checked at least this often. */
const TIMER_MS_MAX = 10_000;

/** Returns how long to wait before checking whether a value has expired. */
function expiryDelayMs(clock: Clock, expiresMs: number): number {
  return Math.min(Math.max(expiresMs - clock.nowMs(), 0) + 1, TIMER_MS_MAX);
}

/**
 * A range watch resolves after any write to its range, even one that changes no value, and when a
 * value in the range expires, unless it ignores expiry. Any other write costs one binary search.
 */
export class RangeWatches {
  readonly #store: Store;
  readonly #clock: Clock;
  readonly #byId = new Map<WatchId, RangeWatch>();
  readonly #index = new SpanIndex<RangeWatch>();

  constructor(store: Store, clock: Clock) {
    this.#store = store;
    this.#clock = clock;
  }

  get count(): number {
    return this.#byId.size;
  }

  /** Resolves when the range may have changed. */
  add(
    id: WatchId,
    start: Uint8Array,
    end: Uint8Array | undefined,
    ignoresExpiry?: true,
  ): Promise<void> {
    return new Promise((resolve, reject) => {
      const watch: RangeWatch = {
        id,
        start: copyOf(start),
        end: end && copyOf(end),
        resolve,
        reject,
      };
      const expiresMs = ignoresExpiry ? Number.POSITIVE_INFINITY : nextExpiryMs(this.#store, watch);
      this.#byId.set(id, watch);
      this.#index.add(watch);
      if (expiresMs !== Number.POSITIVE_INFINITY) this.#wakeAt(watch, expiresMs);
    });
  }

  /** Removes a watch and resolves its promise. */
  cancel(id: WatchId): void {
    const watch = this.#byId.get(id);
    if (watch !== undefined) this.#wake(watch);
  }

  /** Resolves the watches on the ranges that these applied batches modified. */
  wrote(payloads: readonly Uint8Array[]): void {
    for (const payload of payloads) {
      if (this.#byId.size === 0) return;
      walkBatch(payload, (kind, keyAt, keyEnd, valueAt, valueEnd) => {
        const key = payload.subarray(keyAt, keyEnd);
        const touched =
          kind === KIND_DELETE_RANGE
            ? this.#index.overlapping({ start: key, end: payload.subarray(valueAt, valueEnd) })
            : this.#index.containing(key);
        for (const watch of touched) this.#wake(watch);
      });
    }
  }

  wakeAll(): void {
    for (const watch of this.#byId.values()) this.#wake(watch);
  }

  rejectAll(error: unknown): void {
    for (const watch of this.#byId.values()) {
      this.#remove(watch);
      watch.reject(error);
    }
  }

  #wakeAt(watch: RangeWatch, expiresMs: number): void {
    const check = (): void => {
      if (this.#clock.nowMs() >= expiresMs) this.#wake(watch);
      else this.#wakeAt(watch, expiresMs);
    };
    watch.timer = setTimeout(check, expiryDelayMs(this.#clock, expiresMs));
  }

  #wake(watch: RangeWatch): void {
    this.#remove(watch);
    watch.resolve();
  }

  #remove(watch: RangeWatch): void {
    clearTimeout(watch.timer);
    this.#byId.delete(watch.id);
    this.#index.delete(watch);
  }
}
