// Rebuilds a database from an archive's backup and commits.
//
//     backup ──> unpack ──> store <── commit, commit, ...
//                             │ tables                  │ logs, manifests, superblocks
//                             v                         v
//                           target <──── finish ───── memory
//
// 1. Only tables reach the target until `finish` writes a manifest and a superblock, so an
//    interrupted replay leaves no database.
// 2. The store's clock shows the time of the current commit, so a compaction drops only values that
//    had expired by then. Expiry times are absolute, and merges are stored as merges, so the result
//    changes over time exactly as the original would have without further writes.
// 3. The result continues from the last commit's version, so its new versionstamps sort after the
//    restored ones.

import type { FerrisError } from '../base/errors.ts';
import type { Clock } from '../env/clock.ts';
import type { File, Files } from '../env/files.ts';
import { MemoryFiles } from '../env/files-memory.ts';
import { readWholeFile } from '../env/read-file.ts';
import { discard, syncFile, syncNames } from '../env/sync.ts';
import { listWithoutSystemFiles } from '../env/system-files.ts';
import { writeManifestFiles } from '../lsm/backup.ts';
import type { LoggedCommit, Position } from '../lsm/change-log.ts';
import { parseFileName } from '../lsm/file-names.ts';
import { closeRanges } from '../lsm/open-ranges.ts';
import type { UserMerge } from '../lsm/operators.ts';
import { Restorer } from '../lsm/restorer.ts';
import { Store } from '../lsm/store.ts';
import { useDeflate } from '../lsm/table/deflate.ts';
import { readBase } from './reader.ts';

export class Replay {
  /** The state after the commits so far. */
  readonly store: Store;
  readonly #target: Files;
  readonly #clock: Clock = { nowMs: () => this.#position.timeMs };
  #position: Position;

  /**
   * Unpacks the archive's backup, which is at `position`, and yields after each megabyte.
   * @param merge needed only to read user-defined merges from `store`
   * @throws FERRIS_EXISTS if the target is not empty, FERRIS_CORRUPTION, FERRIS_NO_SPACE
   */
  static *begin(
    archive: Files,
    position: Position,
    target: Files,
    merge?: UserMerge,
  ): Generator<void, Replay, void> {
    useDeflate();
    const files = new TablesOnly(target);
    const restorer = new Restorer(files);
    try {
      yield* readBase(archive, restorer);
      return new Replay(files, position, target, merge);
    } catch (error) {
      restorer.undo();
      throw error;
    }
  }

  private constructor(files: Files, position: Position, target: Files, merge?: UserMerge) {
    this.#target = target;
    this.#position = position;
    this.store = Store.open({ files, clock: this.#clock, sync: 'none', merge });
  }

  /** Applies the next commit. @throws FERRIS_NO_SPACE, FERRIS_IO, FERRIS_CORRUPTION */
  apply({ position, writes, openEnded }: LoggedCommit): void {
    this.#position = position;
    const batch = openEnded.length > 0 ? closeRanges(writes, openEnded, this.#lastKey()) : writes;
    this.store.writeGroup([batch]);
    this.store.work();
  }

  /** Makes the target a database, with this identity (lsm/manifest/identity.ts). */
  finish(identity?: number): void {
    while (!this.store.flush());
    const { version } = this.store.pinTables();
    this.store.close();
    syncNames(this.#target);
    const lastSequence = Math.max(version.lastSequence, this.#position.version);
    const memory = new MemoryFiles();
    const written = writeManifestFiles({ ...version, lastSequence }, memory, this.#clock, identity);
    for (const { name } of written) {
      const file = this.#target.create(name);
      file.append(readWholeFile(memory, name));
      syncFile(file);
      file.close();
      syncNames(this.#target);
    }
  }

  /** Deletes the files written so far. */
  undo(): void {
    try {
      this.store.close();
    } finally {
      for (const name of listWithoutSystemFiles(this.#target).reverse())
        discard(this.#target, name);
    }
  }

  #lastKey(): Uint8Array | undefined {
    const scan = this.store.scan({ reverse: true, limit: 1 });
    const key = scan.next() ? scan.key.slice() : undefined;
    scan.close();
    return key;
  }
}

/** Stores tables in another file system and all other files in memory. */
class TablesOnly implements Files {
  onDurable: (() => void) | undefined;
  /** Nothing depends on durability before `Replay.finish`, so the store never has to wait. */
  readonly directoryDurable = true;
  readonly #tables: Files;
  readonly #others = new MemoryFiles();

  constructor(tables: Files) {
    this.#tables = tables;
  }

  get failure(): FerrisError | undefined {
    return this.#tables.failure;
  }

  readonly list = (): string[] => [...this.#tables.list(), ...this.#others.list()].sort();
  readonly exists = (name: string): boolean => this.#holderOf(name).exists(name);
  readonly create = (name: string): File => this.#holderOf(name).create(name);
  readonly open = (name: string): File => this.#holderOf(name).open(name);
  readonly delete = (name: string): void => this.#holderOf(name).delete(name);
  readonly syncDirectory = (): void => {};

  #holderOf(name: string): Files {
    return parseFileName(name)?.kind === 'table' ? this.#tables : this.#others;
  }
}
