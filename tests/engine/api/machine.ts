// A machine with a simulated disk and clock, on which successive processes open one database.

import { Database } from '../../../engine/api/database.ts';
import type { LocalBackend } from '../../../engine/api/local/local-backend.ts';
import { type LocalOptions, openLocal } from '../../../engine/api/local/open-local.ts';
import type { Volume } from '../../../engine/env/files.ts';
import { tracedFiles } from '../../../engine/env/files-traced.ts';
import { FaultyFiles, type FaultyOptions } from '../../../engine/env/simulated/files-faulty.ts';

/** A 256th of the default sizes. */
export const SMALL = {
  memtableBytes: 16 << 10,
  tableBytes: 16 << 10,
  levelBytes: 64 << 10,
  blockBytes: 1 << 10,
};

export class Machine {
  disk: FaultyFiles;
  nowMs = 0;
  /** The number of bytes read and written. */
  movedBytes = 0;
  backend: LocalBackend | undefined;
  /** An error that the volume reports when it closes, as IndexedDB does after a failed commit. */
  closeFailure: Error | undefined;

  constructor(options: FaultyOptions = {}) {
    const trace: FaultyOptions['trace'] = ({ type }) => {
      if (type === 'power.cut') queueMicrotask(() => void this.exit());
    };
    this.disk = new FaultyFiles({ ...options, trace });
  }

  async open(options: LocalOptions = {}): Promise<Database<'utf8'>> {
    const disk = this.disk.isDead ? this.disk.restart() : this.disk.reopen();
    this.disk = disk;
    const completeSyncs = () => {
      if (this.disk === disk && !disk.isDead) disk.completeSync(disk.syncsPending);
    };
    const files = tracedFiles(disk, (event) => {
      if (event.type === 'file.read') this.movedBytes += event.size;
      if (event.type === 'file.append') this.movedBytes += event.bytes.length;
      if (event.type.endsWith('.sync'))
        setImmediate(() => {
          try {
            completeSyncs();
          } catch (error) {
            if (!disk.isDead) throw error;
          }
        });
    });
    const volume: Volume = {
      kind: 'faulty',
      name: 'machine',
      files,
      upkeepDue: false,
      upkeep: async () => {},
      close: async () => {
        completeSyncs();
        if (this.closeFailure) throw this.closeFailure;
      },
    };
    const clock = { nowMs: () => this.nowMs };
    this.backend = await openLocal({ mount: async () => volume }, { ...options, clock });
    return new Database(this.backend, 'utf8', undefined, clock);
  }

  /** Ends the process without closing the database. */
  async exit(): Promise<void> {
    await this.backend?.crash();
  }
}
