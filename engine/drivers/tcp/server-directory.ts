// An open server directory: its locks, its volumes, and its persistent identity (server-file.ts).

import { join } from 'node:path';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import type { Identity } from '../../distributed/identity/roster.ts';
import type { Volume } from '../../env/files.ts';
import { nodeFiles } from '../../env/node/files-node.ts';
import { newIdentity } from './bootstrap.ts';
import { replacementRemedy } from './refusal.ts';
import { readDiskId, type ServerState, writeDiskId, writeServerFile } from './server-file.ts';

export type Role = 'coordinator' | 'storage';

export class ServerDirectory {
  readonly path: string;
  readonly volumes = new Map<Role, Volume>();
  state: ServerState & { readonly identity: Identity };
  readonly #isIdentityStored: boolean;
  #isOpen = false;

  /** Touches no files. */
  constructor(path: string, state: ServerState) {
    this.path = path;
    this.state = { ...state, identity: state.identity ?? newIdentity(state) };
    this.#isIdentityStored = state.identity !== undefined;
  }

  /** The address of another member, for error messages. */
  get member(): string {
    const { coordinators, book, cluster, coordinator } = this.state;
    const other = coordinators.nodes.find((node) => node !== coordinator) ?? 1;
    return book[other]?.address ?? (cluster.split(',')[other - 1] as string);
  }

  /**
   * Locks and verifies the subdirectories, and writes server.json.
   * @throws FERRIS_INVALID_ARGUMENT, FERRIS_IO, FERRIS_LOCKED
   */
  async open(): Promise<void> {
    const { coordinator, identity } = this.state;
    const roles: Role[] = coordinator === undefined ? ['storage'] : ['coordinator', 'storage'];
    for (const role of roles) {
      const subdirectory = join(this.path, role);
      this.volumes.set(role, await nodeFiles(subdirectory, { syncs: 'later' }).mount());
      const disk = readDiskId(subdirectory);
      if (disk === identity.disk) continue;
      // An empty store is safe, because the storage server enlists under a new server ID.
      const isReplaceable = role === 'storage' && disk === undefined;
      if (this.#isIdentityStored && !isReplaceable) throw this.#mismatch(role, disk);
      writeDiskId(subdirectory, identity.disk as string);
    }
    writeServerFile(this.path, this.state);
    this.#isOpen = true;
  }

  /** Persists a change. Returns the error instead of throwing it, because a full disk can recover. */
  update(change: Partial<ServerDirectory['state']>): FerrisError | undefined {
    if (!this.#isOpen) return new FerrisError('FERRIS_CLOSED', `${this.path} is not open`);
    try {
      const state = { ...this.state, ...change };
      writeServerFile(this.path, state);
      this.state = state;
      return undefined;
    } catch (error) {
      if (isFerrisError(error)) return error;
      throw error;
    }
  }

  /** Releases the locks. Closing a volume that its driver has already closed does nothing. */
  async close(): Promise<void> {
    this.#isOpen = false;
    await Promise.all([...this.volumes.values()].map((volume) => volume.close()));
  }

  #mismatch(role: Role, disk: string | undefined): FerrisError {
    const problem = disk === undefined ? 'is empty or incomplete' : 'belongs to another server';
    const remedy =
      role === 'storage'
        ? 'move it away, and the server will copy the data from its peers'
        : `the coordinator cannot vote without its own log; ${replacementRemedy({ member: this.member, isCoordinator: true })}`;
    const message = `${join(this.path, role)} ${problem}; ${remedy}`;
    return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
}
