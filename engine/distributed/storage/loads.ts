// Measures the size and traffic of each replica, and proposes split keys, for the controller.

import { compareBytes, copyOf } from '../../base/bytes.ts';
import { TICKS_PER_MS } from '../../env/program.ts';
import { walkBatch } from '../../lsm/batch.ts';
import { isBefore, type KeySpan } from '../../lsm/key-span.ts';
import { type RangeSize, sizeIn } from '../../lsm/range-size.ts';
import type { Store } from '../../lsm/store.ts';
import { isLogKey, LOG_SPAN } from '../change-log/keys.ts';
import type { TailWrites } from '../coordinator/tail.ts';
import type { RangeLoad } from '../messages.ts';
import { keyOfUser, SPLIT_KEY_BYTES_MAX, userSpan } from './keys.ts';
import type { Supervision } from './view.ts';

/** The reporting interval. Sizes change slowly. */
const PERIOD_TICKS = 1_000 * TICKS_PER_MS;
/** The maximum number of accessed keys to sample per interval. */
const SAMPLE_KEYS = 128;

export class Loads {
  readonly #store: Store;
  readonly #report: Supervision['report'];
  #keys: Uint8Array[] = [];
  #count = 0;
  #stride = 1;
  #sinceTicks = 0;
  /** The most recent report. */
  known: readonly RangeLoad[] = [];

  constructor(store: Store, report: Supervision['report']) {
    this.#store = store;
    this.#report = report;
  }

  read(key: Uint8Array): void {
    this.#sample(key, 0, key.length);
  }

  wrote({ batch }: TailWrites): void {
    walkBatch(batch, (_kind, keyAt, keyEnd) => this.#sample(batch, keyAt, keyEnd));
  }

  /** Returns a new report once per interval, and otherwise undefined. */
  take(replicas: readonly KeySpan[], nowTicks: number): readonly RangeLoad[] | undefined {
    const ticks = nowTicks - this.#sinceTicks;
    if (ticks < PERIOD_TICKS) return undefined;
    const perSecond = (this.#count * 1000 * TICKS_PER_MS) / ticks;
    const keys = this.#keys.sort(compareBytes);
    this.known = replicas.map((replica) => this.#loadOf(replica, keys, perSecond));
    this.#keys = [];
    this.#count = 0;
    this.#stride = 1;
    this.#sinceTicks = nowTicks;
    return this.known;
  }

  /** Samples keys evenly over the interval by doubling the stride whenever the sample is full. */
  #sample(bytes: Uint8Array, keyAt: number, keyEnd: number): void {
    if (this.#count++ % this.#stride !== 0) return;
    this.#keys.push(copyOf(bytes.subarray(keyAt, keyEnd)));
    if (this.#keys.length < SAMPLE_KEYS) return;
    this.#keys = this.#keys.filter((_, i) => i % 2 === 0);
    this.#stride *= 2;
  }

  #loadOf({ start, end }: KeySpan, keys: readonly Uint8Array[], perSecond: number): RangeLoad {
    const mine = keys.filter((key) => compareBytes(start, key) <= 0 && isBefore(key, end));
    const share = keys.length === 0 ? 0 : mine.length / keys.length;
    const size = this.#sizeOf({ start, end });
    // If the start key alone gets half of the traffic, the split is at the next sampled key.
    const busyMiddle = mine.slice(mine.length >> 1).find((key) => compareBytes(start, key) < 0);
    return {
      start,
      bytes: size.bytes,
      middle: size.middle && insideOf({ start, end }, keyOfUser(size.middle)),
      perSecond: Math.round(perSecond * share),
      busyMiddle: busyMiddle && insideOf({ start, end }, busyMiddle),
    };
  }

  /** A range whose size cannot be read from a damaged index is reported as empty. */
  #sizeOf(span: KeySpan): RangeSize {
    try {
      return sizeIn(this.#store.parts().runs.current, userSpan(span));
    } catch (error) {
      this.#report(error);
      return { bytes: 0, middle: undefined };
    }
  }
}

/**
 * Returns the key, shortened if necessary, if a split there leaves two nonempty ranges. The change
 * log is split off but never divided, because every unbounded scan would visit each of its ranges.
 */
function insideOf({ start, end }: KeySpan, key: Uint8Array): Uint8Array | undefined {
  const candidates = isLogKey(key)
    ? [LOG_SPAN.start, LOG_SPAN.end]
    : [key.subarray(0, SPLIT_KEY_BYTES_MAX)];
  return candidates.find((at) => compareBytes(start, at) < 0 && isBefore(at, end));
}
