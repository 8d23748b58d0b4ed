// Subspaces: key prefixes that keep the data of different parts of an application separate.
//
//     const orders = new Subspace(['orders']);
//     tx.put(orders.pack([2026, 7]), 'one crab');
//     for await (const [key] of db.scan(orders.range([2026]))) orders.unpack(key);     // [2026, 7]

import { concatBytes, copyAt, sharedPrefixBytes } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { assertBinaryKey } from './binary-key.ts';
import { pack, packStamped, range, type TupleItem, unpack } from './tuple.ts';
import { Stamped } from './versionstamp.ts';

/**
 * A key prefix under which tuples are packed.
 * @example
 * const orders = new Subspace(['order']);
 * await db.put(orders.pack([2026, 7]), 'two coffees');
 * const entries = await db.scan({ ...orders.range([2026]), encoding: 'bytes' }).all();
 */
export class Subspace {
  /** The prefix of every key in the subspace. */
  readonly prefix: Uint8Array;

  /** @param within the parent subspace, or a raw prefix */
  constructor(items: readonly TupleItem[], within: Subspace | Uint8Array = new Uint8Array(0)) {
    this.prefix = concatBytes(within instanceof Subspace ? within.prefix : within, pack(items));
  }

  /** Returns a subspace nested in this one. */
  subspace(items: readonly TupleItem[]): Subspace {
    return new Subspace(items, this);
  }

  /**
   * Returns the key of a tuple in this subspace. @throws FERRIS_INVALID_ARGUMENT for an unsupported
   * item
   */
  pack(items: readonly TupleItem[]): Uint8Array {
    return concatBytes(this.prefix, pack(items));
  }

  /** Like `tuple.packStamped`, with the subspace's prefix. */
  packStamped(items: readonly TupleItem[]): Stamped {
    const { before, after } = packStamped(items);
    return new Stamped(concatBytes(this.prefix, before), after);
  }

  /**
   * Returns the tuple of a key. @throws FERRIS_INVALID_ARGUMENT if the key is outside the subspace
   */
  unpack(key: Uint8Array): TupleItem[] {
    if (this.contains(key)) return unpack(copyAt(key, this.prefix.length, key.length));
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', 'the key is not in this subspace');
  }

  contains(key: Uint8Array): boolean {
    assertBinaryKey(key);
    return sharedPrefixBytes(key, this.prefix) === this.prefix.length;
  }

  /** Returns the range of all longer tuples that start with `items`; by default, of all tuples. */
  range(items: readonly TupleItem[] = []): { gte: Uint8Array; lt: Uint8Array } {
    const { gte, lt } = range(items);
    return { gte: concatBytes(this.prefix, gte), lt: concatBytes(this.prefix, lt) };
  }

  /** Like `tuple.after`, with the subspace's prefix. */
  after(items: readonly TupleItem[]): Uint8Array {
    return this.range(items).lt;
  }
}
