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
// 4. A memtable cannot remove entries, so a rollback freezes it and lowers the sequence number up
//    to which it is read. Later writes go to a new memtable, together with those of any memtable
//    that the writes after it outnumber. Thus n writes are in about log n memtables.

import { copyAt } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { Batch, BatchHeader, walkEntries } from '../lsm/batch.ts';
import {
  KIND_DELETE,
  KIND_DELETE_RANGE,
  KIND_EXPIRING,
  KIND_MERGE,
  LookupResult,
  SEQUENCE_MAX,
} from '../lsm/entry.ts';
import { expiringValue } from '../lsm/expiry.ts';
import { isBefore, type KeySpan, successor } from '../lsm/key-span.ts';
import { Memtable, MemtableRun } from '../lsm/memtable/memtable.ts';
import { MergeCache, type MergeChain } from '../lsm/merge-cache.ts';
import type { UserMerge } from '../lsm/operators.ts';
import { SpanIndex } from '../lsm/span-index.ts';
import { afterAllKeys, SpanSet } from './span-set.ts';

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

/** A memtable that holds the writes after those of the next older one, up to a point in the batch. */
export interface SortedWrites {
  readonly run: MemtableRun;
  /** The count of the batch at that point, which is also the last write's sequence number. */
  readonly upTo: number;
  readonly sizeBytes: number;
}

export class OwnWrites {
  /** The batch that will be committed. Callers append to it directly. */
  readonly batch = new Batch();
  /** The indexes of the batch's range deletes that have no upper bound. */
  readonly openEnded: number[] = [];
  readonly #mergeCache: MergeCache;
  readonly #found = new LookupResult();
  #unreadable: SpanIndex<KeySpan> | undefined;
  #emptySpans: SpanSet | undefined;
  #runs: readonly SortedWrites[] = [];
  #deleteCount = 0;

  constructor(merge: UserMerge | undefined) {
    this.#mergeCache = new MergeCache(merge);
  }

  get count(): number {
    return this.batch.count;
  }

  /** An upper bound on the number of stored keys that are deleted. A range delete has none. */
  get deletedMax(): number {
    const hidesMany = this.sorted().some(({ run }) => run.rangeDeletes.list.length > 0);
    return hidesMany ? Number.POSITIVE_INFINITY : this.#deleteCount;
  }

  /**
   * Discards the writes since the batch had this size and count. None of them may have a
   * versionstamp or be open-ended.
   */
  truncate(size: number, count: number): void {
    const { bytes } = this.batch;
    const discarded = (this.#runs[0]?.upTo ?? 0) - count;
    walkEntries(bytes, size, discarded, 0, (kind, keyAt, keyEnd, valueAt, valueEnd) => {
      const start = copyAt(bytes, keyAt, keyEnd);
      const end = kind === KIND_DELETE_RANGE ? copyAt(bytes, valueAt, valueEnd) : successor(start);
      this.#emptySpans?.set({ start, end }, false);
    });
    this.batch.truncate(size, count);
    if (discarded <= 0) return;
    const last = this.#runs.findLastIndex(({ upTo }) => upTo >= count);
    const { run } = this.#runs[last] as SortedWrites;
    this.#runs = [{ run, upTo: count, sizeBytes: size }, ...this.#runs.slice(last + 1)];
    if (!run.memtable.frozen) run.memtable.freeze();
  }

  /** Makes reading any key of `span` an error, because it may hold a versionstamp. */
  hide(span: KeySpan): void {
    this.#unreadable ??= new SpanIndex();
    this.#unreadable.add(span);
  }

  /**
   * Returns the effect of the writes on `key`, or undefined if they don't affect it.
   * @param runs an earlier result of `sorted`, to ignore later writes and rollbacks
   * @throws FERRIS_INVALID_ARGUMENT if the key holds a versionstamp
   */
  find(key: Uint8Array, runs = this.sorted()): OwnValue | undefined {
    if (runs.length === 0) return undefined;
    if (this.#unreadable) this.checkReadable({ start: key, end: successor(key) });
    const found = this.#found;
    const merges: MergeChain[] = [];
    for (const { run, upTo } of runs) {
      const covered = run.rangeDeletes.covering(key, upTo);
      for (let isFound = run.find(key, upTo, found); isFound && found.sequence > covered;) {
        if (found.kind !== KIND_MERGE)
          return { hidesStored: true, base: visibleValue(found), merges };
        isFound = this.#mergeCache.collect(run, key, found, covered, merges);
      }
      if (covered > 0) return { hidesStored: true, base: undefined, merges };
    }
    return merges.length === 0 ? undefined : { hidesStored: false, base: undefined, merges };
  }

  /** Reports whether a write other than a range delete has this key. */
  has(key: Uint8Array): boolean {
    return this.sorted().some(({ run, upTo }) => run.find(key, upTo, this.#found));
  }

  /** Reports whether the writes may change the entries of `span`. */
  mayAffect(span: KeySpan): boolean {
    return this.sorted().some(({ run }) => {
      if (run.rangeDeletes.list.length > 0) return true;
      const cursor = run.cursor();
      cursor.seek(span.start, SEQUENCE_MAX);
      return cursor.valid && isBefore(cursor.key, span.end);
    });
  }

  /** Returns the value of `key` after applying `own` to its stored value. */
  apply(key: Uint8Array, own: OwnValue | undefined, stored: Uint8Array | undefined) {
    if (own === undefined) return stored;
    const base = own.hidesStored ? own.base : stored;
    return this.#mergeCache.apply(key, base, own.merges);
  }

  /** Returns the writes sorted by key, newest run first. The array is replaced when they change. */
  sorted(): readonly SortedWrites[] {
    const { count, size } = this.batch;
    const known = this.#runs[0]?.upTo ?? 0;
    if (known === count) return this.#runs;
    const isOpen = this.#runs[0]?.run.memtable.frozen === false;
    const [newest, ...older] = (isOpen ? this.#runs : this.#withNewRun()) as [SortedWrites];
    this.#sort(newest, known);
    this.#runs = [{ run: newest.run, upTo: count, sizeBytes: size }, ...older];
    return this.#runs;
  }

  /** Returns the spans known to have no entries, or a blank set if `runs` is no longer current. */
  emptySpans(runs: readonly SortedWrites[]): SpanSet {
    this.#emptySpans ??= new SpanSet();
    return runs === this.sorted() ? this.#emptySpans : new SpanSet();
  }

  /** @throws FERRIS_INVALID_ARGUMENT if a key of the span holds a versionstamp */
  checkReadable(span: KeySpan): void {
    if (!this.#unreadable?.overlapping(span).length) return;
    const message =
      'cannot read an entry whose versionstamp is unknown until the commit; read it in a later transaction';
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }

  /** Returns an empty run, followed by the runs that are large enough to keep. */
  #withNewRun(): SortedWrites[] {
    const isSmall = ({ upTo }: SortedWrites, i: number): boolean =>
      upTo - (this.#runs[i + 1]?.upTo ?? 0) <= this.count - upTo;
    const kept = this.#runs.slice(this.#runs.findLastIndex(isSmall) + 1);
    const run = new MemtableRun(new Memtable({ number: 1, capacityBytes: CAPACITY_BYTES }));
    return [{ upTo: 0, sizeBytes: BatchHeader.size, ...kept.at(0), run }, ...kept];
  }

  /** Inserts the writes after `upTo` into the run. The first `known` writes have been seen before. */
  #sort({ run: { memtable }, upTo, sizeBytes }: SortedWrites, known: number): void {
    const { bytes, count } = this.batch;
    const rest = count - upTo;
    walkEntries(bytes, sizeBytes, rest, upTo + 1, (kind, keyAt, keyEnd, at, end, sequence) => {
      if (kind === KIND_DELETE_RANGE) {
        const isOpen = this.openEnded.includes(sequence - 1);
        const endKey = isOpen ? afterAllKeys() : bytes.subarray(at, end);
        return memtable.insertRangeDelete(sequence, bytes.subarray(keyAt, keyEnd), endKey);
      }
      memtable.insertFrom(bytes, kind, keyAt, keyEnd, at, end, sequence);
      if (sequence <= known) return;
      if (kind === KIND_DELETE) this.#deleteCount++;
      else if (this.#emptySpans) {
        const key = copyAt(bytes, keyAt, keyEnd);
        this.#emptySpans.set({ start: key, end: successor(key) }, false);
      }
    });
  }
}

function visibleValue({ kind, value }: LookupResult): Uint8Array | undefined {
  if (kind === KIND_DELETE) return undefined;
  return kind === KIND_EXPIRING ? expiringValue(value) : value;
}
