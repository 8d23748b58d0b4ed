// A temporary file for input that does not fit in memory. The file is created on the first write and
// unlinked immediately, so the operating system reclaims it even if the process is killed.

import { randomUUID } from 'node:crypto';
import { closeSync, ftruncateSync, openSync, readSync, unlinkSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { FerrisError } from '../../engine/base/errors.ts';
import { Failure, failureOf } from '../failure.ts';

export class SpillFile {
  sizeBytes = 0;
  readonly #directories: readonly string[];
  #directory = '';
  #descriptor: number | undefined;

  /** @param directories where to create the file, in order of preference */
  constructor(directories: readonly string[]) {
    this.#directories = directories;
  }

  append(bytes: Uint8Array): void {
    this.write(this.sizeBytes, bytes);
  }

  write(offset: number, bytes: Uint8Array): void {
    try {
      this.#descriptor ??= this.#create();
      for (let done = 0; done < bytes.length;)
        done += writeSync(this.#descriptor, bytes, done, bytes.length - done, offset + done);
    } catch (error) {
      const { code, message } = failureOf(error);
      throw new Failure(code, `cannot write a temporary file in ${this.#directory}: ${message}`);
    }
    this.sizeBytes = Math.max(this.sizeBytes, offset + bytes.length);
  }

  truncate(sizeBytes: number): void {
    if (sizeBytes >= this.sizeBytes) return;
    ftruncateSync(this.#descriptor!, sizeBytes);
    this.sizeBytes = sizeBytes;
  }

  read(offset: number, length: number): Buffer {
    const bytes = Buffer.allocUnsafe(length);
    for (let filled = 0; filled < length;) {
      const count = readSync(this.#descriptor!, bytes, filled, length - filled, offset + filled);
      if (count === 0) throw new FerrisError('FERRIS_IO', 'a temporary file was truncated; retry');
      filled += count;
    }
    return bytes;
  }

  close(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
  }

  #create(): number {
    let lastError: unknown;
    for (const directory of this.#directories) {
      this.#directory = directory;
      const path = join(directory, `.ferrisdb-import-${randomUUID()}`);
      try {
        const descriptor = openSync(path, 'wx+', 0o600);
        unlinkSync(path);
        return descriptor;
      } catch (error) {
        lastError = error;
      }
    }
    throw lastError;
  }
}
