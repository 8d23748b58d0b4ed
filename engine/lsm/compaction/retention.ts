// The retention policy, which decides which entries a flush or compaction keeps. No other code
// drops entries.
//
// Entries arrive in order, with each key's newest version first. Snapshots divide the sequence
// numbers into stripes, and readers can see only the newest version of a key in each stripe:
//
//     snapshots         |S=4            |S=9
//     versions of k   2   4     5  7  9    11  12
//     stripes         '--4'     '-----9'   '---12'        kept: 12, 9, 4
//
// 1. For each key and stripe, the newest entry that is not a merge is kept, and older entries are
//    dropped. Newer merges are folded into it, or kept if they cannot be folded.
// 2. A point or range tombstone is dropped when nothing that it hides can remain: it is in the
//    oldest stripe, and no run older than the output can hold the key.
// 3. An entry covered by a range delete in the same stripe is dropped. An expired entry is treated
//    as a delete, and so is a put that the compaction filter removes and no snapshot can see.
// 4. Merges over an expiring put that has not expired are not folded, because the result depends on
//    the time of the read.
//
// RocksDB's equivalent is CompactionIterator.

import { compareBytes, EMPTY_BYTES, equalBytes } from '../../base/bytes.ts';
import { isFerrisError } from '../../base/errors.ts';
import { type Cursor, KeyBuffer } from '../cursor.ts';
import {
  KIND_DELETE,
  KIND_EXPIRING,
  KIND_MERGE,
  KIND_PUT,
  type PointKind,
  SEQUENCE_MAX,
} from '../entry.ts';
import { isExpired } from '../expiry.ts';
import { type KeyBounds, overlaps } from '../levels.ts';
import { combine, fold, type UserMerge } from '../operators.ts';
import { type RangeDelete, type RangeDeletes, skylineOf } from '../range-deletes.ts';

/**
 * Up to this many range deletes are cut into pieces, which can be dropped separately. More are left
 * whole, because n overlapping deletes can have n² / 2 parts.
 */
const CUT_DELETES_MAX = 64;
/** Dropping this many entries takes a few milliseconds. */
const DROPS_PER_PAUSE = 4096;

/** Decides whether to remove a put that no snapshot can see. It must be deterministic. */
export type CompactionFilter = (key: Uint8Array, value: Uint8Array) => 'keep' | 'remove';

/** The inputs to retention decisions. */
export interface RetentionRules extends OtherRuns {
  readonly stripes: SnapshotStripes;
  /** Range deletes of the inputs. */
  readonly rangeDeletes: RangeDeletes;
  readonly nowMs: number;
  readonly merge: UserMerge | undefined;
  readonly filter: CompactionFilter | undefined;
}

/** Checks of the runs that are not among the inputs of a flush or compaction. */
export interface OtherRuns {
  /** Returns true if a newer table hides this version of `key` from every reader. */
  readonly isHidden?: (key: Uint8Array, sequence: number) => boolean;
  /** Returns true if a run older than the output may hold `key`. Called in ascending key order. */
  readonly isDeeper: (key: Uint8Array) => boolean;
  /** Like `isDeeper`, for any key from `start` (inclusive) to `end` (exclusive). */
  readonly isRangeDeeper: (start: Uint8Array, end: Uint8Array) => boolean;
}

interface Kept {
  readonly sequence: number;
  readonly kind: PointKind;
  readonly value: Uint8Array;
}

/** Iterates over the retained entries of `input`, which must be positioned at its first entry. */
export class RetentionPolicy {
  readonly #input: Cursor;
  readonly #rules: RetentionRules;
  readonly #key = new KeyBuffer();
  #keyCount = 0;
  /** True if the input's current entry has the same key as the previous one. */
  #isSameKey = false;
  /**
   * The entries retained from the current stripe. The array is overwritten instead of cleared,
   * because clearing it takes V8 longer than processing an entry.
   */
  readonly #kept: Kept[] = [];
  #keptCount = 0;
  #at = 0;
  /** Merges in the current stripe whose base value has not been reached yet, newest first. */
  #merges: Kept[] = [];
  #taken = 0;

  constructor(input: Cursor, rules: RetentionRules) {
    this.#input = input;
    this.#rules = rules;
  }

  /** Number of distinct input keys so far. A change indicates that a new key has started. */
  get keyCount(): number {
    return this.#keyCount;
  }

  /** Number of input entries consumed so far. */
  get taken(): number {
    return this.#taken;
  }

  get key(): Uint8Array {
    return this.#key.bytes;
  }

  get sequence(): number {
    return this.#here().sequence;
  }

  get kind(): PointKind {
    return this.#here().kind;
  }

  get value(): Uint8Array {
    return this.#here().value;
  }

  /**
   * Moves to the next retained entry. Returns 'paused' after dropping many entries in a row, so that
   * the caller can yield. @throws FERRIS_CORRUPTION, FERRIS_IO
   */
  next(): 'entry' | 'paused' | 'end' {
    const takenMax = this.#taken + DROPS_PER_PAUSE;
    this.#at++;
    while (this.#at >= this.#keptCount) {
      if (!this.#input.valid) return 'end';
      if (this.#taken >= takenMax) return 'paused';
      this.#keptCount = 0;
      this.#at = 0;
      this.#takeStripe();
    }
    return 'entry';
  }

  /** Returns the retained range deletes: for each key, the newest one in each stripe. */
  rangeDeletes(): RangeDelete[] {
    const { rangeDeletes, stripes } = this.#rules;
    const { list } = rangeDeletes;
    const parts = list.length <= CUT_DELETES_MAX ? [...rangeDeletes] : list;
    const oldestFirst = parts.toSorted((a, b) => a.sequence - b.sequence);
    const byStripe = Map.groupBy(oldestFirst, ({ sequence }) => stripes.topOf(sequence));
    return [...byStripe.values()].flatMap(skylineOf).filter((range) => !this.#isObsolete(range));
  }

  #here(): Kept {
    return this.#kept[this.#at] as Kept;
  }

  /** Consumes all entries of one key in one stripe, and fills `#kept`. */
  #takeStripe(): void {
    const input = this.#input;
    if (!this.#isSameKey) {
      this.#key.take(input.key);
      this.#keyCount++;
    }
    const { stripes, rangeDeletes } = this.#rules;
    const { sequence } = input;
    const bottom = stripes.bottomOf(sequence);
    const covered = rangeDeletes.covering(this.key, stripes.topOf(sequence));
    let settled = false;
    do {
      if (!settled) settled = this.#take(bottom, covered);
      this.#taken++;
      input.next();
      this.#isSameKey = input.valid && equalBytes(this.key, input.key);
    } while (this.#isSameKey && input.sequence > bottom);
    if (!settled) this.#endChain(bottom === 0 && !this.#rules.isDeeper(this.key));
    if (this.#merges.length > 0) this.#merges = [];
  }

  #keep(entry: Kept): void {
    this.#kept[this.#keptCount++] = entry;
  }

  /** Processes one entry. Returns true if it hides the rest of the stripe. */
  #take(bottom: number, covered: number): boolean {
    const { sequence, kind, value } = this.#input;
    if (sequence < covered || this.#rules.isHidden?.(this.key, sequence)) {
      this.#endChain(true);
      return true;
    }
    if (kind === KIND_MERGE) {
      this.#merges.push({ sequence, kind, value });
      return false;
    }
    if (this.#actsAsDelete(kind, value)) this.#takeDelete(sequence, bottom);
    else this.#takeValue({ sequence, kind, value });
    return true;
  }

  /**
   * Keeps a tombstone only if it still has something to hide.
   * @param bottom the sequence number of the newest snapshot before it, or 0
   */
  #takeDelete(sequence: number, bottom: number): void {
    // Newer merges fold into a put, which replaces the tombstone.
    if (this.#foldMerges(undefined)) return;
    this.#keepMerges();
    // Merges that could not be folded keep their base.
    let isNeeded = this.#keptCount > 0;
    // An older snapshot may keep an older value in the output.
    isNeeded ||= bottom > 0;
    // A table outside this compaction may hold an older value.
    isNeeded ||= this.#rules.isDeeper(this.key);
    if (isNeeded) this.#keep({ sequence, kind: KIND_DELETE, value: EMPTY_BYTES });
  }

  #takeValue(entry: Kept): void {
    if (this.#merges.length > 0) {
      if (entry.kind === KIND_PUT && this.#foldMerges(entry.value)) return;
      this.#keepMerges();
    }
    this.#keep(entry);
  }

  /** Ends a stripe that has no put or delete. `nothingBelow` means that no older value exists. */
  #endChain(nothingBelow: boolean): void {
    if (nothingBelow && this.#foldMerges(undefined)) return;
    this.#keepMerges();
  }

  /** Folds the pending merges into one put. Returns false if there are none or folding fails. */
  #foldMerges(base: Uint8Array | undefined): boolean {
    const newest = this.#merges[0];
    if (newest === undefined) return false;
    try {
      const values = this.#merges.map(({ value }) => value).reverse();
      const value = fold(this.key, base, values, this.#rules.merge);
      this.#keep({ sequence: newest.sequence, kind: KIND_PUT, value });
      return true;
    } catch (error) {
      // If the operator is missing or fails, keep the merges. Reads of the key report the error.
      if (isFerrisError(error)) return false;
      throw error;
    }
  }

  /** Keeps the pending merges, combining adjacent ones where possible. */
  #keepMerges(): void {
    let newer: Kept | undefined;
    for (const older of this.#merges) {
      const both = newer === undefined ? undefined : combine(older.value, newer.value);
      if (newer !== undefined && both === undefined) this.#keep(newer);
      newer = both === undefined ? older : { ...(newer as Kept), value: both };
    }
    if (newer !== undefined) this.#keep(newer);
  }

  /** Returns true for a delete, an expired put, or a put that the filter removes. */
  #actsAsDelete(kind: PointKind, value: Uint8Array): boolean {
    if (kind === KIND_DELETE) return true;
    const { nowMs, filter, stripes } = this.#rules;
    if (kind === KIND_EXPIRING) return isExpired(value, nowMs);
    if (filter === undefined || this.#merges.length > 0) return false;
    return !stripes.isSeen(this.#input.sequence) && filter(this.key, value) === 'remove';
  }

  #isObsolete({ start, end, sequence }: RangeDelete): boolean {
    return this.#rules.stripes.bottomOf(sequence) === 0 && !this.#rules.isRangeDeeper(start, end);
  }
}

/**
 * The stripes into which snapshots divide the sequence numbers.
 *
 * Each sequence number above `keptAfter` is a separate stripe, so a reader can use any of them
 * without holding a snapshot for each.
 */
export class SnapshotStripes {
  readonly #snapshots: readonly number[];
  readonly #keptAfter: number;

  /**
   * @param snapshots the sequence numbers of the live snapshots, ascending
   * @param keptAfter every version written after this sequence number is retained
   */
  constructor(snapshots: readonly number[] = [], keptAfter = SEQUENCE_MAX) {
    this.#snapshots = snapshots;
    this.#keptAfter = keptAfter;
  }

  /** Returns the exclusive lower bound of the stripe of `sequence`, or 0 for the oldest stripe. */
  bottomOf(sequence: number): number {
    if (sequence > this.#keptAfter) return sequence - 1;
    const first = this.#firstFrom(sequence);
    return first === 0 ? 0 : (this.#snapshots[first - 1] as number);
  }

  /** Returns the inclusive upper bound of the stripe of `sequence`. */
  topOf(sequence: number): number {
    if (sequence > this.#keptAfter) return sequence;
    const top = this.#snapshots[this.#firstFrom(sequence)] ?? SEQUENCE_MAX;
    return Math.min(top, this.#keptAfter);
  }

  /** Returns true if a snapshot or a historical read may see an entry with this sequence number. */
  isSeen(sequence: number): boolean {
    return this.#keptAfter < SEQUENCE_MAX || sequence <= (this.#snapshots.at(-1) ?? 0);
  }

  /** Finds the first snapshot at or after `sequence`. Binary search, as it runs for every entry. */
  #firstFrom(sequence: number): number {
    let low = 0;
    let high = this.#snapshots.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#snapshots[middle] as number) < sequence) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

/**
 * Checks whether a key may exist in a run older than a compaction's output (LevelDB's
 * IsBaseLevelForKey).
 *
 * A compaction checks this before dropping each tombstone. The keys arrive in order, so one index
 * per level only moves forward, and a check costs one or two comparisons per level.
 */
export class DeeperTables<T extends KeyBounds = KeyBounds> {
  readonly #levels: readonly (readonly T[])[];
  readonly #at: number[];

  /** @param levels each sorted by key */
  constructor(levels: readonly (readonly T[])[]) {
    this.#levels = levels;
    this.#at = levels.map(() => 0);
  }

  /** Returns true if any table's range includes `key`. Keys must be passed in ascending order. */
  mayHold(key: Uint8Array): boolean {
    return this.#levels.some((tables, level) => {
      let at = this.#at[level] as number;
      while (at < tables.length && compareBytes((tables[at] as T).largestKey, key) < 0) at++;
      this.#at[level] = at;
      return at < tables.length && compareBytes((tables[at] as T).smallestKey, key) <= 0;
    });
  }

  /** Returns true if any table overlaps the range from `start` to `end`. */
  mayHoldAny(start: Uint8Array, end: Uint8Array): boolean {
    const range = { smallestKey: start, largestKey: end };
    return this.#levels.some((tables) => tables.some((table) => overlaps(table, range)));
  }

  /** The tables that `bounds` overlaps. */
  overlapping(bounds: KeyBounds): T[] {
    return this.#levels.flatMap((tables) => tables.filter((table) => overlaps(table, bounds)));
  }
}
