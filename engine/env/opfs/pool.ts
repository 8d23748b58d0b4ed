// A pool of open OPFS files, so that creating one takes no promise.
//
//     directory of the database        free: ready to be named (blank or deleted)
//       pool-000001   "000001.wal"     named: files of the engine
//       pool-000002   (free)           damaged: kept aside
//       ...
//
// A sync access handle belongs to one worker; while it is open nobody else gets one.
// Opening takes a promise, reading and writing do not (about 1 ms a file, and 20 us a
// write of 4 KiB in Chromium). So a pool that runs low begins to refill itself while its
// files are in use, and only one that is nearly empty asks to be waited for.
//
// A browser may refuse to open more: Safari is said to stop at 252, and a quota may be full. Then
// the pool goes on with what it has. The last of its free files are kept for the next opening, so
// that there can be deletions and compactions, which give files back.

import { FerrisError } from '../../base/errors.ts';
import { LETTING_GO_MS } from '../web-lock.ts';
import { isFull } from './errors.ts';
import {
  decodePoolHeader,
  encodePoolHeader,
  POOL_HEADER_BYTES,
  POOL_MARK_AT,
  type PoolState,
} from './header.ts';

/**
 * So many are free when the pool is opened, and stay when it is closed: each costs up to 1 ms then.
 * A new database takes three, and its first writes need not wait for more.
 */
const FREE_FILES_READY = 8;
/** Upkeep is due when fewer files than this are free: a call of the store's seldom creates two. */
const FREE_FILES_MIN = 4;
/** A pool with fewer free files than this refills itself, as soon as its thread has time. */
const FREE_FILES_LOW = 8;
/** What upkeep brings the pool to: a flush creates a log, a table and perhaps a manifest. */
const FREE_FILES_TARGET = 16;
/** Above this upkeep gives files back: each one open costs memory and mounting time. */
const FREE_FILES_MAX = 64;
/** So many stay free in a pool that can't grow, until it is opened again. */
const FREE_FILES_KEPT = 6;
/** A refill that was refused is tried again after this. */
const REFUSAL_MS = 1000;
const HANDLE_RETRY_MS = 20;

/** The part of `FileSystemSyncAccessHandle` in use; only workers' type libraries have it. */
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

/** One file of the pool, open. */
export interface PoolFile {
  readonly entry: string;
  readonly handle: SyncHandle;
  /** True when its header and content are known to be empty on the disk. */
  isBlank: boolean;
  /** What its header said when it was opened. */
  readonly found: PoolState;
}

/** The open files of one database. */
export class OpfsPool {
  readonly #directory: FileSystemDirectoryHandle;
  readonly #free: PoolFile[] = [];
  readonly #other = new Set<PoolFile>();
  #sequence = 0;
  #entriesMade = 0;
  #upkeep: Promise<void> | undefined;
  /** Why the last refill was refused, and when. */
  #refusal: { readonly reason: Error; readonly atMs: number } | undefined;
  /** How many free files are kept back. */
  #kept = 0;

  constructor(directory: FileSystemDirectoryHandle) {
    this.#directory = directory;
  }

  /** Opens every file; returns those that have names. */
  async open(): Promise<Map<string, PoolFile>> {
    const entries: SyncFileHandle[] = [];
    for await (const entry of this.#directory.values()) entries.push(entry as SyncFileHandle);
    const refused = await this.#openAll(entries.sort((a, b) => (a.name < b.name ? -1 : 1)));
    if (refused.length > 0) {
      // There are more than the browser opens: those without content make way.
      for (const file of [...this.#other]) if (isUnused(file.found)) await this.#remove(file);
      for (const entry of refused) await this.#openIfUsed(entry);
    }
    const named = this.#sort([...this.#other]);
    await this.#makeFree(FREE_FILES_READY);
    return named;
  }

  get upkeepDue(): boolean {
    if (this.#free.length > FREE_FILES_MAX) return true;
    return this.#available < FREE_FILES_MIN && !this.#isRefusedLately;
  }

  /** Refills the pool, or gives back what it has too many of. */
  async upkeep(): Promise<void> {
    this.#upkeep ??= this.#balance().finally(() => {
      this.#upkeep = undefined;
    });
    await this.#upkeep;
  }

  /** Gives a free file this name, which is durable with the file's next flush. @throws FERRIS_NO_SPACE when none is free */
  name(name: string): PoolFile {
    const file = this.#available > 0 ? this.#free.at(-1) : undefined;
    if (file === undefined) throw this.#exhausted(name);
    if (!file.isBlank) blank(file);
    file.isBlank = false;
    writeWhole(file.handle, encodePoolHeader({ name, sequence: ++this.#sequence }), 0);
    this.#free.pop();
    this.#other.add(file);
    // A failure is no news yet: upkeep that is due will say so itself.
    if (this.#available < FREE_FILES_LOW && !this.#isRefusedLately)
      void this.upkeep().catch(() => {});
    return file;
  }

  /** Deletes a file, durably; it is free again. */
  delete(file: PoolFile): void {
    writeWhole(file.handle, Uint8Array.of(1), POOL_MARK_AT);
    file.handle.flush();
    this.#setFree(file);
  }

  async close(): Promise<void> {
    await this.#upkeep?.catch(() => {});
    await this.#giveBack(FREE_FILES_READY).catch(() => {}); // one too many is no harm
    for (const { handle } of [...this.#free, ...this.#other]) handle.close();
    this.#free.length = 0;
    this.#other.clear();
  }

  /** Tells named files from free ones; of two with one name the older is deleted. */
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

  /** The content is cut off at once, to give its space back. */
  #setFree(file: PoolFile): void {
    if (contentBytes(file) > 0) file.handle.truncate(POOL_HEADER_BYTES);
    this.#other.delete(file);
    this.#free.push(file);
  }

  async #balance(): Promise<void> {
    if (this.#free.length > FREE_FILES_MAX) await this.#giveBack(FREE_FILES_MAX);
    if (this.#available >= FREE_FILES_LOW) return;
    await this.#makeFree(this.#kept + FREE_FILES_TARGET);
    this.#kept = this.#refusal === undefined ? 0 : FREE_FILES_KEPT;
    if (this.#refusal !== undefined && this.#available <= 0) throw this.#refusal.reason;
  }

  /** Removes free files until `count` are left. */
  async #giveBack(count: number): Promise<void> {
    while (this.#free.length > count) await this.#remove(this.#free.pop() as PoolFile);
  }

  async #remove(file: PoolFile): Promise<void> {
    this.#other.delete(file);
    file.handle.close();
    await this.#directory.removeEntry(file.entry);
  }

  /** Makes new files until `count` are free, or the browser refuses. */
  async #makeFree(count: number): Promise<void> {
    const missing = Math.max(0, count - this.#free.length);
    const made = Array.from({ length: missing }, async () => {
      const entry = this.#nextEntry();
      try {
        this.#free.push(await this.#openEntry(await this.#entry(entry)));
      } catch (error) {
        // Left behind, it would want to be opened the next time.
        await this.#directory.removeEntry(entry).catch(() => {});
        throw error;
      }
    });
    const refused = (await Promise.allSettled(made)).find(({ status }) => status === 'rejected');
    const reason = (refused as PromiseRejectedResult | undefined)?.reason;
    this.#refusal = reason && { reason, atMs: Date.now() };
  }

  /** How many files can be named. */
  get #available(): number {
    return this.#free.length - this.#kept;
  }

  get #isRefusedLately(): boolean {
    return this.#refusal !== undefined && Date.now() - this.#refusal.atMs < REFUSAL_MS;
  }

  #exhausted(name: string): Error {
    if (this.#refusal === undefined) {
      const message =
        'no pre-opened file is free; await upkeep() of the volume, then create the file again';
      return new FerrisError('FERRIS_NO_SPACE', message, { file: name });
    }
    const { reason } = this.#refusal;
    if (isFull(reason)) return reason;
    const count = this.#free.length + this.#other.size;
    const message = `the browser opens no more than the ${count} files that this database has (${reason.message}); close it and open it again with larger tableBytes, then compact it or delete something`;
    return new FerrisError('FERRIS_NO_SPACE', message, { file: name }, reason);
  }

  #nextEntry(): string {
    return `pool-${String(++this.#entriesMade).padStart(6, '0')}`;
  }

  /** Opens these files; returns those that the browser refuses to open. @throws if somebody else has one */
  async #openAll(entries: readonly SyncFileHandle[]): Promise<SyncFileHandle[]> {
    const opened = await Promise.allSettled(entries.map((entry) => this.#openEntry(entry)));
    for (const one of opened) if (one.status === 'fulfilled') this.#other.add(one.value);
    return entries.filter((_, i) => {
      const one = opened[i] as PromiseSettledResult<PoolFile>;
      if (one.status === 'rejected' && isTaken(one.reason)) throw one.reason;
      return one.status === 'rejected';
    });
  }

  /** Its header can be read without a handle. */
  async #openIfUsed(entry: SyncFileHandle): Promise<void> {
    const file = await entry.getFile();
    const header = new Uint8Array(await file.slice(0, POOL_HEADER_BYTES).arrayBuffer());
    const state = decodePoolHeader(header, Math.max(0, file.size - POOL_HEADER_BYTES));
    if (isUnused(state)) await this.#directory.removeEntry(entry.name);
    else this.#other.add(await this.#openEntry(entry));
  }

  async #entry(name: string): Promise<SyncFileHandle> {
    return (await this.#directory.getFileHandle(name, { create: true })) as SyncFileHandle;
  }

  /** Reads its header at once: the browser is busy with the next ones meanwhile. */
  async #openEntry(entry: SyncFileHandle): Promise<PoolFile> {
    const { name } = entry;
    this.#entriesMade = Math.max(this.#entriesMade, Number(name.slice('pool-'.length)) || 0);
    const handle = await onceLetGo(() => entry.createSyncAccessHandle());
    try {
      return { entry: name, handle, isBlank: handle.getSize() === 0, found: stateOf(handle) };
    } catch (error) {
      handle.close();
      throw error;
    }
  }
}

/** Does what is refused while somebody has the file; who was ended may still have it for a moment. */
export async function onceLetGo<T>(action: () => Promise<T>): Promise<T> {
  const endMs = Date.now() + LETTING_GO_MS;
  for (;;) {
    try {
      return await action();
    } catch (error) {
      if (!isTaken(error) || Date.now() > endMs) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, HANDLE_RETRY_MS));
  }
}

function isTaken(error: unknown): boolean {
  return (error as Error).name === 'NoModificationAllowedError';
}

function isUnused(state: PoolState): boolean {
  return state === 'blank' || state === 'deleted';
}

function stateOf(handle: SyncHandle): PoolState {
  const header = new Uint8Array(POOL_HEADER_BYTES);
  const read = handle.read(header, { at: 0 });
  return decodePoolHeader(header.subarray(0, read), contentBytes({ handle }));
}

/** Bytes behind the header. */
export function contentBytes({ handle }: Pick<PoolFile, 'handle'>): number {
  return Math.max(0, handle.getSize() - POOL_HEADER_BYTES);
}

/**
 * Makes a deleted file, whose content is cut off already, a new one. Without the flush a
 * power cut could join the old header and the new one's mark: an old file come back empty.
 */
function blank(file: PoolFile): void {
  writeWhole(file.handle, new Uint8Array(POOL_MARK_AT), 0);
  file.handle.flush();
  file.isBlank = true;
}

// Chromium doesn't always throw: it may return its internal error number as an unsigned one. So it
// says that there is no space (in private windows) and that the file is gone.
const CHROMIUM_NO_SPACE = 2 ** 32 - 8;
const CHROMIUM_NOT_FOUND = 2 ** 32 - 4;

/** Writes all of `bytes`; a handle may take a part of them when the disk is full. */
export function writeWhole(handle: SyncHandle, bytes: Uint8Array, at: number): void {
  let done = 0;
  while (done < bytes.length) {
    const left = bytes.length - done;
    const count = handle.write(done === 0 ? bytes : bytes.subarray(done), { at: at + done });
    if (count === 0 || count === CHROMIUM_NO_SPACE)
      throw new DOMException('the disk took no more bytes', 'QuotaExceededError');
    if (count === CHROMIUM_NOT_FOUND)
      throw new Error('the browser has deleted it, as it does when site data are cleared');
    if (count > left) throw new Error(`the browser says that it wrote ${count} of ${left} bytes`);
    done += count;
  }
}
