// A bump allocator for small byte arrays with similar lifetimes. It returns views into larger
// slabs, because allocating a small typed array costs more than filling it.

/** Allocates views into shared slabs. Retaining a view retains its whole slab. */
export class SlabAllocator {
  readonly #bytesMax: number;
  #slab = new ArrayBuffer(0);
  #usedBytes = 0;

  /** @param bytesMax the maximum size of a slab; the first slabs are smaller */
  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** Allocates `size` zeroed bytes. More than a quarter of a slab gets its own buffer. */
  allocate(size: number): Uint8Array {
    if (size > this.#bytesMax / 4) return new Uint8Array(size);
    if (this.#usedBytes + size > this.#slab.byteLength) {
      const slabBytes = Math.min(Math.max(size, this.#slab.byteLength * 2), this.#bytesMax);
      this.#slab = new ArrayBuffer(slabBytes);
      this.#usedBytes = 0;
    }
    this.#usedBytes += size;
    return new Uint8Array(this.#slab, this.#usedBytes - size, size);
  }

  copy(bytes: Uint8Array): Uint8Array {
    const copy = this.allocate(bytes.length);
    copy.set(bytes);
    return copy;
  }
}
