// The range watches on a local store, on which subscriptions (../subscribe.ts) are built.
//
// 1. A watch resolves after any write to its range, even one that changes no value, and when a
//    value in the range expires, unless it ignores expiry.
// 2. A written key that is in no watched range costs one binary search.

import { copyOf } from '../../base/bytes.ts';
import { walkBatch } from '../../lsm/batch.ts';
import { KIND_DELETE_RANGE } from '../../lsm/entry.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import { nextExpiryMs } from '../../lsm/next-expiry.ts';
import { SpanIndex } from '../../lsm/span-index.ts';
import type { Store } from '../../lsm/store.ts';
import type { WatchId } from '../backend.ts';
import type { Clock } from '../clock.ts';

interface RangeWatch extends KeySpan {
  readonly id: WatchId;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
  timer?: ReturnType<typeof setTimeout> | undefined;
}

/** Timers ignore sleep and clock steps, so a pending expiry is checked at least this often. */
const TIMER_MS_MAX = 10_000;

/** Returns how long to wait before checking whether a value has expired. */
export function expiryDelayMs(clock: Clock, expiresMs: number): number {
  return Math.min(Math.max(expiresMs - clock.nowMs(), 0) + 1, TIMER_MS_MAX);
}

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
