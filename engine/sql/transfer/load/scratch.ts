// The temporary files in which SQLite keeps its copy of the input. SQLite never sees the original,
// so recovering a log cannot change it. The files are in memory unless the caller supplies others.

import { FerrisError } from '../../../base/errors.ts';

export interface ScratchFile {
  readonly sizeBytes: number;
  /** Returns bytes that lie within the file. They are valid until the next write. */
  read(offset: number, length: number): Uint8Array;
  write(offset: number, bytes: Uint8Array): void;
  truncate(sizeBytes: number): void;
  /** Deletes the file. */
  close(): void;
}

export function viewAt(file: ScratchFile, offset: number, length: number): DataView {
  const bytes = file.read(offset, length);
  return new DataView(bytes.buffer, bytes.byteOffset, length);
}

const MEMORY_FILE_BYTES_MAX = 2 ** 30;

export class MemoryFile implements ScratchFile {
  sizeBytes = 0;
  #buffer = new Uint8Array(0);

  read(offset: number, length: number): Uint8Array {
    return this.#buffer.subarray(offset, offset + length);
  }

  write(offset: number, bytes: Uint8Array): void {
    const end = offset + bytes.length;
    if (end > MEMORY_FILE_BYTES_MAX) {
      const message =
        'the database is larger than 1 GiB; load it with the command "ferrisdb DIR load FILE", which does not keep it in memory';
      throw new FerrisError('FERRIS_TOO_LARGE', message);
    }
    if (end > this.#buffer.length) {
      const doubled = Math.min(2 * this.#buffer.length, MEMORY_FILE_BYTES_MAX);
      const larger = new Uint8Array(Math.max(end, doubled));
      larger.set(this.#buffer);
      this.#buffer = larger;
    }
    this.#buffer.set(bytes, offset);
    this.sizeBytes = Math.max(this.sizeBytes, end);
  }

  truncate(sizeBytes: number): void {
    this.#buffer.fill(0, sizeBytes, this.sizeBytes);
    this.sizeBytes = Math.min(this.sizeBytes, sizeBytes);
  }

  close(): void {
    this.#buffer = new Uint8Array(0);
    this.sizeBytes = 0;
  }
}
