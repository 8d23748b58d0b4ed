// Buffers small writes into large appends, because one OPFS call costs as much as copying tens of
// kilobytes.

import type { File } from '../../env/files.ts';

const CHUNK_BYTES = 128 << 10;

/** A buffered writer for a new file. */
export class Output {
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
