// Software prefetching for block lookups.
//
// A lookup in a cached block spends more time waiting for cache lines, one after another, than
// computing. A CPU can fetch many lines in parallel if nothing depends on them yet. JavaScript has
// no prefetch instruction, so these functions read the memory and store a sum, which the compiler
// cannot optimize away.

const LINE_BYTES = 64;

const sink = new Int32Array(1);

/** Prefetches the object headers of a typed array and its buffer. */
export function prefetchArray(bytes: Uint8Array, memory: ArrayBufferLike): void {
  sink[0] = bytes.length + memory.byteLength;
}

/** Prefetches three cache lines from `at`, which covers a typical entry. */
export function prefetchBytes(bytes: Uint8Array, at: number): void {
  const last = bytes.length - 1;
  const second = bytes[Math.min(at + LINE_BYTES, last)] as number;
  sink[0] = (bytes[at] as number) + second + (bytes[Math.min(at + 2 * LINE_BYTES, last)] as number);
}
