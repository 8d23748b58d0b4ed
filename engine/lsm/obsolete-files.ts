// Finds and deletes obsolete files.
//
// The manifest determines which files are live: the logs from its log number up, the tables of the
// current version, and the manifest file itself. Tables that are pinned by a reader or still being
// written are also kept, as are the files of the change log and those that the store cannot read
// (unreadable.ts). Any other file is deleted, but only once the version that made it obsolete is
// durable, because a deletion can reach the disk at any time.

import { isFerrisError } from '../base/errors.ts';
import { parseFileName } from './file-names.ts';
import type { Manifest } from './manifest/manifest.ts';
import type { RetainedLog } from './manifest/retained-log.ts';
import type { Settings } from './options.ts';
import type { RecoveredStore } from './recover-store.ts';
import type { Runs } from './runs.ts';
import type { TableCache } from './table-cache.ts';

export class ObsoleteFiles {
  readonly #settings: Settings;
  readonly #manifest: Manifest;
  readonly #unreadable: readonly string[];
  readonly #runs: Runs;
  readonly #tables: TableCache;
  /** File numbers of tables that are being written or are waiting for their manifest edit. */
  readonly #pendingOutputs = new Set<number>();
  #names: readonly string[] = [];

  constructor(settings: Settings, recovered: RecoveredStore, runs: Runs, tables: TableCache) {
    this.#settings = settings;
    this.#manifest = recovered.manifest;
    this.#unreadable = recovered.unreadable;
    this.#runs = runs;
    this.#tables = tables;
    this.collect();
  }

  /** Allocates a table's file number and protects the file until `releaseTableNumbers`. */
  takeTableNumber(): number {
    const number = this.#manifest.takeFileNumber();
    this.#pendingOutputs.add(number);
    return number;
  }

  /** Stops protecting tables that have been added to the version or abandoned. */
  releaseTableNumbers(numbers: Iterable<number>): void {
    for (const number of numbers) this.#pendingOutputs.delete(number);
  }

  /** Recomputes the obsolete files. Call it when the version or the pinned tables change. */
  collect(changeLog = this.#manifest.version.changeLog): void {
    this.#names = this.#obsolete(changeLog);
  }

  /** Deletes the obsolete files if that is safe. Failed deletions are retried on the next call. */
  purge(): void {
    if (this.#names.length > 0 && this.#manifest.settled)
      this.#names = this.#names.filter((name) => !this.#delete(name));
  }

  #obsolete(changeLog: RetainedLog | undefined): string[] {
    const manifest = this.#manifest;
    // A corrupt superblock may have pointed to a newer version, so keep all files until it is
    // replaced.
    if (manifest.damagedSlots.length > 0 || manifest.number === 0) return [];
    const inUse = this.#runs.numbersInUse();
    const { logNumber } = manifest.version;
    const retained = new Set(changeLog?.segments.map(({ number }) => number));
    return this.#settings.files.list().filter((name) => {
      if (this.#unreadable.includes(name)) return false;
      const file = parseFileName(name);
      if (file !== undefined && retained.has(file.number)) return false;
      if (file?.kind === 'wal') return file.number < logNumber;
      if (file?.kind === 'table')
        return !inUse.has(file.number) && !this.#pendingOutputs.has(file.number);
      return file?.kind === 'manifest' && file.number !== manifest.number;
    });
  }

  /** Returns true if the file is gone. A failed deletion is harmless and only wastes space. */
  #delete(name: string): boolean {
    const { files, trace } = this.#settings;
    try {
      const file = parseFileName(name);
      if (file?.kind === 'table') this.#tables.forget(file.number);
      if (!files.exists(name)) return true;
      trace?.({ type: 'store.obsolete', file: name });
      files.delete(name);
      return true;
    } catch (error) {
      if (isFerrisError(error, 'FERRIS_IO') || isFerrisError(error, 'FERRIS_NO_SPACE'))
        return false;
      throw error;
    }
  }
}
