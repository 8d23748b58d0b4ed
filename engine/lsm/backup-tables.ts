// Builds a backup from entries that are not in a local store, such as those of a cluster.
//
//     entries, keys ascending ──> table 1 ──> table 2 ──> ... ──> manifest, superblock
//                                 each is read and dropped before the next is complete
//
// 1. Memory use is about one table, regardless of the size of the backup.
// 2. All entries share one sequence number, and merges take the numbers that follow it. A store
//    opened from the backup continues from the highest.

import type { Clock } from '../env/clock.ts';
import type { File } from '../env/files.ts';
import { MemoryFiles } from '../env/files-memory.ts';
import { type BackupFile, fileOf, writeManifestFiles } from './backup.ts';
import { recordOf } from './compaction/compactor.ts';
import { inTableOrder } from './copied-entries.ts';
import { tableName } from './file-names.ts';
import type { TableRecord } from './manifest/edit.ts';
import { LEVELS } from './manifest/version.ts';
import { type Settings, settingsOf, writerOptions } from './options.ts';
import { TableWriter } from './table/writer.ts';

/** The tables are disjoint and hold all the data, so they go to the bottom level. */
const LEVEL = LEVELS - 1;

export class BackupTables {
  readonly #sequence: number;
  #heightMax = 0;
  readonly #settings: Settings;
  readonly #files = new MemoryFiles();
  readonly #tables: TableRecord[] = [];
  #writer: TableWriter | undefined;
  /** The file currently being read. */
  #reading: { readonly name: string; readonly file: File } | undefined;

  /** @param sequence the sequence number given to every put */
  constructor(sequence: number, clock: Clock) {
    this.#sequence = sequence;
    this.#settings = settingsOf({ files: this.#files, clock });
  }

  /**
   * Adds a batch of copied keys (copied-entries.ts), which must follow those of the previous batch.
   * Returns the files that this call completed.
   */
  add(batch: Uint8Array): readonly BackupFile[] {
    const before = this.#tables.length;
    const { tableBytes } = this.#settings.current;
    for (const { key, kind, value, height } of inTableOrder(batch)) {
      this.#writer ??= this.#begin();
      this.#writer.add(key, this.#sequence + height, kind, value);
      this.#heightMax = Math.max(this.#heightMax, height);
      if (height === 0 && this.#writer.sizeBytes >= tableBytes) this.#finishTable();
    }
    return this.#tables.slice(before).map(fileOf);
  }

  /**
   * Ends the input. Returns the remaining files: the last table, the manifest and the superblock.
   */
  finish(): readonly BackupFile[] {
    const before = this.#tables.length;
    this.#finishTable();
    const tables = this.#tables;
    const last = tables.slice(before).map(fileOf);
    const lastSequence = this.#sequence + this.#heightMax;
    const version = { tables, nextFileNumber: tables.length + 1, lastSequence, logNumber: 0 };
    return [...last, ...writeManifestFiles(version, this.#files, this.#settings.clock)];
  }

  /** Reads up to `length` bytes of a file. Files must be read one at a time, and only once. */
  read(name: string, offset: number, length: number): Uint8Array<ArrayBuffer> {
    if (this.#reading?.name !== name) {
      this.close();
      this.#reading = { name, file: this.#files.open(name) };
    }
    const bytes = new Uint8Array(length);
    return bytes.subarray(0, this.#reading.file.read(offset, bytes));
  }

  /** Closes and deletes the file that was read last. */
  close(): void {
    if (this.#reading === undefined) return;
    this.#reading.file.close();
    this.#files.delete(this.#reading.name);
    this.#reading = undefined;
  }

  #begin(): TableWriter {
    const number = this.#tables.length + 1;
    const options = writerOptions(this.#settings, 0); // level 0's codec, as in a flush
    return new TableWriter(this.#files, tableName(number), number, options);
  }

  #finishTable(): void {
    if (this.#writer === undefined) return;
    this.#tables.push(recordOf(this.#writer.finish(), LEVEL));
    this.#writer = undefined;
  }
}
