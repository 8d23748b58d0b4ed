// One run of a transaction's function. It connects a `TransactionState` to a backend, and detects
// misuse of the transaction.
//
// 1. The snapshot is taken at the first read, so a write-only transaction holds none.
// 2. A read sees the writes that were made before it started, and none that are made while it is in
//    flight.
// 3. A call that throws leaves the state unchanged, so the function may catch the error and commit.
// 4. A missing `await` aborts the transaction: either a backend read is in flight when the function
//    returns, or the transaction is used between that return and the commit.

import { FerrisError } from '../base/errors.ts';
import { walkBatch } from '../lsm/batch.ts';
import type { KeySpan } from '../lsm/key-span.ts';
import type { UserMerge } from '../lsm/operators.ts';
import type { SyncMode } from '../lsm/options.ts';
import type { KeyAndValue } from '../txn/own-scan.ts';
import { type Isolation, overLimit, TransactionState } from '../txn/transaction-state.ts';
import type { Backend, CommitResult, ScanPage, SnapshotId } from './backend.ts';
import { later } from './scheduling.ts';
import { Nesting } from './transaction-nesting.ts';
import { warnOnce } from './warnings.ts';

/** Limits on one attempt of a transaction. */
export interface AttemptLimits {
  /**
   * The maximum run time of the function in milliseconds, not counting the wait for a read version.
   * Default 5,000. On a cluster, reads expire after 5,000 regardless.
   */
  readonly ageMsMax: number;
  /**
   * The maximum total size in bytes of the keys, values and ranges that are read or written.
   * Default 10,000,000.
   */
  readonly bytesMax: number;
  /** The maximum size in bytes of a key that is read or written. Default 10,000. */
  readonly keyBytesMax: number;
  /** The maximum size in bytes of a value that is written. Default 100,000. */
  readonly valueBytesMax: number;
}

/** The options of a scan other than its range and encoding. */
export interface ScanSettings {
  readonly reverse: boolean;
  readonly limit: number;
  readonly signal: AbortSignal | undefined;
}

export class Attempt {
  readonly state: TransactionState;
  /** The merge function that the database was opened with. */
  readonly merge: UserMerge | undefined;
  readonly limits: AttemptLimits;
  /** Called when the transaction starts to wait for a read version from a cluster. */
  onBeginning: ((begun: Promise<unknown>) => void) | undefined;
  readonly #backend: Backend;
  #snapshot: SnapshotId | undefined;
  /** Backend reads in flight. */
  #reading = 0;
  /** Unsettled point reads, including those served from the transaction's own writes. */
  #pendingGets = 0;
  #openScans = 0;
  /** The kind of read that was unfinished when the function returned, if any. */
  #strayRead: 'get' | 'scan' | undefined;
  #isOpen = true;
  #isAwaitMissing = false;

  constructor(
    backend: Backend,
    isolation: Isolation,
    limits: AttemptLimits,
    merge: UserMerge | undefined,
  ) {
    this.#backend = backend;
    this.limits = limits;
    this.merge = merge;
    this.state = new TransactionState(isolation, merge, limits.bytesMax);
  }

  /** Reads several keys. @param isTracked whether a concurrent write to them is a conflict */
  async getMany(
    keys: readonly Uint8Array[],
    isTracked: boolean,
  ): Promise<(Uint8Array | undefined)[]> {
    this.assertOpen();
    for (const key of keys) this.checkKey(key);
    const read = this.state.get(keys, isTracked);
    const { storedKeys } = read;
    const stored = storedKeys.length === 0 ? [] : await this.#track(this.#readStored(storedKeys));
    return read.values(stored);
  }

  /**
   * Yields the entries of a range one page at a time. An entry counts as read when the caller
   * takes it from its page. The caller must copy the bytes before passing them on.
   */
  async *scan(
    span: KeySpan,
    { reverse, limit, signal }: ScanSettings,
    isTracked: boolean,
  ): AsyncGenerator<Iterable<KeyAndValue>, void, void> {
    this.assertOpen();
    const scan = this.state.scan(span, reverse, limit, isTracked);
    let page: ScanPage | undefined;
    this.#openScans++;
    try {
      if (scan.isAtLimit) {
        yield []; // keeps the scan open long enough to detect a missing await
        return;
      }
      signal?.throwIfAborted();
      page = await this.#track(this.#openScan(span, reverse, scan.storedLimit));
      // An empty page has no entry on which `#whileOpen` could detect this.
      if (!this.#isOpen) this.#isAwaitMissing = true;
      for (;;) {
        yield this.#whileOpen(scan.merge(entriesOf(page), !page.more), signal);
        if (scan.isAtLimit) return;
        signal?.throwIfAborted();
        if (page.scan === undefined) return;
        page = await this.#track(this.#backend.nextPage(page.scan));
      }
    } finally {
      if (page?.scan !== undefined) await this.#backend.closeScan(page.scan);
      this.#openScans--;
    }
  }

  /** Yields the entries, but throws once the transaction has ended or the signal is aborted. */
  *#whileOpen(
    entries: Iterable<KeyAndValue>,
    signal: AbortSignal | undefined,
  ): Generator<KeyAndValue, void, void> {
    for (const entry of entries) {
      this.assertOpen();
      signal?.throwIfAborted();
      yield entry;
    }
  }

  /** Makes any write to the span since the transaction's first read a conflict. */
  addReadConflict(span: KeySpan): void {
    this.assertOpen();
    this.#begin();
    this.state.addRead(span);
  }

  /** Call this as soon as the function has returned, before any pending read can settle. */
  end(): void {
    this.#isOpen = false;
    this.#isAwaitMissing = this.#reading > 0;
    if (this.#pendingGets > 0) this.#strayRead = 'get';
    else if (this.#openScans > 0) this.#strayRead = 'scan';
  }

  /** Requests the commit. Call `end` first. */
  async commit(sync: SyncMode | undefined): Promise<CommitResult> {
    if (this.#strayRead !== undefined && !this.#isAwaitMissing) await this.#settleStrayReads();
    this.#assertAwaited();
    const { writes, commit, isolation } = this.state;
    if (isolation === 'read committed' && commit.reads.length === 0) this.#release();
    const snapshot = this.#snapshot;
    this.#snapshot = undefined; // the commit releases it
    const openEnded = writes.openEnded.length > 0 ? writes.openEnded : undefined;
    return this.#backend.commit({ ...commit, snapshot, openEnded }, sync, () =>
      this.#assertAwaited(),
    );
  }

  /** Ends the attempt without writing anything. */
  abandon(): void {
    this.#isOpen = false;
    this.#release();
  }

  /** @throws FERRIS_CLOSED once the function has returned */
  assertOpen(): void {
    if (this.#isOpen) return;
    this.#isAwaitMissing = true;
    const message =
      'this transaction has ended; use tx only while its function runs, and `await` every call that uses it';
    throw new FerrisError('FERRIS_CLOSED', message);
  }

  /** @throws FERRIS_TOO_LARGE */
  checkKey(key: Uint8Array): Uint8Array {
    const { keyBytesMax } = this.limits;
    if (key.length <= keyBytesMax) return key;
    throw overLimit(`a key of ${key.length} bytes`, keyBytesMax, 'keyBytesMax');
  }

  /** @throws FERRIS_TOO_LARGE */
  checkValue(value: Uint8Array): Uint8Array {
    const { valueBytesMax } = this.limits;
    if (value.length <= valueBytesMax) return value;
    throw overLimit(`a value of ${value.length} bytes`, valueBytesMax, 'valueBytesMax');
  }

  /** Lets the code that awaits a stray read run, to find out whether it uses the transaction. */
  async #settleStrayReads(): Promise<void> {
    do await new Promise<void>(later);
    while (this.#pendingGets > 0);
    if (this.#strayRead === 'get' && !this.#isAwaitMissing)
      warnOnce(
        'a read in a transaction was not awaited; writes that follow it will not be committed, so add `await`',
      );
  }

  #assertAwaited(): void {
    if (!this.#isAwaitMissing) return;
    this.#release();
    const message =
      'transaction aborted: its function returned while a call that uses tx was still running; put `await` before it';
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }

  #release(): void {
    const snapshot = this.#snapshot;
    this.#snapshot = undefined;
    // A database that was closed has already released it.
    if (snapshot !== undefined) void this.#backend.releaseSnapshot(snapshot).catch(() => {});
  }

  #readStored(keys: readonly Uint8Array[]): Promise<(Uint8Array | undefined)[]> {
    // A snapshot that the first read takes is current, so read committed can use it for that read.
    const needsLatest = this.state.isolation === 'read committed' && this.#snapshot !== undefined;
    const snapshot = needsLatest ? undefined : this.#begin();
    if (keys.length > 1) return this.#backend.getMany(keys, snapshot);
    return this.#backend.get(keys[0] as Uint8Array, snapshot).then((value) => [value]);
  }

  #openScan(span: KeySpan, reverse: boolean, storedLimit: number): Promise<ScanPage> {
    const { isolation } = this.state;
    const range = {
      gte: span.start,
      lt: span.end,
      reverse,
      limit: Number.isFinite(storedLimit) ? storedLimit : undefined,
    };
    const snapshot = this.#begin();
    return this.#backend.openScan(range, isolation === 'read committed' ? undefined : snapshot);
  }

  /** Takes the snapshot on first use. Read committed needs one only to check `addReadConflict`. */
  #begin(): SnapshotId {
    if (this.#snapshot === undefined) {
      this.#snapshot = this.#backend.snapshotNow();
      const begun = this.#backend.begun?.(this.#snapshot);
      if (begun !== undefined) this.onBeginning?.(begun);
    }
    return this.#snapshot;
  }

  /**
   * Wraps a point read so that a transaction started by the code that awaits it counts as nested.
   */
  resumed<T>(read: Promise<T>): Promise<T> {
    this.#pendingGets++;
    return Nesting.resume(this.#backend, read, () => this.#pendingGets--);
  }

  async #track<T>(read: Promise<T>): Promise<T> {
    this.#reading++;
    try {
      return await read;
    } finally {
      this.#reading--;
    }
  }
}

/** Yields views of a page's entries. They are created on demand, because many scans stop early. */
function* entriesOf({ entries }: ScanPage): Generator<KeyAndValue, void, void> {
  const offsets: number[] = [];
  walkBatch(entries, (_kind, keyAt, keyEnd, valueAt, valueEnd) => {
    offsets.push(keyAt, keyEnd, valueAt, valueEnd);
  });
  for (let i = 0; i < offsets.length; i += 4) {
    const key = entries.subarray(offsets[i], offsets[i + 1]);
    yield [key, entries.subarray(offsets[i + 2], offsets[i + 3])];
  }
}
