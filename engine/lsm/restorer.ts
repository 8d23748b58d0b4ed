// Turns a backup (backup-stream.ts) into files. It makes all other files durable before it writes the
// superblock, so an interrupted restore leaves no database.

import { text } from '../base/bytes.ts';
import { FerrisError, isFerrisError } from '../base/errors.ts';
import { readU64, viewOf } from '../base/layout.ts';
import type { File, Files } from '../env/files.ts';
import { HEADER_BYTES } from '../env/header.ts';
import { discard, syncFile, syncNames } from '../env/sync.ts';
import { listWithoutSystemFiles } from '../env/system-files.ts';
import { isSuperblock } from './backup.ts';
import { BACKUP_FORMAT, BackupFileHeader, BYTES, FILE } from './backup-stream.ts';
import { ChunkReader } from './chunk-stream.ts';
import { parseFileName } from './file-names.ts';
import { withIdentity } from './manifest/superblock.ts';

/** The number of files and bytes restored. */
export interface RestoreReport {
  readonly files: number;
  readonly bytes: number;
}

/** Unpacks a backup into an empty directory as the stream arrives. */
export class Restorer {
  readonly #files: Files;
  readonly #identity: number;
  readonly #chunks = new ChunkReader(BACKUP_FORMAT);
  readonly #created: string[] = [];
  #file: File | undefined;
  #left = 0;
  #bytes = 0;

  /**
   * @param identity that of the restored database (manifest/identity.ts)
   * @throws FERRIS_EXISTS if the directory is not empty
   */
  constructor(files: Files, identity = 0) {
    const [name] = listWithoutSystemFiles(files);
    if (name !== undefined) {
      const message = `cannot restore: the destination already contains ${name}; use an empty destination`;
      throw new FerrisError('FERRIS_EXISTS', message, { file: name });
    }
    this.#files = files;
    this.#identity = identity;
  }

  /** @throws FERRIS_CORRUPTION, FERRIS_UNSUPPORTED, FERRIS_NO_SPACE, FERRIS_IO; then call `undo` */
  push(input: Uint8Array): void {
    for (const _ of this.pushInSteps(input));
  }

  /** Like `push`, but yields before each step that may create a file. */
  *pushInSteps(input: Uint8Array): Generator<void, void, void> {
    for (const payload of this.#chunks.push(input)) {
      yield;
      this.#take(payload);
    }
  }

  /** Completes the restore at the end of the stream. Throws the same errors as `push`. */
  finish(): RestoreReport {
    const count = this.#chunks.finish();
    this.#endFile();
    const last = this.#created.at(-1);
    if (count !== this.#created.length || last === undefined || !isSuperblock(last))
      throw corrupt('does not match its file count or has no superblock');
    syncNames(this.#files);
    return { files: count, bytes: this.#bytes };
  }

  /** Deletes the files written so far. */
  undo(): void {
    this.#file?.close();
    this.#file = undefined;
    for (const name of this.#created.reverse()) discard(this.#files, name);
  }

  #take(payload: Uint8Array): void {
    if (payload[0] === FILE && payload.length > BackupFileHeader.size) this.#begin(payload);
    else if (payload[0] === BYTES && this.#file !== undefined) this.#append(payload.subarray(1));
    else throw corrupt('has a chunk of an unknown kind');
  }

  #begin(payload: Uint8Array): void {
    this.#endFile();
    const name = text(payload.subarray(BackupFileHeader.size));
    if (parseFileName(name) === undefined)
      throw corrupt('contains a file that is not a database file');
    if (isSuperblock(name)) syncNames(this.#files);
    this.#left = readU64(viewOf(payload), BackupFileHeader.at.sizeBytes);
    try {
      this.#file = this.#files.create(name);
    } catch (error) {
      if (isFerrisError(error, 'FERRIS_EXISTS')) throw corrupt('contains a duplicate file');
      throw error;
    }
    this.#created.push(name);
  }

  #append(bytes: Uint8Array): void {
    if (bytes.length > this.#left) throw corrupt('contains a file longer than its declared size');
    const file = this.#file as File;
    const isWholeSuperblock = isSuperblock(file.name) && bytes.length === HEADER_BYTES;
    file.append(isWholeSuperblock ? withIdentity(bytes, file.name, this.#identity) : bytes);
    this.#left -= bytes.length;
    this.#bytes += bytes.length;
  }

  #endFile(): void {
    if (this.#file === undefined) return;
    if (this.#left > 0) throw corrupt('contains a file shorter than its declared size');
    syncFile(this.#file);
    this.#file.close();
    this.#file = undefined;
  }
}

function corrupt(what: string): FerrisError {
  return new FerrisError('FERRIS_CORRUPTION', `a backup ${what}; use another copy`);
}
