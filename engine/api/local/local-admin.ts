// The `Administration` of a store that runs in the calling thread.
//
// Backups, checkpoints and verification read pinned tables in slices, so other work continues in
// between. An import is an ingest (lsm/ingest.ts) that becomes visible atomically when it ends:
//
//     begin      add, add, ...                  end
//       |        tables are written while       writes are blocked while the
//       |        other writes continue          tables are installed
//
// An import that is canceled or interrupted by a crash leaves no entries behind.

import { FerrisError, isFerrisError } from '../../base/errors.ts';
import type { Clock } from '../../env/clock.ts';
import type { Files, FilesSource } from '../../env/files.ts';
import { layersOf } from '../../env/layers.ts';
import { readWholeFile } from '../../env/read-file.ts';
import {
  BackupFiles,
  type CheckpointReport,
  checkpoint,
  isTransformed,
  type PinnedTables,
} from '../../lsm/backup.ts';
import type { ChangeLogStatus, ChangePage, Position, Retention } from '../../lsm/change-log.ts';
import { Ingest, type Pause } from '../../lsm/ingest.ts';
import type { Tuning, TuningOptions } from '../../lsm/options.ts';
import type { Store } from '../../lsm/store.ts';
import type { StoreStats } from '../../lsm/store-stats.ts';
import { UNREADABLE_CAUSES, unreadableFiles, unrecognizedFiles } from '../../lsm/unreadable.ts';
import { type VerifyReport, verifyFiles } from '../../lsm/verify.ts';
import type { Administration, BackupId, ImportId, OpenBackup } from '../backend.ts';
import { TaskQueue, yieldIfDue } from '../scheduling.ts';
import type { Latencies, LatencyReport } from './latencies.ts';
import type { LocalChanges } from './local-changes.ts';
import { retryAfterSyncs, type StoreDriver } from './store-driver.ts';
import type { Watches } from './watches.ts';

/** A database creates this many files only by writing terabytes; see lsm/backup.ts. */
const CHECKPOINT_NUMBERS_AHEAD = 500_000;

export class LocalAdmin implements Administration {
  readonly #driver: StoreDriver;
  readonly #files: Files;
  readonly #clock: Clock;
  readonly #latencies: Latencies;
  readonly #watches: Watches;
  readonly #changes: LocalChanges;
  readonly #imports = new Map<ImportId, Ingest>();
  readonly #backups = new Map<BackupId, BackupFiles>();
  /** Checkpoints run in turn, because each locks its target, which may be the same. */
  readonly #checkpoints = new TaskQueue();
  #lastImportId: ImportId = 0;
  #lastBackupId: BackupId = 0;

  constructor(
    driver: StoreDriver,
    files: Files,
    clock: Clock,
    latencies: Latencies,
    watches: Watches,
    changes: LocalChanges,
  ) {
    this.#driver = driver;
    this.#files = files;
    this.#clock = clock;
    this.#latencies = latencies;
    this.#watches = watches;
    this.#changes = changes;
  }

  /** The number of open imports and backups. */
  get heldCount(): number {
    return this.#imports.size + this.#backups.size;
  }

  flush(): Promise<void> {
    return this.#driver.flush();
  }

  compact(start: Uint8Array | undefined, end: Uint8Array | undefined): Promise<void> {
    return this.#driver.compact(start, end);
  }

  async setOptions(options: TuningOptions): Promise<Tuning> {
    this.#driver.setOptions(options);
    return this.#usable().options;
  }

  async stats(): Promise<StoreStats> {
    return this.#usable().stats();
  }

  async latencies(): Promise<LatencyReport> {
    this.#usable();
    return this.#latencies.report();
  }

  async beginImport(): Promise<ImportId> {
    const store = this.#usable();
    await this.#driver.beforeImport();
    await this.#driver.runSteps(relievePressure(store));
    const ingest = new Ingest(store);
    await this.#driver.runSteps(retryAfterSyncs(() => ingest.ready));
    this.#imports.set(++this.#lastImportId, ingest);
    return this.#lastImportId;
  }

  async addToImport(id: ImportId, batch: Uint8Array): Promise<void> {
    await yieldIfDue();
    this.#usable();
    await this.#driver.runSteps(this.#importSteps(id, (ingest) => ingest.addInSteps(batch)));
  }

  async endImport(id: ImportId): Promise<void> {
    this.#usable();
    try {
      await this.#driver.install(this.#importSteps(id, (ingest) => ingest.install()));
    } finally {
      this.#abandonImport(id); // keeps the tables if they were installed
    }
    this.#watches.checkAll();
    this.#changes.wake();
  }

  async cancelImport(id: ImportId): Promise<void> {
    this.#abandonImport(id);
  }

  async openBackup(): Promise<OpenBackup> {
    await this.flush();
    const pinned = this.#usable().pinTables();
    const files = new BackupFiles(pinned, this.#clock);
    this.#backups.set(++this.#lastBackupId, files);
    const position = pinned.version.changeLog?.flushed;
    const facts = {
      ...(position && { position }),
      ...(isTransformed(pinned) && { isTransformed: true as const }),
    };
    return { id: this.#lastBackupId, files: files.list, ...facts };
  }

  async readBackup(
    id: BackupId,
    name: string,
    offset: number,
    length: number,
  ): Promise<Uint8Array<ArrayBuffer>> {
    await yieldIfDue();
    this.#usable();
    const files = this.#backups.get(id);
    if (files === undefined) throw ended('backup');
    return files.read(name, offset, length);
  }

  async closeBackup(id: BackupId): Promise<void> {
    this.#backups.get(id)?.close();
    this.#backups.delete(id);
  }

  async checkpoint(target: FilesSource<string>): Promise<CheckpointReport> {
    await this.flush();
    const pinned = this.#usable().pinTables();
    try {
      // Otherwise a power cut could undo the identity and the file numbers that the copy relies on.
      await this.#driver.runSteps(retryAfterSyncs(() => this.#usable().parts().manifest.settled));
      return await this.#checkpoints.run(() => this.#copy(pinned, target));
    } finally {
      pinned.release();
    }
  }

  async #copy(pinned: PinnedTables, target: FilesSource<string>): Promise<CheckpointReport> {
    this.#usable();
    checkWrapped(pinned, target);
    const volume = await target.mount();
    try {
      checkReadable(volume.files, volume.name);
      const slices = checkpoint(pinned, volume.files, this.#clock, CHECKPOINT_NUMBERS_AHEAD);
      return await inSlices(slices, async () => {
        this.#usable();
        if (volume.upkeepDue) await volume.upkeep();
      });
    } finally {
      await volume.close();
    }
  }

  async verify(): Promise<VerifyReport> {
    await this.#driver.applied();
    // Files that are still open would look sound, although they can no longer be opened.
    if (this.#files.failure?.place.detached) throw this.#files.failure;
    const pinned = this.#usable().pinTables();
    try {
      const slices = verifyFiles(this.#files, pinned.version, this.#clock);
      return await inSlices(slices, async () => void this.#usable());
    } finally {
      pinned.release();
    }
  }

  async readFile(name: string): Promise<Uint8Array<ArrayBuffer>> {
    await this.#driver.applied();
    this.#usable();
    return readWholeFile(this.#files, name);
  }

  retainChanges(retention: Retention | undefined): Promise<void> {
    return this.#changes.retain(retention);
  }

  changeLog(): Promise<ChangeLogStatus | undefined> {
    return this.#changes.status();
  }

  async readChanges(after: Position, waitMs: number): Promise<ChangePage> {
    await yieldIfDue();
    return this.#changes.read(after, waitMs);
  }

  /** Ends the open backups and imports. */
  close(): void {
    for (const files of this.#backups.values()) files.close();
    this.#backups.clear();
    for (const id of this.#imports.keys()) this.#abandonImport(id);
  }

  /** An import can be canceled during any pause, but an edit that it has written must be awaited. */
  *#importSteps(
    id: ImportId,
    stepsOf: (ingest: Ingest) => Iterable<Pause>,
  ): Generator<Pause, void> {
    const ingest = this.#imports.get(id);
    if (ingest === undefined) throw ended('import');
    for (const pause of stepsOf(ingest)) {
      yield pause;
      if (!this.#imports.has(id) && !ingest.mayBeInstalled) throw ended('import');
    }
  }

  /** Has no effect if the import has already ended. */
  #abandonImport(id: ImportId): void {
    this.#imports.get(id)?.abandon();
    this.#imports.delete(id);
  }

  /** Returns the store. @throws FERRIS_CLOSED if the database was closed or has crashed */
  #usable(): Store {
    return this.#driver.store;
  }
}

/** An unreadable destination can be another database's checkpoint, under another key. */
function checkReadable(target: Files, name: string): void {
  if (unreadableFiles(target, 'manifest').length === 0 || unrecognizedFiles(target).length === 0)
    return;
  const message = `the checkpoint destination ${name} cannot be read; ${UNREADABLE_CAUSES}; use an empty destination, or destroy this one first`;
  throw new FerrisError('FERRIS_EXISTS', message);
}

/** Refuses to write the decoded tables to lasting storage that has no code of the application. */
function checkWrapped(pinned: PinnedTables, target: FilesSource<string>): void {
  const { customMount, wrappers } = layersOf(target);
  if (customMount || wrappers.length > 0 || target.kind === 'memory' || !isTransformed(pinned))
    return;
  const message = `this database's wrapper transforms its files, as encryption does, but the checkpoint destination ${target.name} has no wrapper; wrap it too, or make a plain copy with restore(db.backup(), files)`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

function ended(what: 'import' | 'backup'): FerrisError {
  return new FerrisError('FERRIS_CLOSED', `this ${what} has ended; start a new one`);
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

/**
 * Applies the back-pressure that an ingest would otherwise bypass. Without it, a program that only
 * opens, imports and closes would add tables to level 0 without ever compacting them.
 */
function* relievePressure(store: Store): Generator<Pause, void> {
  // Concurrent writes drive compaction themselves, and could sustain the pressure indefinitely.
  const { lastSequence } = store;
  while (store.workDue && store.pressure !== 'none' && store.lastSequence === lastSequence) {
    try {
      store.work(undefined, 1);
    } catch (error) {
      if (isFerrisError(error)) return; // a failed compaction does not block writers
      throw error;
    }
    yield 'slice';
  }
}
