// A session on a cluster, for `ferrisdb --cluster ADDRESS COMMAND`.

import { tmpdir } from 'node:os';
import type { ClusterDatabase } from '../engine/api/cluster/cluster-database.ts';
import { connect } from '../engine/api/cluster/connect.ts';
import type { Database } from '../engine/api/database.ts';
import { FerrisError } from '../engine/base/errors.ts';
import { secretIn } from './serve.ts';
import { Session } from './session.ts';

export class ClusterSession extends Session {
  override readonly isLocal = false;
  override readonly secretFile: string | undefined;
  readonly #secret: string | undefined;
  #connected: ClusterDatabase | undefined;

  constructor(addresses: string, secretFile: string | undefined) {
    super(addresses);
    this.secretFile = secretFile;
    this.#secret = secretIn(secretFile);
  }

  override async cluster(): Promise<ClusterDatabase> {
    this.#connected ??= await connect(this.directory, { secret: this.#secret });
    return this.#connected;
  }

  override reading(): Promise<Database> {
    return this.cluster();
  }

  override writing(): Promise<Database> {
    return this.cluster();
  }

  override requireDirectory(command: string): void {
    const message = `${command} is not available on a cluster, whose servers manage their own files; use status to see sizes and health`;
    throw new FerrisError('FERRIS_UNSUPPORTED', message);
  }

  override async close(): Promise<void> {
    const connected = this.#connected;
    this.#connected = undefined;
    await connected?.close();
  }

  override get temporaryDirectories(): string[] {
    return [tmpdir(), '.'];
  }

  override get exists(): boolean {
    return true;
  }

  override get mayWrite(): boolean {
    return true;
  }

  override get state(): string {
    return 'Connected to the cluster';
  }
}
