// Files in IndexedDB, for pages and workers without OPFS.
//
// IndexedDB has no synchronous call at all. So the files live in memory, where every
// call is answered, and their changes are written behind:
//
//     files -> write-behind.ts (what, and when) -> records.ts -> IndexedDB
//
// 1. A mount reads everything into memory: this backend is for databases that fit.
// 2. `sync` returns before anything is durable; the watermark moves when a transaction
//    with `durability: 'strict'` has completed, and `onDurable` is called.
// 3. Bytes that nobody synced are written behind too, and all that waits is written when the
//    page is hidden or left. What ends without a word takes the last moment: a tab or a browser
//    that crashes, and a worker, which isn't told that its page is left.
// 4. A deletion is written before it makes room, and what it deletes may count against the
//    quota until the browser tidies up: a full database does not get room by deleting.

import { FerrisError, isFerrisError } from '../../base/errors.ts';
import { Directory, type Stored } from '../directory.ts';
import { checkFileName } from '../file-name.ts';
import type { FilesSource, Volume } from '../files.ts';
import { GrowingBytes } from '../growing-bytes.ts';
import { type Release, takeWebLock } from '../web-lock.ts';
import { type PiecePlan, Pieces } from './chunks.ts';
import { connect, type Database, remove } from './connection.ts';
import { type Loaded, load, Writer } from './records.ts';
import { type QueuedFile, WriteBehind } from './write-behind.ts';

/**
 * A database in IndexedDB, mirrored in memory.
 * @throws (from `mount`) FERRIS_LOCKED while it is open elsewhere, FERRIS_CORRUPTION,
 *   FERRIS_UNSUPPORTED where there is no IndexedDB
 * @example
 * const db = await open({ files: idbFiles('shop') });
 */
export function idbFiles(name: string): FilesSource {
  return {
    kind: 'idb',
    name,
    async mount(): Promise<Volume> {
      checkFileName(name, "a database's name");
      refuseMissing();
      const release = await takeWebLock('idb', name);
      try {
        return await mount(name, release);
      } catch (error) {
        await release?.();
        throw idbError(`open the database "${name}"`, error);
      }
    },
    async destroy() {
      refuseMissing();
      const release = await takeWebLock('idb', name);
      try {
        await remove(name, release !== undefined);
      } catch (error) {
        throw idbError(`delete the database "${name}"`, error);
      } finally {
        await release?.();
      }
    },
  };
}

function refuseMissing(): void {
  if (globalThis.indexedDB !== undefined) return;
  throw new FerrisError(
    'FERRIS_UNSUPPORTED',
    'there is no IndexedDB here; use memoryFiles(), or nodeFiles() in Node',
  );
}

async function mount(name: string, release: Release | undefined): Promise<Volume> {
  let files: IdbFiles | undefined;
  const database = await connect(name, release !== undefined, (why) => files?.queue.fail(why));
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
  const stay = whenLeaving(() => files.queue.hurry());
  return {
    kind: 'idb',
    name,
    files,
    get upkeepDue() {
      return files.queue.isLong;
    },
    upkeep: () => files.queue.drain(),
    async close() {
      files.shut();
      await files.queue.drain();
      stay();
      database.close();
      await release?.();
      if (files.failure !== undefined) throw files.failure;
    },
  };
}

/**
 * Calls `write` whenever this page may be about to end, until the function that it returns is called.
 * A page that is hidden may be ended without another word, so that counts, too.
 */
function whenLeaving(write: () => void): () => void {
  if (typeof document === 'undefined') return () => {};
  const ends = new AbortController();
  const { signal } = ends;
  // In the capturing phase, which listeners of the page can't keep from coming here.
  addEventListener('pagehide', write, { signal, capture: true });
  for (const type of ['visibilitychange', 'freeze'])
    document.addEventListener(type, write, { signal, capture: true });
  return () => ends.abort();
}

class IdbFiles extends Directory<IdbFile> {
  readonly queue: WriteBehind;
  #lastId = 0;

  constructor(writer: Writer, files: readonly Loaded[]) {
    super();
    this.queue = new WriteBehind(
      (job) => writer.write(job),
      (error) => idbError('write', error),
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
    this.refuseAfterLoss();
    this.queue.syncDirectory();
  }

  get directoryDurable(): boolean {
    return this.queue.directoryDurable;
  }

  /** @throws what stopped the queue */
  refuseAfterLoss(): void {
    if (this.failure !== undefined) throw this.failure;
  }

  protected make(name: string): IdbFile {
    this.refuseAfterLoss();
    const file = new IdbFile({ id: ++this.#lastId, name, bytes: new GrowingBytes() }, this);
    this.queue.create(file);
    return file;
  }

  protected discard(file: IdbFile): void {
    this.refuseAfterLoss();
    this.queue.delete(file);
  }
}

class IdbFile implements Stored, QueuedFile {
  readonly id: number;
  readonly name: string;
  durableBytes = 0;
  readonly #files: IdbFiles;
  readonly #bytes: GrowingBytes;
  readonly #pieces: Pieces;

  constructor({ id, name, bytes }: Loaded, files: IdbFiles) {
    this.#files = files;
    this.id = id;
    this.name = name;
    this.#bytes = bytes;
    this.#pieces = new Pieces(bytes.size);
  }

  get size(): number {
    return this.#bytes.size;
  }

  get unwrittenBytes(): number {
    return this.size - this.#pieces.end;
  }

  append(bytes: Uint8Array): void {
    this.#files.refuseAfterLoss();
    this.#bytes.append(bytes);
    this.#files.queue.append(this);
  }

  read(offset: number, into: Uint8Array): number {
    return this.#bytes.read(offset, into);
  }

  sync(): void {
    this.#files.refuseAfterLoss();
    if (this.durableBytes < this.size) this.#files.queue.sync(this);
  }

  plan(): PiecePlan {
    return this.#pieces.extend(this.size);
  }

  copy(from: number, to: number): Uint8Array {
    return this.#bytes.view(from, to).slice();
  }
}

/** What the browser threw, as a FerrisError that says what was tried. */
function idbError(what: string, error: unknown): FerrisError {
  if (isFerrisError(error)) return error;
  const { name, message } = error as Error;
  if (name === 'QuotaExceededError') {
    const full = `could not ${what}: the site's storage quota is full, and deleting needs room, too. Reading goes on: copy what you need with scan(), then destroy() the files, open the database again and put that back`;
    return new FerrisError('FERRIS_NO_SPACE', full, {}, error);
  }
  return new FerrisError('FERRIS_IO', `could not ${what}: ${message}`, {}, error);
}
