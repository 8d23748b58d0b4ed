// A transaction's buffered writes, which its own reads see on top of the snapshot.
//
//     snapshot      a=1   b=2         d=4
//     own writes          delete b          add d 1    put e=5
//     reads see     a=1                     d=5        e=5
//
// 1. The batch that will be committed is the only record of the writes. They are sorted into a
//    private memtable when a read first needs them, so a transaction that does all its reads before
//    its writes never pays for sorting.
// 2. A put, a delete or a range delete hides the stored value; a merge needs it.
// 3. An entry with a versionstamp is unknown until the commit, so reading it is an error.

import { EMPTY_BYTES } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { Batch, BatchHeader, walkEntries } from '../lsm/batch.ts';
import {
  KEY_BYTES_MAX,
  KIND_DELETE,
  KIND_DELETE_RANGE,
  KIND_EXPIRING,
  KIND_MERGE,
  LookupResult,
  SEQUENCE_MAX,
} from '../lsm/entry.ts';
import { expiringValue } from '../lsm/expiry.ts';
import { isBefore, type KeySpan, spansMeet, successor } from '../lsm/key-span.ts';
import { Memtable, MemtableRun } from '../lsm/memtable/memtable.ts';
import { MergeCache, type MergeChain } from '../lsm/merge-cache.ts';
import type { UserMerge } from '../lsm/operators.ts';

/** The initial capacity of the memtable. Most transactions write little. */
const CAPACITY_BYTES = 1 << 12;

/** The combined effect of a transaction's writes on one key. */
export interface OwnValue {
  /** True if the stored value is irrelevant, because `base` replaces it. */
  readonly hidesStored: boolean;
  readonly base: Uint8Array | undefined;
  /** The chains of merges to apply on top, newest first. */
  readonly merges: readonly MergeChain[];
}

const DELETED: OwnValue = { hidesStored: true, base: undefined, merges: [] };

export class OwnWrites {
  /** The batch that will be committed. Callers append to it directly. */
  readonly batch = new Batch();
  /** The indexes of the batch's range deletes that have no upper bound. */
  readonly openEnded: number[] = [];
  readonly #mergeCache: MergeCache;
  readonly #found = new LookupResult();
  readonly #unreadable: KeySpan[] = [];
  #run: MemtableRun | undefined;
  #sortedCount = 0;
  #sortedBytes: number = BatchHeader.size;

  constructor(merge: UserMerge | undefined) {
    this.#mergeCache = new MergeCache(merge);
  }

  get count(): number {
    return this.batch.count;
  }

  /**
   * Returns how many stored entries a scan needs to yield `limit`, given that deletes hide some.
   */
  storedLimit(limit: number): number {
    if (this.count === 0) return limit;
    const hidesMany = this.sorted().rangeDeletes.list.length > 0;
    return hidesMany ? Number.POSITIVE_INFINITY : limit + this.count;
  }

  /**
   * Discards the writes since the batch had this size and count. None of them may have a
   * versionstamp or be open-ended.
   */
  truncate(size: number, count: number): void {
    this.batch.truncate(size, count);
    if (this.#sortedCount <= count) return;
    // A memtable cannot remove entries, so the next read sorts the remaining writes again.
    this.#run = undefined;
    this.#sortedCount = 0;
    this.#sortedBytes = BatchHeader.size;
  }

  /** Makes reading any key of `span` an error, because it may hold a versionstamp. */
  hide(span: KeySpan): void {
    this.#unreadable.push(span);
  }

  /**
   * Returns the effect of the first `upTo` writes on `key`, or undefined if they don't affect it.
   * @throws FERRIS_INVALID_ARGUMENT if the key holds a versionstamp
   */
  find(key: Uint8Array, upTo = SEQUENCE_MAX): OwnValue | undefined {
    if (this.count === 0) return undefined;
    if (this.#unreadable.length > 0) this.checkReadable({ start: key, end: successor(key) });
    const run = this.sorted();
    const covered = run.rangeDeletes.covering(key, upTo);
    const found = this.#found;
    const merges: MergeChain[] = [];
    for (let isFound = run.find(key, upTo, found); isFound && found.sequence > covered;) {
      if (found.kind !== KIND_MERGE)
        return { hidesStored: true, base: visibleValue(found), merges };
      isFound = this.#mergeCache.collect(run, key, found, covered, merges);
    }
    if (covered > 0) return merges.length === 0 ? DELETED : { ...DELETED, merges };
    return merges.length === 0 ? undefined : { hidesStored: false, base: undefined, merges };
  }

  /** Reports whether the writes may change the entries of `span`. */
  mayAffect(span: KeySpan): boolean {
    if (this.count === 0) return false;
    const run = this.sorted();
    if (run.rangeDeletes.list.length > 0) return true;
    const cursor = run.cursor();
    cursor.seek(span.start, SEQUENCE_MAX);
    return cursor.valid && isBefore(cursor.key, span.end);
  }

  /** Returns the value of `key` after applying `own` to its stored value. */
  apply(key: Uint8Array, own: OwnValue | undefined, stored: Uint8Array | undefined) {
    if (own === undefined) return stored;
    const base = own.hidesStored ? own.base : stored;
    return this.#mergeCache.apply(key, base, own.merges);
  }

  /** Returns the writes sorted by key. Each call adds the newer writes to the same run. */
  sorted(): MemtableRun {
    this.#run ??= new MemtableRun(new Memtable({ number: 1, capacityBytes: CAPACITY_BYTES }));
    const { batch } = this;
    if (this.#sortedCount < batch.count) this.#sort(this.#run.memtable, batch.bytes);
    return this.#run;
  }

  /** @throws FERRIS_INVALID_ARGUMENT if a key of the span holds a versionstamp */
  checkReadable(span: KeySpan): void {
    if (!this.#unreadable.some((hidden) => spansMeet(hidden, span))) return;
    const message =
      'cannot read an entry whose versionstamp is unknown until the commit; read it in a later transaction';
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }

  #sort(memtable: Memtable, bytes: Uint8Array): void {
    const { count } = this.batch;
    const first = this.#sortedCount;
    const rest = count - first;
    const visit = (
      kind: number,
      keyAt: number,
      keyEnd: number,
      valueAt: number,
      valueEnd: number,
      sequence: number,
    ): void => {
      if (kind !== KIND_DELETE_RANGE) {
        const point = kind as LookupResult['kind'];
        memtable.insertFrom(bytes, point, keyAt, keyEnd, valueAt, valueEnd, sequence);
        return;
      }
      const end = this.openEnded.includes(sequence - 1)
        ? afterAllKeys()
        : bytes.subarray(valueAt, valueEnd);
      memtable.insertRangeDelete(sequence, bytes.subarray(keyAt, keyEnd), end);
    };
    this.#sortedBytes = walkEntries(bytes, this.#sortedBytes, rest, first + 1, visit);
    this.#sortedCount = count;
  }
}

function visibleValue({ kind, value }: LookupResult): Uint8Array | undefined {
  if (kind === KIND_DELETE) return undefined;
  return kind === KIND_EXPIRING ? expiringValue(value) : value;
}

let highest = EMPTY_BYTES as Uint8Array;

/** Returns a key that sorts after every valid key, because it is longer than any of them. */
function afterAllKeys(): Uint8Array {
  if (highest.length === 0) highest = new Uint8Array(KEY_BYTES_MAX + 1).fill(0xff);
  return highest;
}
