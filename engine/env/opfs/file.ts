// One file of the OPFS storage backend, with a buffer for lazy appends.
//
//     0                     writtenBytes                size
//     |=== written to the handle ===|- - buffered in memory - -|
//
// Even a tiny `write` call costs more than the rest of an unsynced put, so lazy appends are
// buffered and written together.
//
// 1. Buffered bytes never outlast the task that appended them. A microtask writes them before the
//    callbacks of any promise resolved after the append. They are also written when the buffer is
//    full, and before a non-lazy append, a sync, or closing the pool.
// 2. If the disk is full, the bytes stay buffered and remain readable. The next append or sync
//    retries the write and throws if it fails again.
// 3. A deleted file's buffer is discarded, because its handle may be reused for another file.
// 4. A log's preallocated zeros (preallocation.ts) follow the data until its last handle is closed.
//
// docs/decisions/0014-a-task-is-written-at-once.md describes the consequences for writes.

import { FerrisError } from '../../base/errors.ts';
import type { Stored } from '../directory.ts';
import { Reserve } from '../preallocation.ts';
import { attempt } from './errors.ts';
import { POOL_HEADER_BYTES } from './header.ts';
import { contentBytes, type PoolFile, writeWhole } from './pool.ts';

/** About 450 benchmark records, enough to make the call overhead a small part of a write. */
const WAITING_BYTES_MAX = 1 << 16;

/** One file in the pool. */
export class OpfsFile implements Stored {
  readonly name: string;
  readonly pool: PoolFile;
  durableBytes = 0;
  /** False from the file's creation until its first flush. */
  isNameDurable = true;
  readonly #reserve = new Reserve();
  #writtenBytes: number;
  /**
   * The bytes that follow `#writtenBytes`. Allocated on the first lazy append, so only for logs.
   */
  #waiting: Uint8Array | undefined;
  #waitingBytes = 0;
  /** True if writing the buffer at the end of a task failed. */
  #refused = false;

  constructor(name: string, pool: PoolFile) {
    this.name = name;
    this.pool = pool;
    this.#writtenBytes = contentBytes(pool);
  }

  get size(): number {
    return this.#writtenBytes + this.#waitingBytes;
  }

  append(bytes: Uint8Array, lazily?: boolean): void {
    this.#attempt('append to', () => {
      const fits = this.#waitingBytes + bytes.length <= WAITING_BYTES_MAX;
      if (!lazily || !fits || this.#refused) this.#writeWaiting();
      if (lazily && bytes.length < WAITING_BYTES_MAX) this.#wait(bytes);
      else this.#write(bytes);
    });
  }

  read(offset: number, into: Uint8Array): number {
    const want = Math.min(into.length, this.size - offset);
    if (want <= 0) return 0;
    const written = Math.max(0, Math.min(want, this.#writtenBytes - offset));
    if (written > 0)
      this.#readWritten(offset, written < into.length ? into.subarray(0, written) : into);
    if (written < want) {
      const from = offset + written - this.#writtenBytes;
      into.set((this.#waiting as Uint8Array).subarray(from, from + want - written), written);
    }
    return want;
  }

  sync(growing?: boolean): void {
    this.#attempt('sync', () => {
      this.#writeWaiting();
      if (growing) this.#keepReserve();
      this.pool.handle.flush();
    });
    this.durableBytes = this.size;
    this.isNameDurable = true;
  }

  /** Writes the buffered bytes, and returns the error instead of throwing if that fails. */
  settle(): FerrisError | undefined {
    try {
      this.#attempt('append to', () => this.#writeWaiting());
      return undefined;
    } catch (error) {
      this.#refused = true;
      return error as FerrisError;
    }
  }

  /** Discards the buffered bytes of a deleted file. */
  drop(): void {
    this.#waitingBytes = 0;
  }

  /** Truncates the preallocated zeros. A deleted file has already been truncated. */
  release(): void {
    if (contentBytes(this.pool) > this.size) this.#cutOff();
  }

  #wait(bytes: Uint8Array): void {
    if (this.#waitingBytes === 0) queueMicrotask(() => this.settle());
    this.#waiting ??= new Uint8Array(WAITING_BYTES_MAX);
    this.#waiting.set(bytes, this.#waitingBytes);
    this.#waitingBytes += bytes.length;
  }

  #writeWaiting(): void {
    if (this.#waitingBytes === 0) return;
    const waiting = (this.#waiting as Uint8Array).subarray(0, this.#waitingBytes);
    this.#write(waiting);
    this.#waitingBytes = 0;
    this.#refused = false;
  }

  #write(bytes: Uint8Array): void {
    this.#writeBehind(bytes);
    this.#writtenBytes += bytes.length;
  }

  #keepReserve(): void {
    try {
      this.#writeBehind(this.#reserve.extend(this));
    } catch {
      // Preallocation is only an optimization.
    }
  }

  #writeBehind(bytes: Uint8Array): void {
    try {
      writeWhole(this.pool.handle, bytes, POOL_HEADER_BYTES + this.#writtenBytes);
    } catch (error) {
      this.#cutOff();
      throw error;
    }
  }

  /** Truncates preallocated zeros or a failed write, which the next mount would otherwise see. */
  #cutOff(): void {
    try {
      this.pool.handle.truncate(POOL_HEADER_BYTES + this.#writtenBytes);
    } catch {
      // The logical size hides the extra bytes until the next mount.
    }
  }

  #readWritten(offset: number, into: Uint8Array): void {
    const at = POOL_HEADER_BYTES + offset;
    const read = this.#attempt('read', () => this.pool.handle.read(into, { at }));
    if (read === into.length) return;
    const message = `"${this.name}" ends at ${offset + read} although ${this.size} bytes were written`;
    throw new FerrisError('FERRIS_IO', message, { file: this.name, offsetBytes: offset + read });
  }

  #attempt<T>(verb: string, action: () => T): T {
    return attempt(`${verb} "${this.name}"`, { file: this.name, offsetBytes: this.size }, action);
  }
}
