// The simulation behind the Bloom filter figure: a real filter, and lookups of present keys,
// missing keys and keys that the reader types.
//
// A filter's size depends on its number of keys, so the engine collects all keys before it sets any
// bit. The figure therefore builds the filter at once, and animates insertion by revealing each
// key's bits in the finished filter. A test checks that this reveals every set bit.

import { Bloom, BloomBuilder, bitPlacesOf, utf8 } from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';

export type FilterAction =
  | { readonly do: 'build'; readonly keys: number; readonly bitsPerKey: number }
  /** Looks up the first `count` present keys, or the next `count` missing keys. */
  | { readonly do: 'ask-many'; readonly there: boolean; readonly count: number }
  | { readonly do: 'ask'; readonly key: string };

export type FilterEvent =
  | {
      readonly type: 'filter.build';
      readonly keys: number;
      readonly bitsPerKey: number;
      readonly probes: number;
      readonly bitCount: number;
      /** The filter's bit array, without the trailing byte that holds the probe count. */
      readonly bits: Uint8Array;
      /** True if the bits are revealed key by key. With many keys, they all appear at once. */
      readonly oneByOne: boolean;
    }
  | { readonly type: 'filter.add'; readonly key: string; readonly places: readonly number[] }
  | {
      readonly type: 'filter.ask';
      readonly key: string;
      readonly places: readonly number[];
      readonly verdict: 'no' | 'maybe';
      /** True if the key was really added, which the filter itself cannot tell. */
      readonly there: boolean;
      /** True if the lookup is part of a large series, of which only wrong answers are traced. */
      readonly many: boolean;
      /** The number of missing keys looked up so far, including untraced lookups. */
      readonly missingAsked: number;
    }
  /** The totals of a large series of lookups. */
  | {
      readonly type: 'filter.asked';
      readonly there: boolean;
      readonly count: number;
      readonly maybe: number;
      readonly missingAsked: number;
    };

/** The maximum number of keys or lookups that are traced individually. */
const ONE_BY_ONE_MAX = 64;

export const keyOf = (number: number) => `order ${number}`;
/** Returns a key that is never added to a filter. */
export const missingKeyOf = (number: number) => `ghost ${number}`;

export class FilterWorld {
  readonly #trace: (event: FilterEvent) => void;
  #filter = new Bloom(new Uint8Array(9));
  readonly #keys = new Set<string>();
  /** The number of missing keys generated so far, which also numbers the next one. */
  #missingKeys = 0;
  /** The number of missing keys looked up, including those that the reader typed. */
  #missingQueries = 0;

  constructor({ trace }: Context<FilterEvent>) {
    this.#trace = trace;
  }

  apply(action: FilterAction): void {
    if (action.do === 'build') this.#build(action.keys, action.bitsPerKey);
    else if (action.do === 'ask') this.#query(action.key, false);
    else this.#queryMany(action.there, action.count);
  }

  #build(keys: number, bitsPerKey: number): void {
    const builder = new BloomBuilder();
    this.#keys.clear();
    this.#missingKeys = 0;
    this.#missingQueries = 0;
    for (let number = 1; number <= keys; number++) {
      this.#keys.add(keyOf(number));
      builder.add(utf8(keyOf(number)));
    }
    const contents = builder.finish(bitsPerKey);
    this.#filter = new Bloom(contents);
    const { probes, bitCount } = this.#filter;
    const bits = contents.slice(0, -1);
    const oneByOne = keys <= ONE_BY_ONE_MAX;
    this.#trace({ type: 'filter.build', keys, bitsPerKey, probes, bitCount, bits, oneByOne });
    if (!oneByOne) return;
    for (const key of this.#keys)
      this.#trace({ type: 'filter.add', key, places: bitPlacesOf(this.#filter, utf8(key)) });
  }

  #queryMany(there: boolean, count: number): void {
    let maybe = 0;
    for (let number = 1; number <= count; number++) {
      const key = there ? keyOf(number) : missingKeyOf(++this.#missingKeys);
      if (this.#query(key, count > ONE_BY_ONE_MAX)) maybe++;
    }
    const missingAsked = this.#missingQueries;
    if (count > ONE_BY_ONE_MAX)
      this.#trace({ type: 'filter.asked', there, count, maybe, missingAsked });
  }

  /** Queries the filter. With `many`, the lookup is traced only if the answer is wrong. */
  #query(key: string, many: boolean): boolean {
    const bytes = utf8(key);
    const maybe = this.#filter.mayContain(bytes);
    const there = this.#keys.has(key);
    if (!there) this.#missingQueries++;
    if (!many || maybe !== there) {
      const places = bitPlacesOf(this.#filter, bytes);
      const verdict = maybe ? 'maybe' : 'no';
      const missingAsked = this.#missingQueries;
      this.#trace({ type: 'filter.ask', key, places, verdict, there, many, missingAsked });
    }
    return maybe;
  }
}
