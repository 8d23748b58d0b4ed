// The LSM store and the B-tree behind one interface, each on its own byte-counting storage.
//
//     write, get, scan ──> Store ──> counted files      bytes written, bytes read and
//     write, get, scan ──> BTree ──> counted files      space are measured at the files
//
// 1. Both sync every batch and have the same memory budget. The store spends it on its memtable and
//    block cache, and the B-tree on cached pages.
// 2. Background work runs as soon as it is due, so the counts include it. For the store that is
//    compaction; for the B-tree, a vacuum when the file exceeds `VACUUM_AT` pages per live page.

import { BTree, type EngineEvent, Store, utf8 } from '../../../kit/engine.ts';
import { type Counted, CountedFiles } from '../../../systems/store/counted-files.ts';
import { type ClientOperation, toBatch } from '../../../systems/store/world.ts';

export type SideName = 'lsm' | 'btree';
export const SIDE_TITLES: Readonly<Record<SideName, string>> = { lsm: 'LSM tree', btree: 'B-tree' };

export interface Sizes {
  /** The size at which the store flushes its memtable. */
  readonly memtableBytes: number;
  /** The B-tree's page size. */
  readonly pageBytes: number;
  /** The memory budget of each structure. */
  readonly memoryBytes: number;
}

export interface Side {
  write(operations: readonly ClientOperation[]): void;
  get(key: string): boolean;
  /** Reads up to `limit` keys starting at `from`, and returns the number read. */
  scan(from: string, limit: number): number;
  readonly counted: Counted;
}

/** A vacuum runs when the file has more than this many pages per live page. */
export const VACUUM_AT = 4;
const VACUUM_PAGES_MIN = 64;
const BLOCK_BYTES = 512;

export function vacuumIfDue(tree: BTree): void {
  const { pages, livePages } = tree.stats;
  if (pages > VACUUM_PAGES_MIN && pages > VACUUM_AT * livePages) tree.vacuum();
}

export class LsmSide implements Side {
  readonly #files = new CountedFiles();
  readonly #store: Store;

  constructor({ memtableBytes, memoryBytes }: Sizes, trace: (event: EngineEvent) => void) {
    this.#store = Store.open({
      files: this.#files,
      trace,
      memtableBytes,
      logBytes: memtableBytes,
      blockCacheBytes: Math.max(memoryBytes - memtableBytes, 0),
      blockBytes: BLOCK_BYTES,
      level0Tables: 4,
      levelBytes: 4 * memtableBytes,
      tableBytes: 2 * memtableBytes,
      levelFanout: 8,
    });
  }

  write(operations: readonly ClientOperation[]): void {
    this.#store.write(toBatch(operations), 'full');
    while (this.#store.work());
  }

  get(key: string): boolean {
    return this.#store.get(utf8(key)) !== undefined;
  }

  scan(from: string, limit: number): number {
    const scan = this.#store.scan({ gte: utf8(from), limit });
    let keys = 0;
    while (scan.next()) keys++;
    scan.close();
    return keys;
  }

  get counted(): Counted {
    return this.#files.counted;
  }
}

export class BTreeSide implements Side {
  readonly #files = new CountedFiles();
  readonly #tree: BTree;

  constructor({ pageBytes, memoryBytes }: Sizes, trace: (event: EngineEvent) => void) {
    const cachePages = Math.max(Math.floor(memoryBytes / pageBytes), 1);
    this.#tree = BTree.open({ files: this.#files, pageBytes, cachePages, trace });
  }

  write(operations: readonly ClientOperation[]): void {
    const all = operations.map(([key, value]) => {
      return [utf8(key), value === null ? undefined : utf8(value)] as const;
    });
    this.#tree.write(all);
    vacuumIfDue(this.#tree);
  }

  get(key: string): boolean {
    return this.#tree.get(utf8(key)) !== undefined;
  }

  scan(from: string, limit: number): number {
    const scan = this.#tree.scan({ start: utf8(from) });
    let keys = 0;
    for (; scan.valid && keys < limit; scan.next()) keys++;
    scan.close();
    return keys;
  }

  get counted(): Counted {
    return this.#files.counted;
  }
}
