// The workload generator for both trees. The same seed always produces the same operations.
//
//     inserts     new keys, in random order       overwrites     writes to existing keys
//     in order    new keys, ascending             reads, scans   start at existing keys
//     mixed       a given percentage of reads; the rest are overwrites

import { Random } from '../../../kit/engine.ts';
import type { ClientOperation } from '../../../systems/store/world.ts';

export type Kind = 'inserts' | 'in order' | 'overwrites' | 'reads' | 'scans' | 'mixed';
export const KINDS: readonly Kind[] = [
  'inserts',
  'in order',
  'overwrites',
  'reads',
  'scans',
  'mixed',
];

/** One request: a batch write, a point read or a scan. */
export type Step =
  | { readonly do: 'write'; readonly operations: readonly ClientOperation[] }
  | { readonly do: 'get'; readonly key: string }
  | { readonly do: 'scan'; readonly from: string };

export const SCAN_KEYS = 20;
const VALUE_CHARACTERS = 40;

/** The parameters of one phase of a workload. */
export interface Load {
  readonly kind: Kind;
  /** The number of operations. Each key written, key read or scan counts as one. */
  readonly operations: number;
  /** The number of keys per write batch. */
  readonly batch: number;
  /** The percentage of reads in a mixed load. */
  readonly reads: number;
}

/** Generates successive loads and tracks which keys exist. */
export class Workload {
  readonly #random: Random;
  readonly #keys: string[] = [];
  #ordered = 0;
  #writes = 0;

  constructor(seed: number) {
    this.#random = new Random(seed).fork('workload');
  }

  get keys(): number {
    return this.#keys.length;
  }

  /** Yields the steps of a load. Reads of an empty database use a key that does not exist. */
  *steps({ kind, operations, batch, reads }: Load): Generator<Step, void, void> {
    let batched: ClientOperation[] = [];
    for (let i = 0; i < operations; i++) {
      if (kind === 'scans') yield { do: 'scan', from: this.#known() };
      else if (kind === 'reads' || (kind === 'mixed' && this.#random.chance(reads, 100)))
        yield { do: 'get', key: this.#known() };
      else batched.push([this.#toWrite(kind), this.#value()]);
      if (batched.length < batch) continue;
      yield { do: 'write', operations: batched };
      batched = [];
    }
    if (batched.length > 0) yield { do: 'write', operations: batched };
  }

  #toWrite(kind: Kind): string {
    if (this.#keys.length > 0 && (kind === 'overwrites' || kind === 'mixed')) return this.#known();
    const key =
      kind === 'in order'
        ? `z${String(this.#ordered++).padStart(7, '0')}`
        : `k${String(this.#random.below(10_000_000)).padStart(7, '0')}`;
    this.#keys.push(key);
    return key;
  }

  #known(): string {
    return this.#keys.length === 0 ? 'k' : this.#random.pick(this.#keys);
  }

  #value(): string {
    return `write ${this.#writes++} `.padEnd(VALUE_CHARACTERS, '.');
  }
}
