// The driver of a store in this thread: takes its writes in groups, does its background work.
//
//     write --+
//     write --+--> queue --later--> one writeGroup: one append, one sync --> acknowledge all
//     write --+
//
// 1. Writes that arrive while the thread is busy form one group (group commit): they
//    share an append and a sync, and each keeps its own record and its own promise.
// 2. A write with sync 'full' resolves when the store's durable sequence has passed it:
//    at once on OPFS and Node, after the transaction on IndexedDB.
// 3. Every promise settles: those that wait for the disk are rejected when the files fail
//    for good, and when the database is closed or crashes before they are durable.
// 4. Between groups the driver does the store's background work in slices, and the
//    volume's upkeep when that is due. When that work falls behind, groups wait and grow.
//    Whoever closes doesn't wait for it: the next opening goes on where it was left.
//
// Group commit is older than most databases: Gawlick and Kinkade, "Varieties of
// Concurrency Control in IMS/VS Fast Path", 1985; DeWitt et al., 1984.

import { FerrisError } from '../../base/errors.ts';
import type { Volume } from '../../env/files.ts';
import type { SyncMode } from '../../lsm/options.ts';
import type { Store } from '../../lsm/store.ts';
import { closeRanges } from '../operations.ts';
import { later } from '../scheduling.ts';
import type { Imports, Rest } from './imports.ts';
import type { Latencies } from './latencies.ts';
import { Slices } from './work-slices.ts';
import { partsOf, type QueuedWrite, strongestSync, WriteQueue } from './write-queue.ts';

/** With sync 'normal', a quiet log is synced this long after a write. */
const QUIET_SYNC_MS = 100;
/**
 * Work that the last closing gave up waits so long: a slice of it would hold up the first reads,
 * with code that is all new to the thread.
 */
const FIRST_WORK_MS = 200;

export class StoreDriver {
  readonly #volume: Volume;
  readonly #store: Store;
  readonly #imports: Imports;
  readonly #slices: Slices;
  readonly #writes: WriteQueue;
  readonly #onWrote: (payloads: readonly Uint8Array[]) => void;
  /** Called when something became durable, or never will. */
  #sleepers: (() => void)[] = [];
  #pumping = false;
  #ended = false;
  #hasCrashed = false;
  /** Why the last slice of work failed, if it did. */
  #workFailure: unknown;
  #quietTimer: ReturnType<typeof setTimeout> | undefined;
  readonly #firstTimer: ReturnType<typeof setTimeout> | undefined;

  /** @param onWrote called with the batches that were just applied */
  constructor(
    volume: Volume,
    store: Store,
    imports: Imports,
    latencies: Latencies,
    onWrote: (payloads: readonly Uint8Array[]) => void,
  ) {
    this.#onWrote = onWrote;
    this.#volume = volume;
    this.#store = store;
    this.#imports = imports;
    this.#slices = new Slices(store, latencies);
    this.#writes = new WriteQueue(latencies);
    store.onDurable = () => this.#answerDurable();
    if (this.#workWaits()) this.#firstTimer = setTimeout(() => this.#pump(), FIRST_WORK_MS);
  }

  /** The store, unless it was closed or has crashed. @throws FERRIS_CLOSED */
  get store(): Store {
    if (this.#ended) throw closed();
    return this.#store;
  }

  /** As `Backend.write`. @param decide see `AskedWrite` */
  write(
    payload: Uint8Array,
    sync: SyncMode = this.#store.options.sync,
    openEnded?: readonly number[],
    decide?: () => boolean,
  ): Promise<void> {
    if (this.#ended) return Promise.reject(closed());
    return new Promise((resolve, reject) => {
      this.#writes.push({ payload, openEnded, sync, decide, resolve, reject });
      this.#pump();
    });
  }

  /** Resolves when every write queued by now has been applied or refused. */
  async applied(): Promise<void> {
    const last = this.#writes.newest;
    while (last !== undefined && this.#writes.includes(last)) await new Promise<void>(later);
  }

  async flush(): Promise<void> {
    await this.applied();
    const upTo = this.store.lastSequence;
    await this.keepUp();
    while (!this.store.flush(upTo)) await this.#untilDurable();
  }

  async compact(start: Uint8Array | undefined, end: Uint8Array | undefined): Promise<void> {
    await this.flush();
    const { store } = this;
    this.#workFailure = undefined; // what failed before is tried again
    store.compactRange(start, end);
    while (this.store.compaction.busy) {
      const failure = store.compaction.failure ?? this.#workFailure;
      if (failure !== undefined) throw failure;
      if (!this.#workWaits()) await this.#untilDurable();
      else await this.#afterTurn();
    }
  }

  /** What an import does between two steps. */
  readonly rest: Rest = async (pause) => {
    this.#assertImportable();
    if (pause === 'slice') await new Promise<void>(later);
    else await new Promise<void>((wake) => this.#sleepers.push(wake));
    await this.keepUp();
    this.#assertImportable();
  };

  /** Closing lets an import finish its installation, which may already have taken effect. */
  #assertImportable(): void {
    if (this.#hasCrashed || (this.#ended && !this.#imports.holdsWrites)) throw closed();
    this.#store.assertWritable();
  }

  /** Upkeep that fails is no news yet: the call that needed it will say so itself. */
  async keepUp(): Promise<void> {
    if (this.#volume.upkeepDue) await this.#volume.upkeep().catch(() => {});
  }

  /** Goes on with writes that had to wait for an import. */
  resume(): void {
    this.#pump();
  }

  /** Takes nothing more; resolves when what was queued is applied. */
  async end(): Promise<void> {
    this.#ended = true;
    while (this.#pumping || this.#imports.holdsWrites) await new Promise<void>(later);
    clearTimeout(this.#quietTimer);
    clearTimeout(this.#firstTimer);
  }

  /** Lets go of the store and its files, and settles what still waits. */
  async close(): Promise<void> {
    try {
      this.#store.close();
    } finally {
      await this.#drain();
    }
  }

  /** Ends without a word to the store; its files are for the caller to close. */
  crash(): void {
    this.#hasCrashed = true;
    this.#ended = true;
    clearTimeout(this.#quietTimer);
    clearTimeout(this.#firstTimer);
    // The store is dead: what becomes durable on the way out is no longer its business.
    this.#volume.files.onDurable = undefined;
    this.#rejectAll(closed());
  }

  /** While it closes, a volume makes durable what it was asked to, and the store hears of it. */
  async #drain(): Promise<void> {
    try {
      await this.#volume.close();
      this.#rejectAll(notDurable());
    } catch (error) {
      this.#rejectAll(error);
      throw error;
    }
  }

  /** Resolves when something has become durable. @throws what has stopped the files: then nothing will */
  async #untilDurable(): Promise<void> {
    this.store.assertWritable();
    await new Promise<void>((wake) => this.#sleepers.push(wake));
  }

  /** Resolves behind the next slice of work. */
  async #afterTurn(): Promise<void> {
    this.#pump();
    await new Promise<void>(later);
  }

  #pump(): void {
    if (this.#pumping) return;
    this.#pumping = true;
    later(() => void this.#turn());
  }

  /** One group of writes, one slice of work; then again while there is anything to do. */
  async #turn(): Promise<void> {
    await this.keepUp();
    const { holdsWrites } = this.#imports;
    if (!holdsWrites && (!this.#workWaits() || !this.#slices.isWriteHeld)) this.#commitQueued();
    this.#workSlice();
    if ((this.#writes.length > 0 && !holdsWrites) || this.#workWaits())
      later(() => void this.#turn());
    else this.#pumping = false;
  }

  #commitQueued(): void {
    const group = this.#writes.takeGroup();
    if (group.length === 0) return;
    this.#slices.wrote();
    const sync = strongestSync(group);
    const parts = partsOf(group);
    if (parts.length === 1) this.#apply(group, sync);
    else {
      for (const part of parts) this.#apply(part, 'none');
      this.#syncApplied(sync);
    }
    if (sync === 'normal') this.#syncWhenQuiet();
  }

  #apply(part: readonly QueuedWrite[], sync: SyncMode): void {
    const payloads: Uint8Array[] = [];
    const writes = part.filter((write) => isAllowed(write) && this.#addPayload(write, payloads));
    if (writes.length === 0) return;
    try {
      const sequence = this.#store.writeGroup(payloads, sync);
      this.#writes.applied(writes, sequence, this.#store.durableSequence);
      this.#onWrote(payloads);
    } catch (error) {
      for (const { reject } of writes) reject(error);
    }
  }

  /** One sync for all parts of a group. */
  #syncApplied(sync: SyncMode): void {
    if (sync === 'none' || this.#store.durableSequence >= this.#store.lastSequence) return;
    try {
      this.#store.sync();
      this.#answerDurable();
    } catch (error) {
      this.#writes.durable(this.#store.durableSequence, error);
    }
  }

  /** False when it was rejected: what is wrong with one write is no matter of the others. */
  #addPayload({ payload, openEnded, reject }: QueuedWrite, payloads: Uint8Array[]): boolean {
    try {
      payloads.push(openEnded === undefined ? payload : this.#close(payload, openEnded));
      return true;
    } catch (error) {
      reject(error);
      return false;
    }
  }

  #close(payload: Uint8Array, openEnded: readonly number[]): Uint8Array {
    const last = this.#store.scan({ reverse: true, limit: 1 });
    try {
      return closeRanges(payload, openEnded, last.next() ? last.key : undefined);
    } finally {
      last.close();
    }
  }

  #answerDurable(): void {
    this.#writes.durable(this.#store.durableSequence, this.#volume.files.failure);
    for (const wake of this.#sleepers.splice(0)) wake();
    if (this.#workWaits()) this.#pump();
  }

  /** A flush that fails here is tried again by the next write that needs room, and fails that. */
  #workSlice(): void {
    if (this.#ended || !this.#store.workDue) return;
    try {
      this.#slices.run();
      this.#workFailure = undefined;
    } catch (error) {
      this.#workFailure = error;
    }
  }

  #workWaits(): boolean {
    return !this.#ended && this.#store.workDue && this.#workFailure === undefined;
  }

  #syncWhenQuiet(): void {
    clearTimeout(this.#quietTimer);
    this.#quietTimer = setTimeout(() => {
      if (this.#ended) return;
      try {
        this.#store.sync();
      } catch {
        // The store remembers a failed sync and refuses the next write with it.
      }
    }, QUIET_SYNC_MS);
  }

  #rejectAll(error: unknown): void {
    this.#writes.rejectAll(error);
    for (const wake of this.#sleepers.splice(0)) wake();
  }
}

/** A transaction that is refused has its answer, and writes nothing. */
function isAllowed({ decide, resolve, reject }: QueuedWrite): boolean {
  try {
    if (decide === undefined || decide()) return true;
    resolve();
  } catch (error) {
    reject(error);
  }
  return false;
}

/** What whoever uses a closed database is told. */
export function closed(): FerrisError {
  return new FerrisError('FERRIS_CLOSED', 'this database is closed; open it again to go on');
}

function notDurable(): FerrisError {
  const message = 'the database was closed before this write was durable; open it again and look';
  return new FerrisError('FERRIS_IO', message);
}
