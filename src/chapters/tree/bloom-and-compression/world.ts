// The simulation behind the Bloom filter figure: a real filter, and lookups of present keys,
// missing keys and keys that the reader types.
//
// A filter's size depends on its number of keys, so the engine collects all keys before it sets any
// bit. The figure therefore builds the filter at once, and animates insertion by revealing each
// key's bits in the finished filter. A test checks that this reveals every set bit. The reader's
// keys set further bits of that filter, which keeps its size.

import { Bloom, BloomBuilder, bitPlacesOf, utf8 } from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';

export type FilterAction =
  | { readonly do: 'build'; readonly keys: number; readonly bitsPerKey: number }
  /** Looks up the first `count` present keys, or the next `count` missing keys. */
  | { readonly do: 'ask-many'; readonly there: boolean; readonly count: number }
  | { readonly do: 'ask'; readonly key: string }
  | { readonly do: 'add'; readonly key: string }
  /** Looks up missing keys until one is a false positive, but at most `ASKED_MAX` of them. */
  | { readonly do: 'find' };

/** A key and the positions of its bits. */
export type KeyPlaces = { readonly key: string; readonly places: readonly number[] };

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
  /** `isOwn` is true if the reader added the key, and the filter did not have it. */
  | ({ readonly type: 'filter.add'; readonly isOwn?: boolean } & KeyPlaces)
  | (KeyPlaces & {
      readonly type: 'filter.ask';
      readonly verdict: 'no' | 'maybe';
      /** True if the key was really added, which the filter itself cannot tell. */
      readonly there: boolean;
      /** True if the lookup is part of a large series, of which only wrong answers are traced. */
      readonly many: boolean;
      /** The number of missing keys looked up so far, including untraced lookups. */
      readonly missingAsked: number;
    })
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
export const ASKED_MAX = 10_000;

export const keyOf = (number: number) => `order ${number}`;
/** Returns a key that only the reader can add to a filter. */
export const missingKeyOf = (number: number) => `ghost ${number}`;

export function setBits(bits: Uint8Array, places: readonly number[]): void {
  for (const place of places) bits[place >>> 3] = (bits[place >>> 3] ?? 0) | (1 << (place & 7));
}

export class FilterWorld {
  readonly #trace: (event: FilterEvent) => void;
  #contents: Uint8Array = new Uint8Array(9);
  /** Reads `#contents` in place. */
  #filter = new Bloom(this.#contents);
  readonly #keys = new Set<string>();
  /** The number of the last missing key that was generated. */
  #missingKeys = 0;
  /** The number of missing keys looked up, including those that the reader typed. */
  #missingQueries = 0;

  constructor({ trace }: Context<FilterEvent>) {
    this.#trace = trace;
  }

  apply(action: FilterAction): void {
    if (action.do === 'build') this.#build(action.keys, action.bitsPerKey);
    else if (action.do === 'ask') this.#query(action.key, false);
    else if (action.do === 'add') this.#add(action.key);
    else if (action.do === 'find') this.#findFalsePositive();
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
    this.#contents = builder.finish(bitsPerKey);
    this.#filter = new Bloom(this.#contents);
    const { probes, bitCount } = this.#filter;
    const bits = this.#contents.slice(0, -1);
    const oneByOne = keys <= ONE_BY_ONE_MAX;
    this.#trace({ type: 'filter.build', keys, bitsPerKey, probes, bitCount, bits, oneByOne });
    if (!oneByOne) return;
    for (const key of this.#keys)
      this.#trace({ type: 'filter.add', key, places: bitPlacesOf(this.#filter, utf8(key)) });
  }

  #add(key: string): void {
    const places = bitPlacesOf(this.#filter, utf8(key));
    setBits(this.#contents, places);
    this.#trace({ type: 'filter.add', key, places, isOwn: !this.#keys.has(key) });
    this.#keys.add(key);
  }

  #findFalsePositive(): void {
    const start = this.#missingKeys;
    let ruledOut = 0;
    while (ruledOut < ASKED_MAX && !this.#filter.mayContain(utf8(this.#nextMissing()))) ruledOut++;
    this.#missingKeys = start;
    this.#queryMany(false, ruledOut);
    if (ruledOut < ASKED_MAX) this.#queryMany(false, 1);
  }

  #nextMissing(): string {
    const key = missingKeyOf(++this.#missingKeys);
    return this.#keys.has(key) ? this.#nextMissing() : key;
  }

  #queryMany(there: boolean, count: number): void {
    let maybe = 0;
    for (let number = 1; number <= count; number++) {
      const key = there ? keyOf(number) : this.#nextMissing();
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
