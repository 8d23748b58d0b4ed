// A bump allocator for small byte arrays with similar lifetimes. It returns views into larger
// slabs, because allocating a small typed array costs more than filling it.

import { EMPTY_BYTES } from './bytes.ts';

/** Allocates views into shared slabs. Retaining a view retains its whole slab. */
export class SlabAllocator {
  readonly #bytesMax: number;
  #slab: Uint8Array = EMPTY_BYTES;
  #usedBytes = 0;

  /** @param bytesMax the maximum size of a slab; the first slabs are smaller */
  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** Allocates `size` zeroed bytes. More than a quarter of a slab gets its own buffer. */
  allocate(size: number): Uint8Array {
    if (size > this.#bytesMax / 4) return new Uint8Array(size);
    if (this.#usedBytes + size > this.#slab.length) {
      const slabBytes = Math.min(Math.max(size, this.#slab.length * 2), this.#bytesMax);
      this.#slab = new Uint8Array(slabBytes);
      this.#usedBytes = 0;
    }
    this.#usedBytes += size;
    return this.#slab.subarray(this.#usedBytes - size, this.#usedBytes);
  }

  copy(bytes: Uint8Array): Uint8Array {
    const copy = this.allocate(bytes.length);
    copy.set(bytes);
    return copy;
  }
}
