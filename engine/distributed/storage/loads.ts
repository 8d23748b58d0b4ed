// How busy each copy is, and where it could be cut: what the controller decides by.

import { compareBytes, copyOf } from '../../base/bytes.ts';
import { TICKS_PER_MS } from '../../env/program.ts';
import { walkBatch } from '../../lsm/batch.ts';
import { isBefore, type KeySpan } from '../../lsm/key-span.ts';
import { type RangeSize, sizeIn } from '../../lsm/range-size.ts';
import type { Store } from '../../lsm/store.ts';
import type { TailWrites } from '../coordinator/tail.ts';
import type { RangeLoad } from '../messages.ts';
import { keyOfUser, userSpan } from './keys.ts';
import type { Supervision } from './view.ts';

/** Sizes are looked up this often: they change slowly. */
const PERIOD_TICKS = 1_000 * TICKS_PER_MS;
/** Of the keys asked for in a period, so many are remembered. */
const SAMPLE_KEYS = 128;

export class Loads {
  readonly #store: Store;
  readonly #report: Supervision['report'];
  #keys: Uint8Array[] = [];
  #count = 0;
  #stride = 1;
  #sinceTicks = 0;
  /** What was said last. */
  known: readonly RangeLoad[] = [];

  constructor(store: Store, report: Supervision['report']) {
    this.#store = store;
    this.#report = report;
  }

  read(key: Uint8Array): void {
    this.#note(key, 0, key.length);
  }

  wrote({ batch }: TailWrites): void {
    walkBatch(batch, (_kind, keyAt, keyEnd) => this.#note(batch, keyAt, keyEnd));
  }

  /** What there is to say after each period; undefined: nothing new. */
  take(copies: readonly KeySpan[], nowTicks: number): readonly RangeLoad[] | undefined {
    const ticks = nowTicks - this.#sinceTicks;
    if (ticks < PERIOD_TICKS) return undefined;
    const perSecond = (this.#count * 1000 * TICKS_PER_MS) / ticks;
    const keys = this.#keys.sort(compareBytes);
    this.known = copies.map((copy) => this.#loadOf(copy, keys, perSecond));
    this.#keys = [];
    this.#count = 0;
    this.#stride = 1;
    this.#sinceTicks = nowTicks;
    return this.known;
  }

  /** Keys are kept evenly over the period: every one, then every second one, every fourth. */
  #note(bytes: Uint8Array, keyAt: number, keyEnd: number): void {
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
    // If the first key has half of them by itself, the cut comes right behind it.
    const busyMiddle = mine.slice(mine.length >> 1).find((key) => compareBytes(start, key) < 0);
    return {
      start,
      bytes: size.bytes,
      middle: size.middle && insideOf({ start, end }, keyOfUser(size.middle)),
      perSecond: Math.round(perSecond * share),
      busyMiddle,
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

/** The key, if there is something on both sides of it. */
function insideOf({ start, end }: KeySpan, key: Uint8Array): Uint8Array | undefined {
  return compareBytes(start, key) < 0 && isBefore(key, end) ? key : undefined;
}
