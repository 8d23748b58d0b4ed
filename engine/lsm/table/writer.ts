// Writes sorted entries to a new table file.
//
//    add ... add      ->  data block   ->  buffer    ->  file
//                         separator    ->  index        \
//                         key hashes   ->  filter        >  written by finish
//                         counts       ->  properties   /
//    addRangeDelete   ->  sorted       ->  range deletes
//
// The caller can yield to other work between entries. Nothing refers to the file until `finish` has
// returned and the caller has added the table to the manifest, so it can be abandoned until then.

import { assert } from '../../base/assert.ts';
import { compareBytes, copyOf, sharedPrefixBytes } from '../../base/bytes.ts';
import { putU32 } from '../../base/little-endian.ts';
import type { File, Files } from '../../env/files.ts';
import { encodeHeader } from '../../env/header.ts';
import type { Trace } from '../../trace/events.ts';
import { KeyBuffer } from '../cursor.ts';
import type { PointKind } from '../entry.ts';
import type { RangeDelete } from '../range-deletes.ts';
import { BlockBuilder } from './block-builder.ts';
import { BloomBuilder } from './bloom.ts';
import { CODEC_NONE, type Codec, encodeContents } from './codec.ts';
import {
  BLOCK_BYTES,
  BlockTrailer,
  blockCrc,
  encodeFooter,
  FILTER_BITS_PER_KEY,
  RESTART_INTERVAL,
  TABLE_FORMAT,
  type TableInfo,
} from './format.ts';
import {
  compareRangeDeletes,
  encodeProperties,
  encodeRangeDeletes,
  keyRange,
  type Properties,
  Tally,
} from './meta-blocks.ts';
import { BEFORE_ALL_VERSIONS, IndexBuilder, separatorBytes } from './table-index.ts';

export type { TableInfo } from './format.ts';

export interface TableWriterOptions {
  /** Creation time for the file header. */
  readonly createdMs?: number | undefined;
  /** Size limit of an uncompressed data block and its trailer. Only a lone entry can exceed it. */
  readonly blockBytes?: number | undefined;
  /** Entries from one restart point to the next. */
  readonly restartInterval?: number | undefined;
  readonly bloomBitsPerKey?: number | undefined;
  /** Compression for data blocks, used where it saves enough space. Default 'none'. */
  readonly codec?: Codec | undefined;
  readonly trace?: Trace | undefined;
}

/** A table being written. */
export class TableWriter {
  readonly number: number;
  readonly #file: File;
  readonly #output: Output;
  readonly #trace: Trace | undefined;
  readonly #bloomBitsPerKey: number;
  readonly #codec: Codec;
  readonly #block: BlockBuilder;
  readonly #index = new IndexBuilder();
  readonly #bloom = new BloomBuilder();
  readonly #firstKeyOfBlock = new KeyBuffer();
  readonly #lastKey = new KeyBuffer();
  #lastSequence = 0;
  #firstKey: Uint8Array | undefined;
  readonly #tally = new Tally();
  readonly #rangeDeletes: RangeDelete[] = [];
  /** Scratch space for block trailers. */
  readonly #trailer = new Uint8Array(BlockTrailer.size);

  /** Creates the file. @throws FERRIS_EXISTS, FERRIS_NO_SPACE */
  constructor(files: Files, fileName: string, number: number, options: TableWriterOptions = {}) {
    const { blockBytes = BLOCK_BYTES, restartInterval = RESTART_INTERVAL } = options;
    const { createdMs = 0, bloomBitsPerKey = FILTER_BITS_PER_KEY, trace } = options;
    this.#codec = options.codec ?? 'none';
    this.number = number;
    this.#trace = trace;
    this.#bloomBitsPerKey = bloomBitsPerKey;
    this.#block = new BlockBuilder(blockBytes, restartInterval);
    this.#file = files.create(fileName);
    this.#output = new Output(this.#file);
    const header = { fileNumber: number, createdMs, linkA: 0, linkB: 0 };
    this.#output.put(encodeHeader(TABLE_FORMAT, header));
    trace?.({ type: 'table.create', table: number });
  }

  /** Number of entries and range deletes so far. `finish` requires at least one. */
  get count(): number {
    return this.#tally.entries + this.#rangeDeletes.length;
  }

  /** The approximate size of the file so far. */
  get sizeBytes(): number {
    return this.#output.size + this.#block.sizeBytes;
  }

  /**
   * Adds an entry, which must sort after the previous one. The key and value are copied.
   * @throws FERRIS_NO_SPACE, FERRIS_IO; then call `abandon`
   */
  add(key: Uint8Array, sequence: number, kind: PointKind, value: Uint8Array): void {
    const shared = sharedPrefixBytes(this.#lastKey.bytes, key);
    const sameKey = this.#checkOrder(key, shared, sequence);
    if (!this.#block.fits(key.length, shared, sequence, value.length)) this.#finishBlock();
    if (this.#block.count === 0) this.#startBlock(key, shared, sameKey);
    this.#block.add(key, shared, sequence, kind, value);
    if (!sameKey) {
      this.#bloom.add(key);
      this.#lastKey.extend(shared, key, shared, key.length - shared);
    }
    this.#lastSequence = sequence;
    this.#tally.count(key, sequence, kind, value, sameKey);
  }

  /** Adds a range delete from `start` to `end` (exclusive), in any order. The keys are copied. */
  addRangeDelete(start: Uint8Array, end: Uint8Array, sequence: number): void {
    assert(compareBytes(start, end) < 0, 'a range delete must not be empty');
    this.#rangeDeletes.push({ start: copyOf(start), end: copyOf(end), sequence });
    this.#tally.countSequence(sequence);
  }

  /**
   * Writes the remaining blocks, then syncs and closes the file. The caller syncs the directory.
   * @throws FERRIS_NO_SPACE, FERRIS_IO; then call `abandon`
   */
  finish(): TableInfo {
    assert(this.count > 0, 'a table must have an entry, or a range delete');
    if (this.#block.count > 0) this.#finishBlock();
    this.#rangeDeletes.sort(compareRangeDeletes);
    const properties = this.#properties();
    const filterOffset = this.#output.size;
    const filterBytes = this.#putBlock(this.#bloom.finish(this.#bloomBitsPerKey));
    const indexOffset = this.#output.size;
    const indexBytes = this.#putBlock(this.#index.finish());
    const propertiesOffset = this.#output.size;
    const propertiesBytes = this.#putBlock(encodeProperties(properties));
    const rangeDeletesBytes = this.#putRangeDeletes();
    const offsets = { filterOffset, indexOffset, propertiesOffset };
    const sizes = { filterBytes, indexBytes, propertiesBytes, rangeDeletesBytes };
    this.#output.put(encodeFooter({ ...offsets, ...sizes, fileNumber: this.number }));
    this.#output.flush();
    this.#file.sync();
    this.#file.close();
    return this.#finished(properties);
  }

  /** Closes the unfinished file. The caller must delete it. */
  abandon(): void {
    this.#file.close();
  }

  /** Asserts that the entry sorts after the previous one. Returns true if it has the same key. */
  #checkOrder(key: Uint8Array, shared: number, sequence: number): boolean {
    if (this.#tally.entries === 0) return false;
    const last = this.#lastKey.bytes;
    if (shared === last.length && shared === key.length) {
      assert(sequence < this.#lastSequence, 'versions of a key must be added newest first');
      return true;
    }
    const after =
      shared === last.length ||
      (shared < key.length && (last[shared] as number) < (key[shared] as number));
    assert(after, 'keys must be added in order');
    return false;
  }

  #startBlock(key: Uint8Array, shared: number, sameKey: boolean): void {
    const offset = this.#output.size;
    this.#firstKeyOfBlock.take(key);
    if (this.#tally.entries === 0) {
      this.#firstKey = copyOf(key);
      this.#index.add(key, 0, BEFORE_ALL_VERSIONS, offset);
    } else if (sameKey) {
      this.#index.add(key, key.length, this.#lastSequence - 1, offset);
    } else {
      this.#index.add(key, separatorBytes(shared), BEFORE_ALL_VERSIONS, offset);
    }
  }

  #finishBlock(): void {
    const offset = this.#output.size;
    const entries = this.#block.count;
    const { stored, codec } = encodeContents(this.#block.finish(), this.#codec);
    const size = this.#putBlock(stored, codec);
    this.#block.clear();
    this.#trace?.({
      type: 'table.block.write',
      table: this.number,
      offset,
      size,
      entries,
      firstKey: this.#firstKeyOfBlock.bytes.slice(),
      lastKey: this.#lastKey.bytes.slice(),
    });
  }

  #putRangeDeletes(): number {
    const sorted = this.#rangeDeletes;
    return sorted.length === 0 ? 0 : this.#putBlock(encodeRangeDeletes(sorted));
  }

  /** Writes a block's encoded contents and its trailer, and returns their combined size. */
  #putBlock(contents: Uint8Array, codec: number = CODEC_NONE): number {
    const trailer = this.#trailer;
    trailer[BlockTrailer.at.codec] = codec;
    const crc = blockCrc(contents, codec, this.number, this.#output.size);
    putU32(trailer, BlockTrailer.at.crc, crc);
    this.#output.put(contents);
    this.#output.put(trailer);
    return contents.length + trailer.length;
  }

  #properties(): Properties {
    const last = this.#firstKey === undefined ? undefined : this.#lastKey.bytes.slice();
    return {
      ...this.#tally,
      blocks: this.#index.count,
      ...keyRange(this.#firstKey, last, this.#rangeDeletes),
    };
  }

  #finished(properties: Properties): TableInfo {
    const { entries, tombstones, smallestKey, largestKey, blocks } = properties;
    const { smallestSequence, largestSequence } = properties;
    const sizeBytes = this.#output.size;
    this.#trace?.({
      type: 'table.finish',
      table: this.number,
      size: sizeBytes,
      entries,
      blocks,
      smallestKey,
      largestKey,
    });
    const { number } = this;
    const keys = { smallestKey, largestKey, smallestSequence, largestSequence };
    const rangeDeletes = this.#rangeDeletes.length;
    return { number, sizeBytes, entries, tombstones, rangeDeletes, ...keys };
  }
}

const CHUNK_BYTES = 128 << 10;

/**
 * Buffers small writes into large appends, because one OPFS call costs as much as copying tens of
 * kilobytes.
 */
class Output {
  readonly #file: File;
  readonly #chunk = new Uint8Array(CHUNK_BYTES);
  #used = 0;
  #size = 0;

  constructor(file: File) {
    this.#file = file;
  }

  /** Number of bytes written so far, which is also the offset of the next write. */
  get size(): number {
    return this.#size;
  }

  /** Writes bytes. The caller can reuse the array as soon as this returns. */
  put(bytes: Uint8Array): void {
    if (this.#used + bytes.length > CHUNK_BYTES) this.flush();
    if (bytes.length > CHUNK_BYTES) this.#file.append(bytes);
    else {
      this.#chunk.set(bytes, this.#used);
      this.#used += bytes.length;
    }
    this.#size += bytes.length;
  }

  /** Appends the buffered bytes to the file. */
  flush(): void {
    if (this.#used > 0) this.#file.append(this.#chunk.subarray(0, this.#used));
    this.#used = 0;
  }
}
