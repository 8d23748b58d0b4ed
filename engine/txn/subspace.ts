// A subspace: keys that begin alike, so that parts of a program keep out of each other's way.
//
//     const orders = new Subspace(['orders']);
//     tx.put(orders.pack([2026, 7]), 'one crab');
//     for await (const [key] of db.scan(orders.range([2026]))) orders.unpack(key);     // [2026, 7]

import { concatBytes, equalBytes } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { assertBinaryKey } from './binary-key.ts';
import { pack, packStamped, range, type TupleItem, unpack } from './tuple.ts';
import { Stamped } from './versionstamp.ts';

export class Subspace {
  /** What all its keys begin with. */
  readonly prefix: Uint8Array;

  /** @param within another subspace that it is a part of, or bytes to begin with */
  constructor(items: readonly TupleItem[], within: Subspace | Uint8Array = new Uint8Array(0)) {
    this.prefix = concatBytes(within instanceof Subspace ? within.prefix : within, pack(items));
  }

  /** A part of this one. */
  subspace(items: readonly TupleItem[]): Subspace {
    return new Subspace(items, this);
  }

  /** The key of a tuple in it. @throws FERRIS_INVALID_ARGUMENT for what a tuple can't hold */
  pack(items: readonly TupleItem[]): Uint8Array {
    return concatBytes(this.prefix, pack(items));
  }

  /** As `packStamped` of tuples. */
  packStamped(items: readonly TupleItem[]): Stamped {
    const { before, after } = packStamped(items);
    return new Stamped(concatBytes(this.prefix, before), after);
  }

  /** The tuple of a key. @throws FERRIS_INVALID_ARGUMENT when the key is of another subspace */
  unpack(key: Uint8Array): TupleItem[] {
    if (this.contains(key)) return unpack(key.subarray(this.prefix.length));
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', 'this key is not of this subspace');
  }

  contains(key: Uint8Array): boolean {
    assertBinaryKey(key);
    return equalBytes(key.subarray(0, this.prefix.length), this.prefix);
  }

  /** The range of all its tuples that begin with these items and go on; without items: of all. */
  range(items: readonly TupleItem[] = []): { gte: Uint8Array; lt: Uint8Array } {
    const { gte, lt } = range(items);
    return { gte: concatBytes(this.prefix, gte), lt: concatBytes(this.prefix, lt) };
  }
}
