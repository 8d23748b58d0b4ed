// Intermediate results of long merge chains.
//
// Each `add` to a counter is an entry until a flush or compaction folds it. If every read applied
// all of those entries, a loop of increments and reads would be quadratic. A read that folds a long
// chain therefore leaves checkpoints, and later reads start from the nearest one:
//
//     sequence      42    41    40    39   ...   21    20
//     entry         +1    +1    +1    +1   ...   +1    put 5
//     checkpoint                [--- turns 5 into 25 -]
//
// 1. A checkpoint describes immutable entries of one run, so it is valid at every snapshot that
//    sees its newest entry. It is freed with the run.
// 2. It applies only to the base value that it was computed from. If that value has expired or a
//    compaction filter has removed it, the chain is folded again.
// 3. It does not cross a range delete, so a later one hides either all of its entries or none.

import { copyOf, equalBytes } from '../base/bytes.ts';
import type { Cursor } from './cursor.ts';
import { KIND_MERGE, type LookupResult } from './entry.ts';
import { fold, type UserMerge } from './operators.ts';

/** The minimum number of merges for which a read leaves a checkpoint. */
const SPACING_MIN = 16;
/** One fold leaves this many checkpoints at most. Reads at older snapshots subdivide the gaps. */
const FOLD_CHECKPOINTS_MAX = 16;
/** The approximate size of a checkpoint without its key and values. */
const CHECKPOINT_BYTES = 512;
/** The cache is emptied when the checkpoints that it has received add up to this size. */
const CACHE_BYTES_MAX = 8 << 20;

/** The part of a `Run` (runs.ts) that the cache uses. */
interface Entries {
  find(key: Uint8Array, sequence: number, found: LookupResult): boolean;
  cursor(): Cursor;
}

interface Merge {
  readonly sequence: number;
  /** The operator ID and the operand. */
  readonly value: Uint8Array;
}

/** The merges of `key` from sequence number `oldest` up to the checkpoint turn `base` into `value`. */
interface Checkpoint {
  readonly key: Uint8Array;
  readonly oldest: number;
  readonly base: Uint8Array | undefined;
  readonly value: Uint8Array;
}

/** Consecutive merges of one key in one run, from sequence number `newest` down to `oldest`. */
export interface MergeChain {
  readonly run: Entries;
  readonly newest: number;
  oldest: number;
  /** The merges above the checkpoint, newest first. */
  readonly merges: Merge[];
  checkpoint: Checkpoint | undefined;
}

export class MergeCache {
  readonly #merge: UserMerge | undefined;
  /** The checkpoints of each run, by the sequence number of their newest merge. */
  #checkpoints: WeakMap<Entries, Map<number, Checkpoint>> | undefined;
  #bytes = 0;

  constructor(merge: UserMerge | undefined) {
    this.#merge = merge;
  }

  /**
   * Appends to `chains` the chain that starts at the merge in `found`. Moves `found` to the entry
   * below the chain, or returns false if the run has none.
   * @param covered entries below this sequence number are hidden by a range delete
   */
  collect(
    run: Entries,
    key: Uint8Array,
    found: LookupResult,
    covered: number,
    chains: MergeChain[],
  ): boolean {
    const newest = found.sequence;
    const chain: MergeChain = { run, newest, oldest: newest, merges: [], checkpoint: undefined };
    chains.push(chain);
    // Most chains are too short to justify a cursor.
    while (chain.merges.length < SPACING_MIN) {
      this.#extend(chain, key, found);
      if (!run.find(key, chain.oldest - 1, found)) return false;
      if (chain.checkpoint || found.kind !== KIND_MERGE || found.sequence < covered) return true;
    }
    for (const merge of readMerges(run, key, found.sequence, covered)) {
      this.#extend(chain, key, merge);
      if (chain.checkpoint) break;
    }
    return run.find(key, chain.oldest - 1, found);
  }

  /** Applies `chains`, which are ordered newest first, to `base`. Throws like `fold`. */
  apply(
    key: Uint8Array,
    base: Uint8Array | undefined,
    chains: readonly MergeChain[],
  ): Uint8Array | undefined {
    let value = base;
    for (let i = chains.length - 1; i >= 0; i--)
      value = this.#applyChain(key, value, chains[i] as MergeChain);
    return value;
  }

  /** Adds the next older merge to a chain, or ends the chain with that merge's checkpoint. */
  #extend(chain: MergeChain, key: Uint8Array, { sequence, value }: Merge): void {
    const checkpoint = this.#checkpoints?.get(chain.run)?.get(sequence);
    // The entries of an ingest share a sequence number, so it does not identify the key.
    if (checkpoint && equalBytes(checkpoint.key, key)) chain.checkpoint = checkpoint;
    else chain.merges.push({ sequence, value });
    chain.oldest = chain.checkpoint?.oldest ?? sequence;
  }

  #applyChain(
    key: Uint8Array,
    base: Uint8Array | undefined,
    chain: MergeChain,
  ): Uint8Array | undefined {
    const { run, oldest, merges, checkpoint } = chain;
    if (checkpoint && !isSameValue(checkpoint.base, base))
      return this.#applyChain(key, base, withoutCheckpoint(key, chain));
    let value: Uint8Array | undefined = checkpoint ? copyOf(checkpoint.value) : base;
    if (merges.length < SPACING_MIN) return fold(key, value, oldestFirst(merges), this.#merge);
    const origin = checkpoint ?? { key: copyOf(key), oldest, base: base && copyOf(base) };
    for (let end = merges.length; end > 0;) {
      // Checkpoints of a large value are further apart, so that one fold does not fill the cache.
      const spacing = Math.ceil(Math.max(merges.length, value?.length ?? 0) / FOLD_CHECKPOINTS_MAX);
      const part = merges.slice(Math.max(0, end - Math.max(spacing, SPACING_MIN)), end);
      value = fold(key, value, oldestFirst(part), this.#merge);
      this.#save(run, (part[0] as Merge).sequence, { ...origin, value: copyOf(value) });
      end -= part.length;
    }
    return value;
  }

  #save(run: Entries, sequence: number, checkpoint: Checkpoint): void {
    if (this.#checkpoints === undefined || this.#bytes >= CACHE_BYTES_MAX) {
      this.#checkpoints = new WeakMap();
      this.#bytes = 0;
    }
    const { key, base, value } = checkpoint;
    this.#bytes += CHECKPOINT_BYTES + key.length + (base?.length ?? 0) + value.length;
    const ofRun = this.#checkpoints.get(run) ?? new Map<number, Checkpoint>();
    this.#checkpoints.set(run, ofRun.set(sequence, checkpoint));
  }
}

/** Reads every merge of `chains`, and returns them oldest first. */
export function mergesOf(key: Uint8Array, chains: readonly MergeChain[]): Uint8Array[] {
  return oldestFirst(chains.flatMap((chain) => withoutCheckpoint(key, chain).merges));
}

function withoutCheckpoint(key: Uint8Array, chain: MergeChain): MergeChain {
  const merges = [...readMerges(chain.run, key, chain.newest, chain.oldest)];
  return { ...chain, merges, checkpoint: undefined };
}

/** Yields consecutive merges of `key`, from sequence number `newest` down to `oldest` at most. */
function* readMerges(
  run: Entries,
  key: Uint8Array,
  newest: number,
  oldest: number,
): Generator<Merge, void, void> {
  const cursor = run.cursor();
  for (cursor.seek(key, newest); cursor.valid && equalBytes(cursor.key, key); cursor.next()) {
    if (cursor.kind !== KIND_MERGE || cursor.sequence < oldest) return;
    yield { sequence: cursor.sequence, value: cursor.value };
  }
}

function oldestFirst(merges: readonly Merge[]): Uint8Array[] {
  return merges.map(({ value }) => value).reverse();
}

function isSameValue(a: Uint8Array | undefined, b: Uint8Array | undefined): boolean {
  return a === undefined || b === undefined ? a === b : equalBytes(a, b);
}
