// Backups, checkpoints and verification of a running store. These jobs read pinned tables in
// slices, so other work continues in between.

import { FerrisError, isFerrisError } from '../../base/errors.ts';
import type { Clock } from '../../env/clock.ts';
import type { Files, FilesSource } from '../../env/files.ts';
import {
  BackupFiles,
  type CheckpointReport,
  checkpoint,
  type PinnedTables,
} from '../../lsm/backup.ts';
import { Ingest, type Pause } from '../../lsm/ingest.ts';
import type { Store } from '../../lsm/store.ts';
import { type VerifyReport, verifyFiles } from '../../lsm/verify.ts';
import type { BackupId, ImportId, OpenBackup } from '../backend.ts';
import { yieldIfDue } from '../scheduling.ts';

/** Tracks a store's open backups, and runs its checkpoints and verifications. */
export class TableJobs {
  readonly #files: Files;
  readonly #clock: Clock;
  readonly #open = new Map<BackupId, BackupFiles>();
  #nextId: BackupId = 1;

  constructor(files: Files, clock: Clock) {
    this.#files = files;
    this.#clock = clock;
  }

  /** The number of open backups. */
  get count(): number {
    return this.#open.size;
  }

  open(pinned: PinnedTables): OpenBackup {
    const files = new BackupFiles(pinned, this.#clock);
    const id = this.#nextId++;
    this.#open.set(id, files);
    return { id, files: files.list };
  }

  /** @throws FERRIS_CLOSED, FERRIS_IO */
  read(id: BackupId, name: string, offset: number, length: number): Uint8Array<ArrayBuffer> {
    const files = this.#open.get(id);
    if (files !== undefined) return files.read(name, offset, length);
    throw new FerrisError('FERRIS_CLOSED', 'this backup has ended; start a new one');
  }

  /** Closes a backup. Has no effect if it is already closed. */
  close(id: BackupId): void {
    this.#open.get(id)?.close();
    this.#open.delete(id);
  }

  closeAll(): void {
    for (const id of this.#open.keys()) this.close(id);
  }

  /** @param assertOpen throws if the store has been closed */
  async checkpoint(
    pinned: PinnedTables,
    target: FilesSource,
    assertOpen: () => void,
  ): Promise<CheckpointReport> {
    try {
      const volume = await target.mount();
      try {
        const upkeep = async () => {
          assertOpen();
          if (volume.upkeepDue) await volume.upkeep();
        };
        return await inSlices(checkpoint(pinned, volume.files, this.#clock), upkeep);
      } finally {
        await volume.close();
      }
    } finally {
      pinned.release();
    }
  }

  /** @param assertOpen throws if the store has been closed */
  async verify(pinned: PinnedTables, assertOpen: () => void): Promise<VerifyReport> {
    try {
      const slices = verifyFiles(this.#files, pinned.version, this.#clock);
      return await inSlices(slices, async () => assertOpen());
    } finally {
      pinned.release();
    }
  }
}

/** Runs a generator to completion, yielding to the event loop between steps when due. */
async function inSlices<T>(
  slices: Generator<void, T, void>,
  between: () => Promise<void>,
): Promise<T> {
  try {
    for (;;) {
      const { done, value } = slices.next();
      if (done) return value;
      await yieldIfDue();
      await between();
    }
  } finally {
    slices.return(undefined as never);
  }
}

// Bulk imports into a local store. Each import is an ingest (lsm/ingest.ts) that becomes visible
// atomically when it ends.
//
//     begin      add, add, ...                  end
//       |        tables are written while       writes are blocked while the
//       |        other writes continue          tables are installed
//
// An import that is canceled or interrupted by a crash leaves no entries behind.

/**
 * Yields to other tasks, or waits until more data is durable.
 * @throws FERRIS_CLOSED if the store has been closed
 */
export type PauseHandler = (pause: Pause) => Promise<void>;

/** The imports in progress on one store. */
export class Imports {
  readonly #open = new Map<ImportId, Ingest>();
  #nextId: ImportId = 1;
  #ending = 0;

  get count(): number {
    return this.#open.size;
  }

  /** True while an import is being installed, which blocks writes. */
  get holdsWrites(): boolean {
    return this.#ending > 0;
  }

  /** @param ahead the sequence numbers to leave for concurrent writes; see `Ingest` */
  async begin(store: Store, onPause: PauseHandler, ahead?: number): Promise<ImportId> {
    await relievePressure(store, onPause);
    const ingest = new Ingest(store, ahead);
    while (!ingest.ready) await onPause('until durable');
    const id = this.#nextId++;
    this.#open.set(id, ingest);
    return id;
  }

  /** Adds a batch whose keys follow those of the previous batch. @throws as `Ingest.add` */
  add(id: ImportId, batch: Uint8Array): void {
    const ingest = this.#open.get(id);
    if (ingest === undefined)
      throw new FerrisError('FERRIS_CLOSED', 'this import has ended; start a new one');
    ingest.add(batch);
  }

  /** Resolves when the whole import is visible and durable. @throws as `Ingest.install` */
  async end(id: ImportId, onPause: PauseHandler): Promise<void> {
    this.#ending++;
    try {
      for (const pause of this.#open.get(id)?.install() ?? []) await onPause(pause);
      this.#open.delete(id);
    } finally {
      this.#ending--;
      this.cancel(id);
    }
  }

  /** Abandons an import. Has no effect if the import has already ended. */
  cancel(id: ImportId): void {
    this.#open.get(id)?.abandon();
    this.#open.delete(id);
  }

  cancelAll(): void {
    for (const id of this.#open.keys()) this.cancel(id);
  }
}

/**
 * Applies the back-pressure that an ingest would otherwise bypass. Without it, a program that only
 * opens, imports and closes would add tables to level 0 without ever compacting them.
 */
async function relievePressure(store: Store, onPause: PauseHandler): Promise<void> {
  // Concurrent writes drive compaction themselves, and could sustain the pressure indefinitely.
  const { lastSequence } = store;
  while (store.workDue && store.pressure !== 'none' && store.lastSequence === lastSequence) {
    try {
      store.work();
    } catch (error) {
      if (isFerrisError(error)) return; // a failed compaction does not block writers
      throw error;
    }
    await onPause('slice');
  }
}
