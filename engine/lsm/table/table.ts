// A sorted table, open for reading: an immutable file of entries in order.
//
//    find k   filter  -- "not here" -->  false, nothing was read
//               | "maybe here"
//             index   --> one block
//               |
//             block   --> restart point --> entry
//
// Filter and index stay in memory while the table is open; blocks are read as they are
// needed, and kept by the block cache if there is one. A lookup reads one block at most, or a
// section of one (sub-block-index.ts).
//
// The filter is there to spare a read. Where the block is in memory there is none to spare, and a
// key that was found makes it likely that the next one is here, too: then the filter is not asked.
// Nor is it after a long row of keys that were all found, or for the first look-ups in a table: to
// check it takes as long as reading ten blocks.
// (Who traces sees it asked every time.)
//
// The design is Bigtable's SSTable (Chang et al., 2006).

import { assert } from '../../base/assert.ts';
import { copyOf } from '../../base/bytes.ts';
import type { File, Files } from '../../env/files.ts';
import type { Trace } from '../../trace/events.ts';
import type { KeyCursor } from '../cursor.ts';
import type { Found } from '../entry.ts';
import type { RangeDelete } from '../range-deletes.ts';
import { Block } from './block.ts';
import type { CachedBlocks } from './block-cache.ts';
import { findInBlock, walk } from './block-find.ts';
import { type BlockSource, FileBlocks } from './block-source.ts';
import type { Bloom } from './bloom.ts';
import { type Directory, readDirectory } from './directory.ts';
import type { Properties } from './properties.ts';
import { decodeRangeDeletes } from './range-delete-block.ts';
import { type Blocks, type CursorOptions, TableCursor } from './table-cursor.ts';
import type { TableIndex } from './table-index.ts';

/** After so many keys in a row were found, one read in vain costs less than asking the filter did. */
const FOUND_IN_A_ROW_MAX = 128;

/** A part of a smaller block is read no faster than all of it. */
const SECTIONS_FROM_BYTES = 1024;

/** So many look-ups do without the filter of a table that was just opened. */
const FREE_LOOKUPS = 8;

/** A table in a file, open until `close`. */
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
  /** How many of the last keys that were looked for were all found; 0 for who traces. */
  #foundInARow = 0;

  /**
   * Opens the table in file `fileName`; `cached` is its part of a block cache.
   * @throws FERRIS_NOT_FOUND, FERRIS_CORRUPTION when its ends are damaged or it is another table,
   *   FERRIS_UNSUPPORTED when a later version wrote it. Damaged data blocks and a damaged filter
   *   are met when read.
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
   * Fills `found` with the newest entry of `key` at or below `sequence`; false when there is
   * none. The value is a view of a block that nobody writes to, and keeps that block in
   * memory: copy what you keep for long. Range deletes don't count here.
   * @param alikeBytes so many leading bytes `key` is known to share with all keys of the table
   * @throws FERRIS_CORRUPTION, FERRIS_UNSUPPORTED, FERRIS_IO, FERRIS_CLOSED
   */
  find(key: Uint8Array, sequence: number, found: Found, alikeBytes = 0): boolean {
    const inARow = this.#foundInARow;
    if (inARow === 0 && (!this.#mayContain(key) || this.index.count === 0)) return false;
    const at = this.index.find(key, sequence, alikeBytes);
    const isInDoubt = inARow > 0 && inARow < FOUND_IN_A_ROW_MAX;
    if (isInDoubt && this.#cached?.peek(at) === undefined && !this.#mayContain(key)) {
      this.#foundInARow = 1; // the row ends, but a block in memory is still worth a look
      return false;
    }
    const block = this.#cached?.get(at);
    const isFound =
      block === undefined
        ? this.#findInFile(at, key, sequence, found)
        : findInBlock(block, key, sequence, found, alikeBytes) && this.#handOut(found, block);
    const counts = isFound && this.#trace === undefined;
    this.#foundInARow = counts ? Math.min(inARow + 1, FOUND_IN_A_ROW_MAX) : 0;
    return isFound;
  }

  #findInFile(index: number, key: Uint8Array, sequence: number, found: Found): boolean {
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
    if (this.#hasSections(block, size)) cached?.outline(index, block, this.index);
    cached?.put(index, block);
    return findInBlock(block, key, sequence, found) && this.#handOut(found, block);
  }

  #handOut(found: Found, block: Block): true {
    if (!block.isLent && this.#cached) found.value = this.#cached.handOut(found.value, block);
    return true;
  }

  /** A block that is compressed can only be read whole, and so can one of a single entry. */
  #hasSections(block: Block, size: number): boolean {
    const { keys, blocks } = this.properties;
    return block.bytes.length < size && size >= SECTIONS_FROM_BYTES && keys >= 2 * blocks;
  }

  /** Its filter. @throws FERRIS_CORRUPTION when that is damaged */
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

  /** A cursor over all versions of all keys. Its values may be kept: see `find`. */
  cursor(options?: CursorOptions): KeyCursor {
    return new TableCursor(this, options);
  }

  /** Its range deletes, by start, and newest first where that is the same. @throws FERRIS_CORRUPTION */
  get rangeDeletes(): readonly RangeDelete[] {
    const block = this.#rangeDeletesBlock;
    this.#rangeDeletes ??=
      block === undefined ? [] : decodeRangeDeletes(block.contents, this.#file.name, block.offset);
    return this.#rangeDeletes;
  }

  /** Data block number `index`, read, checked and decoded. `keep`: see `Blocks`. @throws as `find` does */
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
      ? this.#blocks.read(offset, size, this.#cached?.room(size))
      : this.#blocks.readOn(offset, size, this.index.dataEnd);
    return new Block(contents, this.#file.name, offset);
  }

  get fileName(): string {
    return this.#file.name;
  }

  get sizeBytes(): number {
    return this.#file.size;
  }

  /** Closes its file: what is not in memory can't be read any more. */
  close(): void {
    this.#file.close();
  }
}
