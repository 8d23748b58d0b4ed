// One run of a transaction's function: its snapshot, its draft, and the rules of using it.
//
// 1. The snapshot is taken with the first read, so a transaction that only writes holds none.
// 2. A read sees the writes that were made before it was asked, even if others follow while it
//    is on its way.
// 3. A call that throws leaves the draft unchanged, so the function may catch the error and commit.
// 4. A missing `await` aborts the transaction: either a backend read is in flight when the function
//    returns, or the transaction is used between that return and the commit.

import { FerrisError } from '../base/errors.ts';
import { type Batch, walkBatch } from '../lsm/batch.ts';
import type { KeySpan } from '../lsm/key-span.ts';
import type { UserMerge } from '../lsm/operators.ts';
import type { SyncMode } from '../lsm/options.ts';
import type { KeyAndValue } from '../txn/own-scan.ts';
import { readKeySize } from '../txn/read-set.ts';
import { Draft, type Isolation } from '../txn/transaction-state.ts';
import type { Backend, CommitAnswer, ScanPage, SnapshotId } from './backend.ts';
import { later } from './scheduling.ts';
import { Nesting } from './transaction-nesting.ts';
import { warnOnce } from './warnings.ts';

/** How much a transaction may do. */
export interface AttemptLimits {
  /** Milliseconds that its function may take, once the database has begun it. Default 5,000. On a cluster, reads expire after 5,000 regardless. */
  readonly ageMsMax: number;
  /** What it reads and writes, in bytes: keys, values, and the ranges it read. Default 10,000,000. */
  readonly bytesMax: number;
  /** A key that it writes or reads, in bytes. Default 10,000. */
  readonly keyBytesMax: number;
  /** A value that it writes, in bytes. Default 100,000. */
  readonly valueBytesMax: number;
}

/** The options of a scan other than its range and encoding. */
export interface ScanSettings {
  readonly reverse: boolean;
  readonly limit: number;
  readonly signal: AbortSignal | undefined;
}

export class Attempt {
  readonly draft: Draft;
  /** The function that the database was opened with. */
  readonly merge: UserMerge | undefined;
  readonly limits: AttemptLimits;
  /** Told when it waits for a database that isn't on this machine to begin it. */
  whenBeginning: ((begun: Promise<unknown>) => void) | undefined;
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
    this.draft = new Draft(isolation, merge);
  }

  /** The values of several keys. @param counts whether it is a conflict when others change them */
  async getMany(keys: readonly Uint8Array[], counts: boolean): Promise<(Uint8Array | undefined)[]> {
    this.assertOpen();
    const { writes } = this.draft;
    const owns = keys.map((key) => writes.find(this.checkKey(key)));
    const asked = keys.filter((_, i) => !owns[i]?.isWhole);
    if (counts) this.#addReads(asked);
    const found = asked.length === 0 ? [] : await this.#under(this.#readBelow(asked));
    let next = 0;
    return keys.map((key, i) => {
      const own = owns[i];
      const value = writes.over(key, own, own?.isWhole ? undefined : found[next++]);
      return own === undefined ? value : value?.slice();
    });
  }

  /**
   * Yields the entries of a range one page at a time. An entry counts as read when the caller
   * takes it from its page. The caller must copy the bytes before passing them on.
   */
  async *scan(
    span: KeySpan,
    { reverse, limit, signal }: ScanSettings,
    counts: boolean,
  ): AsyncGenerator<Iterable<KeyAndValue>, void, void> {
    this.assertOpen();
    const scan = this.draft.scan(span, reverse, counts);
    const progress = { remaining: limit };
    let page: ScanPage | undefined;
    this.#openScans++;
    try {
      if (limit === 0) {
        yield []; // keeps the scan open long enough to detect a missing await
        return;
      }
      signal?.throwIfAborted();
      page = await this.#under(this.#openScan(span, reverse, limit));
      for (;;) {
        yield this.#take(scan.over(entriesOf(page), !page.more), progress, signal);
        if (progress.remaining === 0) return;
        signal?.throwIfAborted();
        if (page.scan === undefined) return;
        page = await this.#under(this.#backend.nextPage(page.scan));
      }
    } finally {
      if (page?.scan !== undefined) await this.#backend.closeScan(page.scan);
      this.#openScans--;
    }
  }

  /** Yields entries until the scan reaches its limit. */
  *#take(
    entries: Iterable<KeyAndValue>,
    progress: { remaining: number },
    signal: AbortSignal | undefined,
  ): Generator<KeyAndValue, void, void> {
    for (const entry of entries) {
      this.assertOpen();
      signal?.throwIfAborted();
      yield entry;
      if (--progress.remaining === 0) return;
    }
  }

  /** Adds one write to the draft, or nothing if that would exceed `bytesMax`. @throws FERRIS_TOO_LARGE */
  write(add: (batch: Batch, openEnded: number[]) => void): void {
    const { batch, openEnded } = this.draft.writes;
    const { size, count } = batch;
    add(batch, openEnded);
    const totalBytes = this.draft.size;
    if (totalBytes <= this.limits.bytesMax) return;
    batch.truncate(size, count);
    if (openEnded.at(-1) === count) openEnded.pop();
    throw this.#overBytesMax(totalBytes);
  }

  /** Makes any write to the span since the transaction's first read a conflict. */
  addReadConflict(span: KeySpan): void {
    this.assertOpen();
    this.#begin();
    this.draft.addRead(span);
  }

  /** The function has ended: call it at once, before any read can have its answer. */
  end(): void {
    this.#isOpen = false;
    this.#isAwaitMissing = this.#reading > 0;
    if (this.#pendingGets > 0) this.#strayRead = 'get';
    else if (this.#openScans > 0) this.#strayRead = 'scan';
  }

  /** Requests the commit. Call `end` first. */
  async commit(sync: SyncMode | undefined): Promise<CommitAnswer> {
    if (this.#strayRead !== undefined && !this.#isAwaitMissing) await this.#settleStrayReads();
    this.#assertAwaited();
    const { writes, commit, isolation } = this.draft;
    if (isolation === 'read committed' && commit.reads.length === 0) this.#release();
    const snapshot = this.#snapshot;
    this.#snapshot = undefined; // the commit lets go of it
    const openEnded = writes.openEnded.length > 0 ? writes.openEnded : undefined;
    return this.#backend.commit({ ...commit, snapshot, openEnded }, sync, () =>
      this.#assertAwaited(),
    );
  }

  /** Ends it: nothing was written. */
  abandon(): void {
    this.#isOpen = false;
    this.#release();
  }

  /** @throws FERRIS_CLOSED when the function has ended */
  assertOpen(): void {
    if (this.#isOpen) return;
    this.#isAwaitMissing = true;
    const message =
      'this transaction has ended; read and write while its function runs, and `await` what it calls';
    throw new FerrisError('FERRIS_CLOSED', message);
  }

  /** @throws FERRIS_TOO_LARGE */
  checkKey(key: Uint8Array): Uint8Array {
    const { keyBytesMax } = this.limits;
    if (key.length <= keyBytesMax) return key;
    throw tooLarge(`a key of ${key.length} bytes`, keyBytesMax, 'keyBytesMax');
  }

  /** @throws FERRIS_TOO_LARGE */
  checkValue(value: Uint8Array): Uint8Array {
    const { valueBytesMax } = this.limits;
    if (value.length <= valueBytesMax) return value;
    throw tooLarge(`a value of ${value.length} bytes`, valueBytesMax, 'valueBytesMax');
  }

  #addReads(keys: readonly Uint8Array[]): void {
    let totalBytes = this.draft.size;
    for (const key of keys) totalBytes += readKeySize(key);
    if (totalBytes > this.limits.bytesMax) throw this.#overBytesMax(totalBytes);
    for (const key of keys) this.draft.addReadKey(key);
  }

  #overBytesMax(totalBytes: number): FerrisError {
    return tooLarge(`${totalBytes} bytes read and written`, this.limits.bytesMax, 'bytesMax');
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
    // A database that was closed has let go of it already.
    if (snapshot !== undefined) void this.#backend.releaseSnapshot(snapshot).catch(() => {});
  }

  #readBelow(keys: readonly Uint8Array[]): Promise<(Uint8Array | undefined)[]> {
    // A snapshot that the first read takes is current, so read committed can use it for that read.
    const needsLatest = this.draft.isolation === 'read committed' && this.#snapshot !== undefined;
    const snapshot = needsLatest ? undefined : this.#begin();
    if (keys.length > 1) return this.#backend.getMany(keys, snapshot);
    return this.#backend.get(keys[0] as Uint8Array, snapshot).then((value) => [value]);
  }

  #openScan(span: KeySpan, reverse: boolean, limit: number): Promise<ScanPage> {
    const { writes, isolation } = this.draft;
    const storedLimit = writes.limitBelow(limit);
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
      if (begun !== undefined) this.whenBeginning?.(begun);
    }
    return this.#snapshot;
  }

  /** The same promise; a transaction that is begun by whoever awaits it is a nested one. */
  resumed<T>(read: Promise<T>): Promise<T> {
    this.#pendingGets++;
    return Nesting.resume(this.#backend, read, () => this.#pendingGets--);
  }

  async #under<T>(read: Promise<T>): Promise<T> {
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

function tooLarge(what: string, max: number, option: string): FerrisError {
  const message = `${what} is over a transaction's limit of ${max}; split it, or raise ${option}`;
  return new FerrisError('FERRIS_TOO_LARGE', message);
}
