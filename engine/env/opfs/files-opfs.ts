// The storage backend for a browser's origin private file system (OPFS), which runs in a worker.
//
// Sync access handles are the web platform's only synchronous file API. This backend keeps a pool
// of them open (pool.ts) and stores each file's logical name in its header (header.ts). SQLite's
// `opfs-sahpool` has the same design.
//
// 1. `sync` calls the handle's `flush`, whose guarantee depends on the browser. Chromium calls
//    fdatasync. Because the name is in the header, a file's first sync also makes its name durable,
//    and a directory sync flushes only files that have never been synced. A deletion is durable
//    when it returns.
// 2. OPFS has no call to make the pool's own directory entries durable. They are created ahead of
//    use, during a mount or maintenance.
// 3. A Web Lock excludes a second opener. The exclusive handles would too, but less cleanly.
// 4. The browser can delete the files while they are open. presence.ts detects this, and every later
//    read or change then throws the file system's `failure`.

import { FerrisError, isFerrisError } from '../../base/errors.ts';
import { checkNoOptions } from '../../base/options.ts';
import { Directory } from '../directory.ts';
import { checkFileName } from '../file-name.ts';
import type { FilesSource, Volume } from '../files.ts';
import { destroyIdb } from '../idb/connection.ts';
import { describeIdb } from '../idb/role.ts';
import { builtIn } from '../layers.ts';
import { escapeName, unescapeName } from '../name-escape.ts';
import { whileUnshared } from '../sharing-group.ts';
import { limitWait, rethrowTimeout } from '../watchdog.ts';
import { type Release, takeWebLock } from '../web-lock.ts';
import { entriesOf, removeDirectory } from './directories.ts';
import { attempt, opfsError } from './errors.ts';
import { OpfsFile } from './file.ts';
import { decodePoolHeader, POOL_HEADER_BYTES } from './header.ts';
import { removeNotes } from './page-notes.ts';
import { OpfsPool, type PoolFile } from './pool.ts';
import { Presence } from './presence.ts';

/** A read-only view of a database file in OPFS. */
export interface KeptFile {
  readonly database: string;
  readonly name: string;
  readonly sizeBytes: number;
  /** Reads the file's current contents. */
  read(): Promise<Uint8Array>;
}

/** The directory that contains all of a site's databases. */
const ROOT = 'ferrisdb';
/** A read fails if the file is written concurrently, so it is attempted this many times. */
const BROWSE_TRIES = 10;

/**
 * Returns a storage backend that uses the browser's origin private file system (OPFS). It can be
 * mounted only in a worker.
 * @throws (from `mount`) FERRIS_LOCKED if it is open elsewhere; FERRIS_NO_SPACE;
 *   FERRIS_UNSUPPORTED if OPFS is unavailable or the caller is not a worker
 * @example
 * const db = await open({ files: opfsFiles('shop') }); // starts the worker automatically
 */
export function opfsFiles(name: string): FilesSource;
export function opfsFiles(name: string, surplus?: unknown): FilesSource {
  if (typeof surplus === 'object') checkNoOptions('opfsFiles', surplus);
  return builtIn<FilesSource>({
    kind: 'opfs',
    name,
    mount: () => mountOpfs(name),
    destroy: (options) => whileUnshared('opfs', name, options, () => destroyWithFallback(name)),
  });
}

/** The events of a mounted database that the package's worker reports to its page. */
interface MountListeners {
  /** Called between file operations, even if the thread never yields. */
  readonly onProgress?: () => void;
  /** Called once if the browser deletes the database. */
  readonly onRemoved?: (failure: FerrisError) => void;
}

/** Implements `mount`. The package's worker imports only this, so its script omits `destroy`. */
export async function mountOpfs(name: string, listeners: MountListeners = {}): Promise<Volume> {
  requireWorker();
  const { root, release } = await begin(name);
  try {
    return await mountPool(name, root, release, listeners);
  } catch (error) {
    await release?.();
    throw opfsError(`open the database "${name}"`, {}, error);
  }
}

/** Also deletes the fallback in IndexedDB, which the next `open` would otherwise find. */
async function destroyWithFallback(name: string): Promise<void> {
  const hasFallback = (await describeIdb(name))?.role === 'fallback';
  await destroy(name).catch((error: unknown) => {
    if (!hasFallback || !isFerrisError(error, 'FERRIS_UNSUPPORTED')) throw error;
  });
  removeNotes(name);
  if (hasFallback) await destroyIdb(name);
}

async function destroy(name: string): Promise<void> {
  const { root, release } = await begin(name);
  try {
    await removeDirectory(root, escapeName(name));
  } catch (error) {
    const absent = (error as Error).name === 'NotFoundError';
    if (!absent) throw opfsError(`delete the database "${name}"`, {}, error);
  } finally {
    await release?.();
  }
}

/** Acquires the database's lock and opens the root directory concurrently. */
async function begin(
  name: string,
): Promise<{ root: FileSystemDirectoryHandle; release: Release | undefined }> {
  checkFileName(name, "a database's name");
  const locking = takeWebLock('opfs', name);
  try {
    const root = await openRoot();
    return { root, release: await locking };
  } catch (error) {
    // A lock that is still held would make `open` conclude that the database is in OPFS.
    await locking.then((release) => release?.()).catch(() => {});
    throw error;
  }
}

async function openRoot(
  instead = 'use idbFiles() or memoryFiles()',
): Promise<FileSystemDirectoryHandle> {
  const storage = globalThis.navigator?.storage as StorageManager | undefined;
  if (storage?.getDirectory === undefined) {
    throw unsupported(`OPFS is not available; ${instead}`);
  }
  try {
    const origin = await limitWait('OPFS', storage.getDirectory());
    return await limitWait('OPFS', origin.getDirectoryHandle(ROOT, { create: true }));
  } catch (error) {
    rethrowTimeout(error);
    const message = `the browser denied access to OPFS (${error}), as it does in a private window; ${instead}`;
    throw unsupported(message, error);
  }
}

/**
 * Lists the files of all of this site's databases, omitting any that cannot be read. It does not
 * lock or modify them, so a page can call it even while a database is open.
 * @throws FERRIS_UNSUPPORTED if OPFS is unavailable
 */
export async function browseOpfs(): Promise<KeptFile[]> {
  const found: KeptFile[] = [];
  const root = await openRoot(
    'its databases, if any, are in IndexedDB, which has no files to show',
  );
  for (const database of await entriesOf(root)) {
    if (database.kind !== 'directory') continue;
    const name = unescapeName(database.name) ?? database.name;
    try {
      for (const entry of await entriesOf(database)) {
        const file = entry.kind === 'file' ? await browseFile(name, entry) : undefined;
        if (file !== undefined) found.push(file);
      }
    } catch (error) {
      if (!hasChanged(error)) throw error; // otherwise it was deleted concurrently
    }
  }
  return found.sort((a, b) => (a.database + a.name < b.database + b.name ? -1 : 1));
}

/** Returns the names of this site's databases in OPFS, or none if it is unavailable. */
export async function namesInOpfs(): Promise<string[]> {
  const root = await openRoot().catch(rethrowTimeout);
  const entries = root ? await entriesOf(root) : [];
  return entries.flatMap(({ kind, name }) => (kind === 'directory' && unescapeName(name)) || []);
}

/** Reports whether a non-empty database with this name exists in OPFS. Also works on a page. */
export async function existsInOpfs(name: string): Promise<boolean> {
  try {
    for (const entry of await entriesOf(await findDirectory(name))) {
      if (entry.kind !== 'file') continue;
      // A file that cannot be examined, because it is in use for example, may contain data.
      if ((await limitWait('OPFS', entry.getFile()).catch(rethrowTimeout))?.size !== 0) return true;
    }
  } catch (error) {
    rethrowTimeout(error);
    // The database does not exist or OPFS is unavailable, so no data is stored there.
  }
  return false;
}

/** Reports whether it is certain that a database was never opened, or has been deleted. */
export async function isAbsentFromOpfs(name: string): Promise<boolean> {
  try {
    return (await entriesOf(await findDirectory(name))).length === 0;
  } catch (error) {
    rethrowTimeout(error);
    return (error as Error).name === 'NotFoundError';
  }
}

async function findDirectory(name: string): Promise<FileSystemDirectoryHandle> {
  const origin = await limitWait('OPFS', navigator.storage.getDirectory());
  const root = await limitWait('OPFS', origin.getDirectoryHandle(ROOT));
  return limitWait('OPFS', root.getDirectoryHandle(escapeName(name)));
}

async function browseFile(
  database: string,
  entry: FileSystemFileHandle,
): Promise<KeptFile | undefined> {
  const found = await readNow(entry, async (file) => {
    const header = new Uint8Array(await file.slice(0, POOL_HEADER_BYTES).arrayBuffer());
    const sizeBytes = Math.max(0, file.size - POOL_HEADER_BYTES);
    return { sizeBytes, state: decodePoolHeader(header, sizeBytes) };
  });
  if (found === undefined || typeof found.state === 'string') return undefined;
  const { name } = found.state;
  const read = async () => {
    const content = await readNow(entry, (file) => file.slice(POOL_HEADER_BYTES).arrayBuffer());
    if (content !== undefined) return new Uint8Array(content);
    const message = `"${name}" was deleted, or changes faster than it can be read; try again`;
    throw new FerrisError('FERRIS_IO', message, { file: name });
  };
  return { database, name, sizeBytes: found.sizeBytes, read };
}

/** Reads a file, retrying if it changes concurrently. Returns undefined if every attempt fails. */
async function readNow<T>(
  entry: FileSystemFileHandle,
  read: (file: File) => Promise<T>,
): Promise<T | undefined> {
  for (let tries = 0; tries < BROWSE_TRIES; tries++) {
    try {
      return await limitWait('OPFS', entry.getFile().then(read));
    } catch (error) {
      if (!hasChanged(error)) throw error;
    }
  }
  return undefined;
}

function hasChanged(error: unknown): boolean {
  return ['NotReadableError', 'NotFoundError'].includes((error as Error).name);
}

/** Checks for sync access handles. `destroy` does not need them, so it also works on a page. */
function requireWorker(): void {
  if (globalThis.FileSystemFileHandle === undefined) return; // `openRoot` reports missing OPFS
  if ('createSyncAccessHandle' in FileSystemFileHandle.prototype) return;
  throw unsupported(
    'sync access handles exist in workers only; mount opfsFiles() in a worker, or use idbFiles()',
  );
}

function unsupported(message: string, cause?: unknown): FerrisError {
  return new FerrisError('FERRIS_UNSUPPORTED', message, {}, cause);
}

async function mountPool(
  name: string,
  root: FileSystemDirectoryHandle,
  release: Release | undefined,
  { onProgress, onRemoved }: MountListeners,
): Promise<Volume> {
  const directory = root.getDirectoryHandle(escapeName(name), { create: true });
  const pool = new OpfsPool(await limitWait('OPFS', directory));
  try {
    const files = new OpfsFiles(pool, await pool.open(), onProgress);
    return volumeOf(name, pool, files, release, onRemoved);
  } catch (error) {
    await pool.close();
    throw error;
  }
}

function volumeOf(
  name: string,
  pool: OpfsPool,
  files: OpfsFiles,
  release: Release | undefined,
  onRemoved: MountListeners['onRemoved'],
): Volume {
  const presence = new Presence(
    () => pool.exists(),
    (failure) => {
      files.fail(failure);
      if (failure.place.removed) onRemoved?.(failure);
    },
  );
  return {
    kind: 'opfs',
    name,
    files,
    get upkeepDue() {
      return pool.upkeepDue;
    },
    async upkeep() {
      try {
        await pool.upkeep();
      } catch (error) {
        throw opfsError('open more files', {}, error);
      }
    },
    writeBuffered: () => void files.settle(),
    confirm: (mayReuse) => presence.confirm(mayReuse),
    async close() {
      const loss = files.settle();
      files.shut();
      await presence.close();
      await pool.close();
      await release?.();
      if (files.failure !== undefined) throw files.failure;
      if (loss !== undefined) throw loss;
    },
  };
}

/** The files of an open pool. */
export class OpfsFiles extends Directory<OpfsFile> {
  readonly directoryDurable = true;
  readonly #pool: OpfsPool;
  readonly #onProgress: (() => void) | undefined;

  constructor(pool: OpfsPool, named: ReadonlyMap<string, PoolFile>, onProgress?: () => void) {
    super();
    this.#onProgress = onProgress;
    this.#pool = pool;
    for (const [name, file] of named) this.stored.set(name, new OpfsFile(name, file, onProgress));
  }

  get excessFiles(): number {
    return this.#pool.shortage;
  }

  /** Records that the browser has deleted the files, or has stopped responding. */
  fail(failure: FerrisError): void {
    this.failure = failure;
    for (const file of this.stored.values()) file.failure = failure;
    this.onDurable?.();
  }

  syncDirectory(): void {
    this.usable();
    for (const file of this.stored.values()) if (!file.isNameDurable) this.syncStored(file);
  }

  /** Writes the buffered bytes of every file, and returns an error if any write fails. */
  settle(): FerrisError | undefined {
    let loss: FerrisError | undefined;
    for (const file of this.stored.values()) loss = file.settle() ?? loss;
    return loss;
  }

  protected make(name: string): OpfsFile {
    if (this.failure !== undefined) throw this.failure;
    const pooled = attempt(`create "${name}"`, { file: name }, () => this.#pool.name(name));
    const file = new OpfsFile(name, pooled, this.#onProgress);
    file.isNameDurable = false;
    return file;
  }

  protected discard(file: OpfsFile): void {
    if (this.failure !== undefined) throw this.failure;
    attempt(`delete "${file.name}"`, { file: file.name }, () => this.#pool.delete(file.pool));
    file.drop();
    this.#onProgress?.();
  }
}
