// Backups of a cluster: its contents at one version, written as the files of an embedded database.
//
//     the cluster, at a held version ──> a table ──> read ──> the next table ──> ...
//
// 1. The consumer may be slow, so the entries of the next table are fetched only after the previous
//    table has been read. A backup therefore needs memory for one table, and has no time limit.
// 2. Every entry gets the version as its sequence number. A database opened from the backup
//    continues from there, so its new versionstamps sort after the cluster's.

import { FerrisError } from '../../base/errors.ts';
import type { BackupFile } from '../../lsm/backup.ts';
import { BackupTables } from '../../lsm/backup-tables.ts';
import { useDeflate } from '../../lsm/table/deflate.ts';
import type { BackupId } from '../backend.ts';
import { SYSTEM_CLOCK, yieldIfDue } from '../scheduling.ts';

interface OpenClusterBackup {
  readonly tables: BackupTables;
  readonly batches: AsyncGenerator<Uint8Array, void, void>;
  isComplete: boolean;
}

export class ClusterBackups {
  readonly #open = new Map<BackupId, OpenClusterBackup>();
  #nextId: BackupId = 1;

  /** @param batches every entry at `version`, as puts and expiring puts in ascending key order */
  open(version: number, batches: AsyncGenerator<Uint8Array, void, void>): BackupId {
    useDeflate();
    const id = this.#nextId++;
    const tables = new BackupTables(version, SYSTEM_CLOCK);
    this.#open.set(id, { tables, batches, isComplete: false });
    return id;
  }

  /**
   * Returns the next files, or none at the end. Read the previous files first.
   * @throws FERRIS_CLOSED, and the errors of `batches`
   */
  async next(id: BackupId): Promise<readonly BackupFile[]> {
    const open = this.#get(id);
    while (!open.isComplete) {
      const { done, value } = await open.batches.next();
      open.isComplete = done === true;
      const files = value === undefined ? open.tables.finish() : open.tables.add(value);
      if (files.length > 0) return files;
      await yieldIfDue();
    }
    return [];
  }

  /** @throws FERRIS_CLOSED */
  async read(
    id: BackupId,
    name: string,
    offset: number,
    length: number,
  ): Promise<Uint8Array<ArrayBuffer>> {
    return this.#get(id).tables.read(name, offset, length);
  }

  /** Does nothing if the backup is already closed. */
  async close(id: BackupId): Promise<void> {
    const open = this.#open.get(id);
    this.#open.delete(id);
    await open?.batches.return();
  }

  async closeAll(): Promise<void> {
    for (const id of [...this.#open.keys()]) await this.close(id);
  }

  #get(id: BackupId): OpenClusterBackup {
    const open = this.#open.get(id);
    if (open !== undefined) return open;
    throw new FerrisError('FERRIS_CLOSED', 'this backup has ended; start a new one');
  }
}
