// One run of a transaction's function. It connects a `TransactionState` to a backend, and detects
// misuse of the transaction.
//
// 1. The snapshot is taken at the first read, so a write-only transaction holds none.
// 2. A read sees the writes that were made before it started, and none that are made while it is in
//    flight.
// 3. A call that throws leaves the state unchanged, so the function may catch the error and commit.
// 4. A missing `await` aborts the transaction: either a backend read is in flight when the function
//    returns, or the transaction is used between that return and the commit.
// 5. Nothing else can write during `transactSync`, so its attempt has no snapshot and no read set.

import { FerrisError } from '../base/errors.ts';
import { KEY_BYTES_MAX, VALUE_BYTES_MAX } from '../lsm/entry.ts';
import type { KeySpan } from '../lsm/key-span.ts';
import type { UserMerge } from '../lsm/operators.ts';
import type { SyncMode } from '../lsm/options.ts';
import { type Isolation, overLimit, TransactionState } from '../txn/transaction-state.ts';
import { warnOnce } from './arguments.ts';
import type {
  Backend,
  CommitRequest,
  CommitResult,
  DirectAccess,
  PageSource,
  SnapshotId,
} from './backend.ts';
import { openPages } from './scan.ts';
import { later, soon } from './scheduling.ts';

/** Limits on one attempt of a transaction. */
export interface AttemptLimits {
  /**
   * The maximum run time of the function in milliseconds, not counting the wait for a read version.
   * Default 5,000. On a cluster, reads expire after 5,000 regardless.
   */
  readonly ageMsMax: number;
  /**
   * The maximum total size in bytes of the keys and ranges that are read and of the writes.
   * Default 10,000,000.
   */
  readonly bytesMax: number;
  /** The maximum size in bytes of a key that is read or written. Default 10,000. */
  readonly keyBytesMax: number;
  /** The maximum size in bytes of a value that is written. Default 100,000. */
  readonly valueBytesMax: number;
}

/** A scan that has started and is not yet closed. */
export interface OpenScan {
  /** Adds the consumed entries to the read set, and closes the scan on the caller's behalf. */
  end(): void;
}

type Values = readonly (Uint8Array | undefined)[];

const CANNOT_WAIT =
  'transactSync cannot wait for an asynchronous call; read with tx.getSync or tx.scanSync, or use db.transact';
const WRITE_OUTSIDE_TX =
  'a write through db inside transactSync would not be part of the transaction; write through tx, or in tx.onCommit';

export class Attempt {
  readonly backend: Backend;
  readonly state: TransactionState;
  /** The merge function that the database was opened with. */
  readonly merge: UserMerge | undefined;
  readonly limits: AttemptLimits;
  /** True in `transactSync`. */
  readonly isSync: boolean;
  /** Whether the commit waits for a task to expose a missing `await`. A layer may turn it off. */
  checksAwaits = true;
  /** Whether a write has asked for the sync mode 'full', which then applies to the commit. */
  needsFullSync = false;
  /** Called when the transaction starts to wait for a read version from a cluster or a tab. */
  onBeginning: ((begun: Promise<unknown>) => void) | undefined;
  /** Checks that layers run after the function has returned. They may read, and throw to abort. */
  beforeCommit: Set<(attempt: Attempt) => Promise<void> | undefined> | undefined;
  /** The callbacks to call after a successful commit. */
  readonly onCommit: ((committed: Pick<CommitResult, 'versionstamp'>) => void)[] = [];
  /** The callbacks to call if the commit fails because of a conflict on `key`. */
  onConflict: ((key: Uint8Array) => void)[] | undefined;
  /** The callbacks to call if the function fails, and is not going to be run again. */
  onRollback: (() => void)[] | undefined;
  #snapshot: SnapshotId | undefined;
  /** Backend reads in flight. */
  #reading = 0;
  /** Unsettled point reads, including those served from the transaction's own writes. */
  #pendingGets = 0;
  #openScans: Set<OpenScan> | undefined;
  /** The kind of read that was unfinished when the function returned, if any. */
  #strayRead: 'get' | 'scan' | undefined;
  #isOpen = true;
  #isChecking = false;
  #isAwaitMissing = false;
  /** Why an asynchronous call aborts `transactSync`. */
  #misuse = CANNOT_WAIT;

  constructor(
    backend: Backend,
    isolation: Isolation,
    limits: AttemptLimits,
    merge: UserMerge | undefined,
    isSync = false,
  ) {
    this.isSync = isSync;
    this.backend = backend;
    this.limits = limits;
    this.merge = merge;
    this.state = new TransactionState(isolation, merge, limits.bytesMax);
  }

  /**
   * Reads several keys. A transaction that is started by the code that awaits the result counts as
   * nested.
   * @param encodeKeys returns the keys; if it throws, the read rejects
   * @param isTracked whether a concurrent write to the keys is a conflict
   */
  read<T>(
    encodeKeys: () => readonly Uint8Array[],
    isTracked: boolean,
    decode: (values: Values, keys: readonly Uint8Array[]) => T,
  ): Promise<T> {
    this.assertAsync();
    this.#pendingGets++;
    const read = this.#read(encodeKeys, isTracked, decode);
    return Nesting.resume(this.backend, read, () => this.#pendingGets--);
  }

  /** Reads one key from a store in this thread. The view is valid until the next call. */
  readNow(direct: DirectAccess, key: Uint8Array, isTracked: boolean): Uint8Array | undefined {
    this.assertOpen();
    const { writes } = this.state;
    const own = writes.find(this.checkKey(key));
    if (own?.hidesStored) return writes.apply(key, own, undefined);
    if (isTracked && !this.isSync) this.state.addReadKeys([key]);
    return writes.apply(key, own, direct.getNow(key, this.readSnapshot()));
  }

  /** Returns the snapshot for the next read, or undefined if it must see the latest data. */
  readSnapshot(): SnapshotId | undefined {
    if (this.isSync) return undefined;
    // A snapshot that the first read takes is current, so read committed can use it for that read.
    const needsLatest = this.state.isolation === 'read committed' && this.#snapshot !== undefined;
    return needsLatest ? undefined : this.#begin();
  }

  /** Returns the snapshot to a layer that reads the backend itself and `track`s its calls. */
  openSnapshot(): SnapshotId {
    this.assertOpen();
    return this.#begin();
  }

  /** Returns the snapshot's entries in `span`, without the transaction's own writes. */
  storedPages(span: KeySpan, reverse: boolean, limit: number): PageSource {
    const range = {
      gte: span.start,
      lt: span.end,
      reverse,
      limit: Number.isFinite(limit) ? limit : undefined,
    };
    const snapshot = this.#begin();
    const needsLatest = this.state.isolation === 'read committed';
    return openPages(this.backend, range, needsLatest ? undefined : snapshot);
  }

  /** Waits for a page of a scan or a layer's call. The function must not return before it ends. */
  async track<T>(page: Promise<T>): Promise<T> {
    this.#reading++;
    try {
      return await page;
    } finally {
      this.#reading--;
    }
  }

  /** Detects a missing `await` on a scan even if its page has no entry to consume. */
  onPageDelivered(): void {
    this.#isAwaitMissing ||= !this.#isOpen;
  }

  addScan(scan: OpenScan): void {
    this.#openScans ??= new Set();
    this.#openScans.add(scan);
  }

  removeScan(scan: OpenScan): void {
    this.#openScans?.delete(scan);
  }

  /** Makes any write to the span since the transaction's first read a conflict. */
  addReadConflict(span: KeySpan): void {
    this.assertOpen();
    if (this.isSync) return;
    this.#begin();
    this.state.addRead(span);
  }

  /** Starts the `beforeCommit` checks. Returns undefined if `end` need not wait for any. */
  check(): Promise<unknown> | undefined {
    if (this.beforeCommit === undefined || this.#reading > 0 || !this.#isOpen) return undefined;
    this.#isChecking = true;
    const checks = [...this.beforeCommit].flatMap((check) => check(this) ?? []);
    return checks.length > 0 ? Promise.all(checks) : undefined;
  }

  /** Call this as soon as the function has returned, before any pending read can settle. */
  end(): void {
    this.#isOpen = false;
    this.#isAwaitMissing ||= this.#reading > 0;
    for (const scan of this.#openScans ?? []) {
      scan.end();
      this.#strayRead = 'scan';
    }
    if (this.#pendingGets > 0) this.#strayRead = 'get';
  }

  /** Requests the commit. Call `end` first. @throws FERRIS_INVALID_ARGUMENT for a missing await */
  commit(sync: SyncMode | undefined): Promise<CommitResult> {
    if (this.#strayRead === undefined || this.#isAwaitMissing) return this.#commit(sync);
    return this.#settleStrayReads().then(() => this.#commit(sync));
  }

  /** Returns the request to commit, which takes over the snapshot. */
  takeRequest(): CommitRequest {
    this.#assertAwaited();
    const { writes, reads, touched, stamps } = this.state.commit;
    if (this.state.isolation === 'read committed' && reads.length === 0) this.#release();
    const snapshot = this.#snapshot;
    this.#snapshot = undefined; // the commit releases it
    const unbounded = this.state.writes.openEnded;
    const openEnded = unbounded.length > 0 ? unbounded : undefined;
    return { writes, reads, touched, stamps, snapshot, openEnded };
  }

  /** Whether the snapshot was lost in a takeover, which another attempt can fix. */
  get isSnapshotLost(): boolean {
    return this.#snapshot !== undefined && this.backend.isLost?.(this.#snapshot) === true;
  }

  /** Ends the attempt without writing anything. */
  abandon(): void {
    this.#isOpen = false;
    this.#release();
  }

  /** False once the attempt has ended, for example because of its time limit. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Like `assertOpen`, for a layer's call whose writes the `beforeCommit` checks must see. */
  assertRunning(): void {
    this.assertAsync();
    if (this.#isChecking) this.#isOpen = false;
    this.assertOpen();
  }

  /** @throws FERRIS_INVALID_ARGUMENT in `transactSync` */
  assertAsync(message = this.#misuse): void {
    if (!this.isSync) return;
    this.#isAwaitMissing = true; // an async helper would hide the error from the function
    this.#misuse = message;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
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
    const what = `a key of ${key.length} bytes`;
    if (key.length > KEY_BYTES_MAX) throw overLimit(what, KEY_BYTES_MAX);
    throw overLimit(what, keyBytesMax, 'keyBytesMax');
  }

  /** @throws FERRIS_TOO_LARGE */
  checkValue(value: Uint8Array): Uint8Array {
    const { valueBytesMax } = this.limits;
    if (value.length <= valueBytesMax) return value;
    const what = `a value of ${value.length} bytes`;
    if (value.length > VALUE_BYTES_MAX) throw overLimit(what, VALUE_BYTES_MAX);
    throw overLimit(what, valueBytesMax, 'valueBytesMax');
  }

  #commit(sync: SyncMode | undefined): Promise<CommitResult> {
    const validate = this.checksAwaits ? () => this.#assertAwaited() : undefined;
    return this.backend.commit(this.takeRequest(), this.needsFullSync ? 'full' : sync, validate);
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
    this.assertAsync();
    this.#release();
    const message =
      'transaction aborted: its function returned while a call that uses tx was still running; put `await` before it';
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }

  #release(): void {
    const snapshot = this.#snapshot;
    this.#snapshot = undefined;
    // A database that was closed has already released it.
    if (snapshot !== undefined) void this.backend.releaseSnapshot(snapshot).catch(() => {});
  }

  async #read<T>(
    encodeKeys: () => readonly Uint8Array[],
    isTracked: boolean,
    decode: (values: Values, keys: readonly Uint8Array[]) => T,
  ): Promise<T> {
    const keys = encodeKeys();
    this.assertOpen();
    for (const key of keys) this.checkKey(key);
    const read = this.state.get(keys, isTracked);
    const isStored = read.storedKeys.length > 0;
    if (isStored) this.#reading++;
    try {
      // The read is always asynchronous, so that it is still pending if its `await` is missing.
      const stored = await (isStored ? this.#readStored(read.storedKeys) : []);
      return decode(read.values(stored), keys);
    } finally {
      if (isStored) this.#reading--;
    }
  }

  #readStored(keys: readonly Uint8Array[]): Promise<Values> {
    const snapshot = this.readSnapshot();
    if (keys.length > 1) return this.backend.getMany(keys, snapshot);
    return this.backend.get(keys[0] as Uint8Array, snapshot).then((value) => [value]);
  }

  /** Takes the snapshot on first use. Read committed needs one only to check `addReadConflict`. */
  #begin(): SnapshotId {
    if (this.#snapshot === undefined) {
      this.#snapshot = this.backend.snapshotNow();
      const begun = this.backend.begun?.(this.#snapshot);
      if (begun !== undefined) this.onBeginning?.(begun);
    }
    return this.#snapshot;
  }
}

/** The database whose transaction function is running now. */
let running: object | undefined;
/** The attempt of that function, during its first segment. */
let starting: Attempt | undefined;

function leave(): void {
  running = undefined;
}

/**
 * Detects a transaction that is started inside another transaction on the same database.
 *
 * The inner transaction would commit independently of the outer one, and its writes would conflict
 * with the outer one's reads. JavaScript does not reveal on whose behalf code runs, but an async
 * function runs in segments, from one `await` to the next. `run` starts the first segment,
 * and a segment that follows a read of `tx` runs immediately after that read resolves, so both
 * kinds are recognized. A segment that follows any other `await`, such as of a timer or
 * `Promise.all`, is not.
 */
export const Nesting = {
  /** @throws FERRIS_INVALID_ARGUMENT inside a transaction function of the same database */
  check(database: object, remedy = 'use the outer tx, or start this one after it ends'): void {
    if (running !== database) return;
    const message = `cannot start a transaction inside another one; ${remedy}`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  },

  /** Like `check`, for an asynchronous call. It aborts `transactSync`, which cannot see the error. */
  checkAsync(database: object, remedy?: string): void {
    if (starting?.backend === database) starting.assertAsync();
    Nesting.check(database, remedy);
  },

  /** A write through the database would outlast an aborted `transactSync`, so it aborts that. */
  checkWrite(database: object): void {
    if (starting?.backend === database && starting.isSync) starting.assertAsync(WRITE_OUTSIDE_TX);
  },

  /** Runs the first segment of a transaction function. */
  run<T>(attempt: Attempt, first: () => T): T {
    const outer = running;
    const outerAttempt = starting;
    running = attempt.backend;
    starting = attempt;
    try {
      return first();
    } finally {
      running = outer;
      starting = outerAttempt;
    }
  },

  /** Wraps `read` so that the segment that awaits it is attributed to `database`. */
  resume<T>(database: object, read: Promise<T>, onSettled: () => void): Promise<T> {
    return new Promise((resolve, reject) => {
      const between = (settle: () => void): void => {
        soon(() => {
          running = database;
        });
        onSettled();
        settle();
        soon(leave);
      };
      read.then(
        (value) => between(() => resolve(value)),
        (error) => between(() => reject(error)),
      );
    });
  },
};
