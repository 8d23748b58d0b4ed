// Seeded pseudorandom streams. A seed produces the same numbers in every JavaScript engine. Each
// component has its own stream (`fork`), so an extra draw in one component does not affect another.

import { utf8 } from './bytes.ts';
import { Xoshiro } from './xoshiro.ts';

/** A pseudorandom stream that is reproducible from its seed. */
export class Random extends Xoshiro {
  /** Returns an integer from 0 to `limit` - 1. `limit` must be from 1 to 2^32. */
  below(limit: number): number {
    // The bias of taking the high part of a 32 x 32 bit product is under 2^-32 * limit.
    return Math.floor((this.u32() / 0x100000000) * limit);
  }

  /** Returns an integer from `low` to `high`, inclusive. */
  between(low: number, high: number): number {
    return low + this.below(high - low + 1);
  }

  /** Returns true with probability `numerator / denominator`. */
  chance(numerator: number, denominator: number): boolean {
    return this.below(denominator) < numerator;
  }

  /** Returns a random element of `items`, which must not be empty. */
  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)] as T;
  }

  /** Returns `length` random bytes. */
  bytes(length: number): Uint8Array<ArrayBuffer> {
    const bytes = new Uint8Array(length);
    for (let i = 0; i < length; i++) bytes[i] = this.u32() >>> 24;
    return bytes;
  }

  /** Returns a new stream, seeded by one draw from this stream mixed with `name`. */
  fork(name: string): Random {
    let seed = this.u32();
    for (const byte of utf8(name)) seed = Math.imul(seed ^ byte, 0x01000193);
    return new Random(seed);
  }
}
