// The reader for a sorted table, an immutable file of sorted entries.
//
//    find k   filter  -- "not here" -->  false, nothing was read
//               | "maybe here"
//             index   --> one block
//               |
//             block   --> restart point --> entry
//
// The filter and index stay in memory while the table is open. Data blocks are read on demand, and
// kept in the block cache if there is one. A lookup reads at most one block, or one section of a
// block (sub-block-index.ts).
//
// The filter only exists to avoid reads, so it is skipped when it is unlikely to pay off:
//
// - when the previous lookup found its key and the block is already cached;
// - after a long streak of lookups that all found their keys;
// - for the first few lookups, because verifying the filter takes as long as reading ten blocks.
//
// With tracing enabled, the filter is always consulted.
//
// The design is Bigtable's SSTable (Chang et al., 2006).

import { assert } from '../../base/assert.ts';
import { copyOf } from '../../base/bytes.ts';
import type { File, Files } from '../../env/files.ts';
import type { Trace } from '../../trace/events.ts';
import type { KeyCursor } from '../cursor.ts';
import type { LookupResult } from '../entry.ts';
import type { RangeDelete } from '../range-deletes.ts';
import { Block, findInBlock, walk } from './block.ts';
import type { CachedBlocks } from './block-cache.ts';
import type { Bloom } from './bloom.ts';
import { decodeRangeDeletes, type Properties } from './meta-blocks.ts';
import { type Blocks, type CursorOptions, TableCursor } from './table-cursor.ts';
import { type BlockSource, type Directory, FileBlocks, readDirectory } from './table-file.ts';
import type { TableIndex } from './table-index.ts';

/** After this many consecutive hits, one wasted read costs less than the filter checks did. */
const HIT_STREAK_MAX = 128;

/** Below this block size, reading a section is no faster than reading the whole block. */
const SECTIONS_FROM_BYTES = 1024;

/** Number of lookups that skip the filter after a table is opened. */
const FREE_LOOKUPS = 8;

/** An open table file. Call `close` to release it. */
export class Table implements Blocks {
  readonly number: number;
  readonly properties: Properties;
  readonly index: TableIndex;
  readonly #file: File;
  readonly #blocks: BlockSource;
  readonly #cached: CachedBlocks | undefined;
  readonly #trace: Trace | undefined;
  readonly #readBloom: Directory['readBloom'];
  #bloom: Bloom | undefined;
  #freeLookups: number;
  readonly #rangeDeletesBlock: Directory['rangeDeletes'];
  #rangeDeletes: readonly RangeDelete[] | undefined;
  /** Number of consecutive lookups that found their key. Always 0 when tracing. */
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
    const { readBloom, index, properties, rangeDeletes } = readDirectory(file, number);
    this.#file = file;
    this.#blocks = new FileBlocks(file, number, trace);
    this.#cached = cached;
    this.#trace = trace;
    this.#rangeDeletesBlock = rangeDeletes;
    this.#readBloom = readBloom;
    this.#freeLookups = trace === undefined ? FREE_LOOKUPS : 0;
    this.index = index;
    this.properties = properties;
    this.number = number;
    trace?.({ type: 'table.open', table: number, entries: properties.entries });
  }

  /**
   * Fills `found` with the newest entry for `key` at or below `sequence`, ignoring range deletes.
   * Returns false if there is none. The value can be a view that keeps its whole block in memory,
   * so copy it if you keep it for long.
   * @param sharedBytes the number of leading bytes that `key` is known to share with all keys in
   *   the table
   * @throws FERRIS_CORRUPTION, FERRIS_UNSUPPORTED, FERRIS_IO, FERRIS_CLOSED
   */
  find(key: Uint8Array, sequence: number, found: LookupResult, sharedBytes = 0): boolean {
    const streak = this.#hitStreak;
    if (streak === 0 && (!this.#mayContain(key) || this.index.count === 0)) return false;
    const at = this.index.find(key, sequence, sharedBytes);
    const isInDoubt = streak > 0 && streak < HIT_STREAK_MAX;
    if (isInDoubt && this.#cached?.peek(at) === undefined && !this.#mayContain(key)) {
      this.#hitStreak = 1; // ends the streak, but cached blocks still skip the filter
      return false;
    }
    const block = this.#cached?.get(at);
    const isFound =
      block === undefined
        ? this.#findInFile(at, key, sequence, found)
        : findInBlock(block, key, sequence, found, sharedBytes) && this.#handOut(found, block);
    const counts = isFound && this.#trace === undefined;
    this.#hitStreak = counts ? Math.min(streak + 1, HIT_STREAK_MAX) : 0;
    return isFound;
  }

  #findInFile(index: number, key: Uint8Array, sequence: number, found: LookupResult): boolean {
    const cached = this.#cached;
    const { offset, size } = this.index.block(index);
    const section = cached?.section(index, size, key);
    const entries = section && this.#blocks.readSection(offset, section);
    if (cached && section && entries) {
      if (!walk(entries, 0, section.matched, key, sequence, found)) return false;
      found.value = cached.copy(found.value);
      return true;
    }
    const block = this.#read(index, true);
    if (this.#hasSections(block, size)) cached?.indexSections(index, block, this.index);
    cached?.put(index, block);
    return findInBlock(block, key, sequence, found) && this.#handOut(found, block);
  }

  #handOut(found: LookupResult, block: Block): true {
    if (!block.isLent && this.#cached) found.value = this.#cached.handOut(found.value, block);
    return true;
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

  #mayContain(key: Uint8Array): boolean {
    if (this.#bloom === undefined && this.#freeLookups > 0) {
      this.#freeLookups--;
      return true;
    }
    const maybe = this.bloom.mayContain(key);
    this.#trace?.({
      type: 'table.bloom',
      table: this.number,
      key: copyOf(key),
      verdict: maybe ? 'maybe' : 'no',
    });
    return maybe;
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
    const held = keep ? this.#cached?.get(index) : this.#cached?.peek(index);
    const block = held ?? this.#read(index, keep);
    block.isLent = true;
    if (keep && held === undefined) this.#cached?.put(index, block);
    return block;
  }

  #read(index: number, keep: boolean): Block {
    assert(index >= 0, 'a block is in the table');
    const { offset, size } = this.index.block(index);
    const contents = keep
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
