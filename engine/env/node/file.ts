// One file of the Node storage backend, with its descriptor, size and durability watermark.

import {
  closeSync,
  fdatasync,
  fdatasyncSync,
  fstatSync,
  ftruncateSync,
  openSync,
  readSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import type { StoredFile } from '../directory.ts';
import { escapeName } from '../name-escape.ts';
import { Preallocation } from '../preallocation.ts';
import { isGone } from './directory-check.ts';
import { failureOf } from './errors.ts';
import type { Syncable, SyncQueue } from './sync-queue.ts';

/** The part of a mounted directory that its files use. */
export interface Mount {
  readonly path: string;
  readonly readOnly: boolean;
  /** Set only with `syncs: 'later'`. */
  readonly syncs: SyncQueue | undefined;
  /** @throws the directory's `failure` */
  beforeAppend(file: NodeFile): void;
  /** @throws FERRIS_IO if a path could now lead to a file of another directory */
  beforeOpen(): void;
  /** Reports whether another process has written to the database since this mount listed it. */
  hasLaterWriter(): boolean;
}

export class NodeFile implements StoredFile, Syncable {
  readonly name: string;
  readonly path: string;
  size: number;
  durableBytes = 0;
  readonly #preallocation = new Preallocation();
  readonly #mount: Mount;
  #descriptor: number | undefined;
  /** True if no handle is open. The descriptor still stays open while a sync needs it. */
  #isReleased = true;

  constructor(mount: Mount, name: string, size: number) {
    this.name = name;
    this.path = join(mount.path, escapeName(name));
    this.size = size;
    this.#mount = mount;
  }

  /** True if the file is open, and its path no longer leads to it. */
  get isDetached(): boolean {
    const descriptor = this.#descriptor;
    if (descriptor === undefined) return false;
    return isGone(this.path, ({ ino }) => ino !== fstatSync(descriptor, { bigint: true }).ino);
  }

  /** True if the file is open, and some directory still has an entry for it. */
  get hasName(): boolean {
    return this.#descriptor !== undefined && fstatSync(this.#descriptor).nlink > 0;
  }

  create(): void {
    this.#isReleased = false;
    this.#attempt('create', () => {
      this.#descriptor = openSync(this.path, 'wx+');
    });
  }

  append(bytes: Uint8Array): void {
    this.#mount.beforeAppend(this);
    try {
      writeAll(this.#open(), bytes, this.size);
    } catch (error) {
      this.#truncate();
      throw this.#failure('append to', error);
    }
    this.size += bytes.length;
  }

  read(offset: number, into: Uint8Array): number {
    const want = Math.min(into.length, this.size - offset);
    let done = 0;
    try {
      while (done < want) {
        const count = readSync(this.#open(), into, done, want - done, offset + done);
        if (count === 0) throw truncatedError(this.name, offset + done, this.size);
        done += count;
      }
    } catch (error) {
      throw this.#failure('read', error, offset);
    }
    return done;
  }

  sync(growing?: boolean): void {
    const { readOnly, syncs } = this.#mount;
    if (readOnly) {
      this.#syncReadOnly();
      return;
    }
    if (growing) this.#preallocate();
    if (syncs !== undefined) {
      this.#attempt('open', () => this.#open());
      syncs.request(this);
      return;
    }
    this.#attempt('sync', () => fdatasyncSync(this.#open()));
    this.durableBytes = this.size;
  }

  /** Syncs what a crashed or running writer left in the cache, so that a reader can rely on it. */
  #syncReadOnly(): void {
    try {
      fdatasyncSync(this.#open());
    } catch {
      // Windows and some read-only file systems refuse this, which must not prevent reading.
    }
  }

  startSync(done: (error: Error | null) => void): void {
    fdatasync(this.#descriptor as number, done);
  }

  synced(upTo: number): void {
    this.durableBytes = Math.max(this.durableBytes, upTo);
    if (this.#isReleased) this.release();
  }

  failed(error: Error): FerrisError {
    return failureOf(`sync "${this.name}"`, { file: this.name }, error);
  }

  release(): void {
    this.#isReleased = true;
    if (this.#descriptor === undefined || this.#mount.syncs?.isBusyWith(this) === true) return;
    if (fstatSync(this.#descriptor).size > this.size) this.#truncate();
    closeSync(this.#descriptor);
    this.#descriptor = undefined;
  }

  /** Opens the descriptor lazily, so a database can have more files than the descriptor limit. */
  #open(): number {
    this.#isReleased = false;
    if (this.#descriptor !== undefined) return this.#descriptor;
    this.#mount.beforeOpen();
    this.#descriptor = openSync(this.path, this.#mount.readOnly ? 'r' : 'r+');
    return this.#descriptor;
  }

  #preallocate(): void {
    try {
      writeAll(this.#open(), this.#preallocation.extend(this), this.size);
    } catch {
      this.#truncate(); // preallocation is only an optimization
    }
  }

  /** Truncates preallocated zeros or a failed write, which the next mount would otherwise see. */
  #truncate(): void {
    try {
      ftruncateSync(this.#open(), this.size);
    } catch {
      // The logical size hides the extra bytes until the next mount.
    }
  }

  #attempt<T>(verb: string, action: () => T): T {
    try {
      return action();
    } catch (error) {
      throw this.#failure(verb, error);
    }
  }

  #failure(verb: string, error: unknown, offsetBytes = this.size): FerrisError {
    if (isFerrisError(error)) return error;
    const isMissing = (error as NodeJS.ErrnoException).code === 'ENOENT';
    if (isMissing && this.#mount.readOnly && this.#mount.hasLaterWriter())
      return deletedError(this, error);
    return failureOf(`${verb} "${this.name}"`, { file: this.name, offsetBytes }, error as Error);
  }
}

/** Reports a file that was truncated externally. A short read would hide the data loss. */
function truncatedError(file: string, offsetBytes: number, size: number): FerrisError {
  const message = `"${file}" ends at ${offsetBytes} although ${size} bytes were written; another program may have truncated it`;
  return new FerrisError('FERRIS_IO', message, { file, offsetBytes });
}

/** A read-only mount takes no lock, so a later writer can replace the files that it has listed. */
function deletedError({ name: file, path }: NodeFile, cause: unknown): FerrisError {
  const message = `${path} was deleted after it was opened read-only, probably by a later writer; close the database and open it again`;
  return new FerrisError('FERRIS_IO', message, { file, unopened: true, detached: true }, cause);
}

function writeAll(descriptor: number, bytes: Uint8Array, at: number): void {
  let done = 0;
  while (done < bytes.length) {
    done += writeSync(descriptor, bytes, done, bytes.length - done, at + done);
  }
}
