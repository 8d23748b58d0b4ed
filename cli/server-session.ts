// A session on a directory that belongs to a server of a cluster. Only the server may modify it.
//
// The server trusts its own record of which ranges it holds. After an offline write or a `repair`,
// it would serve data that differs from the other replicas.

import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import type { Database } from '../engine/api/database.ts';
import { FerrisError } from '../engine/base/errors.ts';
import { generationsIn } from '../engine/distributed/storage/generations.ts';
import type { FilesSource } from '../engine/env/files.ts';
import type { ServerLocation } from './server-directory.ts';
import { Session } from './session.ts';
import { printable, shellQuoted } from './terminal.ts';

export class ServerSession extends Session {
  readonly #server: ServerLocation;

  constructor(directory: string, server: ServerLocation) {
    super(directory);
    this.#server = server;
  }

  override async reading(): Promise<Database> {
    if (!this.#isStore) throw this.#notADatabase();
    return super.reading();
  }

  override async files(readOnly = false): Promise<FilesSource> {
    if (!this.#isStore) throw this.#notADatabase();
    if (readOnly) return super.files(true);
    const message = `${this.#description}, and a repair would make it serve incomplete data; ${this.damageRemedy}`;
    throw new FerrisError('FERRIS_READ_ONLY', message);
  }

  override async writing(): Promise<never> {
    if (!this.#isStore) throw this.#notADatabase();
    const message = `${this.#description}, and only that server may modify it; use "${this.#clientCommand()}" instead`;
    throw new FerrisError('FERRIS_READ_ONLY', message);
  }

  override place(): Promise<never> {
    return this.writing();
  }

  override async cluster(): Promise<never> {
    throw this.#notADatabase();
  }

  override get temporaryDirectories(): string[] {
    return [tmpdir()];
  }

  override get exists(): boolean {
    return this.#isStore && existsSync(this.directory);
  }

  override get mayWrite(): boolean {
    return false;
  }

  override get state(): string {
    return printable(this.#description);
  }

  override get damageRemedy(): string {
    const root = shellQuoted(this.#server.root);
    return `run "ferrisdb serve ${root}", which refetches damaged data from the other servers; if no other replica survives, restore a backup or run "ferrisdb recover ${root} --output FILE"`;
  }

  override get backupRemedy(): string {
    return `it holds only this server's replicas, so back up the cluster with "${this.#clientCommand('backup FILE')}"`;
  }

  /** After a rebuild, the names of the current store's files have a prefix. */
  protected override source(): FilesSource {
    const directory = super.source(true);
    const mount = async () => {
      const volume = await directory.mount();
      return { ...volume, files: generationsIn(volume.files)[0] };
    };
    return { ...directory, mount };
  }

  get #isStore(): boolean {
    return this.#server.role === 'storage';
  }

  get #description(): string {
    const { role } = this.#server;
    const content = role ? { coordinator: 'Raft log', storage: 'store' }[role] : 'directory';
    return `${this.directory} is the ${content} of a cluster server`;
  }

  #clientCommand(command = 'COMMAND'): string {
    return `ferrisdb --cluster ${this.#server.address ?? 'ADDRESS'} ${command}`;
  }

  #notADatabase(): FerrisError {
    const root = shellQuoted(this.#server.root);
    const message = `${this.#description}; use "${this.#clientCommand()}" to reach the cluster, "ferrisdb serve ${root}" to start the server, or "ferrisdb recover ${root} --output FILE" if the cluster is lost`;
    return new FerrisError('FERRIS_UNSUPPORTED', message);
  }
}
