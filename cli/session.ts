// The embedded database that a command, or every command of a prompt, works on. The subclasses in
// cluster-session.ts and server-session.ts handle a cluster and a server's directory.
//
// 1. A command that only reads opens the directory read-only. It takes no lock and modifies nothing,
//    so several can run at once, and they need only read permission.
// 2. Only a write creates a database, so reading a mistyped directory is an error.

import { accessSync, constants, existsSync, readdirSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import type { Interface } from 'node:readline/promises';
import type { ClusterDatabase } from '../engine/api/cluster/cluster-database.ts';
import type { Database } from '../engine/api/database.ts';
import { open } from '../engine/api/open.ts';
import type { Reader } from '../engine/api/reader.ts';
import type { Transaction } from '../engine/api/transaction.ts';
import { FerrisError } from '../engine/base/errors.ts';
import type { FilesSource } from '../engine/env/files.ts';
import { nodeFiles } from '../engine/env/node/files-node.ts';
import { parseFileName } from '../engine/lsm/file-names.ts';
import { printable } from './terminal.ts';

/** A command's access to a transaction of the prompt. */
export interface CommandTransaction {
  readonly reader: Reader<'bytes'>;
  /** Calls `apply` now, and again whenever the transaction is replayed. */
  write(apply: (tx: Transaction) => void): void;
}

export class Session {
  /** The directory, or the addresses of a cluster. */
  readonly directory: string;
  /** False for a cluster. */
  readonly isLocal: boolean = true;
  /** The file that `--secret` names, which only a cluster has. */
  readonly secretFile: string | undefined = undefined;
  /** The prompt that is reading standard input, if there is one. */
  prompt: Interface | undefined;
  /** The transaction that the running command belongs to. */
  transaction: CommandTransaction | undefined;
  #database: Database | undefined;
  #isWritable = false;

  constructor(directory: string) {
    this.directory = directory;
  }

  /** Opens the database for reading. @throws FERRIS_NOT_FOUND, and the errors of `open` */
  async reading(): Promise<Database> {
    if (this.#database !== undefined) return this.#database;
    await this.#mustExist();
    return this.#open(false);
  }

  /** Opens the database for writing, and creates it if necessary. @throws the errors of `open` */
  async writing(): Promise<Database> {
    if (this.#database !== undefined && this.#isWritable) return this.#database;
    await this.close();
    return this.#open(true);
  }

  /** Returns the transaction if there is one, and otherwise the database. */
  async reader(): Promise<Reader<'bytes'>> {
    return this.transaction?.reader ?? this.reading();
  }

  /** Closes the database and returns its files. @throws FERRIS_NOT_FOUND */
  async files(readOnly = false): Promise<FilesSource> {
    await this.close();
    await this.#mustExist();
    return this.source(readOnly);
  }

  /** Returns the location for a new database. */
  async place(): Promise<FilesSource> {
    await this.close();
    return nodeFiles(this.directory);
  }

  /** @throws FERRIS_UNSUPPORTED for a directory */
  async cluster(): Promise<ClusterDatabase> {
    const message = `this command needs a cluster, but ${this.directory} names a directory; pass --cluster ADDRESS instead, or use stats to inspect a directory`;
    throw new FerrisError('FERRIS_UNSUPPORTED', message);
  }

  /** Called before a command that works on files. @throws FERRIS_UNSUPPORTED for a cluster */
  requireDirectory(_command: string): void {}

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

  /** Whether this user may modify the files. */
  get mayWrite(): boolean {
    try {
      accessSync(this.directory, constants.W_OK);
      return true;
    } catch {
      return !existsSync(this.directory);
    }
  }

  /** The greeting of the prompt. */
  get state(): string {
    const directory = printable(this.directory);
    if (!this.exists) return `There is no database in ${directory} yet`;
    if (!this.mayWrite) return `${directory} is read-only`;
    return `${directory} is open and locked`;
  }

  /** The advice to give if `verify` finds damage. */
  get damageRemedy(): string {
    return 'restore a backup, or copy the directory and repair it';
  }

  /** The advice to give if `backup` cannot write to the database. */
  get backupRemedy(): string {
    return 'use export, or back up a copy of the directory';
  }

  protected source(readOnly: boolean): FilesSource {
    return nodeFiles(this.directory, { readOnly });
  }

  async #mustExist(): Promise<void> {
    if (this.exists) return;
    const source = nodeFiles(this.directory, { readOnly: true });
    const volume = await source.mount().catch(() => undefined);
    await volume?.close();
    const message = volume?.files.hasForeignFiles
      ? `${this.directory} holds another product's database, which FerrisDB cannot read; check the path`
      : `there is no database in ${this.directory}; check the path, or write a key to create one`;
    throw new FerrisError('FERRIS_NOT_FOUND', message);
  }

  async #open(isWritable: boolean): Promise<Database> {
    const files = this.source(!isWritable);
    this.#database = await open({ files });
    this.#isWritable = isWritable;
    return this.#database;
  }
}

/** Receives whether a command's result was positive, which determines the exit code. */
export type Answer = (isYes: boolean) => void;
