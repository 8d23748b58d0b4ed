// An append-only file of B-tree pages, with a node cache and recovery of the last commit.
//
//     | header | leaf leaf root commit 1 | leaf root commit 2 | leaf ##### commit 3 |
//                                                  ^ complete         ^ incomplete
//
// 1. Each write is one append: the new nodes, then the commit page. A commit is valid if all pages
//    that it needs are intact. Pages below its `durablePages` were durable before it was written,
//    so recovery verifies only the later ones.
// 2. A write therefore needs only one sync. (LMDB syncs its pages, writes the root, and syncs
//    again.) If a power failure keeps a commit page but loses an earlier page, recovery falls back
//    to the previous commit.
// 3. Bytes after the last complete commit stay in the file, and the next write starts at the next
//    page boundary.
// 4. Damage to a durable page is corruption, and is detected when the page is read. The exception
//    is the last commit, where corruption cannot be distinguished from a torn write and is treated
//    as one.
//    thing can't be told: whether the very last commit is torn or has rotted. It reads as torn.

import { EMPTY_BYTES } from '../../base/bytes.ts';
import { crc32 } from '../../base/crc32.ts';
import { isFerrisError } from '../../base/errors.ts';
import { viewOf } from '../../base/layout.ts';
import type { File } from '../../env/files.ts';
import { decodeHeader, encodeHeader, HEADER_BYTES } from '../../env/header.ts';
import { syncFile } from '../../env/sync.ts';
import type { Trace } from '../../trace/events.ts';
import type { NodeSource } from './change.ts';
import type { Node } from './node.ts';
import {
  BTREE_FORMAT,
  type Commit,
  checksumOf,
  damaged,
  decodeCommit,
  decodeNode,
  hasValidChecksum,
} from './page.ts';

/** A commit and its page number. */
export interface CommitAt {
  readonly page: number;
  readonly commit: Commit;
}

export interface PagesOptions {
  readonly pageBytes: number;
  /** The number of nodes to cache. */
  readonly cachePages: number;
  readonly trace: Trace | undefined;
}

export class Pages implements NodeSource {
  readonly number: number;
  readonly pageBytes: number;
  readonly #file: File;
  readonly #options: PagesOptions;
  /** Ordered from least to most recently used. */
  readonly #cache = new Map<number, Node>();
  /** The number of open scans of this file. */
  holders = 0;

  /** @param pageBytes the page size of this file, which may differ from that of new files */
  constructor(file: File, number: number, pageBytes: number, options: PagesOptions) {
    this.#file = file;
    this.number = number;
    this.pageBytes = pageBytes;
    this.#options = options;
  }

  get name(): string {
    return this.#file.name;
  }

  get sizeBytes(): number {
    return this.#file.size;
  }

  /** True if the whole file would survive a power failure. */
  get isDurable(): boolean {
    return this.#file.durableBytes >= this.#file.size;
  }

  /** The number of pages that are entirely durable. */
  get durablePages(): number {
    return Math.floor(this.#file.durableBytes / this.pageBytes);
  }

  /** The page at which the next write starts. */
  get nextPage(): number {
    return Math.ceil(this.#file.size / this.pageBytes);
  }

  /** @throws FERRIS_CORRUPTION, FERRIS_IO */
  node(page: number): Node {
    const known = this.#cache.get(page);
    if (known !== undefined) {
      this.#cache.delete(page);
      this.#cache.set(page, known);
      return known;
    }
    const bytes = this.#read(page);
    if (bytes === undefined) throw damaged(this.name, page * this.pageBytes, page);
    const node = decodeNode(bytes, this.number, page, this.name);
    const { level } = node;
    const size = this.pageBytes;
    this.#options.trace?.({ type: 'btree.page.read', tree: this.number, page, level, size });
    this.#addToCache(node);
    return node;
  }

  /** Appends pages at the next page boundary, and caches their nodes. */
  append(bytes: Uint8Array, nodes: readonly Node[], freed: readonly number[]): void {
    const gap = this.nextPage * this.pageBytes - this.#file.size;
    if (gap === 0) this.#file.append(bytes);
    else {
      const padded = new Uint8Array(gap + bytes.length);
      padded.set(bytes, gap);
      this.#file.append(padded);
    }
    for (const page of freed) this.#cache.delete(page);
    for (const node of nodes) this.#addToCache(node);
  }

  /** Traces a written node. `replaces` is the page that it was copied from, or 0. */
  traceWrite(node: Node, replaces: number): void {
    const { page, level } = node;
    this.#options.trace?.({
      type: 'btree.page.write',
      tree: this.number,
      page,
      level,
      entries: node.keys.length,
      firstKey: firstKeyOf(node),
      replaces,
    });
  }

  sync(): void {
    syncFile(this.#file);
  }

  close(): void {
    this.#file.close();
    this.#cache.clear();
  }

  /** Returns the last complete commit, if any. @throws FERRIS_CORRUPTION, FERRIS_IO */
  lastCommit(): CommitAt | undefined {
    for (let page = this.nextPage - 1; page > 0; page--) {
      const commit = this.#commitAt(page);
      if (commit === undefined || !this.#isComplete({ page, commit })) continue;
      if (!this.#hasHeader()) throw damaged(this.name, 0, 0);
      return { page, commit };
    }
    return undefined;
  }

  #addToCache(node: Node): void {
    this.#cache.delete(node.page);
    this.#cache.set(node.page, node);
    for (const [page] of this.#cache) {
      if (this.#cache.size <= this.#options.cachePages) break;
      this.#cache.delete(page);
    }
  }

  /** Verifies a commit and its predecessors, back to the pages that it records as durable. */
  #isComplete(last: CommitAt): boolean {
    const { durablePages } = last.commit;
    let at: CommitAt = last;
    while (at.page >= durablePages) {
      if (!this.#hasPagesOf(at)) return false;
      const { previous } = at.commit;
      if (previous === 0) break;
      const commit = previous < durablePages ? undefined : this.#commitAt(previous);
      if (commit === undefined) return previous < durablePages;
      at = { page: previous, commit };
    }
    return durablePages > 0 || this.#hasHeader();
  }

  #hasPagesOf({ page: end, commit }: CommitAt): boolean {
    const checksums: number[] = [];
    for (let page = commit.firstPage; page < end; page++) {
      const bytes = this.#read(page);
      if (bytes === undefined || !hasValidChecksum(bytes, this.number, page)) return false;
      checksums.push(checksumOf(bytes));
    }
    return crcOf(checksums) === commit.pagesCrc;
  }

  #commitAt(page: number): Commit | undefined {
    const bytes = this.#read(page);
    return bytes && hasValidChecksum(bytes, this.number, page) ? decodeCommit(bytes) : undefined;
  }

  #hasHeader(): boolean {
    return readHeader(this.#file) === this.pageBytes;
  }

  /** Reads a page. Returns undefined if it extends past the end of the file. */
  #read(page: number): Uint8Array | undefined {
    const bytes = new Uint8Array(this.pageBytes);
    const read = this.#file.read(page * this.pageBytes, bytes);
    return read === bytes.length ? bytes : undefined;
  }
}

/** Skips the first key of a branch, which is empty because the parent holds the lower bound. */
function firstKeyOf(node: Node): Uint8Array {
  return (node.keys[node.level === 0 ? 0 : 1] ?? EMPTY_BYTES).slice();
}

/** Returns the page size, or undefined if the header is damaged. @throws FERRIS_UNSUPPORTED */
export function readHeader(file: File): number | undefined {
  const bytes = new Uint8Array(HEADER_BYTES);
  const read = file.read(0, bytes);
  try {
    return decodeHeader(BTREE_FORMAT, bytes.subarray(0, read), file.name).linkA;
  } catch (error) {
    if (isFerrisError(error, 'FERRIS_CORRUPTION')) return undefined;
    throw error;
  }
}

/** Returns page 0 of a new file. */
export function headerPage(number: number, pageBytes: number): Uint8Array<ArrayBuffer> {
  const page = new Uint8Array(pageBytes);
  const links = { linkA: pageBytes, linkB: 0 };
  page.set(encodeHeader(BTREE_FORMAT, { fileNumber: number, createdMs: 0, ...links }));
  return page;
}

/** Returns a checksum of page checksums, which ties the pages to their commit. */
export function crcOf(checksums: readonly number[]): number {
  const bytes = new Uint8Array(4 * checksums.length);
  const view = viewOf(bytes);
  for (const [i, checksum] of checksums.entries()) view.setUint32(4 * i, checksum, true);
  return crc32(bytes);
}
