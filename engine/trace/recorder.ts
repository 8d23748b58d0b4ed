// A trace listener that records events.
//
// The recorder stamps each event with its position in the run and folds it into a hash, so two runs
// can be compared by one number. The same scenario, seed and actions give the same trace hash in
// Node and in every browser.

import { isBytes, utf8 } from '../base/bytes.ts';
import { crc32 } from '../base/crc32.ts';
import type { EngineEvent } from './events.ts';

/** An event and its position in the run. */
export interface Recorded<E = EngineEvent> {
  /** Starts at 0. */
  readonly index: number;
  /** The node that emitted the event, or 0 in a single-node run. */
  readonly node: number;
  /** Virtual time, or 0 outside a simulation. */
  readonly timeTicks: number;
  readonly event: E;
}

/** Stamps, stores and hashes trace events. */
export class Recorder<E extends { readonly type: string } = EngineEvent> {
  readonly entries: Recorded<E>[] = [];
  /** A simulation's driver sets `node` and `timeTicks` before each step. */
  node = 0;
  timeTicks = 0;
  #hash = 0;
  /** The number of entries in the hash. Hashing is lazy, because most runs never need it. */
  #hashed = 0;

  /** Called with each new entry. It may throw, to simulate a power failure at that event. */
  onEntry: ((entry: Recorded<E>) => void) | undefined;

  /** The function to pass to the engine as its `trace` option. */
  readonly trace = (event: E): void => {
    const index = (this.entries.at(-1)?.index ?? -1) + 1;
    const entry = { index, node: this.node, timeTicks: this.timeTicks, event };
    this.entries.push(entry);
    this.onEntry?.(entry);
  };

  /** A hash of all events so far, in order, as eight hexadecimal digits. */
  get hash(): string {
    for (const entry of this.entries.slice(this.#hashed))
      this.#hash = crc32(utf8(canonical(entry)), 0, undefined, this.#hash);
    this.#hashed = this.entries.length;
    return this.#hash.toString(16).padStart(8, '0');
  }

  /** Frees the oldest entries. The hash and the indexes of later entries do not change. */
  dropOldest(count: number): void {
    void this.hash; // folds them in first
    this.entries.splice(0, count);
    this.#hashed -= count;
  }
}

/** Serializes an event deterministically: properties in emitted order, bytes in hexadecimal. */
export function canonical(value: unknown): string {
  return JSON.stringify(value, (_key, inner) => {
    if (typeof inner === 'bigint') return `${inner}n`;
    return isBytes(inner) ? `0x${inner.toHex()}` : inner;
  });
}
