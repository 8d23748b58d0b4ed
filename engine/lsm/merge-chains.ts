// Partial results for the long merge chains of one memtable.
//
// Each `add` to a counter is an entry, and nothing combines those entries before the next flush. A
// lookup that folded all of them would make a loop of increments and reads quadratic. A lookup
// therefore remembers the sum of a long chain, and later lookups use it as one operand:
//
//     sequence      42    41    40    39   ...   21    20
//     entry         +1    +1    +1    +1   ...   +1    put 5
//     segment                   [------ +20 ------]
//
// A segment never becomes invalid. Its entries are immutable, and it excludes the base value, which
// may expire. It does not cross a range delete, so a later one hides either all of it or none.

import { copyOf } from '../base/bytes.ts';
import { KIND_MERGE, LookupResult } from './entry.ts';
import type { Memtable } from './memtable/memtable.ts';
import { canCombine, fold, isBuiltIn } from './operators.ts';

/** A chain of this many operands becomes a segment. Shorter segments would take too much memory. */
const SEGMENT_OPERANDS_MIN = 16;

/** One merge entry, or the combination of several consecutive ones. */
interface Segment {
  /** The operator ID and the operand. */
  readonly value: Uint8Array;
  /** The sequence number of the oldest entry. */
  readonly sequence: number;
}

const chainsByMemtable = new WeakMap<Memtable, MergeChains>();

/** Returns the partial results for a memtable, which are freed with it. */
export function mergeChainsOf(memtable: Memtable): MergeChains {
  let chains = chainsByMemtable.get(memtable);
  if (chains === undefined) {
    chains = new MergeChains(memtable);
    chainsByMemtable.set(memtable, chains);
  }
  return chains;
}

class MergeChains {
  readonly #memtable: Memtable;
  /** By the sequence number of their newest entry, which also identifies the key. */
  readonly #segments = new Map<number, Segment>();
  readonly #older = new LookupResult();

  constructor(memtable: Memtable) {
    this.#memtable = memtable;
  }

  /**
   * Appends to `merges`, newest first, the equivalent of the merge entry `newest` and of the older
   * ones that can be combined with it. Returns the sequence number of the oldest of these entries.
   * @param covered entries below this sequence number are hidden by a range delete
   */
  collect(key: Uint8Array, newest: Segment, covered: number, merges: Uint8Array[]): number {
    const start = merges.length;
    let sequence = newest.sequence;
    for (let entry: Segment | undefined = newest; entry !== undefined; ) {
      const segment: Segment = this.#segments.get(entry.sequence) ?? entry;
      merges.push(segment.value);
      sequence = segment.sequence;
      entry = this.#combinableBelow(key, segment, covered);
    }
    if (merges.length - start < SEGMENT_OPERANDS_MIN) return sequence;
    const value = copyOf(newest.value);
    // Without a base value, a fold starts from the first operand.
    value.set(fold(key, undefined, merges.splice(start).reverse(), undefined), 1);
    this.#segments.set(newest.sequence, { value, sequence });
    merges.push(value);
    return sequence;
  }

  /** Returns the next older entry if it continues the chain. It is valid until the next call. */
  #combinableBelow(key: Uint8Array, newer: Segment, covered: number): Segment | undefined {
    const { value, sequence } = newer;
    const older = this.#older;
    if (!isBuiltIn(value[0] as number) || !this.#memtable.find(key, sequence - 1, older))
      return undefined;
    const isVisibleMerge = older.kind === KIND_MERGE && older.sequence >= covered;
    return isVisibleMerge && canCombine(older.value, value) ? older : undefined;
  }
}
