// The block cache: decoded data blocks of all tables of a store, within a bound in bytes.
//
// A cache of the usual kind (LRU) is emptied by one scan: every block that goes by is the
// most recently used. This one is S3-FIFO (Yang, Zhang, Qiu, Yue and Rashmi, "FIFO queues
// are all you need for cache eviction", SOSP 2023): three queues, and no reordering on a hit.
//
//                      asked for twice more
//    new block -> [ small, 1/10 ] ------------> [ main, 9/10 ] --> dropped, unless asked for
//                       | otherwise                   ^            since it came or went round
//                       v                             |
//                 [ ghost: names only ] --------------+
//                                        is read again
//
// 1. small, main and the outlines together never take more than the bound.
// 2. What leaves small unasked for leaves its name in ghost. Who is read again from there
//    goes to main: it left too early. ghost remembers as many bytes' worth as main holds.
// 3. A scan goes through small; main doesn't notice.
// 4. A hit writes one number into the block, at most 3. That number is how often the block may
//    go round in main before it is dropped.
// 5. The next block is read into the memory of the last one that left, unless somebody may hold a
//    view of that (`Block.isLent`). To make a typed array of 4 KiB, and to have it collected, takes
//    longer than to read a block that the system has in memory.
// 6. Once it is full, up to a quarter of the bound goes to outlines (sub-block-index.ts), which make a miss
//    cheaper. A table keeps its own until it is forgotten.
//
// Each table keeps its blocks, and their slots, in arrays of its own, so a hit is an index and
// not a hash, and forgetting a table is a walk over its slots.

import { assert } from '../../base/assert.ts';
import { Pieces } from '../../base/pieces.ts';
import type { Trace } from '../../trace/events.ts';
import type { Block } from './block.ts';
import { Fifo, Queued } from './fifo.ts';
import { OUTLINE_BYTES, Outlines, type Section } from './sub-block-index.ts';
import type { TableIndex } from './table-index.ts';

/** Share of the bound that newcomers may take, as the paper has it: one in ten. */
const SMALL_SHARE = 10;
/** More hits than this aren't remembered. */
const HITS_MAX = 3;
/** About what a block takes beside its bytes: slot, block, typed array, buffer. */
const OVERHEAD_BYTES = 256;

/** Share of the bound that outlines may take: one in four is enough for data of nine times the bound. */
const OUTLINES_SHARE = 4;
/** A smaller cache lies in the processor's own, where taking a block in costs little. */
const OUTLINES_FROM_BYTES = 1 << 20;

/** Memory of blocks from this size on is rounded up, so that the next one fits in it, too. */
const ROUNDED_FROM_BYTES = 2048;
const ROUNDED_TO_BYTES = 128;

/** Values up to a quarter of this may be copied out of their block. */
const VALUES_PIECE_BYTES = 4096;

/** What a cache has done so far, and what it holds now. */
export interface BlockCacheStats {
  readonly capacityBytes: number;
  readonly bytes: number;
  readonly blocks: number;
  readonly hits: number;
  readonly misses: number;
  readonly evictions: number;
}

/** A block's place in the cache; without a block it is a ghost. */
class Slot extends Queued {
  readonly owner: CachedBlocks;
  readonly index: number;
  block: Block | undefined;

  constructor(owner: CachedBlocks, index: number) {
    super();
    this.owner = owner;
    this.index = index;
  }
}

export class BlockCache {
  readonly capacityBytes: number;
  readonly trace: Trace | undefined;
  readonly #small = new Fifo<Slot>();
  readonly #main = new Fifo<Slot>();
  readonly #ghost = new Fifo<Slot>();
  /** Counted by the parts of the tables. */
  hits = 0;
  misses = 0;
  outlinesBytes = 0;
  #evictions = 0;
  /** Memory of a block that left. */
  #spare: ArrayBufferLike | undefined;
  /** Where values are copied to that can't stay where they were read. */
  readonly values = new Pieces(VALUES_PIECE_BYTES);

  /** @param capacityBytes what the blocks may take; 0 keeps none. */
  constructor(capacityBytes: number, trace?: Trace) {
    assert(capacityBytes >= 0, 'a bound is not negative');
    this.capacityBytes = capacityBytes;
    this.trace = trace;
  }

  get stats(): BlockCacheStats {
    const { capacityBytes, hits, misses } = this;
    const blocks = this.#small.count + this.#main.count;
    return { capacityBytes, bytes: this.#bytes, blocks, hits, misses, evictions: this.#evictions };
  }

  /** The part of table `table`, empty as yet. */
  part(table: number): CachedBlocks {
    return new CachedBlocks(this, table);
  }

  /** `size` bytes for a block that is to be read and put in. */
  room(size: number): Uint8Array {
    const spare = this.#spare;
    if (spare !== undefined && spare.byteLength >= size && spare.byteLength < size + size / 4) {
      this.#spare = undefined;
      return new Uint8Array(spare, 0, size);
    }
    if (size < ROUNDED_FROM_BYTES) return new Uint8Array(size);
    const rounded = Math.ceil(size / ROUNDED_TO_BYTES) * ROUNDED_TO_BYTES;
    return new Uint8Array(new ArrayBuffer(rounded), 0, size);
  }

  /**
   * `value`, a view of `block`, for somebody who may keep it. As long as there is room for all
   * blocks it stays a view; when memory is to be used again, small ones are copied.
   */
  handOut(value: Uint8Array, block: Block): Uint8Array {
    if (this.#evictions > 0 && value.length <= VALUES_PIECE_BYTES / 4)
      return this.values.copy(value);
    block.isLent = true;
    return value;
  }

  /** True when a block of about this size would drive another out. */
  isFullFor(size: number): boolean {
    return this.#bytes + 2 * (size + OVERHEAD_BYTES) > this.capacityBytes;
  }

  /** Outlines for a table of so many blocks, for which blocks leave; undefined when they may take no more. */
  newOutlines(blockCount: number): Outlines | undefined {
    const { capacityBytes } = this;
    const bytes = this.outlinesBytes + blockCount * OUTLINE_BYTES;
    if (capacityBytes < OUTLINES_FROM_BYTES || bytes * OUTLINES_SHARE > capacityBytes)
      return undefined;
    this.outlinesBytes = bytes;
    while (this.#bytes > capacityBytes) this.#evict();
    return new Outlines(blockCount);
  }

  /** Takes a slot in whose block has just been read; evicts others until it has room. */
  admit(slot: Slot, block: Block): void {
    const wasGhost = slot.queue !== undefined;
    slot.queue?.remove(slot);
    slot.bytes = block.memoryBytes + OVERHEAD_BYTES;
    if (slot.bytes > this.capacityBytes - this.outlinesBytes) {
      slot.owner.drop(slot);
      return;
    }
    while (this.#bytes + slot.bytes > this.capacityBytes) this.#evict();
    slot.block = block;
    slot.owner.show(slot);
    block.hits = 0;
    (wasGhost ? this.#main : this.#small).push(slot);
    this.trace?.({
      type: 'cache.admit',
      table: slot.owner.table,
      block: slot.index,
      queue: wasGhost ? 'main' : 'small',
      bytes: slot.bytes,
    });
  }

  get #bytes(): number {
    return this.#small.bytes + this.#main.bytes + this.outlinesBytes;
  }

  /** One step: it moves a block on, or drops one. */
  #evict(): void {
    const isSmallFull = this.#small.bytes * SMALL_SHARE >= this.capacityBytes;
    if (isSmallFull || this.#main.count === 0) this.#stepSmall(this.#small.oldest as Slot);
    else this.#stepMain(this.#main.oldest as Slot);
  }

  #stepSmall(oldest: Slot): void {
    const block = oldest.block as Block;
    this.#small.remove(oldest);
    if (block.hits > 1) {
      block.hits = 0;
      this.#toMain(oldest, 'small');
      return;
    }
    this.#evicted(oldest);
    this.#ghost.push(oldest);
    const remembered = this.capacityBytes - this.capacityBytes / SMALL_SHARE;
    while (this.#ghost.bytes > remembered) this.#forgetOldestGhost();
  }

  #stepMain(oldest: Slot): void {
    const block = oldest.block as Block;
    this.#main.remove(oldest);
    if (block.hits > 0) {
      block.hits--;
      this.#toMain(oldest, 'main');
      return;
    }
    this.#evicted(oldest);
    oldest.owner.drop(oldest);
  }

  #toMain(slot: Slot, from: 'small' | 'main'): void {
    this.#main.push(slot);
    this.trace?.({ type: 'cache.move', table: slot.owner.table, block: slot.index, from });
  }

  #forgetOldestGhost(): void {
    const oldest = this.#ghost.oldest as Slot;
    this.#ghost.remove(oldest);
    oldest.owner.drop(oldest);
  }

  #evicted(slot: Slot): void {
    const block = slot.block as Block;
    if (!block.isLent) this.#spare = block.memory;
    slot.block = undefined;
    slot.owner.show(slot);
    this.#evictions++;
    this.trace?.({ type: 'cache.evict', table: slot.owner.table, block: slot.index });
  }
}

/** The blocks of one table that are in the cache. */
export class CachedBlocks {
  readonly table: number;
  readonly #cache: BlockCache;
  readonly #slots: (Slot | undefined)[] = [];
  /** The blocks of the slots: a hit doesn't visit the slot. */
  readonly #blocks: (Block | undefined)[] = [];
  #outlines: Outlines | undefined;

  /** See `BlockCache.part`. */
  constructor(cache: BlockCache, table: number) {
    this.#cache = cache;
    this.table = table;
  }

  /** Data block `index` if it is there, which counts as a use of it. */
  get(index: number): Block | undefined {
    const block = this.#blocks[index];
    const cache = this.#cache;
    if (block === undefined) {
      cache.misses++;
      return undefined;
    }
    cache.hits++;
    if (block.hits < HITS_MAX) block.hits++;
    cache.trace?.({ type: 'cache.hit', table: this.table, block: index });
    return block;
  }

  /** The same, but nobody notices. */
  peek(index: number): Block | undefined {
    return this.#blocks[index];
  }

  /** See `BlockCache.room`. */
  room(size: number): Uint8Array {
    return this.#cache.room(size);
  }

  /** See `BlockCache.handOut`. */
  handOut(value: Uint8Array, block: Block): Uint8Array {
    return this.#cache.handOut(value, block);
  }

  /** See `BlockCache.values`. */
  copy(value: Uint8Array): Uint8Array {
    return this.#cache.values.copy(value);
  }

  /** For a lookup that has missed a block of `size` bytes: the section to read in its place, if any. */
  section(index: number, size: number, key: Uint8Array): Section | undefined {
    return this.#cache.isFullFor(size) ? this.#outlines?.take(index, key) : undefined;
  }

  /** A lookup has read a block whole, which is on the disk as it is here. */
  outline(index: number, block: Block, table: TableIndex): void {
    if (!this.#cache.isFullFor(block.bytes.length)) return;
    this.#outlines ??= this.#cache.newOutlines(table.count);
    this.#outlines?.note(index, block, table);
  }

  /** Adds a block that was missing. It must have memory of its own. */
  put(index: number, block: Block): void {
    assert(this.peek(index) === undefined, 'a block is put in once');
    this.#reach(index);
    const slot = this.#slots[index] ?? new Slot(this, index);
    this.#slots[index] = slot;
    this.#cache.admit(slot, block);
  }

  /** Leaves no holes in the arrays: one that grows by leaps becomes a hash table in V8. */
  #reach(index: number): void {
    while (this.#blocks.length <= index) {
      this.#blocks.push(undefined);
      this.#slots.push(undefined);
    }
  }

  /** The slot's block has come or gone. */
  show({ index, block }: Slot): void {
    this.#blocks[index] = block;
  }

  /** Forgets a slot that stands in no queue any more. */
  drop(slot: Slot): void {
    this.#slots[slot.index] = undefined;
    this.#blocks[slot.index] = undefined;
    this.#cache.trace?.({ type: 'cache.forget', table: this.table, block: slot.index });
  }

  /** Drops all: the table is gone. */
  clear(): void {
    for (const slot of this.#slots) {
      if (slot === undefined) continue;
      slot.queue?.remove(slot);
      this.drop(slot);
    }
    this.#slots.length = 0;
    this.#blocks.length = 0;
    this.#cache.outlinesBytes -= this.#outlines?.memoryBytes ?? 0;
    this.#outlines = undefined;
  }
}
