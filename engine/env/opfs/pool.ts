// A pool of open OPFS files, which makes file creation synchronous.
//
//     directory of the database                 free: ready to be named (blank or deleted)
//       pool-000001-k3x9q2mf   "000001.wal"     named: in use by the engine
//       pool-000002-k3x9q2mf   (free)           damaged: set aside
//       ...
//
// A sync access handle gives one worker exclusive access to a file. Opening one is asynchronous and
// takes about 1 ms in Chromium, whereas a 4 KiB write is synchronous and takes about 20
// microseconds. The pool therefore refills in the background when it runs low, and asks the driver
// to wait for maintenance only when it is nearly empty.
//
// A browser can refuse to open more files, because of a full quota or a handle limit (reportedly
// 252 in Safari). The pool then continues with the files that it has. It reserves the last free
// files for the next mount, so that deletions and compactions can still run and return files to the
// pool.
//
// Each mount gives its new entries a random suffix. If the browser deletes the database and another
// tab creates it again, the new entries are then not mistaken for the old ones, and the locks that
// Chromium keeps on the old names do not affect them.

import { FerrisError } from '../../base/errors.ts';
import { storageRemoved } from '../health.ts';
import { BrowserTimeout, limitWait, rethrowTimeout } from '../watchdog.ts';
import { entriesOf, retryWhileLocked } from './directories.ts';
import { isFull, isLockedError } from './errors.ts';
import {
  decodePoolHeader,
  encodePoolHeader,
  POOL_HEADER_BYTES,
  POOL_MARK_AT,
  type PoolState,
} from './header.ts';

/**
 * The number of free files after opening and after closing, each of which adds up to 1 ms to a
 * mount. A new database uses three, so its first writes do not have to wait for a refill.
 */
const FREE_FILES_READY = 8;
/** Maintenance is due below this many free files. One store call rarely creates more than one. */
const FREE_FILES_MIN = 4;
/** A background refill starts below this many free files. */
const FREE_FILES_LOW = 8;
/** The number of free files after a refill. A flush creates a log, a table and maybe a manifest. */
const FREE_FILES_TARGET = 16;
/** Maintenance removes free files above this number, because each costs memory and mount time. */
const FREE_FILES_MAX = 64;
/** The number of free files reserved for the next mount if the pool cannot grow. */
const FREE_FILES_RESERVED = 6;
/** The delay before retrying a refill that the browser refused. */
const REFILL_RETRY_MS = 1000;

/** The subset of `FileSystemSyncAccessHandle` in use. Only the worker type library declares it. */
export interface SyncHandle {
  read(into: Uint8Array, options: { at: number }): number;
  write(bytes: Uint8Array, options: { at: number }): number;
  truncate(size: number): void;
  getSize(): number;
  flush(): void;
  close(): void;
}

interface SyncFileHandle extends FileSystemFileHandle {
  createSyncAccessHandle(): Promise<SyncHandle>;
}

/** An open file in the pool. */
export interface PoolFile {
  readonly entry: string;
  readonly handle: SyncHandle;
  /** True if the header and content on disk are known to be empty. */
  isBlank: boolean;
  /** The file's state when it was opened. */
  readonly found: PoolState;
}

/** The open files of one database. */
export class OpfsPool {
  readonly #directory: FileSystemDirectoryHandle;
  readonly #free: PoolFile[] = [];
  readonly #other = new Set<PoolFile>();
  readonly #suffix = Math.random().toString(36).slice(2, 10);
  /** A file that stays in the pool until it is closed, so that `exists` can look for it. */
  #anchor: PoolFile | undefined;
  #sequence = 0;
  #entriesMade = 0;
  #upkeep: Promise<void> | undefined;
  /** The reason and time of the last refill's failure, if it failed. */
  #refusal: { readonly reason: Error; readonly atMs: number } | undefined;
  /** The number of free files reserved for the next mount. */
  #reserved = 0;
  /** Set once a browser call has timed out, after which the pool makes no more. */
  #timeout: BrowserTimeout | undefined;

  constructor(directory: FileSystemDirectoryHandle) {
    this.#directory = directory;
  }

  /** Opens every file and returns the named ones. */
  async open(): Promise<Map<string, PoolFile>> {
    const entries = (await entriesOf(this.#directory)) as SyncFileHandle[];
    const refused = await this.#openAll(entries.sort((a, b) => (a.name < b.name ? -1 : 1)));
    if (refused.length > 0) {
      // The browser's handle limit was reached, so remove unused files to free handles.
      for (const file of [...this.#other]) if (isUnused(file.found)) await this.#remove(file);
      for (const entry of refused) await this.#openIfUsed(entry);
    }
    const named = this.#sort([...this.#other]);
    await this.#makeFree(FREE_FILES_READY);
    [this.#anchor] = [...this.#other, ...this.#free];
    return named;
  }

  /** Returns false if the browser has deleted the pool's files. @throws BrowserTimeout */
  async exists(): Promise<boolean> {
    if (this.#isRevoked) return false;
    const entry = this.#anchor?.entry;
    try {
      if (entry !== undefined) await this.#call(() => this.#directory.getFileHandle(entry));
      return true;
    } catch (error) {
      rethrowTimeout(error);
      return (error as Error).name !== 'NotFoundError';
    }
  }

  get upkeepDue(): boolean {
    if (this.#free.length > FREE_FILES_MAX) return true;
    return this.#available < FREE_FILES_MIN && !this.#wasRecentlyRefused;
  }

  /** The number of free files that the pool lacks because of the browser's handle limit. */
  get shortage(): number {
    if (this.#refusal === undefined || isFull(this.#refusal.reason)) return 0;
    return Math.max(0, FREE_FILES_TARGET - this.#available);
  }

  /** Refills the pool or removes surplus files. */
  async upkeep(): Promise<void> {
    this.#upkeep ??= this.#balance().finally(() => {
      this.#upkeep = undefined;
    });
    await this.#upkeep;
  }

  /**
   * Assigns a name to a free file. The name becomes durable with the file's next flush.
   * @throws FERRIS_NO_SPACE if no file is free
   */
  name(name: string): PoolFile {
    const file = this.#available > 0 ? this.#free.at(-1) : undefined;
    if (file === undefined) throw this.#exhausted(name);
    if (!file.isBlank) blank(file);
    file.isBlank = false;
    writeAll(file.handle, encodePoolHeader({ name, sequence: ++this.#sequence }), 0);
    this.#free.pop();
    this.#other.add(file);
    // Ignore a failure here. It is reported when maintenance becomes due and is awaited.
    if (this.#available < FREE_FILES_LOW && !this.#wasRecentlyRefused)
      void this.upkeep().catch(() => {});
    return file;
  }

  /** Durably deletes a file and returns it to the free list. */
  delete(file: PoolFile): void {
    writeAll(file.handle, Uint8Array.of(1), POOL_MARK_AT);
    file.handle.flush();
    this.#setFree(file);
  }

  /** Deleted files are left open, because closing one blocks the thread forever in Chromium. */
  async close(): Promise<void> {
    await this.#upkeep?.catch(() => {});
    await this.#shrink(FREE_FILES_READY).catch(() => {}); // surplus files are harmless
    const files = [...this.#free.splice(0), ...this.#other];
    this.#other.clear();
    const mayExist = await this.exists().catch(() => true);
    this.#anchor = undefined; // once it is closed, it would look revoked
    if (mayExist) for (const { handle } of files) handle.close();
  }

  async #call<T>(call: () => Promise<T>, discard?: (late: T) => void): Promise<T> {
    if (this.#timeout !== undefined) throw this.#timeout;
    try {
      return await limitWait('OPFS', call(), discard);
    } catch (error) {
      if (error instanceof BrowserTimeout) this.#timeout = error;
      throw error;
    }
  }

  /** Separates named files from free ones. If two files share a name, deletes the older one. */
  #sort(files: readonly PoolFile[]): Map<string, PoolFile> {
    const found = files.flatMap((file) => {
      if (isUnused(file.found)) this.#setFree(file);
      return typeof file.found === 'string' ? [] : [{ file, ...file.found }];
    });
    const named = new Map<string, PoolFile>();
    for (const { file, name, sequence } of found.sort((a, b) => a.sequence - b.sequence)) {
      this.#sequence = sequence;
      const older = named.get(name);
      if (older !== undefined) this.delete(older);
      named.set(name, file);
    }
    return named;
  }

  /** Frees a file, and truncates its content immediately to release the space. */
  #setFree(file: PoolFile): void {
    if (contentBytes(file) > 0) file.handle.truncate(POOL_HEADER_BYTES);
    this.#other.delete(file);
    this.#free.push(file);
  }

  async #balance(): Promise<void> {
    if (this.#free.length > FREE_FILES_MAX) await this.#shrink(FREE_FILES_MAX);
    if (this.#available >= FREE_FILES_LOW) return;
    await this.#makeFree(this.#reserved + FREE_FILES_TARGET);
    this.#reserved = this.#refusal === undefined ? 0 : FREE_FILES_RESERVED;
    if (this.#refusal !== undefined && this.#available <= 0) throw this.#refusal.reason;
  }

  /** Removes free files until `count` are left. */
  async #shrink(count: number): Promise<void> {
    while (this.#free.length > count) {
      if (!(await this.exists())) throw storageRemoved(); // see `close`
      const [file] = this.#free.splice(this.#free.at(-1) === this.#anchor ? -2 : -1, 1);
      await this.#remove(file as PoolFile);
    }
  }

  async #remove(file: PoolFile): Promise<void> {
    this.#other.delete(file);
    file.handle.close();
    await this.#call(() => this.#directory.removeEntry(file.entry));
  }

  /** Creates files until `count` are free or the browser refuses. */
  async #makeFree(count: number): Promise<void> {
    const missing = Math.max(0, count - this.#free.length);
    const made = Array.from({ length: missing }, async () => {
      const entry = this.#nextEntry();
      try {
        this.#free.push(await this.#openEntry(await this.#entry(entry)));
      } catch (error) {
        // Remove the entry, or the next mount would have to open it.
        await this.#call(() => this.#directory.removeEntry(entry)).catch(() => {});
        throw error;
      }
    });
    const refused = (await Promise.allSettled(made)).find(({ status }) => status === 'rejected');
    const reason = (refused as PromiseRejectedResult | undefined)?.reason;
    this.#refusal = reason && { reason, atMs: Date.now() };
    if (this.#timeout !== undefined) throw this.#timeout;
  }

  /** The number of free files that are not reserved. */
  get #available(): number {
    return this.#free.length - this.#reserved;
  }

  get #isRevoked(): boolean {
    return this.#anchor !== undefined && isRevoked(this.#anchor);
  }

  get #wasRecentlyRefused(): boolean {
    return this.#refusal !== undefined && Date.now() - this.#refusal.atMs < REFILL_RETRY_MS;
  }

  #exhausted(name: string): Error {
    if (this.#timeout !== undefined) return this.#timeout;
    if (this.#refusal === undefined) {
      const message =
        'no pre-opened file is free, and OPFS cannot open more during a synchronous loop; await db.flush() regularly (with a Store, await upkeep() of its volume), then retry';
      return new FerrisError('FERRIS_NO_SPACE', message, { file: name });
    }
    const { reason } = this.#refusal;
    if (isFull(reason)) return reason;
    const count = this.#free.length + this.#other.size;
    const message = `the browser cannot open more than this database's ${count} files (${reason.message}); reopen it with a larger tableBytes, then compact it or delete some data`;
    return new FerrisError('FERRIS_NO_SPACE', message, { file: name }, reason);
  }

  #nextEntry(): string {
    return `pool-${String(++this.#entriesMade).padStart(6, '0')}-${this.#suffix}`;
  }

  /**
   * Opens files and returns those that the browser refused to open.
   * @throws the browser's error if another worker holds one of the files
   */
  async #openAll(entries: readonly SyncFileHandle[]): Promise<SyncFileHandle[]> {
    const opened = await Promise.allSettled(entries.map((entry) => this.#openEntry(entry)));
    for (const result of opened) if (result.status === 'fulfilled') this.#other.add(result.value);
    return entries.filter((_, i) => {
      const result = opened[i] as PromiseSettledResult<PoolFile>;
      if (result.status === 'rejected' && isLockedError(result.reason)) throw result.reason;
      return result.status === 'rejected';
    });
  }

  /** Opens a file if it is in use, or else removes it. Reading its header needs no handle. */
  async #openIfUsed(entry: SyncFileHandle): Promise<void> {
    const file = await this.#call(() => entry.getFile());
    const header = new Uint8Array(
      await this.#call(() => file.slice(0, POOL_HEADER_BYTES).arrayBuffer()),
    );
    const state = decodePoolHeader(header, Math.max(0, file.size - POOL_HEADER_BYTES));
    if (isUnused(state)) await this.#call(() => this.#directory.removeEntry(entry.name));
    else this.#other.add(await this.#openEntry(entry));
  }

  async #entry(name: string): Promise<SyncFileHandle> {
    return (await this.#call(() =>
      this.#directory.getFileHandle(name, { create: true }),
    )) as SyncFileHandle;
  }

  /** Opens a file and reads its header, which overlaps with the browser opening other files. */
  async #openEntry(entry: SyncFileHandle): Promise<PoolFile> {
    const { name } = entry;
    this.#entriesMade = Math.max(this.#entriesMade, Number(name.split('-')[1]) || 0);
    const handle = await retryWhileLocked(() =>
      this.#call(
        () => entry.createSyncAccessHandle(),
        (late) => late.close(),
      ),
    );
    try {
      // Firefox misses a handle that was still being opened, and then waits for it to be closed.
      if (this.#isRevoked) throw storageRemoved();
      return { entry: name, handle, isBlank: handle.getSize() === 0, found: stateOf(handle) };
    } catch (error) {
      handle.close();
      throw error;
    }
  }
}

/** Reports whether the browser has closed a file, as Firefox does before it deletes the file. */
export function isRevoked({ handle }: PoolFile): boolean {
  try {
    handle.getSize();
    return false;
  } catch (error) {
    return (error as Error).name === 'InvalidStateError';
  }
}

function isUnused(state: PoolState): boolean {
  return state === 'blank' || state === 'deleted';
}

function stateOf(handle: SyncHandle): PoolState {
  const header = new Uint8Array(POOL_HEADER_BYTES);
  const read = handle.read(header, { at: 0 });
  return decodePoolHeader(header.subarray(0, read), contentBytes({ handle }));
}

/** Returns the size of a file, excluding its header. */
export function contentBytes({ handle }: Pick<PoolFile, 'handle'>): number {
  return Math.max(0, handle.getSize() - POOL_HEADER_BYTES);
}

/**
 * Erases the header of a deleted and truncated file so that it can be reused. Without the flush, a
 * power cut could combine the old header with the new, cleared deletion mark, and the deleted file
 * would reappear empty.
 */
function blank(file: PoolFile): void {
  writeAll(file.handle, new Uint8Array(POOL_MARK_AT), 0);
  file.handle.flush();
  file.isBlank = true;
}

// Instead of throwing, Chromium sometimes returns an internal error code as an unsigned byte count.
// It does so when there is no space (in private windows) and when the file no longer exists.
const CHROMIUM_NO_SPACE = 2 ** 32 - 8;
const CHROMIUM_NOT_FOUND = 2 ** 32 - 4;

/** Writes all of `bytes`. A single `write` can be partial if the disk is full. */
export function writeAll(handle: SyncHandle, bytes: Uint8Array, at: number): void {
  let done = 0;
  while (done < bytes.length) {
    const left = bytes.length - done;
    const count = handle.write(done === 0 ? bytes : bytes.subarray(done), { at: at + done });
    if (count === 0 || count === CHROMIUM_NO_SPACE)
      throw new DOMException('the disk accepted no more bytes', 'QuotaExceededError');
    if (count === CHROMIUM_NOT_FOUND) throw storageRemoved();
    if (count > left) throw new Error(`the browser reported writing ${count} of ${left} bytes`);
    done += count;
  }
}
