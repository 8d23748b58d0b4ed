// An append-only, copy-on-write B-tree, included for comparison with the LSM tree.
//
//     write(puts and deletes)
//        new leaf, new parents, new root, commit page     one append, one sync
//                                              |
//     get, scan  <-- root <--------------------+
//
// It uses the same file API and gives the same guarantees as lsm/store.ts, with different costs. A
// read follows one path of pages. Writing one entry rewrites every page on that path, and leaves
// the old pages behind as garbage. CouchDB stores its data this way. LMDB is similar, but
// overwrites old pages to reuse them.
//
// 1. A write is atomic: either its commit page and all pages that it needs are intact, or the
//    previous tree remains current (pages.ts). A crash preserves a prefix of the writes, which
//    includes every write acknowledged as durable.
// 2. There is no log to replay. Opening the tree finds the last commit, and writes nothing.
// 3. A scan reads the tree as of its start. Because pages are immutable, the only cost is the
//    garbage that an open scan retains.
// 4. `vacuum` copies the reachable pages to a new file, which takes effect once its commit is
//    complete. The old file is deleted when that commit is durable and no scan is reading it.
// 5. After a write with an unknown outcome, the tree rejects writes until it is reopened.
//
// The B-tree is due to Bayer and McCreight (1972). This one is simplified: an entry must fit in a
// quarter of a page, keys are not prefix-compressed, and there is a single writer.

import { copyOf } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import type { Files } from '../../env/files.ts';
import { Health } from '../../env/health.ts';
import { discard, syncFile, syncNames } from '../../env/sync.ts';
import type { Trace } from '../../trace/events.ts';
import { Change } from './change.ts';
import { Branch, type Child, entryBytes } from './node.ts';
import { type Commit, checksumOf, encodeCommit, PageHeader } from './page.ts';
import { type CommitAt, crcOf, headerPage, Pages, type PagesOptions, readHeader } from './pages.ts';
import { TreeScan, type TreeScanRange } from './scan.ts';
import { copyTree } from './vacuum.ts';

export interface BTreeOptions {
  readonly files: Files;
  /** The page size of a new tree, from 256 to 65536. Default 4096. */
  readonly pageBytes?: number;
  /** The number of pages to cache. Default 256. */
  readonly cachePages?: number;
  readonly trace?: Trace | undefined;
}

/** A key and its new value, or undefined to delete the key. */
export type TreeOperation = readonly [key: Uint8Array, value: Uint8Array | undefined];

export interface BTreeStats {
  readonly entries: number;
  readonly height: number;
  readonly commits: number;
  readonly pageBytes: number;
  /** The number of pages in the file. `livePages` of them are reachable from the root. */
  readonly pages: number;
  readonly livePages: number;
}

const PAGE_BYTES_MIN = 256;
const PAGE_BYTES_MAX = 65536;

const NOTHING: CommitAt = {
  page: 0,
  commit: {
    commit: 0,
    root: 0,
    height: 0,
    entries: 0,
    livePages: 0,
    firstPage: 0,
    previous: 0,
    durablePages: 0,
    pagesCrc: 0,
  },
};

/** An open B-tree. Only one instance may use a directory at a time. */
export class BTree {
  readonly #files: Files;
  readonly #health: Health;
  readonly #options: PagesOptions;
  #pages: Pages | undefined;
  #last: CommitAt;
  /** Files to delete once the current file is durable. */
  #old: string[];
  #retired: Pages[] = [];
  #highestNumber: number;
  #closed = false;

  /**
   * Opens the tree in `options.files`, or starts an empty one.
   * @throws FERRIS_CORRUPTION, FERRIS_UNSUPPORTED, FERRIS_IO, FERRIS_INVALID_ARGUMENT
   */
  static open(options: BTreeOptions): BTree {
    return new BTree(options);
  }

  private constructor({ files, pageBytes = 4096, cachePages = 256, trace }: BTreeOptions) {
    if (!(pageBytes >= PAGE_BYTES_MIN && pageBytes <= PAGE_BYTES_MAX)) {
      const message = `pageBytes must be from ${PAGE_BYTES_MIN} to ${PAGE_BYTES_MAX}, got ${pageBytes}`;
      throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
    }
    this.#files = files;
    this.#health = new Health(files);
    this.#options = { pageBytes, cachePages, trace };
    const numbers = numbersIn(files);
    this.#highestNumber = numbers[0] ?? 0;
    this.#last = NOTHING;
    this.#find(numbers);
    this.#old = numbers.filter((number) => number !== this.#pages?.number).map(treeName);
    const { commit, root, entries, height } = this.#last.commit;
    const tree = this.#pages?.number ?? 0;
    trace?.({ type: 'btree.open', tree, commit, root, entries, height });
    files.onDurable = () => this.#deleteObsolete();
  }

  get stats(): BTreeStats {
    const { entries, height, livePages, commit } = this.#last.commit;
    const pages = this.#pages?.nextPage ?? 0;
    const pageBytes = this.#pages?.pageBytes ?? this.#options.pageBytes;
    return { entries, height, commits: commit, pageBytes, pages, livePages };
  }

  /** True if every write so far would survive a power failure. */
  get isDurable(): boolean {
    return this.#pages === undefined || (this.#pages.isDurable && this.#files.directoryDurable);
  }

  /**
   * Returns the value of `key`, or undefined. The caller must not modify the value.
   * @throws FERRIS_CORRUPTION, FERRIS_IO
   */
  get(key: Uint8Array): Uint8Array | undefined {
    this.#assertOpen();
    const { root } = this.#last.commit;
    if (this.#pages === undefined || root === 0) return undefined;
    let node = this.#pages.node(root);
    while (node instanceof Branch)
      node = this.#pages.node(pageOf(node.children[node.indexOf(key)]));
    return node.get(key);
  }

  /** Scans a range in key order, as of now. The caller must finish or close the scan. */
  scan(range: TreeScanRange = {}): TreeScan {
    this.#assertOpen();
    return new TreeScan(this.#pages, this.#last.commit.root, range, () => {
      if (this.#retired.length > 0) this.#deleteObsolete();
    });
  }

  /**
   * Applies the operations atomically and in order, and returns the commit number. `isDurable`
   * reports when the write is durable. Without `sync`, that requires a later write with `sync`.
   * @throws FERRIS_TOO_LARGE, FERRIS_NO_SPACE (nothing was changed), FERRIS_IO (outcome unknown;
   *   reopen the tree), FERRIS_CORRUPTION, FERRIS_CLOSED
   */
  write(operations: readonly TreeOperation[], sync = true): number {
    this.#assertWritable();
    const pageBytes = this.#pages?.pageBytes ?? this.#options.pageBytes;
    for (const operation of operations) assertFits(operation, pageBytes);
    const source = { node: (page: number) => (this.#pages as Pages).node(page) };
    const change = new Change(source, this.#last.commit.root, pageBytes, this.#options.trace);
    for (const [key, value] of operations) {
      if (value === undefined) change.delete(key);
      else change.put(copyOf(key), copyOf(value));
    }
    if (!change.isEmpty) this.#commit(change, sync);
    return this.#last.commit.commit;
  }

  /**
   * Copies the tree to a new file, in key order and without garbage. Returns false, and does
   * nothing, if earlier writes are not durable yet.
   * @throws FERRIS_NO_SPACE (nothing was changed), FERRIS_IO, FERRIS_CORRUPTION
   */
  vacuum(): boolean {
    this.#assertWritable();
    const from = this.#pages;
    if (from === undefined) return true;
    if (!this.isDurable) return false;
    const to = this.#create(from.pageBytes);
    let copied = NOTHING;
    this.#writeTo(to, () => {
      copied = copyTree(from, to, this.#last.commit);
      syncNames(this.#files);
    });
    this.#last = copied;
    this.#retired.push(from);
    const pages = to.nextPage;
    this.#options.trace?.({ type: 'btree.vacuum', from: from.number, to: to.number, pages });
    this.#deleteObsolete();
    return true;
  }

  /** Closes all files without syncing them. */
  close(): void {
    this.#closed = true;
    this.#files.onDurable = undefined;
    this.#pages?.close();
    for (const pages of this.#retired) pages.close();
  }

  /** Opens the highest-numbered file that has a complete commit. */
  #find(numbers: readonly number[]): void {
    for (const number of numbers) {
      const file = this.#files.open(treeName(number));
      const pageBytes = readHeader(file) ?? this.#options.pageBytes;
      const pages = new Pages(file, number, pageBytes, this.#options);
      const last = pages.lastCommit();
      if (last !== undefined) {
        this.#pages = pages;
        this.#last = last;
        // The previous process may have exited between an append and its sync.
        syncFile(file);
        syncNames(this.#files);
        return;
      }
      pages.close();
    }
  }

  #commit(change: Change, sync: boolean): void {
    const pages = this.#pages ?? this.#create(this.#options.pageBytes);
    const first = Math.max(pages.nextPage, 1);
    const bytes = change.encode(pages.number, first, pages.pageBytes);
    const { written, freed } = change;
    const page = first + written.length;
    const commit = this.#next(change, pages, first, bytes);
    const at = bytes.subarray(written.length * pages.pageBytes);
    encodeCommit(at, pages.number, page, commit);
    this.#writeTo(pages, () => {
      const isFirst = pages.nextPage === 0;
      pages.append(isFirst ? withHeader(pages, bytes) : bytes, written, freed);
      if (sync) pages.sync();
      if (isFirst) syncNames(this.#files);
    });
    this.#last = { page, commit };
    for (const node of written) pages.traceWrite(node, change.replacedBy(node));
    const { root } = commit;
    const tree = pages.number;
    this.#options.trace?.({ type: 'btree.commit', tree, commit: commit.commit, page, root, freed });
    this.#deleteObsolete();
  }

  #next(change: Change, pages: Pages, firstPage: number, bytes: Uint8Array): Commit {
    const { page: previous, commit: last } = this.#last;
    const { pageBytes } = pages;
    const checksums = change.written.map((_, i) => checksumOf(bytes.subarray(i * pageBytes)));
    return {
      commit: last.commit + 1,
      root: change.rootPage,
      height: change.height,
      entries: last.entries + change.added,
      livePages: last.livePages + change.written.length - change.freed.length,
      firstPage,
      previous,
      durablePages: pages.durablePages,
      pagesCrc: crcOf(checksums),
    };
  }

  #create(pageBytes: number): Pages {
    const number = ++this.#highestNumber;
    const file = this.#files.create(treeName(number));
    return new Pages(file, number, pageBytes, this.#options);
  }

  /** Deletes obsolete files once the current file is durable. */
  #deleteObsolete(): void {
    if (this.#closed || !this.isDurable) return;
    this.#retired = this.#retired.filter((pages) => {
      if (pages.holders > 0) return true;
      pages.close();
      this.#old.push(pages.name);
      return false;
    });
    for (const name of this.#old.splice(0)) discard(this.#files, name);
  }

  /**
   * Writes to a file and makes it the current one. If the write is rejected, nothing has changed.
   * After any other error the outcome is unknown, because a discarded file could reappear after a
   * crash and be recovered.
   */
  #writeTo(pages: Pages, write: () => void): void {
    try {
      this.#health.guard(write);
      this.#pages = pages;
    } catch (error) {
      if (pages !== this.#pages) {
        pages.close();
        discard(this.#files, pages.name);
      }
      throw error;
    }
  }

  #assertOpen(): void {
    if (this.#closed) throw new FerrisError('FERRIS_CLOSED', 'the tree is closed; open it again');
  }

  #assertWritable(): void {
    this.#assertOpen();
    this.#health.assertMayWrite();
  }
}

/** Returns the file name for a number, such as `000001.btree`. */
export function treeName(number: number): string {
  return `${String(number).padStart(6, '0')}.btree`;
}

function numbersIn(files: Files): number[] {
  const numbers = files.list().flatMap((name) => {
    const digits = /^(\d{6,})\.btree$/.exec(name)?.[1];
    return digits === undefined ? [] : [Number(digits)];
  });
  return numbers.sort((a, b) => b - a);
}

function withHeader(pages: Pages, bytes: Uint8Array): Uint8Array {
  const header = headerPage(pages.number, pages.pageBytes);
  const whole = new Uint8Array(header.length + bytes.length);
  whole.set(header);
  whole.set(bytes, header.length);
  return whole;
}

function pageOf(child: Child | undefined): number {
  return child as number; // the children of a decoded node are always page numbers
}

function assertFits([key, value]: TreeOperation, pageBytes: number): void {
  const bytes = entryBytes(key, value ?? new Uint8Array(0));
  const bytesMax = (pageBytes - PageHeader.size) >>> 2;
  if (bytes <= bytesMax) return;
  const message = `entry of ${bytes} bytes exceeds the limit of ${bytesMax} for ${pageBytes}-byte pages; use larger pages`;
  throw new FerrisError('FERRIS_TOO_LARGE', message);
}
