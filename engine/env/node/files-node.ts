// The storage backend for Node, which keeps files in a directory by using the synchronous node:fs
// API.
//
// 1. Appends are positional writes at the file's logical size and never use O_APPEND, so the next
//    append overwrites anything that a failed one left behind.
// 2. `sync` calls fdatasync, which writes the data and the size but, unlike fsync, not the
//    timestamps. Preallocation (preallocation.ts) also avoids the size update for logs. On macOS,
//    Node implements both calls with F_FULLFSYNC, the only call that flushes the drive's cache.
// 3. A creation or deletion is durable once the directory has been fsynced. Windows cannot sync a
//    directory, but NTFS journals directory entries itself.
// 4. A read-only mount writes nothing, not even a directory or a lock file. It fails if the
//    database is open, but it does not prevent another process from opening the database later.
// 5. With `syncs: 'later'`, syncs are asynchronous, as on IndexedDB (sync-queue.ts). A marker
//    tells the next mount if such a mount was interrupted (delay-marker.ts).
// 6. Node can reach a file only by its path. A mount therefore checks that the path still leads to
//    its own directory before it creates, opens or deletes a file, and about once a second during
//    appends. After a loss, `failure` is set, and only the files that are open can still be read.
//    A directory that has only been renamed loses no appends, so they continue.
//
// engine/node.ts exports this module. engine/index.ts does not, because browsers load it.

import {
  closeSync,
  type Dirent,
  existsSync,
  fsync,
  fsyncSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  rmdirSync,
  statSync,
  unlinkSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { crc32 as zlibCrc32 } from 'node:zlib';
import { setNativeCrc32 } from '../../base/crc32.ts';
import { FerrisError } from '../../base/errors.ts';
import { optionsOf } from '../../base/options.ts';
import { Directory } from '../directory.ts';
import type { DestroyOptions, Files, FilesSource, Volume } from '../files.ts';
import { hasMagic } from '../header.ts';
import { builtIn } from '../layers.ts';
import { escapeName, unescapeName } from '../name-escape.ts';
import { createDelayMarker, DELAY_MARKER, deleteDelayMarker } from './delay-marker.ts';
import { DirectoryCheck, isGone } from './directory-check.ts';
import { DirectoryLock, throwIfLocked } from './directory-lock.ts';
import { attempt, detachedError, failureOf, readOnlyError } from './errors.ts';
import { type Mount, NodeFile } from './file.ts';
import { hasForeignFiles, isDataName, ownFiles } from './own-files.ts';
import { openDirectory, syncDirectory } from './sync-directory.ts';
import { type Syncable, SyncQueue } from './sync-queue.ts';
import { finishDeletions, unlinkInBackground } from './unlink.ts';

const CHECK_INTERVAL_MS = 1000;
/** Recovery opens several files in a row, which can share a check. */
const OPEN_CHECK_INTERVAL_MS = 1;

export interface NodeFilesOptions {
  /**
   * Opens the files read-only, so read permission is enough. Writes fail with FERRIS_READ_ONLY.
   * It does not restrict `destroy`. Default false.
   */
  readonly readOnly?: boolean | undefined;
  /**
   * With 'later', a sync returns immediately and `durableBytes` advances when it completes, so a
   * server can handle other requests in the meantime. The space of deleted files is also freed in
   * the background. Default 'now'.
   */
  readonly syncs?: 'now' | 'later' | undefined;
}

/**
 * Returns a storage backend that keeps its files in `directory`, which is created if necessary,
 * with access only for this user. Its `destroy` deletes only the files that FerrisDB writes, and
 * the directory if it is then empty.
 * @throws (from `mount`) FERRIS_LOCKED if a running process has it open; FERRIS_IO;
 *   FERRIS_NOT_FOUND if `readOnly` is set and the directory does not exist; FERRIS_CORRUPTION if
 *   a file of the database has been replaced with a symbolic link
 * @example
 * const archive = await open({ files: nodeFiles('archive', { readOnly: true }) });
 */
export function nodeFiles(directory: string, options: NodeFilesOptions = {}): FilesSource {
  const { readOnly, syncs } = optionsOf('nodeFiles', options, { readOnly: true, syncs: true });
  // An empty path would resolve to the working directory.
  if (typeof directory !== 'string' || directory === '')
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', "nodeFiles needs a directory, such as 'data'");
  const path = resolve(directory);
  setNativeCrc32(zlibCrc32);
  const source: FilesSource = {
    kind: 'node',
    name: directory,
    async mount(): Promise<Volume> {
      if (readOnly) return mountReadOnly(directory, path, syncs);
      attempt(`create the directory ${path}`, {}, () => makeDirectory(path));
      const lock = attempt(`lock the directory ${path}`, {}, () => new DirectoryLock(path));
      try {
        return volumeOf(directory, new NodeFiles(path, syncs, lock));
      } catch (error) {
        lock.release();
        throw error;
      }
    },
    async destroy(options) {
      if (existsSync(path))
        attempt(`delete the database in ${path}`, {}, () => destroy(path, options?.wrap));
    },
  };
  return builtIn(source, readOnly);
}

/**
 * Mounts a directory read-only while another process may be creating and appending to its files.
 * The listing is repeated until it is stable, so the view is one that the directory really had.
 * @throws FERRIS_NOT_FOUND, FERRIS_IO
 */
export function mountIgnoringLock(directory: string): Volume {
  const path = resolve(directory);
  setNativeCrc32(zlibCrc32);
  requireDirectory(path, 'archive');
  const listing = (): string => attempt(`list ${path}`, {}, () => readdirSync(path).join('/'));
  for (;;) {
    const before = listing();
    try {
      const files = new NodeFiles(path);
      if (listing() === before) return volumeOf(directory, files);
    } catch (error) {
      if (listing() === before) throw error;
    }
  }
}

/** Checks an idle mount of `nodeFiles` by rule 6. A loss is reported through `onDurable`. */
export function checkDirectory(files: Files): void {
  if (files instanceof NodeFiles) files.check();
}

function mountReadOnly(name: string, path: string, syncs: NodeFilesOptions['syncs']): Volume {
  requireDirectory(path);
  attempt(`look for locks in ${path}`, {}, () => throwIfLocked(path));
  return volumeOf(name, new NodeFiles(path, syncs));
}

function requireDirectory(path: string, contents = 'database'): void {
  if (existsSync(path)) return;
  const message = `there is no directory ${path}; specify the directory that contains the ${contents}`;
  throw new FerrisError('FERRIS_NOT_FOUND', message);
}

function volumeOf(name: string, files: NodeFiles): Volume {
  let isOpen = true;
  return {
    kind: 'node',
    name,
    files,
    upkeepDue: false,
    upkeep: async () => files.syncs?.drain(),
    async close() {
      if (!isOpen) return;
      isOpen = false;
      await files.syncs?.drain();
      files.unmount();
      if (files.syncs?.failure !== undefined) throw files.syncs.failure;
    },
  };
}

/** Deletes the database's files, and then the directory if it is empty. */
function destroy(path: string, wrap: DestroyOptions['wrap']): void {
  const lock = new DirectoryLock(path);
  try {
    let names = ownFiles(path, namesOf(readdirSync(path, { withFileTypes: true })));
    if (hasForeignFiles(readdirSync(path))) {
      // RocksDB names its tables as FerrisDB does, so only their contents tell them apart.
      const files = new NodeFiles(path);
      names = names.filter(
        (name) => !name.endsWith('.sst') || hasMagic(wrap?.(files) ?? files, name),
      );
    }
    for (const name of names) unlinkSync(join(path, name));
    finishDeletions(path);
    deleteDelayMarker(path);
    syncDirectory(path);
  } finally {
    lock.release();
  }
  try {
    if (!lstatSync(path).isSymbolicLink()) rmdirSync(path);
  } catch {
    // It has other files, is a mount point, or is in a directory that this user cannot change.
  }
}

class NodeFiles extends Directory<NodeFile> implements Mount {
  directoryDurable = true;
  readonly path: string;
  readonly readOnly: boolean;
  readonly syncs: SyncQueue | undefined;
  readonly syncIsBarrier: boolean;
  readonly hasForeignFiles: boolean;
  readonly #lock: DirectoryLock | undefined;
  /** Opened at mount, so the directory can be synced even if descriptors run out. */
  readonly #descriptor: number | undefined;
  /** True if an earlier mount had delayed syncs, and was not closed. */
  readonly #wasInterrupted: boolean;
  #check: DirectoryCheck | undefined;
  #checkedMs = performance.now();
  #lastWritten: NodeFile | undefined;

  /** Without a lock, the mount is read-only. */
  constructor(path: string, syncs = 'now', lock?: DirectoryLock) {
    super();
    this.path = path;
    this.readOnly = lock === undefined;
    this.#lock = lock;
    if (syncs === 'later') this.syncs = new SyncQueue(() => this.#hasSynced());
    const entries = attempt(`list the directory ${path}`, {}, () => this.#load());
    this.#wasInterrupted = entries.includes(DELAY_MARKER);
    this.syncIsBarrier = this.syncs === undefined && !this.#wasInterrupted;
    this.hasForeignFiles = hasForeignFiles(entries);
    if (lock === undefined) {
      this.failure = readOnlyError(path);
      return;
    }
    // Emptying the directory keeps its inode, but also deletes the lock file.
    const needed = (): string[] => (isGone(lock.path) ? this.list().filter(isDataName) : []);
    this.#check = new DirectoryCheck(path, this, needed);
    this.#descriptor = attempt(`open the directory ${path}`, {}, () => openDirectory(path));
    if (this.syncs !== undefined) createDelayMarker(path);
  }

  /** Fills `stored`, and returns the names of all entries. */
  #load(): string[] {
    if (!this.readOnly) finishDeletions(this.path);
    const entries = readdirSync(this.path, { withFileTypes: true });
    const hidden = entries.find((entry) => !entry.isFile() && isDataName(entry.name));
    if (hidden !== undefined) throw notAFile(this.path, hidden.name);
    for (const name of namesOf(entries)) {
      const { size } = statSync(join(this.path, escapeName(name)));
      this.stored.set(name, new NodeFile(this, name, size));
    }
    return entries.map(({ name }) => name);
  }

  /** Sets `failure` if the directory, or the file that was last written, has been lost (6). */
  check(): void {
    if (this.failure !== undefined) return;
    this.#checkedMs = performance.now();
    const file = this.#lastWritten;
    let loss = this.#check?.findLoss();
    if (file?.isDetached) loss ??= `${file.path} has been deleted, moved or replaced`;
    if (loss === undefined) return;
    this.failure = detachedError(loss);
    queueMicrotask(() => this.onDurable?.()); // the caller may be in the middle of a write
  }

  beforeAppend(file: NodeFile): void {
    this.#lastWritten = file;
    if (performance.now() - this.#checkedMs >= CHECK_INTERVAL_MS) {
      const isRenamed = isGone(this.path) && file.hasName;
      if (isRenamed) this.#checkedMs = performance.now();
      else this.check();
    }
    if (this.failure !== undefined) throw this.failure;
  }

  beforeOpen(): void {
    if (performance.now() - this.#checkedMs >= OPEN_CHECK_INTERVAL_MS) this.check();
    if (this.failure?.place.detached) throw this.failure;
  }

  /** A writer starts a new manifest before it deletes a file that was in use. */
  hasLaterWriter(): boolean {
    try {
      return readdirSync(this.path).some((name) => isDataName(name) && !this.stored.has(name));
    } catch {
      return false;
    }
  }

  unmount(): void {
    this.check();
    const hasMoved = this.#check?.hasMoved;
    // An inherited marker must outlast a torn log, which the store needs until its next write.
    const isSettled = !this.#wasInterrupted || this.#lastWritten !== undefined;
    if (isSettled && this.failure === undefined) deleteDelayMarker(this.path);
    this.shut();
    this.#lock?.release(hasMoved);
  }

  override shut(): void {
    super.shut();
    // A server's periodic check outlasts the driver that closes this mount.
    this.#check = this.#lastWritten = undefined;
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
    return `sync the directory ${this.path}`;
  }

  #hasSynced(): void {
    this.failure ??= this.syncs?.failure;
    this.onDurable?.();
  }

  protected make(name: string): NodeFile {
    this.check();
    if (this.failure !== undefined) throw this.failure;
    const file = new NodeFile(this, name, 0);
    file.create();
    return file;
  }

  protected discard(file: NodeFile): void {
    this.check();
    if (this.failure !== undefined) throw this.failure;
    const unlink = this.syncs === undefined ? unlinkSync : unlinkInBackground;
    attempt(`delete "${file.name}"`, { file: file.name }, () => unlink(file.path));
    if (file === this.#lastWritten) this.#lastWritten = undefined;
  }
}

/** Lists the regular files whose names `escapeName` could have produced, ignoring the rest. */
function namesOf(entries: readonly Dirent[]): string[] {
  return entries.flatMap((entry) => (entry.isFile() ? (unescapeName(entry.name) ?? []) : []));
}

/** Ignoring such an entry would make the database appear empty, or older than it is. */
function notAFile(directory: string, file: string): FerrisError {
  const message = `${join(directory, file)} is not a regular file; copy the database without symbolic links, or link to its whole directory`;
  return new FerrisError('FERRIS_CORRUPTION', message, { file });
}

function makeDirectory(path: string): void {
  const made = mkdirSync(path, { recursive: true, mode: 0o700 });
  if (made === undefined) return;
  // Sync the parent of each new directory, up to the first one that already existed.
  for (let child = path; child.length >= made.length; child = dirname(child))
    syncDirectory(dirname(child));
}
