// The IndexedDB storage backend, for pages and workers without OPFS.
//
// IndexedDB has no synchronous API, so the files are held in memory, which serves every call, and
// changes are written back asynchronously:
//
//     files -> write-behind.ts (scheduling) -> records.ts -> IndexedDB
//
// 1. Mounting loads all files, so the database must fit in memory.
// 2. `sync` returns before the data is durable. When a transaction with `durability: 'strict'`
//    completes, the watermark advances and `onDurable` is called.
// 3. Unsynced bytes are also written back, and all pending changes are written when the page is
//    hidden or unloaded. The latest changes are lost if there is no such notice: when a tab or the
//    browser crashes, or in a worker, which is not notified that its page is unloading.
// 4. A deletion must be written before it frees space, and the deleted data may count against the
//    quota until the browser cleans up. Deleting therefore cannot free space once the quota is
//    full.

import { checkNoOptions } from '../../base/options.ts';
import { Directory, type StoredFile } from '../directory.ts';
import { checkFileName } from '../file-name.ts';
import type { FilesSource, Volume } from '../files.ts';
import { GrowingBytes } from '../growing-bytes.ts';
import { builtIn } from '../layers.ts';
import { holdPageAfterListeners } from '../leaving-page.ts';
import { whileUnshared } from '../sharing-group.ts';
import { type Release, takeWebLock } from '../web-lock.ts';
import { type ChunkPlan, ChunkPlanner } from './chunks.ts';
import { connect, type Database, destroyIdb, idbError, requireIndexedDb } from './connection.ts';
import { type LoadedFile, load, Writer } from './records.ts';
import { type QueuedFile, WriteBehind } from './write-behind.ts';

/**
 * Returns a storage backend that uses IndexedDB and mirrors the whole database in memory.
 * @throws (from `mount`) FERRIS_LOCKED if it is open elsewhere; FERRIS_CORRUPTION;
 *   FERRIS_UNSUPPORTED if IndexedDB is unavailable
 * @example
 * const db = await open({ files: idbFiles('shop') });
 */
export function idbFiles(name: string): FilesSource;
export function idbFiles(name: string, surplus?: unknown): FilesSource {
  if (typeof surplus === 'object') checkNoOptions('idbFiles', surplus);
  return builtIn<FilesSource>({
    kind: 'idb',
    name,
    async mount(): Promise<Volume> {
      checkFileName(name, "a database's name");
      requireIndexedDb();
      const release = await takeWebLock('idb', name);
      try {
        return await mount(name, release);
      } catch (error) {
        await release?.();
        throw idbError(`open the database "${name}"`, error);
      }
    },
    destroy: (options) => whileUnshared('idb', name, options, () => destroyIdb(name)),
  });
}

async function mount(name: string, release: Release | undefined): Promise<Volume> {
  let files: IdbFiles | undefined;
  const database = await connect(name, release !== undefined, (reason) =>
    files?.queue.fail(reason),
  );
  try {
    files = new IdbFiles(await Writer.begin(database), await load(database));
    return volumeOf(name, database, files, release);
  } catch (error) {
    database.close();
    throw error;
  }
}

function volumeOf(
  name: string,
  database: Database,
  files: IdbFiles,
  release: Release | undefined,
): Volume {
  const unsubscribe = writeWhenLeaving(files.queue);
  return {
    kind: 'idb',
    name,
    files,
    get isLeaving() {
      return files.queue.isLeaving;
    },
    get upkeepDue() {
      return files.queue.isBacklogged;
    },
    upkeep: () => files.queue.drain(),
    async close() {
      files.shut();
      await files.queue.drain();
      unsubscribe();
      database.close();
      await release?.();
      if (files.failure !== undefined) throw files.failure;
    },
  };
}

/**
 * Starts writing whenever the page may be about to end, and returns a function that unsubscribes.
 * This includes being hidden, because a hidden page can be discarded without further notice.
 */
function writeWhenLeaving(queue: WriteBehind): () => void {
  if (typeof document === 'undefined') return () => {};
  const subscription = new AbortController();
  const { signal } = subscription;
  const write = (): void => queue.leave();
  // Listen in the capture phase, so that the page's own listeners cannot stop the event.
  addEventListener('pagehide', write, { signal, capture: true });
  for (const type of ['visibilitychange', 'freeze'])
    document.addEventListener(type, write, { signal, capture: true });
  // The browser aborts the transactions that have not started when the page ends.
  holdPageAfterListeners(() => queue.isWriting, signal);
  return () => subscription.abort();
}

class IdbFiles extends Directory<IdbFile> {
  readonly queue: WriteBehind;
  /** Transactions are atomic, and commit in order. */
  readonly syncIsBarrier = true;
  #lastId = 0;

  constructor(writer: Writer, files: readonly LoadedFile[]) {
    super();
    this.queue = new WriteBehind(
      (job) => writer.write(job),
      (error) => idbError('write', error),
      writer.jobsMax,
    );
    this.queue.onProgress = () => {
      this.failure = this.queue.failure;
      this.onDurable?.();
    };
    for (const file of files) {
      this.stored.set(file.name, new IdbFile(file, this));
      this.#lastId = Math.max(this.#lastId, file.id);
    }
  }

  syncDirectory(): void {
    this.usable();
    this.throwIfFailed();
    this.queue.syncDirectory();
  }

  get directoryDurable(): boolean {
    return this.queue.directoryDurable;
  }

  /** @throws the error that stopped the queue, if any */
  throwIfFailed(): void {
    if (this.failure !== undefined) throw this.failure;
  }

  protected make(name: string): IdbFile {
    this.throwIfFailed();
    const file = new IdbFile({ id: ++this.#lastId, name, bytes: new GrowingBytes() }, this);
    this.queue.create(file);
    return file;
  }

  protected discard(file: IdbFile): void {
    this.throwIfFailed();
    this.queue.delete(file);
  }
}

class IdbFile implements StoredFile, QueuedFile {
  readonly id: number;
  readonly name: string;
  durableBytes = 0;
  readonly #files: IdbFiles;
  readonly #bytes: GrowingBytes;
  readonly #chunks: ChunkPlanner;

  constructor({ id, name, bytes }: LoadedFile, files: IdbFiles) {
    this.#files = files;
    this.id = id;
    this.name = name;
    this.#bytes = bytes;
    this.#chunks = new ChunkPlanner(bytes.size);
  }

  get size(): number {
    return this.#bytes.size;
  }

  get unwrittenBytes(): number {
    return this.size - this.#chunks.end;
  }

  append(bytes: Uint8Array): void {
    this.#files.throwIfFailed();
    this.#bytes.append(bytes);
    this.#files.queue.append(this);
  }

  read(offset: number, into: Uint8Array): number {
    return this.#bytes.read(offset, into);
  }

  sync(): void {
    this.#files.throwIfFailed();
    if (this.durableBytes < this.size) this.#files.queue.sync(this);
  }

  plan(): ChunkPlan {
    return this.#chunks.extend(this.size);
  }

  copy(from: number, to: number): Uint8Array {
    return this.#bytes.view(from, to).slice();
  }
}
