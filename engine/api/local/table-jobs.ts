// Backups, checkpoints and verification of a running store. These jobs read pinned tables in
// slices, so other work continues in between.

import { FerrisError } from '../../base/errors.ts';
import type { Clock } from '../../env/clock.ts';
import type { Files, FilesSource } from '../../env/files.ts';
import {
  BackupFiles,
  type CheckpointReport,
  checkpoint,
  type PinnedTables,
} from '../../lsm/backup.ts';
import { type VerifyReport, verifyFiles } from '../../lsm/verify.ts';
import type { BackupId, OpenBackup } from '../backend.ts';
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
