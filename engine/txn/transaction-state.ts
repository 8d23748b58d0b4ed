// The state of a transaction until it commits: its read set, its buffered writes, and the logic
// that combines those writes with the stored data.
//
//     get      do its own writes decide the value?  ---- yes ---->  value; nothing was read
//                  | no
//              read the key at the snapshot, add it to the read set, apply its own writes
//
// This class does no I/O. It says which keys or ranges it needs, and the caller fetches them. All
// three kinds of transaction therefore share it: `db.transact` fetches with promises,
// `StoreTransaction` synchronously, and the simulator's `SteppedTransaction` with messages.
//
// The isolation levels differ in what the commit checks:
//
//     serializable      everything that was read must be unchanged
//     snapshot          no other transaction may have written the keys that it writes
//     read committed    nothing
//
// Ranges passed to `addRead` are checked at every level.

import { copyOf } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { type Batch, walkBatch } from '../lsm/batch.ts';
import { KIND_DELETE_RANGE, KIND_MERGE } from '../lsm/entry.ts';
import { type KeySpan, successor } from '../lsm/key-span.ts';
import type { UserMerge } from '../lsm/operators.ts';
import type { Scan, ScanRange } from '../lsm/scan.ts';
import type { Commit } from './committer.ts';
import { type KeyAndValue, OwnScan, type StoredRead } from './own-scan.ts';
import { type OwnValue, OwnWrites } from './own-writes.ts';
import { ReadSet, readKeySize, type ScannedRange } from './read-set.ts';

export const ISOLATIONS = ['serializable', 'snapshot', 'read committed'] as const;

/**
 * The isolation level of a transaction, which determines the conflicts that abort it.
 *
 * - `serializable`: a concurrent write to anything that the transaction read.
 * - `snapshot`: a concurrent write to a key that the transaction writes.
 * - `read committed`: none. Each read sees the latest committed data.
 */
export type Isolation = (typeof ISOLATIONS)[number];

export class TransactionState {
  readonly isolation: Isolation;
  readonly writes: OwnWrites;
  readonly #bytesMax: number;
  readonly #reads = new ReadSet();
  readonly #explicitReads: KeySpan[] = [];
  readonly #touched = new ReadSet();
  readonly #stamps: number[] = [];

  /** @param bytesMax the limit on `size` that `get` and `write` enforce */
  constructor(
    isolation: Isolation,
    merge?: UserMerge | undefined,
    bytesMax = Number.POSITIVE_INFINITY,
  ) {
    this.isolation = isolation;
    this.writes = new OwnWrites(merge);
    this.#bytesMax = bytesMax;
  }

  /** The approximate size of the commit, in bytes. */
  get size(): number {
    return this.writes.batch.size + this.#reads.size + this.#touched.size;
  }

  /**
   * Starts a read of `keys`, which sees the writes made so far and no later ones.
   * @param isTracked whether a concurrent write to one of the keys is a conflict
   * @throws FERRIS_TOO_LARGE; FERRIS_INVALID_ARGUMENT if a key holds a versionstamp
   */
  get(keys: readonly Uint8Array[], isTracked = true): PointRead {
    const read = new PointRead(this.writes, keys);
    if (isTracked) this.addReadKeys(read.storedKeys);
    return read;
  }

  /** Adds stored keys to the read set. @throws FERRIS_TOO_LARGE */
  addReadKeys(keys: readonly Uint8Array[]): void {
    let totalBytes = this.size;
    for (const key of keys) totalBytes += readKeySize(key);
    if (totalBytes > this.#bytesMax) throw this.#overBytesMax(totalBytes);
    for (const key of keys) this.#reads.addKey(key);
  }

  /**
   * Starts a scan that returns at most `limit` entries.
   * @param isTracked whether a concurrent write to the part that was read is a conflict
   * @param spare limits the scan to one read of the store, with this many entries beyond `limit`
   */
  scan({ start, end }: KeySpan, reverse: boolean, limit: number, isTracked = true, spare?: number) {
    // At read committed, a second read would see a different version.
    const once = this.isolation === 'read committed' ? this.writes.deletedMax : undefined;
    const scan = new ScanState(this.writes, { start, end, limit }, reverse, spare ?? once);
    if (isTracked) this.#reads.addScan(scan.scanned);
    return scan;
  }

  /** Adds one write, or nothing if that would exceed `bytesMax`. @throws FERRIS_TOO_LARGE */
  write(add: (batch: Batch, openEnded: number[]) => void): void {
    const { batch, openEnded } = this.writes;
    const { size, count } = batch;
    add(batch, openEnded);
    const totalBytes = this.size;
    if (totalBytes <= this.#bytesMax) return;
    batch.truncate(size, count);
    if (openEnded.at(-1) === count) openEnded.pop();
    throw this.#overBytesMax(totalBytes);
  }

  /** Makes a concurrent write to `span` a conflict, at every isolation level. */
  addRead(span: KeySpan): void {
    this.#reads.addSpan(span);
    this.#explicitReads.push(span);
  }

  /** Makes other transactions treat `span` as written, provided that this one writes anything. */
  addTouched(span: KeySpan): void {
    this.#touched.addSpan(span);
  }

  /** Records the offset of a versionstamp in the write batch, and makes a span unreadable. */
  addStamp(offsetBytes: number, unreadable: KeySpan): void {
    this.#stamps.push(offsetBytes);
    this.writes.hide(unreadable);
  }

  /** The request to send to the committer. */
  get commit(): Commit {
    return {
      writes: this.writes.batch.bytes,
      reads: this.#encodeConflictSet(),
      touched: this.#touched.size > 0 ? this.#touched.bytes : undefined,
      stamps: this.#stamps.length > 0 ? this.#stamps : undefined,
    };
  }

  #overBytesMax(totalBytes: number): FerrisError {
    return overLimit(`${totalBytes} bytes read and written`, this.#bytesMax, 'bytesMax');
  }

  /** Returns the keys and ranges that must be unchanged for the transaction to commit. */
  #conflictSet(): ReadSet {
    if (this.isolation === 'serializable') return this.#reads; // everything that it read
    if (this.isolation === 'snapshot') return this.#overwritten(); // the keys that it writes
    return new ReadSet(); // read committed: an empty set
  }

  /** Includes the ranges passed to `addRead` at every level. `#reads` already has them. */
  #encodeConflictSet(): Uint8Array {
    const checked = this.#conflictSet();
    if (checked !== this.#reads) for (const span of this.#explicitReads) checked.addSpan(span);
    return checked.bytes;
  }

  /**
   * Returns the keys that the transaction overwrites. Merges overwrite nothing, so they are
   * omitted.
   */
  #overwritten(): ReadSet {
    const overwritten = new ReadSet();
    const { batch, openEnded } = this.writes;
    const { bytes } = batch;
    let index = 0;
    walkBatch(bytes, (kind, keyAt, keyEnd, valueAt, valueEnd) => {
      const start = bytes.subarray(keyAt, keyEnd);
      const isOpen = openEnded.includes(index++);
      const end = isOpen ? undefined : bytes.subarray(valueAt, valueEnd);
      if (kind === KIND_DELETE_RANGE) overwritten.addSpan({ start, end });
      else if (kind !== KIND_MERGE) overwritten.addKey(start);
    });
    return overwritten;
  }
}

/** A read of individual keys: fetch `storedKeys` from the snapshot, then call `values`. */
export class PointRead {
  /** The keys whose values the transaction's own writes do not determine. */
  readonly storedKeys: readonly Uint8Array[];
  readonly #writes: OwnWrites;
  readonly #keys: readonly Uint8Array[];
  readonly #own: readonly (OwnValue | undefined)[];

  constructor(writes: OwnWrites, keys: readonly Uint8Array[]) {
    const own = keys.map((key) => writes.find(key));
    this.storedKeys = keys.filter((_, i) => !own[i]?.hidesStored);
    this.#writes = writes;
    this.#keys = keys;
    this.#own = own;
  }

  /**
   * Returns the value of every key. No value shares memory with the transaction's writes.
   * @param stored the values of `storedKeys`, in the same order
   */
  values(stored: readonly (Uint8Array | undefined)[]): (Uint8Array | undefined)[] {
    let next = 0;
    return this.#keys.map((key, i) => {
      const own = this.#own[i];
      const value = this.#writes.apply(key, own, own?.hidesStored ? undefined : stored[next++]);
      return own === undefined ? value : value?.slice();
    });
  }
}

/** A scan in progress: fetch the pages of `read` and pass them to `merge`, while there is one. */
export class ScanState {
  /** The part of the range that has been read, including the gaps between its keys. */
  readonly scanned: ScannedRange;
  /** The stored entries to fetch next, or undefined once the scan is complete. */
  read: StoredRead | undefined;
  readonly own: OwnScan | undefined;
  readonly #span: KeySpan;
  readonly #reverse: boolean;
  #remaining: number;

  constructor(writes: OwnWrites, span: StoredRead, reverse: boolean, spare: number | undefined) {
    this.#span = span;
    this.#reverse = reverse;
    this.own = writes.count === 0 ? undefined : new OwnScan(writes, span, reverse, spare);
    this.#remaining = span.limit;
    this.read = span.limit === 0 ? undefined : (this.own?.read ?? span);
    // The scanned range starts out empty, at the key where the scan begins.
    const from = reverse ? span.end : span.start;
    this.scanned = { start: from ?? span.start, end: from ?? span.start };
  }

  /** Yields the whole scan from a store in this thread, on which `open` starts a scan. */
  *entries(open: (range: ScanRange) => StoredCursor): Generator<KeyAndValue, void, void> {
    while (this.read !== undefined) {
      const cursor = open({ gte: this.read.start, lt: this.read.end, reverse: this.#reverse });
      try {
        yield* this.merge(entriesOf(cursor), true);
      } finally {
        cursor.close();
      }
    }
  }

  /**
   * Yields a page of stored entries merged with the transaction's writes, up to the limit. An entry
   * counts as read when it is yielded. Pass the pages in scan order.
   */
  *merge(page: Iterable<KeyAndValue>, isLast: boolean): Generator<KeyAndValue, void, void> {
    for (const entry of this.own === undefined ? page : this.own.merge(page, isLast)) {
      this.extendTo(entry[0]);
      if (--this.#remaining <= 0) this.read = undefined;
      yield entry;
      if (this.read === undefined) return;
    }
    if (isLast || this.own) this.read = this.own?.read;
    if (this.read !== undefined) return;
    this.scanned.start = this.#span.start;
    this.scanned.end = this.#span.end;
  }

  /** Counts the range as read up to and including `key`. */
  extendTo(key: Uint8Array): void {
    if (this.#reverse) {
      this.scanned.start = copyOf(key);
      this.scanned.end = this.#span.end;
    } else this.scanned.end = successor(key);
  }
}

type StoredCursor = Pick<Scan, 'key' | 'value' | 'next' | 'close'>;

function* entriesOf(cursor: StoredCursor): Generator<KeyAndValue, void, void> {
  while (cursor.next()) yield [cursor.key, cursor.value];
}

/** Returns the error for exceeding the transaction option named `option`. */
export function overLimit(what: string, max: number, option?: string): FerrisError {
  const message = `${what} is over a transaction's limit of ${max}; split it${option ? `, or raise ${option}` : ''}`;
  return new FerrisError('FERRIS_TOO_LARGE', message);
}
