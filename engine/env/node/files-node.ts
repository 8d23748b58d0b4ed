// Files in a directory, for Node. Every call is the synchronous one of node:fs.
//
// 1. Appends are written at the file's logical size, never with O_APPEND: what a
//    failed append left behind is overwritten by the next one.
// 2. `sync` is fdatasync: it writes the bytes and the size, and skips the times that
//    fsync would write too. A log's reserve (preallocation.ts) spares it the size. (On macOS Node
//    asks for F_FULLFSYNC in both, the only call there that reaches the platter.)
// 3. A new or deleted name is durable once the directory has been fsynced. Windows
//    can't do that to a directory; NTFS keeps names in a journal of its own.
// 4. Read-only files are opened without a trace: no directory, no lock file and no byte is
//    written. Nobody may have the database open then, and whoever opens it later isn't kept out.
// 5. With `syncs: 'later'` a sync of a file is a request, as on IndexedDB (sync-queue.ts).
//
// This module is not part of engine/index.ts, which browsers load: engine/node.ts has it.

import {
  closeSync,
  existsSync,
  fsync,
  fsyncSync,
  mkdirSync,
  openSync,
  readdirSync,
  rmdirSync,
  statSync,
  unlinkSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { crc32 as zlibCrc32 } from 'node:zlib';
import { lendCrc32 } from '../../base/crc32.ts';
import { FerrisError } from '../../base/errors.ts';
import { Directory } from '../directory.ts';
import type { FilesSource, Volume } from '../files.ts';
import { escapeName, unescapeName } from '../name-escape.ts';
import { DirectoryLock, refuseLocked } from './directory-lock.ts';
import { attempt, failureOf, openForReading } from './errors.ts';
import { NodeFile } from './file.ts';
import { type Syncable, SyncQueue } from './sync-queue.ts';

export interface NodeFilesOptions {
  /** Nothing is written, so reading is allowed to be enough. Writes are FERRIS_READ_ONLY. Default false. */
  readonly readOnly?: boolean | undefined;
  /**
   * `later`: a sync returns at once, and `durableBytes` moves when the disk has answered. For a
   * program that has others to listen to meanwhile. Default 'now'.
   */
  readonly syncs?: 'now' | 'later' | undefined;
}

/**
 * A database in `directory`, which is made if it is not there.
 * @throws (from `mount`) FERRIS_LOCKED while a living process has it open, FERRIS_IO;
 *   FERRIS_NOT_FOUND for a directory that is to be read only and isn't there
 * @example
 * const archive = await open({ files: nodeFiles('archive', { readOnly: true }) });
 */
export function nodeFiles(directory: string, options: NodeFilesOptions = {}): FilesSource {
  const path = resolve(directory);
  lendCrc32(zlibCrc32);
  return {
    kind: 'node',
    name: directory,
    async mount(): Promise<Volume> {
      if (options.readOnly) return mountReadOnly(directory, path);
      attempt(`make the directory ${path}`, {}, () => makeDirectory(path));
      const lock = attempt(`lock the directory ${path}`, {}, () => new DirectoryLock(path));
      try {
        return volumeOf(directory, new NodeFiles(path, options), lock);
      } catch (error) {
        lock.release();
        throw error;
      }
    },
    async destroy() {
      if (existsSync(path)) attempt(`delete the database in ${path}`, {}, () => destroy(path));
    },
  };
}

function mountReadOnly(name: string, path: string): Volume {
  if (!existsSync(path)) {
    const message = `there is no directory ${path}; say which one holds the database`;
    throw new FerrisError('FERRIS_NOT_FOUND', message);
  }
  attempt(`look for locks in ${path}`, {}, () => refuseLocked(path));
  return volumeOf(name, new NodeFiles(path, { readOnly: true }));
}

function volumeOf(name: string, files: NodeFiles, lock?: DirectoryLock): Volume {
  let isOpen = true;
  return {
    kind: 'node',
    name,
    files,
    upkeepDue: false,
    upkeep: async () => {},
    async close() {
      if (!isOpen) return;
      isOpen = false;
      await files.syncs?.drain();
      files.shut();
      lock?.release();
      if (files.syncs?.failure !== undefined) throw files.syncs.failure;
    },
  };
}

/** Deletes our files, then the directory when nothing else is in it. */
function destroy(path: string): void {
  const lock = new DirectoryLock(path);
  for (const name of namesIn(path)) unlinkSync(join(path, escapeName(name)));
  lock.release();
  if (readdirSync(path).length === 0) rmdirSync(path);
}

class NodeFiles extends Directory<NodeFile> {
  directoryDurable = true;
  /** Where syncs are later. */
  readonly syncs: SyncQueue | undefined;
  readonly #path: string;
  /** Open from the start: names must be synced also when no further file can be opened. */
  readonly #descriptor: number | undefined;

  constructor(path: string, { readOnly = false, syncs = 'now' }: NodeFilesOptions) {
    super();
    this.#path = path;
    if (readOnly) this.failure = openForReading(path);
    if (syncs === 'later') this.syncs = new SyncQueue(() => this.#hasSynced());
    attempt(`list the directory ${path}`, {}, () => {
      for (const name of namesIn(path)) {
        const size = statSync(join(path, escapeName(name))).size;
        this.stored.set(name, new NodeFile(path, name, size, this.syncs, readOnly));
      }
    });
    if (readOnly) return;
    this.#descriptor = attempt(`open the directory ${path}`, {}, () => openDirectory(path));
  }

  override shut(): void {
    super.shut();
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
  }

  syncDirectory(): void {
    this.usable();
    if (this.failure !== undefined) return;
    this.directoryDurable = false;
    if (this.syncs !== undefined && this.#descriptor !== undefined) {
      this.syncs.request(this.#names);
      return;
    }
    attempt(this.#syncing, {}, () => {
      if (this.#descriptor !== undefined) fsyncSync(this.#descriptor);
    });
    this.directoryDurable = true;
  }

  readonly #names: Syncable = {
    size: 0,
    startSync: (done) => fsync(this.#descriptor as number, done),
    synced: () => {
      this.directoryDurable = this.syncs?.isBusyWith(this.#names) === false;
    },
    failed: (error) => failureOf(this.#syncing, {}, error),
  };

  get #syncing(): string {
    return `sync the directory ${this.#path}`;
  }

  #hasSynced(): void {
    this.failure = this.syncs?.failure;
    this.onDurable?.();
  }

  protected make(name: string): NodeFile {
    if (this.failure !== undefined) throw this.failure;
    const file = new NodeFile(this.#path, name, 0, this.syncs);
    file.create();
    return file;
  }

  protected discard(file: NodeFile): void {
    if (this.failure !== undefined) throw this.failure;
    attempt(`delete "${file.name}"`, { file: file.name }, () => unlinkSync(file.path));
  }
}

/** Names of the database's files; anything else that lies in the directory is left alone. */
function namesIn(path: string): string[] {
  const names: string[] = [];
  for (const entry of readdirSync(path, { withFileTypes: true })) {
    const name = entry.isFile() ? unescapeName(entry.name) : undefined;
    if (name !== undefined) names.push(name);
  }
  return names;
}

function makeDirectory(path: string): void {
  const made = mkdirSync(path, { recursive: true });
  if (made === undefined) return;
  // Each new directory is a name in the one above it, up to the first that was there.
  for (let child = path; child.length >= made.length; child = dirname(child))
    syncDirectory(dirname(child));
}

function syncDirectory(path: string): void {
  const descriptor = openDirectory(path);
  if (descriptor === undefined) return;
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

/** To be synced; undefined on Windows, see (3). */
function openDirectory(path: string): number | undefined {
  return process.platform === 'win32' ? undefined : openSync(path, 'r');
}
