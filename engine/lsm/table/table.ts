// The reader for a sorted table, an immutable file of sorted entries.
//
//    find k   filter  -- "not here" -->  false, nothing was read
//               | "maybe here"
//             index   --> one block
//               |
//             block   --> restart point --> entry
//
// The filter and index stay in memory while the table is open. Data blocks are read on demand, and
// a lookup reads at most one. Four optimizations can be skipped on a first reading:
//
// 1. The block cache (`#cached`) keeps blocks that were read.
// 2. A cached block that is searched often gets an in-memory index (`buildIndex`).
// 3. A cache miss may read just one section of a block (sub-block-index.ts).
// 4. A long streak of successful lookups bypasses the filter (`#hitStreak`).
//
// The design is Bigtable's SSTable (Chang et al., 2006).

import { assert } from '../../base/assert.ts';
import { copyOf } from '../../base/bytes.ts';
import type { File, Files } from '../../env/files.ts';
import type { Trace } from '../../trace/events.ts';
import type { KeyCursor } from '../cursor.ts';
import type { LookupResult } from '../entry.ts';
import type { RangeDelete } from '../range-deletes.ts';
import { Block, EntryReader } from './block.ts';
import type { CachedBlocks } from './block-cache.ts';
import type { Bloom } from './bloom.ts';
import { decodeRangeDeletes, type Properties } from './meta-blocks.ts';
import { type Blocks, type CursorOptions, TableCursor } from './table-cursor.ts';
import { BlockReader, type Metadata, readMetadata } from './table-file.ts';
import type { TableIndex } from './table-index.ts';

/**
 * After this many consecutive lookups have found their keys, the filter is assumed to report
 * "maybe" until a lookup fails. That wastes one read, like a false positive.
 */
const HIT_STREAK_MIN = 1024;

/** Below this block size, reading a section is no faster than reading the whole block. */
const SECTIONS_FROM_BYTES = 1024;

/** Shared by all lookups, which is safe because a lookup is synchronous. */
const entry = new EntryReader();

/** An open table file. Call `close` to release it. */
export class Table implements Blocks {
  readonly number: number;
  readonly properties: Properties;
  readonly index: TableIndex;
  readonly #file: File;
  readonly #blocks: BlockReader;
  readonly #cached: CachedBlocks | undefined;
  readonly #trace: Trace | undefined;
  readonly #readBloom: Metadata['readBloom'];
  #bloom: Bloom | undefined;
  readonly #rangeDeletesBlock: Metadata['rangeDeletes'];
  #rangeDeletes: readonly RangeDelete[] | undefined;
  #hitStreak = 0;

  /**
   * Opens a table. Corruption in data blocks or the filter is detected only when they are read.
   * @param cached the table's partition of the block cache
   * @throws FERRIS_NOT_FOUND, FERRIS_CORRUPTION if the metadata is corrupt or belongs to another
   *   table, FERRIS_UNSUPPORTED if a newer release wrote the file
   */
  static open(
    files: Files,
    fileName: string,
    number: number,
    trace?: Trace,
    cached?: CachedBlocks,
  ): Table {
    const file = files.open(fileName);
    try {
      return new Table(file, number, trace, cached);
    } catch (error) {
      file.close();
      throw error;
    }
  }

  private constructor(
    file: File,
    number: number,
    trace: Trace | undefined,
    cached: CachedBlocks | undefined,
  ) {
    const { readBloom, index, properties, rangeDeletes } = readMetadata(file, number);
    this.#file = file;
    this.#blocks = new BlockReader(file, number, trace);
    this.#cached = cached;
    this.#trace = trace;
    this.#rangeDeletesBlock = rangeDeletes;
    this.#readBloom = readBloom;
    this.index = index;
    this.properties = properties;
    this.number = number;
    trace?.({ type: 'table.open', table: number, entries: properties.entries });
  }

  /**
   * Fills `found` with the newest entry for `key` at or below `sequence`, ignoring range deletes.
   * Returns false if there is none. The value can be a view that keeps its whole block in memory,
   * so copy it if you keep it for long.
   * @throws FERRIS_CORRUPTION, FERRIS_UNSUPPORTED, FERRIS_IO, FERRIS_CLOSED
   */
  find(key: Uint8Array, sequence: number, found: LookupResult): boolean {
    if (!this.#mayContain(key) || this.index.count === 0) return false;
    const index = this.index.find(key, sequence);
    const block = this.#cachedBlock(index);
    const value = block
      ? this.#searchBlock(block, key, sequence)
      : this.#searchFile(index, key, sequence);
    this.#hitStreak = value === undefined ? 0 : this.#hitStreak + 1;
    if (value === undefined) return false;
    found.sequence = entry.sequence;
    found.kind = entry.kind;
    found.value = value;
    return true;
  }

  #mayContain(key: Uint8Array): boolean {
    const maybe = this.#hitStreak >= HIT_STREAK_MIN || this.bloom.mayContain(key);
    if (!maybe) this.#hitStreak = 0;
    this.#trace?.({
      type: 'table.bloom',
      table: this.number,
      key: copyOf(key),
      verdict: maybe ? 'maybe' : 'no',
    });
    return maybe;
  }

  #cachedBlock(index: number): Block | undefined {
    const block = this.#cached?.get(index);
    if (block?.isIndexDue) block.buildIndex(this.index.commonPrefixBytes(index));
    return block;
  }

  /** Moves `entry` to the wanted version of `key` and returns its value, if the block has one. */
  #searchBlock(block: Block, key: Uint8Array, sequence: number): Uint8Array | undefined {
    if (block.seek(entry, key, sequence) !== 'found') return undefined;
    const value = block.view(entry.valueAt, entry.after);
    return block.isLent || !this.#cached ? value : this.#cached.handOut(value, block);
  }

  /** Like `#searchBlock`, after a cache miss. Reads a section if it can, or else the block. */
  #searchFile(index: number, key: Uint8Array, sequence: number): Uint8Array | undefined {
    const cached = this.#cached;
    const { offset, size } = this.index.block(index);
    const section = cached?.section(index, size, key);
    const bytes = section && this.#blocks.readSection(offset, section);
    if (cached && section && bytes) {
      entry.startAt(0, section.matched);
      // The entries cannot be malformed, because they were validated when the block was divided.
      if (entry.seek(bytes, bytes.length, key, sequence) !== 'found') return undefined;
      return cached.copy(bytes.subarray(entry.valueAt, entry.after));
    }
    let block: Block;
    try {
      block = this.#read(index, 'for the cache');
    } catch (error) {
      // A hit streak skips the filter, which may still rule the key out without this block.
      if (this.bloom.mayContain(key)) throw error;
      return undefined;
    }
    if (this.#hasSections(block, size)) cached?.indexSections(index, block, this.index);
    cached?.put(index, block);
    return this.#searchBlock(block, key, sequence);
  }

  /**
   * Returns true if sections are useful: the block is uncompressed, large, and has several keys.
   */
  #hasSections(block: Block, size: number): boolean {
    const { keys, blocks } = this.properties;
    return block.bytes.length < size && size >= SECTIONS_FROM_BYTES && keys >= 2 * blocks;
  }

  /** The table's Bloom filter. @throws FERRIS_CORRUPTION */
  get bloom(): Bloom {
    this.#bloom ??= this.#readBloom();
    return this.#bloom;
  }

  /** Returns a cursor over all versions of all keys. Its values can be kept; see `find`. */
  cursor(options?: CursorOptions): KeyCursor {
    return new TableCursor(this, options);
  }

  /** The range deletes, sorted by start key and then newest first. @throws FERRIS_CORRUPTION */
  get rangeDeletes(): readonly RangeDelete[] {
    const block = this.#rangeDeletesBlock;
    this.#rangeDeletes ??=
      block === undefined ? [] : decodeRangeDeletes(block.contents, this.#file.name, block.offset);
    return this.#rangeDeletes;
  }

  /**
   * Returns data block `index`, verified and decoded. For `keep`, see `Blocks`. Throws like `find`.
   */
  block(index: number, keep: boolean): Block {
    const held = keep ? this.#cachedBlock(index) : this.#cached?.peek(index);
    const block = held ?? this.#read(index, keep ? 'for the cache' : 'sequential');
    block.isLent = true;
    if (keep && held === undefined) this.#cached?.put(index, block);
    return block;
  }

  #read(index: number, access: 'for the cache' | 'sequential'): Block {
    assert(index >= 0, 'a block must be in the table');
    const { offset, size } = this.index.block(index);
    const contents =
      access === 'for the cache'
        ? this.#blocks.read(offset, size, this.#cached?.allocate(size))
        : this.#blocks.readSequential(offset, size, this.index.dataEnd);
    return new Block(contents, this.#file.name, offset);
  }

  get fileName(): string {
    return this.#file.name;
  }

  get sizeBytes(): number {
    return this.#file.size;
  }

  /** Closes the file. Only data that is already in memory remains readable. */
  close(): void {
    this.#file.close();
  }
}
