// Backups of a cluster: what it holds as of one version, as the files of a database on one machine.
//
//     the cluster, as of a version that it holds ──> a table ──> read ──> the next table ──> ...
//
// 1. Who takes a backup may be slow: the entries of the next table are asked for when the last one
//    was read. So it takes the memory of one table, and the time that it takes.
// 2. The entries get the version as their sequence number. Whoever opens the backup goes on from
//    there, and the versionstamps of what comes then sort behind those of the cluster.

import { FerrisError } from '../../base/errors.ts';
import type { BackupFile } from '../../lsm/backup.ts';
import { BackupTables } from '../../lsm/backup-tables.ts';
import { useDeflate } from '../../lsm/table/deflate.ts';
import type { BackupId } from '../backend.ts';
import { SYSTEM_CLOCK } from '../clock.ts';
import { turnOfOthers } from '../scheduling.ts';

interface Open {
  readonly tables: BackupTables;
  readonly batches: AsyncGenerator<Uint8Array, void, void>;
  isWhole: boolean;
}

export class ClusterBackups {
  readonly #open = new Map<BackupId, Open>();
  #nextId: BackupId = 1;

  /** @param batches of puts and expiring puts, keys ascending: all that there is at `version` */
  open(version: number, batches: AsyncGenerator<Uint8Array, void, void>): BackupId {
    useDeflate();
    const id = this.#nextId++;
    const tables = new BackupTables(version, SYSTEM_CLOCK);
    this.#open.set(id, { tables, batches, isWhole: false });
    return id;
  }

  /** The next files, when those before were read; none: that was all. @throws FERRIS_CLOSED, and what `batches` throws */
  async next(id: BackupId): Promise<readonly BackupFile[]> {
    const open = this.#get(id);
    while (!open.isWhole) {
      const { done, value } = await open.batches.next();
      open.isWhole = done === true;
      const files = value === undefined ? open.tables.finish() : open.tables.add(value);
      if (files.length > 0) return files;
      await turnOfOthers();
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

  /** Closing one that has ended is fine. */
  async close(id: BackupId): Promise<void> {
    const open = this.#open.get(id);
    this.#open.delete(id);
    await open?.batches.return();
  }

  async closeAll(): Promise<void> {
    for (const id of [...this.#open.keys()]) await this.close(id);
  }

  #get(id: BackupId): Open {
    const open = this.#open.get(id);
    if (open !== undefined) return open;
    throw new FerrisError('FERRIS_CLOSED', 'this backup has ended; begin a new one');
  }
}
