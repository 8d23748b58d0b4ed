// Where blocks come from: the seam at which a block cache stands, and behind which
// codecs are.
//
//    table, cursor  ->  BlockSource  ->  file
//                       read, check, decode
//
// Who goes through a whole table, as a compaction does, gets its blocks from the file many at a time:
// a call costs as much as copying tens of kilobytes.

import { EMPTY_BYTES } from '../../base/bytes.ts';
import { crc32 } from '../../base/crc32.ts';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import { u32At } from '../../base/little-endian.ts';
import { Pieces } from '../../base/pieces.ts';
import type { File } from '../../env/files.ts';
import type { Trace } from '../../trace/events.ts';
import type { Entries } from './block-find.ts';
import { CODEC_NONE, CODECS, inflateContents } from './codec.ts';
import { BlockTrailer, blockCrc, corruptTable } from './format.ts';
import type { Section } from './sub-block-index.ts';

/** Gives the contents of blocks: checked, decoded, and never written to by anyone. */
export interface BlockSource {
  /**
   * Contents of the block that takes `size` bytes at `offset`, trailer included. `room`: where they
   * may lie, of that size; without it they share memory with those read before and after.
   * @throws FERRIS_CORRUPTION, FERRIS_UNSUPPORTED for a codec of a later version, FERRIS_IO
   */
  read(offset: number, size: number, room?: Uint8Array): Uint8Array;
  /** The same for who will go on with the blocks behind it, of which the last ends at `end`. */
  readOn(offset: number, size: number, end: number): Uint8Array;
  /**
   * A section of the block at `offset`, which holds until the next one is read; undefined when it
   * is too large, or not what it was. @throws FERRIS_CORRUPTION, FERRIS_IO
   */
  readSection(offset: number, section: Section): Entries | undefined;
}

/** Blocks up to a quarter of this share a piece of memory. */
const PIECE_BYTES_MAX = 1 << 16;

/** What is read at once for who reads on. */
const AHEAD_BYTES = 1 << 16;

/** One for all lookups: a lookup is one synchronous call. */
const sectionMemory = new ArrayBuffer(1 << 14);
const sectionView = (at: number, end: number) => new Uint8Array(sectionMemory, at, end - at);

/** Reads blocks from the file. */
export class FileBlocks implements BlockSource {
  readonly #file: File;
  readonly #fileNumber: number;
  readonly #trace: Trace | undefined;
  readonly #pieces = new Pieces(PIECE_BYTES_MAX);
  /** What was read ahead, and where in the file it begins. */
  #ahead: Uint8Array = EMPTY_BYTES;
  #aheadAt = 0;

  constructor(file: File, fileNumber: number, trace: Trace | undefined) {
    this.#file = file;
    this.#fileNumber = fileNumber;
    this.#trace = trace;
  }

  read(offset: number, size: number, room?: Uint8Array): Uint8Array {
    const bytes = room ?? this.#pieces.room(size);
    fillFrom(this.#file, offset, bytes);
    return this.#open(bytes, offset);
  }

  readOn(offset: number, size: number, end: number): Uint8Array {
    const at = offset - this.#aheadAt;
    if (at < 0 || at + size > this.#ahead.length) {
      if (!this.#readAhead(offset, Math.min(Math.max(size, AHEAD_BYTES), end - offset)))
        return this.read(offset, size);
    }
    const ahead = this.#ahead;
    const from = offset - this.#aheadAt;
    // Damage is looked for in the file again the next time, and after the last block comes no other.
    this.#ahead = EMPTY_BYTES;
    const contents = this.#open(ahead.subarray(from, from + size), offset);
    if (offset + size < end) this.#ahead = ahead;
    return contents;
  }

  readSection(blockOffset: number, { start, end, crc }: Section): Entries | undefined {
    const offset = blockOffset + start;
    const size = end - start;
    if (size > sectionMemory.byteLength) return undefined;
    const bytes = sectionView(0, size);
    fillFrom(this.#file, offset, bytes);
    if (crc32(bytes) !== crc) return undefined;
    this.#tellRead(offset, size);
    const corrupt = (at: number, what: string) => corruptTable(this.#file.name, offset + at, what);
    return { bytes, entriesEnd: size, view: sectionView, corrupt };
  }

  /** False when the disk gives less: then it may still give the block that is wanted. */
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
    this.#tellRead(offset, bytes.length);
    return contents;
  }

  #tellRead(offset: number, size: number): void {
    this.#trace?.({ type: 'table.block.read', table: this.#fileNumber, offset, size });
  }
}

/** `size` bytes at `offset`. @throws FERRIS_CORRUPTION when the file ends before */
export function readExactly(file: File, offset: number, size: number): Uint8Array {
  const bytes = new Uint8Array(size);
  fillFrom(file, offset, bytes);
  return bytes;
}

function fillFrom(file: File, offset: number, bytes: Uint8Array): void {
  if (file.read(offset, bytes) === bytes.length) return;
  throw corruptTable(file.name, offset, 'ends in a block');
}

/**
 * Checks and decodes a block with its trailer; returns its contents, a view.
 * @throws FERRIS_CORRUPTION when the checksum is wrong, FERRIS_UNSUPPORTED for an unknown codec
 */
export function openBlock(
  bytes: Uint8Array,
  fileNumber: number,
  file: string,
  offset: number,
): Uint8Array {
  const { stored, codec } = checkBlock(bytes, fileNumber, file, offset);
  if (codec === CODEC_NONE) return stored;
  if (CODECS[codec] === undefined) {
    const message = `${file} has a block in codec ${codec}, of a later version; open it with that`;
    throw new FerrisError('FERRIS_UNSUPPORTED', message, { file, offsetBytes: offset });
  }
  const contents = inflateContents(stored);
  if (contents !== undefined) return contents;
  throw corruptTable(file, offset, 'has a compressed block that can not be unpacked');
}

/** The contents of a block as they are stored, a view. @throws FERRIS_CORRUPTION */
function checkBlock(
  bytes: Uint8Array,
  fileNumber: number,
  file: string,
  offset: number,
): { readonly stored: Uint8Array; readonly codec: number } {
  const size = bytes.length - BlockTrailer.size;
  if (size < 0) throw corruptTable(file, offset, 'has a block shorter than its trailer');
  const stored = bytes.subarray(0, size);
  const codec = bytes[size] as number;
  const crc = u32At(bytes, size + BlockTrailer.at.crc);
  if (crc !== blockCrc(stored, codec, fileNumber, offset)) {
    throw corruptTable(file, offset, 'has a damaged block: its checksum is wrong');
  }
  return { stored, codec };
}
