// Reads, verifies and decompresses the parts of a table file. The block cache sits above this
// layer, and the codecs sit below it.
//
//    header   data blocks ...   filter | index | properties | range deletes   footer
//    1st read                   3rd read                                      2nd read
//
// Opening a table takes three reads, because its metadata blocks are contiguous. Data blocks are
// read on demand.
//
// Sequential readers, such as compactions, use read-ahead to fetch many blocks at once, because one
// read call costs as much as copying tens of kilobytes.

import { EMPTY_BYTES } from '../../base/bytes.ts';
import { crc32 } from '../../base/crc32.ts';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import { u32At } from '../../base/little-endian.ts';
import { SlabAllocator } from '../../base/slab-allocator.ts';
import type { File } from '../../env/files.ts';
import { decodeHeader, HEADER_BYTES } from '../../env/header.ts';
import type { Trace } from '../../trace/events.ts';
import { Bloom } from './bloom.ts';
import { CODEC_NONE, CODECS, inflateContents } from './codec.ts';
import {
  BlockTrailer,
  blockCrc,
  corruptTable,
  decodeFooter,
  FOOTER_BYTES,
  TABLE_FORMAT,
} from './format.ts';
import { decodeProperties, type Properties } from './meta-blocks.ts';
import type { Section } from './sub-block-index.ts';
import { TableIndex } from './table-index.ts';

/** Slab size. Blocks up to a quarter of this size share a slab. */
const SLAB_BYTES_MAX = 1 << 16;

/** The read-ahead size. */
const AHEAD_BYTES = 1 << 16;

/** Shared by all lookups, which is safe because a lookup is synchronous. */
const sectionMemory = new ArrayBuffer(1 << 14);

/** Reads the data blocks of a file. Callers must not modify the contents that it returns. */
export class BlockReader {
  readonly #file: File;
  readonly #fileNumber: number;
  readonly #trace: Trace | undefined;
  readonly #slabs = new SlabAllocator(SLAB_BYTES_MAX);
  /** The read-ahead buffer. `#aheadAt` is its offset in the file. */
  #ahead: Uint8Array = EMPTY_BYTES;
  #aheadAt = 0;

  constructor(file: File, fileNumber: number, trace: Trace | undefined) {
    this.#file = file;
    this.#fileNumber = fileNumber;
    this.#trace = trace;
  }

  /**
   * Returns the contents of the block at `offset`. `size` includes the trailer.
   * @param buffer `size` bytes to read into; without it, the block shares a slab with other blocks
   * @throws FERRIS_CORRUPTION, FERRIS_UNSUPPORTED for a codec from a newer release, FERRIS_IO
   */
  read(offset: number, size: number, buffer?: Uint8Array): Uint8Array {
    const bytes = buffer ?? this.#slabs.allocate(size);
    fillFrom(this.#file, offset, bytes);
    return this.#open(bytes, offset);
  }

  /** Like `read`, but reads ahead for a sequential reader, no further than offset `end`. */
  readSequential(offset: number, size: number, end: number): Uint8Array {
    const at = offset - this.#aheadAt;
    if (at < 0 || at + size > this.#ahead.length) {
      if (!this.#readAhead(offset, Math.min(Math.max(size, AHEAD_BYTES), end - offset)))
        return this.read(offset, size);
    }
    const ahead = this.#ahead;
    const from = offset - this.#aheadAt;
    // Drop the buffer if this block is corrupt, so that a retry rereads the file, or is the last.
    this.#ahead = EMPTY_BYTES;
    const contents = this.#open(ahead.subarray(from, from + size), offset);
    if (offset + size < end) this.#ahead = ahead;
    return contents;
  }

  /**
   * Reads a section of a block. The result is valid until the next section of any table is read.
   * Returns undefined if the section is too large or fails its checksum.
   * @throws FERRIS_CORRUPTION, FERRIS_IO
   */
  readSection(blockOffset: number, { start, end, crc }: Section): Uint8Array | undefined {
    const offset = blockOffset + start;
    const size = end - start;
    if (size > sectionMemory.byteLength) return undefined;
    const bytes = new Uint8Array(sectionMemory, 0, size);
    fillFrom(this.#file, offset, bytes);
    if (crc32(bytes) !== crc) return undefined;
    this.#traceRead(offset, size);
    return bytes;
  }

  /**
   * Fills the read-ahead buffer. Returns false on failure; the block itself may still be readable.
   */
  #readAhead(offset: number, size: number): boolean {
    this.#ahead = EMPTY_BYTES;
    const bytes = new Uint8Array(size);
    try {
      fillFrom(this.#file, offset, bytes);
    } catch (error) {
      if (isFerrisError(error)) return false;
      throw error;
    }
    this.#ahead = bytes;
    this.#aheadAt = offset;
    return true;
  }

  #open(bytes: Uint8Array, offset: number): Uint8Array {
    const contents = openBlock(bytes, this.#fileNumber, this.#file.name, offset);
    this.#traceRead(offset, bytes.length);
    return contents;
  }

  #traceRead(offset: number, size: number): void {
    this.#trace?.({ type: 'table.block.read', table: this.#fileNumber, offset, size });
  }
}

/** Reads exactly `size` bytes at `offset`. @throws FERRIS_CORRUPTION if the file is too short */
function readExactly(file: File, offset: number, size: number): Uint8Array {
  const bytes = new Uint8Array(size);
  fillFrom(file, offset, bytes);
  return bytes;
}

function fillFrom(file: File, offset: number, bytes: Uint8Array): void {
  if (file.read(offset, bytes) === bytes.length) return;
  throw corruptTable(file.name, offset, 'is truncated inside a block');
}

/**
 * Verifies and decodes a block, given with its trailer, and returns its contents.
 * @throws FERRIS_CORRUPTION on a checksum mismatch, FERRIS_UNSUPPORTED for an unknown codec
 */
export function openBlock(
  bytes: Uint8Array,
  fileNumber: number,
  file: string,
  offset: number,
): Uint8Array {
  const size = bytes.length - BlockTrailer.size;
  if (size < 0) throw corruptTable(file, offset, 'has a block shorter than its trailer');
  const stored = bytes.subarray(0, size);
  const codec = bytes[size] as number;
  const crc = u32At(bytes, size + BlockTrailer.at.crc);
  if (crc !== blockCrc(stored, codec, fileNumber, offset)) {
    throw corruptTable(file, offset, 'has a corrupt block: checksum mismatch');
  }
  if (codec === CODEC_NONE) return stored;
  if (CODECS[codec] === undefined) {
    const message = `${file} has a block with unsupported codec ${codec}; open the database with a later version of FerrisDB`;
    throw new FerrisError('FERRIS_UNSUPPORTED', message, { file, offsetBytes: offset });
  }
  const contents = inflateContents(stored);
  if (contents !== undefined) return contents;
  throw corruptTable(file, offset, 'has a block that cannot be decompressed');
}

/** The metadata that an open table keeps in memory. */
export interface Metadata {
  /** Verifies and decodes the filter, which is the largest part. @throws FERRIS_CORRUPTION */
  readonly readBloom: () => Bloom;
  readonly index: TableIndex;
  readonly properties: Properties;
  /** The contents and offset of the range delete block, if there is one. */
  readonly rangeDeletes: { readonly contents: Uint8Array; readonly offset: number } | undefined;
}

/**
 * Reads the header, footer and metadata of table `number`.
 * @throws FERRIS_CORRUPTION if they are corrupt or belong to another table, FERRIS_UNSUPPORTED if a
 *   newer release wrote the file
 */
export function readMetadata(file: File, number: number): Metadata {
  checkHeader(file, number);
  const { name, size } = file;
  const footer = decodeFooter(readExactly(file, size - FOOTER_BYTES, FOOTER_BYTES), size, name);
  const { filterOffset: start, indexOffset, propertiesOffset } = footer;
  const bytes = readExactly(file, start, size - FOOTER_BYTES - start);
  const contentsOf = (offset: number, blockBytes: number) =>
    openBlock(bytes.subarray(offset - start, offset - start + blockBytes), number, name, offset);
  const readBloom = () => {
    const filter = contentsOf(start, footer.filterBytes);
    if (filter.length < 2) throw corruptTable(name, start, 'has an empty filter');
    return new Bloom(filter);
  };
  const index = contentsOf(indexOffset, footer.indexBytes);
  const properties = contentsOf(propertiesOffset, footer.propertiesBytes);
  const offset = propertiesOffset + footer.propertiesBytes;
  const { rangeDeletesBytes } = footer;
  return {
    readBloom,
    index: new TableIndex(index, start, name, indexOffset),
    properties: decodeProperties(properties, name, propertiesOffset),
    rangeDeletes:
      rangeDeletesBytes === 0
        ? undefined
        : { contents: contentsOf(offset, rangeDeletesBytes), offset },
  };
}

function checkHeader(file: File, number: number): void {
  if (file.size < HEADER_BYTES + FOOTER_BYTES) {
    throw corruptTable(file.name, 0, `is too short for ${TABLE_FORMAT.noun}`);
  }
  const bytes = readExactly(file, 0, HEADER_BYTES);
  const header = decodeHeader(TABLE_FORMAT, bytes, file.name);
  if (header.fileNumber !== number) {
    throw corruptTable(file.name, 0, `holds table ${header.fileNumber} instead of table ${number}`);
  }
}
