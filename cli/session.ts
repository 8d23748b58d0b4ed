// The database that a command works on; in a prompt, one command after the other.
//
// 1. A command that only reads opens the folder for reading: it takes no lock and leaves no trace,
//    so several can read at once, and reading is all that has to be allowed.
// 2. Only what writes begins a database. A mistyped folder is named, not made.

import { accessSync, constants, existsSync, readdirSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import type { Interface } from 'node:readline/promises';
import { parseFileName } from '../engine/lsm/file-names.ts';
import {
  type ClusterDatabase,
  type Database,
  FerrisError,
  type FilesSource,
  nodeFiles,
  open,
  type Reader,
  type Transaction,
} from '../package/node.ts';
import { printable } from './terminal.ts';

export class Session {
  /** Its folder; of a cluster what it was called by. */
  readonly directory: string;
  /** False for a cluster. */
  readonly isLocal: boolean = true;
  /** The prompt that is reading standard input, if there is one. */
  prompt: Interface | undefined;
  /** What the running command is a part of. */
  transaction: Transaction | undefined;
  #database: Database | undefined;
  #isWritable = false;

  constructor(directory: string) {
    this.directory = directory;
  }

  /** Open to read from. @throws FERRIS_NOT_FOUND where there is no database; as `open` does */
  async reading(): Promise<Database> {
    if (this.#database !== undefined) return this.#database;
    this.#mustExist();
    return this.#open(false);
  }

  /** Open to write to; made where there is none. @throws as `open` does */
  async writing(): Promise<Database> {
    if (this.#database !== undefined && this.#isWritable) return this.#database;
    await this.close();
    return this.#open(true);
  }

  /** To look keys up: in the transaction, where there is one. @throws as `reading` */
  async reader(): Promise<Reader<'bytes'>> {
    return this.transaction ?? this.reading();
  }

  /** The files of the closed database, for work on them. @throws FERRIS_NOT_FOUND */
  async files(readOnly = false): Promise<FilesSource> {
    await this.close();
    this.#mustExist();
    return nodeFiles(this.directory, { readOnly });
  }

  /** Where a database is to be made. */
  async place(): Promise<FilesSource> {
    await this.close();
    return nodeFiles(this.directory);
  }

  /** @throws FERRIS_UNSUPPORTED for a folder */
  async cluster(): Promise<ClusterDatabase> {
    const message = `${this.directory} is a folder and no cluster; stats says what is in it`;
    throw new FerrisError('FERRIS_UNSUPPORTED', message);
  }

  async close(): Promise<void> {
    const database = this.#database;
    this.#database = undefined;
    await database?.close();
  }

  get isPrompt(): boolean {
    return this.prompt !== undefined;
  }

  /** Candidates for large temporary files. The system's directory is last because it may be in RAM. */
  get temporaryDirectories(): string[] {
    return [this.directory, dirname(this.directory), tmpdir()];
  }

  get exists(): boolean {
    if (!existsSync(this.directory)) return false;
    if (!statSync(this.directory).isDirectory()) return false;
    return readdirSync(this.directory).some((name) => parseFileName(name) !== undefined);
  }

  /** Whether its files may be changed by this user. */
  get mayWrite(): boolean {
    try {
      accessSync(this.directory, constants.W_OK);
      return true;
    } catch {
      return !existsSync(this.directory);
    }
  }

  /** A sentence for who has just opened a prompt. */
  get state(): string {
    const directory = printable(this.directory);
    if (!this.exists) return `There is no database in ${directory} yet`;
    if (!this.mayWrite) return `${directory} may only be read`;
    return `${directory} is open here, and locked for others`;
  }

  #mustExist(): void {
    if (this.exists) return;
    const message = `there is no database in ${this.directory}; say its folder, or put something there first`;
    throw new FerrisError('FERRIS_NOT_FOUND', message);
  }

  async #open(isWritable: boolean): Promise<Database> {
    const files = nodeFiles(this.directory, { readOnly: !isWritable });
    this.#database = await open({ files });
    this.#isWritable = isWritable;
    return this.#database;
  }
}
