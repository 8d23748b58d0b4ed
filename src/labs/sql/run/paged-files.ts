// Files in memory, made of pages from one pool. While a database loads, SQLite's copy gives up each
// page that it has read, and the store takes it, so that the tab holds the data only once:
//
//     SQLite's copy ──rows copied──► pool ◄──compaction── store's files
//                                     └────new tables────►

import type { ScratchFile } from '../../../../engine/sql/transfer/load/scratch.ts';
import { Directory, type StoredFile } from '../../../kit/engine.ts';

/** SQLite's default page size. */
const PAGE_BYTES = 4096;
const SLAB_BYTES = 64 * PAGE_BYTES;

export class PagePool {
  readonly #free: Uint8Array[] = [];

  /** Returns a page of zeros. */
  take(): Uint8Array {
    if (this.#free.length === 0) {
      const slab = new Uint8Array(SLAB_BYTES);
      for (let end = SLAB_BYTES; end > 0; end -= PAGE_BYTES)
        this.#free.push(slab.subarray(end - PAGE_BYTES, end));
    }
    return (this.#free.pop() as Uint8Array).fill(0);
  }

  give(page: Uint8Array | undefined): void {
    if (page) this.#free.push(page);
  }
}

/** Reads a part of a file's original contents. */
type Reload = (offset: number, length: number) => Uint8Array;

export class PagedFile implements ScratchFile {
  sizeBytes = 0;
  readonly #pool: PagePool;
  #pages: (Uint8Array | undefined)[] = [];
  #reload: Reload | undefined;
  /** The bytes that have been read from each page, while pages are being released. */
  #readBytes: Uint32Array | undefined;

  constructor(pool: PagePool) {
    this.#pool = pool;
  }

  /** Until the next write, releases each page after `from` once it has been read completely. */
  releaseAsRead(from: number, reload: Reload): void {
    this.#reload = reload;
    this.#readBytes = new Uint32Array(this.#pages.length);
    this.#readBytes.fill(PAGE_BYTES, 0, Math.ceil(from / PAGE_BYTES));
  }

  /** The bytes are valid until the next call to any file of the pool that can take a page. */
  read(offset: number, length: number): Uint8Array {
    const isInOnePage = (offset % PAGE_BYTES) + length <= PAGE_BYTES;
    let bytes: Uint8Array = new Uint8Array(isInOnePage ? 0 : length);
    this.#forEachPart(offset, length, (part, done, index) => {
      if (isInOnePage) bytes = part;
      else bytes.set(part, done);
      // A page that has been reloaded stays, because its count is past the size of a page.
      if (this.#readBytes && (this.#readBytes[index]! += part.length) === PAGE_BYTES) {
        this.#pool.give(this.#pages[index]);
        this.#pages[index] = undefined;
      }
    });
    return bytes;
  }

  /** Returns the number of bytes read, which is less than `into.length` only at the end. */
  readInto(offset: number, into: Uint8Array): number {
    const length = Math.max(Math.min(into.length, this.sizeBytes - offset), 0);
    this.#forEachPart(offset, length, (part, done) => into.set(part, done));
    return length;
  }

  write(offset: number, bytes: Uint8Array): void {
    this.#readBytes = undefined;
    this.sizeBytes = Math.max(this.sizeBytes, offset + bytes.length);
    while (this.#pages.length * PAGE_BYTES < this.sizeBytes) this.#pages.push(this.#pool.take());
    this.#forEachPart(offset, bytes.length, (part, done) =>
      part.set(bytes.subarray(done, done + part.length)),
    );
  }

  truncate(sizeBytes: number): void {
    if (sizeBytes >= this.sizeBytes) return;
    this.sizeBytes = sizeBytes;
    for (const page of this.#pages.splice(Math.ceil(sizeBytes / PAGE_BYTES))) this.#pool.give(page);
    this.#pages.at(-1)?.fill(0, sizeBytes % PAGE_BYTES || PAGE_BYTES);
  }

  /** Leaves the pages to the garbage collector, because the pool would keep them. */
  close(): void {
    this.#pages = [];
    this.sizeBytes = 0;
  }

  #page(index: number): Uint8Array {
    let page = this.#pages[index];
    if (page === undefined) {
      page = this.#pool.take();
      page.set((this.#reload as Reload)(index * PAGE_BYTES, PAGE_BYTES));
      this.#pages[index] = page;
    }
    return page;
  }

  #forEachPart(
    offset: number,
    length: number,
    visit: (part: Uint8Array, done: number, index: number) => void,
  ): void {
    for (let done = 0; done < length;) {
      const index = Math.floor((offset + done) / PAGE_BYTES);
      const start = (offset + done) % PAGE_BYTES;
      const part = this.#page(index).subarray(start, start + length - done);
      visit(part, done, index);
      done += part.length;
    }
  }
}

/** The file system of the lab's store. */
export class PagedFiles extends Directory<StoreFile> {
  readonly directoryDurable = true;
  readonly #pool: PagePool;

  constructor(pool: PagePool) {
    super();
    this.#pool = pool;
  }

  syncDirectory(): void {
    this.usable();
  }

  protected make(name: string): StoreFile {
    return new StoreFile(name, new PagedFile(this.#pool));
  }

  protected discard(file: StoreFile): void {
    file.contents.truncate(0);
  }
}

class StoreFile implements StoredFile {
  readonly name: string;
  readonly contents: PagedFile;
  durableBytes = 0;

  constructor(name: string, contents: PagedFile) {
    this.name = name;
    this.contents = contents;
  }

  get size(): number {
    return this.contents.sizeBytes;
  }

  append(bytes: Uint8Array): void {
    this.contents.write(this.size, bytes);
  }

  read(offset: number, into: Uint8Array): number {
    return this.contents.readInto(offset, into);
  }

  sync(): void {
    this.durableBytes = this.size;
  }
}
