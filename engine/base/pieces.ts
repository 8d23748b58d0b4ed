// A bump allocator for small byte arrays with similar lifetimes. It returns views into larger
// slabs, because allocating a small typed array costs more than filling it.

import { EMPTY_BYTES } from './bytes.ts';

/** Allocates views into shared slabs. Retaining a view retains its whole slab. */
export class Pieces {
  readonly #bytesMax: number;
  #piece: Uint8Array = EMPTY_BYTES;
  #usedBytes = 0;

  /** @param bytesMax the maximum size of a slab; the first slabs are smaller */
  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** Allocates `size` zeroed bytes. More than a quarter of a slab gets its own buffer. */
  room(size: number): Uint8Array {
    if (size > this.#bytesMax / 4) return new Uint8Array(size);
    if (this.#usedBytes + size > this.#piece.length) {
      const pieceBytes = Math.min(Math.max(size, this.#piece.length * 2), this.#bytesMax);
      this.#piece = new Uint8Array(pieceBytes);
      this.#usedBytes = 0;
    }
    this.#usedBytes += size;
    return this.#piece.subarray(this.#usedBytes - size, this.#usedBytes);
  }

  copy(bytes: Uint8Array): Uint8Array {
    const copy = this.room(bytes.length);
    copy.set(bytes);
    return copy;
  }
}
