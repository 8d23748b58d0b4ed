// Asks for memory before it is needed.
//
// A lookup in a cached block waits for memory longer than it reckons, for one line after the other.
// But a processor fetches many lines at once, if nothing depends on them yet. JavaScript has no
// instruction for that, so they are read, and the sum is put where no compiler can leave it out.

const LINE_BYTES = 64;

const sink = new Int32Array(1);

/** The objects that stand for `bytes` and their `memory`. */
export function prefetchArray(bytes: Uint8Array, memory: ArrayBufferLike): void {
  sink[0] = bytes.length + memory.byteLength;
}

/** Three lines from `at` on: an entry of a usual size. */
export function prefetchBytes(bytes: Uint8Array, at: number): void {
  const last = bytes.length - 1;
  const second = bytes[Math.min(at + LINE_BYTES, last)] as number;
  sink[0] = (bytes[at] as number) + second + (bytes[Math.min(at + 2 * LINE_BYTES, last)] as number);
}
