// The driver of a local store, which commits writes in groups and runs background work.
//
//     write --+
//     write --+--> queue --later--> one writeGroup: one append, one sync --> acknowledge all
//     write --+
//
// 1. Writes that arrive while the thread is busy form one group (group commit). They share an
//    append and a sync, but each has its own log record and its own promise.
// 2. A write with sync 'full' resolves when the store's durable sequence number reaches it:
//    immediately on OPFS and Node, and after the transaction completes on IndexedDB.
// 3. Every promise settles. Writes that are waiting for durability are rejected if the file system
//    fails permanently, or if the database closes or crashes first.
// 4. Between groups, the driver runs a slice of the store's background work and any volume
//    maintenance that is due. If background work falls behind, groups are delayed and grow larger.
//    Closing does not wait for background work, which resumes after the next open.
// 5. A group normally waits for the next event-loop task, so that more writes can share its sync.
//    A group that needs no sync gains little by waiting, so an idle driver commits it early, in a
//    microtask. A loop of such writes still yields to the event loop every few milliseconds.
// 6. An application's transaction never commits early, because the wait is what exposes a missing
//    `await` in its function (transaction-attempt.ts).
// 7. If the volume's storage can be removed without notice, a write also waits for the volume to
//    confirm that the storage exists. After a removal, reads fail too.
// 8. `transactSync` cannot wait. It commits the queue and does any overdue background work itself,
//    and then writes as a group of one. This cuts short the wait in (6), and skips the one in (7).
// 9. The background work includes freeing dead data; store-maintenance.ts decides when. Its slices
//    do not keep the process alive, and never take the place of a flush or compaction.
//
// On group commit, see Gawlick and Kinkade, "Varieties of Concurrency Control in IMS/VS Fast Path",
// 1985, and DeWitt et al., 1984.

import { FerrisError, isFerrisError } from '../../base/errors.ts';
import type { Volume } from '../../env/files.ts';
import { rangeCompaction } from '../../lsm/compaction/manual.ts';
import type { Pause } from '../../lsm/ingest.ts';
import { closeRanges } from '../../lsm/open-ranges.ts';
import type { SyncMode, TuningOptions } from '../../lsm/options.ts';
import type { Store } from '../../lsm/store.ts';
import { warn } from '../arguments.ts';
import type { Ticket } from '../backend.ts';
import { BackgroundTimer, isYieldDue, later, soon, TaskQueue } from '../scheduling.ts';
import { DeferredSync } from './deferred-sync.ts';
import type { Latencies } from './latencies.ts';
import type { Receipts } from './receipts.ts';
import { StoreMaintenance } from './store-maintenance.ts';
import { WorkSlices } from './work-slices.ts';
import { partsOf, type QueuedWrite, strongestSync, WriteQueue } from './write-queue.ts';

/**
 * The delay before resuming background work left over from the last close. Its code is still cold
 * at that point, so a slice would noticeably delay the first reads.
 */
const FIRST_WORK_MS = 200;
/** The limit on early commits between two steps. It applies even if a test has frozen the clock. */
const EARLY_COMMITS_MAX = 256;

export class StoreDriver {
  /** Called if the storage is removed while the store is open. */
  onRemoved: ((failure: FerrisError) => void) | undefined;
  readonly #volume: Volume<string>;
  readonly #store: Store;
  readonly #latencies: Latencies;
  readonly #slices: WorkSlices;
  /** Undefined if the store was opened read-only. */
  readonly #maintenance: StoreMaintenance | undefined;
  /** True while the background work is only what the maintenance has started. */
  #isWorkOptional = false;
  readonly #optionalWorkTimer = new BackgroundTimer(() => this.#pump());
  readonly #writes: WriteQueue;
  readonly #receipts: Receipts | undefined;
  readonly #onWrote: (payloads: readonly Uint8Array[]) => void;
  /** Callbacks to run when more data becomes durable or the file system fails. */
  #durabilityWaiters: (() => void)[] = [];
  /** The calls that are waiting for the volume's upkeep. */
  readonly #upkeepWaiters = new TaskQueue();
  readonly #installs = new TaskQueue();
  /** True while an import or a retention setting is being installed, which blocks writes. */
  #isInstalling = false;
  #pumping = false;
  /** The number of early commits since the last step. */
  #earlyCommits = 0;
  #ended = false;
  #hasCrashed = false;
  /** True once the volume is being closed, after which it must open no more files. */
  #isReleased = false;
  #isExclusive = false;
  /**
   * Set while the store is being changed. It remains set if the browser interrupts the script, as
   * Firefox does when a page navigates, and the store's state in memory is then inconsistent.
   */
  #isChanging = false;
  /** The error of a flush or manifest edit that is still due, and so blocks all background work. */
  #workFailure: unknown;
  readonly #deferredSync = new DeferredSync(() => this.#syncInBackground());
  readonly #firstTimer: ReturnType<typeof setTimeout> | undefined;

  /** @param onWrote called with the batches that were just applied */
  constructor(
    volume: Volume<string>,
    store: Store,
    latencies: Latencies,
    onWrote: (payloads: readonly Uint8Array[]) => void,
    receipts?: Receipts,
  ) {
    this.#receipts = receipts;
    this.#onWrote = onWrote;
    this.#volume = volume;
    this.#store = store;
    this.#latencies = latencies;
    this.#slices = new WorkSlices(store, latencies);
    this.#writes = new WriteQueue(latencies);
    store.onDurable = () => this.#onDurable();
    if (volume.files.failure === undefined)
      this.#maintenance = new StoreMaintenance(store, () => this.#pump());
    if (this.#hasWork()) this.#firstTimer = setTimeout(() => this.#pump(), FIRST_WORK_MS);
  }

  /** The store. @throws FERRIS_CLOSED if it was closed or has crashed; FERRIS_IO if removed */
  get store(): Store {
    if (this.#ended) throw closed();
    const { failure } = this.#volume.files;
    if (failure?.place.removed) throw failure;
    return this.#store;
  }

  /** True once the store is closing or has crashed. */
  get hasEnded(): boolean {
    return this.#ended;
  }

  /** Implements `Backend.write`. See `WriteRequest` for the other parameters. */
  write(
    payload: Uint8Array,
    sync: SyncMode = this.#store.options.sync,
    openEnded?: readonly number[],
    ticket?: Ticket,
    decide?: () => boolean,
    waitsForTask = false,
  ): Promise<void> {
    if (this.#ended) return Promise.reject(closed());
    if (this.#isExclusive)
      return Promise.reject(reentered('another write cannot start during transactSync'));
    this.#maintenance?.beforeWrite();
    const confirmed = this.#volume.confirm?.(sync !== 'full');
    const written = new Promise<void>((resolve, reject) => {
      this.#writes.push({
        payload,
        openEnded,
        sync,
        ticket,
        decide,
        waitsForTask,
        resolve,
        reject,
      });
      if (this.#volume.isLeaving) soon(this.#commitAll);
      if (this.#writes.length === 1 && this.#writes.mayCommitEarly) soon(this.#commitEarly);
      this.#pump();
    });
    return confirmed === undefined ? written : written.finally(() => confirmed);
  }

  /** Applies the queued writes, and calls `run`. Only its own `writeNow` can change the store. */
  runExclusively<T>(sync: SyncMode, run: () => T): T {
    if (this.#ended) throw closed();
    if (this.#isExclusive || this.#isChanging) throw reentered();
    if (this.#isInstalling) throw importInProgress();
    if (sync === 'full' && this.#volume.kind === 'idb') throw cannotSyncNow();
    this.#isExclusive = true;
    try {
      this.#maintenance?.beforeWrite();
      while (this.#hasWork() && (this.#slices.isWriteHeld || this.#maintenance?.hasTasks))
        this.#workSlice();
      this.#commitAll();
      return run();
    } finally {
      this.#isExclusive = false;
    }
  }

  /** Like `write`, but returns once the write is acknowledged. Call it within `runExclusively`. */
  writeNow(payload: Uint8Array, sync: SyncMode, openEnded: readonly number[] | undefined): void {
    const { store } = this;
    const beganMs = performance.now();
    this.#pump();
    this.#slices.wrote();
    this.#isChanging = true;
    try {
      const payloads = [openEnded === undefined ? payload : this.#closeRanges(payload, openEnded)];
      store.writeGroup(payloads, sync);
      this.#onWrote(payloads);
    } finally {
      this.#isChanging = false;
    }
    this.#volume.writeBuffered?.();
    if (sync === 'normal') this.#deferredSync.wrote(beganMs);
    if (sync === 'full' && store.durableSequence < store.lastSequence) throw notYetDurable();
    this.#latencies.add('write', beganMs);
  }

  /** Resolves when every write queued so far has been applied or rejected. */
  async applied(): Promise<void> {
    const last = this.#writes.newest;
    while (last !== undefined && this.#writes.includes(last)) await new Promise<void>(later);
  }

  async flush(): Promise<void> {
    await this.applied();
    const upTo = this.store.lastSequence;
    if (this.#volume.confirm !== undefined) await this.#volume.confirm();
    await this.runSteps(retryAfterSyncs(() => this.store.flush(upTo)));
    this.#maintenance?.wake();
  }

  async compact(start: Uint8Array | undefined, end: Uint8Array | undefined): Promise<void> {
    await this.flush();
    const { compactor, manifest } = this.store.parts();
    this.#workFailure = undefined; // retry work that failed earlier
    const request = compactor.request(rangeCompaction(start, end, true));
    try {
      while (compactor.isPending(request)) {
        if (this.#workFailure !== undefined) throw this.#workFailure;
        await (this.#hasWork() ? this.#afterStep() : this.#untilDurable());
      }
    } finally {
      compactor.queue.end(request);
    }
    if (request.error !== undefined) throw request.error;
    // The inputs are deleted once the edit is durable.
    while (!manifest.settled) await this.#untilDurable();
    if (this.#ended) throw closed(); // closing abandons the compaction, and deletes nothing
  }

  /** Changes the store's options, which can give the maintenance work to do. */
  setOptions(options: TuningOptions): void {
    this.store.setOptions(options);
    this.#maintenance?.wake();
  }

  /** Resolves when the maintenance that precedes the first write or import has finished. */
  async beforeImport(): Promise<void> {
    this.#maintenance?.beforeWrite();
    while (this.#isFirstWriteHeld()) await this.#afterStep();
  }

  /**
   * Runs `steps` after the queued writes and earlier installations, and blocks later writes.
   * @throws FERRIS_IO if the storage was removed
   */
  install(steps: Iterator<Pause, void>): Promise<void> {
    return this.#installs.run(async () => {
      await this.applied();
      this.#assertMayStep();
      this.#isInstalling = true;
      try {
        await this.runSteps(steps);
      } finally {
        this.#isInstalling = false;
        this.#pump();
        await this.#volume.confirm?.();
      }
    });
  }

  /** Runs the steps of a long call, each of which may create files. */
  async runSteps(steps: Iterator<Pause, void>): Promise<void> {
    let paused: Promise<void> | undefined;
    do {
      await this.#afterUpkeep(() => {
        this.#assertMayStep();
        const step = steps.next();
        // The wait starts before any `await`, so that it cannot miss the end of a sync.
        paused = step.done ? undefined : this.#pause(step.value);
      });
      await paused;
    } while (paused !== undefined);
  }

  #pause(pause: Pause): Promise<void> {
    this.#store.assertWritable();
    return new Promise<void>(
      pause === 'slice' ? later : (wake) => this.#durabilityWaiters.push(wake),
    );
  }

  /** Closing lets an import finish its installation, which may already have taken effect. */
  #assertMayStep(): void {
    if (this.#hasCrashed || (this.#ended && !this.#isInstalling)) throw closed();
    this.#store.assertWritable();
  }

  /**
   * Calls a function that may create a few files, directly after any upkeep that is due, so that no
   * other caller can take those files first. If the upkeep fails, creating a file reports the error.
   */
  async #afterUpkeep<T>(call: () => T): Promise<T> {
    if (!this.#mustAwaitUpkeep()) return call();
    return this.#upkeepWaiters.run(async () => {
      if (this.#volume.upkeepDue && !this.#isReleased) await this.#volume.upkeep().catch(() => {});
      return call();
    });
  }

  #mustAwaitUpkeep(): boolean {
    return this.#volume.upkeepDue || !this.#upkeepWaiters.isEmpty;
  }

  /** Stops accepting writes, and resolves when the queued ones have been applied. */
  async end(): Promise<void> {
    this.#ended = true;
    this.#maintenance?.stop();
    while (this.#isFirstWriteHeld()) await this.#afterStep();
    while (this.#pumping || this.#isInstalling) await new Promise<void>(later);
    this.#optionalWorkTimer.clear();
    this.#deferredSync.cancel();
    clearTimeout(this.#firstTimer);
  }

  /** Seals and closes the store, closes its files, and settles the remaining writes. */
  async close(): Promise<void> {
    this.#isReleased = true;
    const store = this.#store;
    let failure = await this.#settle().catch((error: unknown) => error);
    const wasSettled = store.isSettled;
    try {
      store.seal();
      store.close();
    } catch (error) {
      failure ??= error;
    }
    await this.#drain(wasSettled);
    if (failure !== undefined) throw failure;
  }

  /** Makes every write durable. On a simulated disk, only the volume can complete a sync. */
  async #settle(): Promise<void> {
    const store = this.#store;
    if (store.isWritable) store.parts().flusher.flushLongLog();
    if (!store.isWritable) return;
    store.sync();
    if (this.#volume.files.directoryDurable && store.isSettled) return;
    try {
      await this.#volume.upkeep();
    } catch {
      // Closing the volume also completes the syncs, so only the seal is lost.
    }
  }

  /** Stops without closing the store. The caller must close the volume. */
  crash(): void {
    this.#hasCrashed = true;
    this.#isReleased = true;
    this.#ended = true;
    this.#maintenance?.stop();
    this.#optionalWorkTimer.clear();
    this.#deferredSync.cancel();
    clearTimeout(this.#firstTimer);
    // A crashed store must not be notified of syncs that complete while the volume closes.
    this.#volume.files.onDurable = undefined;
    this.#rejectAll(closed());
  }

  /** Closes the volume, which completes the requested syncs and notifies the store. */
  async #drain(wasSettled: boolean): Promise<void> {
    try {
      await this.#volume.close();
      const { failure } = this.#volume.files;
      if (failure?.place.detached) warn(failure.message);
      this.#rejectAll(notDurable());
    } catch (error) {
      this.#rejectAll(error);
      // On IndexedDB, maintenance or a seal can exceed the quota although no write is at stake.
      const isSealLost = wasSettled && error === this.#volume.files.failure;
      const isHarmless = isSealLost || this.#maintenance?.isOnlyWriter;
      if (!isFerrisError(error, 'FERRIS_NO_SPACE') || !isHarmless) throw error;
    }
  }

  /** Resolves when more data is durable. @throws the file system's error if it has failed */
  async #untilDurable(): Promise<void> {
    if (this.#ended) throw closed();
    await this.#pause('until durable');
  }

  /** Resolves after the next slice of background work. */
  async #afterStep(): Promise<void> {
    this.#pump();
    await new Promise<void>(later);
  }

  #pump(): void {
    if (this.#pumping) return;
    this.#pumping = true;
    later(() => void this.#step());
  }

  /** Commits one group and runs one slice of work, then reschedules itself if more remains. */
  async #step(): Promise<void> {
    if (this.#mustAwaitUpkeep()) await this.#afterUpkeep(() => this.#commitUnlessHeld());
    else this.#commitUnlessHeld();
    if (this.#mustAwaitUpkeep()) await this.#afterUpkeep(() => this.#workSlice());
    else this.#workSlice();
    this.#maintenance?.wake();
    this.#pumping = false;
    const hasWrites = this.#writes.length > 0;
    if (!this.#hasWork()) {
      this.#isWorkOptional = false;
      if (hasWrites && !this.#holdsWrites()) this.#pump();
    } else if (hasWrites || !this.#isWorkOptional) this.#pump();
    else this.#optionalWorkTimer.set(0);
  }

  #commitUnlessHeld(): void {
    this.#earlyCommits = 0;
    if (!this.#holdsWrites() && (!this.#hasWork() || !this.#slices.isWriteHeld))
      this.#commitQueued();
  }

  #holdsWrites(): boolean {
    return this.#isInstalling || this.#isFirstWriteHeld();
  }

  #isFirstWriteHeld(): boolean {
    return !this.#hasCrashed && !this.#isChanging && this.#maintenance?.holdsWrites === true;
  }

  /** Commits the queued group now if nothing is due before it, or else leaves it to `#step`. */
  readonly #commitEarly = (): void => {
    if (!this.#writes.mayCommitEarly || this.#earlyCommits >= EARLY_COMMITS_MAX) return;
    if (this.#holdsWrites() || this.#volume.upkeepDue || this.#hasWork()) return;
    if (isYieldDue()) return;
    this.#earlyCommits++;
    this.#commitQueued();
  };

  /** Commits every queued write now, for a caller or a page that cannot wait for another task. */
  readonly #commitAll = (): void => {
    while (this.#writes.length > 0 && !this.#isInstalling) this.#commitQueued();
  };

  #commitQueued(): void {
    const group = this.#writes.takeGroup();
    if (group.length === 0) return;
    if (this.#isChanging) {
      for (const { reject } of group) reject(interrupted());
      return;
    }
    this.#isChanging = true;
    this.#slices.wrote();
    const sync = strongestSync(group);
    const parts = partsOf(group);
    if (parts.length === 1) this.#apply(group, sync);
    else if (sync !== 'full') this.#applyParts(parts, sync);
    else {
      this.#applyParts(parts, 'none');
      this.#syncApplied();
    }
    this.#isChanging = false;
    if (sync === 'normal') this.#deferredSync.wrote(performance.now());
  }

  /** Each part can fill a memtable, so the group ends early if the volume runs short of files. */
  #applyParts(parts: readonly (readonly QueuedWrite[])[], sync: SyncMode): void {
    let count = 0;
    do this.#apply(parts[count++] as readonly QueuedWrite[], sync);
    while (count < parts.length && !this.#volume.upkeepDue);
    if (count < parts.length) this.#writes.putBack(parts.slice(count).flat());
  }

  #apply(part: readonly QueuedWrite[], sync: SyncMode): void {
    const payloads: Uint8Array[] = [];
    const writes = part.filter((write) => isAllowed(write) && this.#addPayload(write, payloads));
    if (writes.length === 0) return;
    try {
      const write = (): number => this.#store.writeGroup(payloads, sync);
      const sequence =
        this.#receipts?.record(
          payloads,
          writes.map(({ ticket }) => ticket),
          write,
        ) ?? write();
      this.#writes.applied(writes, sequence, this.#store.durableSequence);
      this.#onWrote(payloads);
    } catch (error) {
      for (const { reject } of writes) reject(error);
    }
  }

  /** Syncs all parts of a group at once, unless a log rotation has, and acknowledges them. */
  #syncApplied(): void {
    try {
      this.#store.sync();
      this.#onDurable();
    } catch (error) {
      this.#writes.durable(this.#store.durableSequence, error);
    }
  }

  /** Returns false if the write is rejected, which must not affect the rest of its group. */
  #addPayload({ payload, openEnded, reject }: QueuedWrite, payloads: Uint8Array[]): boolean {
    try {
      payloads.push(openEnded === undefined ? payload : this.#closeRanges(payload, openEnded));
      return true;
    } catch (error) {
      reject(error);
      return false;
    }
  }

  #closeRanges(payload: Uint8Array, openEnded: readonly number[]): Uint8Array {
    const last = this.#store.scan({ reverse: true, limit: 1 });
    try {
      return closeRanges(payload, openEnded, last.next() ? last.key : undefined);
    } finally {
      last.close();
    }
  }

  #onDurable(): void {
    const { failure } = this.#volume.files;
    this.#writes.durable(this.#store.durableSequence, failure);
    if (failure?.place.removed) this.onRemoved?.(failure);
    for (const wake of this.#durabilityWaiters.splice(0)) wake();
    if (this.#hasWork() || this.#writes.length > 0) this.#pump();
  }

  /** If a flush fails here, the next write that needs space retries it and gets the error. */
  #workSlice(): void {
    if (!this.#isWorkDue()) return;
    this.#isChanging = true;
    if (this.#isMaintenanceDue()) this.#maintain();
    if (this.#store.workDue) this.#runSlice();
    this.#maintenance?.afterSlice();
    this.#isChanging = false;
  }

  #maintain(): void {
    this.#isWorkOptional ||= !this.#store.workDue;
    try {
      this.#maintenance?.step();
      this.#receipts?.followLog();
      this.#workFailure = undefined; // retry work that failed earlier
    } catch (error) {
      this.#maintenance?.failed(error);
    }
  }

  #runSlice(): void {
    try {
      this.#maintenance?.deleteLeftovers();
      this.#slices.run();
      this.#workFailure = undefined;
    } catch (error) {
      // An abandoned compaction does not block the next one.
      this.#workFailure = error === this.#store.compaction.failure ? undefined : error;
      this.#maintenance?.failed(error);
    }
  }

  #hasWork(): boolean {
    return this.#workFailure === undefined && this.#isWorkDue();
  }

  #isWorkDue(): boolean {
    if (this.#isChanging || (this.#ended && !this.#isFirstWriteHeld())) return false;
    return this.#store.workDue || this.#isMaintenanceDue();
  }

  #isMaintenanceDue(): boolean {
    return !this.#isInstalling && this.#maintenance?.due === true;
  }

  #syncInBackground(): void {
    try {
      this.#store.sync();
    } catch (error) {
      this.#maintenance?.failed(error); // the store rejects the next write after a failed sync
    }
  }

  #rejectAll(error: unknown): void {
    this.#writes.rejectAll(error);
    for (const wake of this.#durabilityWaiters.splice(0)) wake();
  }
}

/** Returns steps that call `attempt` again after each sync, until it returns true. */
export function* retryAfterSyncs(attempt: () => boolean): Generator<Pause, void> {
  while (!attempt()) yield 'until durable';
}

/** Runs a transaction's conflict check. An aborted one is resolved here and writes nothing. */
function isAllowed({ decide, resolve, reject }: QueuedWrite): boolean {
  try {
    if (decide === undefined || decide()) return true;
    resolve();
  } catch (error) {
    reject(error);
  }
  return false;
}

/** Returns the error for a call on a closed database. */
export function closed(): FerrisError {
  return new FerrisError('FERRIS_CLOSED', 'this database is closed; reopen it to continue');
}

function interrupted(): FerrisError {
  const message = 'the browser interrupted an earlier write; reload the page';
  return new FerrisError('FERRIS_IO', message);
}

function notDurable(): FerrisError {
  const message =
    'the database was closed before this write was durable; open it again to check the write';
  return new FerrisError('FERRIS_IO', message);
}

function reentered(
  problem = 'transactSync cannot start during another write to this database',
): FerrisError {
  const message = `${problem}; call it afterward`;
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

function importInProgress(): FerrisError {
  const message = 'transactSync cannot wait for an import; await the import, or use db.transact';
  return new FerrisError('FERRIS_CONFLICT', message);
}

function cannotSyncNow(): FerrisError {
  const message =
    "transactSync cannot wait for IndexedDB to sync; use db.transact, or pass { sync: 'normal' }";
  return new FerrisError('FERRIS_UNSUPPORTED', message);
}

function notYetDurable(): FerrisError {
  const message =
    'the transaction was applied but is not yet durable, because this storage syncs asynchronously; use db.transact';
  return new FerrisError('FERRIS_UNKNOWN_OUTCOME', message);
}
