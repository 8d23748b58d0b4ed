// A data block in memory: its contents and its location in the file. block-find.ts and
// block-cursor.ts read its entries, and block-builder.ts documents their format.

import type { FerrisError } from '../../base/errors.ts';
import { u32At } from '../../base/little-endian.ts';
import { BlockEntryIndex, INDEX_BYTES_PER_RESTART } from './block-entry-index.ts';
import { corruptTable } from './format.ts';

/** The verified contents of a data block. The bytes are not modified while the block is in use. */
export class Block extends BlockEntryIndex {
  readonly bytes: Uint8Array;
  /** The underlying buffer, cached because it is the cheapest way to create views. */
  readonly memory: ArrayBufferLike;
  readonly #memoryAt: number;
  /** The offset at which the entries end and the restart offsets begin. */
  readonly entriesEnd: number;
  /**
   * Offsets of the restart points. They are copied out of the block, because reading them from its
   * end would cost an extra CPU cache miss.
   */
  readonly restarts: Uint32Array;
  readonly #file: string;
  readonly #offset: number;
  /** The block cache's hit counter. */
  hits = 0;
  /** True if a caller may hold a view of the bytes, so the buffer must never be reused. */
  isLent = false;

  /** @throws FERRIS_CORRUPTION if the restart points do not fit in the block */
  constructor(bytes: Uint8Array, file: string, offset: number) {
    super();
    this.bytes = bytes;
    this.memory = bytes.buffer;
    this.#memoryAt = bytes.byteOffset;
    this.#file = file;
    this.#offset = offset;
    const count = bytes.length < 8 ? 0 : u32At(bytes, bytes.length - 4);
    this.entriesEnd = bytes.length - 4 - 4 * count;
    if (count === 0 || this.entriesEnd < 0) {
      throw this.corrupt(0, 'has a block whose restart points do not fit in it');
    }
    this.restarts = new Uint32Array(count);
    for (let i = 0, at = this.entriesEnd; i < count; i++, at += 4) {
      const restart = u32At(bytes, at);
      if (restart >= this.entriesEnd)
        throw this.corrupt(at, 'has a restart point outside its block');
      this.restarts[i] = restart;
    }
  }

  /** The block's entry index, built on first access. @throws FERRIS_CORRUPTION */
  get entryIndex(): BlockEntryIndex {
    if (this.count === 0) this.buildIndex(this);
    return this;
  }

  /** A view of its bytes from `at` up to `end`. */
  view(at: number, end: number): Uint8Array {
    return new Uint8Array(this.memory, this.#memoryAt + at, end - at);
  }

  /** Memory used by the block, including an estimate for its entry index. */
  get memoryBytes(): number {
    return this.memory.byteLength + this.restarts.length * INDEX_BYTES_PER_RESTART;
  }

  /** Builds the error for corruption at offset `at` in this block. */
  corrupt(at: number, what: string): FerrisError {
    return corruptTable(this.#file, this.#offset + at, what);
  }
}
