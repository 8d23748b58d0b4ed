// A server's directory: its locks, its volumes, and its persistent identity.
//
// The identity is kept in DIR/identity/, with a checksum, by the same code as in the simulator
// (identity-files.ts). server.json is a copy for operators and tools, and the only record that
// version 0.1.0 wrote. Either is enough to start from, but a directory with neither is never taken
// for a new one while it holds data.

import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import { IdentityFiles } from '../../distributed/identity/identity-files.ts';
import { type Identity, ownEntry } from '../../distributed/identity/roster.ts';
import type { Volume } from '../../env/files.ts';
import { checkDirectory, nodeFiles } from '../../env/node/files-node.ts';
import { newIdentity } from './bootstrap.ts';
import { replacementRemedy } from './refusal.ts';
import {
  readDiskId,
  readServerFile,
  type ServerState,
  writeDiskId,
  writeServerFile,
} from './server-file.ts';

export type Role = 'coordinator' | 'storage';

const IDENTITY = 'identity';
const CHECK_INTERVAL_MS = 1_000;
const DATA_FILE = /\.(rft|snp|wal|sst|man)$/;

/** Returns undefined if the directory has no server. @throws FERRIS_CORRUPTION, FERRIS_IO */
export async function loadServerState(
  path: string,
  log: ((message: string) => void) | undefined,
): Promise<ServerState | undefined> {
  const checked = await readIdentityFiles(path);
  let copy: ServerState | undefined;
  try {
    copy = readServerFile(path);
  } catch (error) {
    if (checked === undefined || !isFerrisError(error, 'FERRIS_CORRUPTION')) throw error;
  }
  if (checked !== undefined && copy === undefined)
    log?.(`${join(path, 'server.json')} is missing or damaged, and will be written again`);
  if (checked !== undefined && !(copy && hasStartedSince(copy, checked))) return checked;
  if (copy === undefined) return assertNoData(path);
  // Other servers trust a relayed roster, so one without a checksum is discarded.
  return { ...copy, identity: copy.identity && { ...copy.identity, roster: undefined } };
}

async function readIdentityFiles(path: string): Promise<ServerState | undefined> {
  if (!existsSync(join(path, IDENTITY))) return undefined;
  let volume: Volume | undefined;
  try {
    volume = await nodeFiles(join(path, IDENTITY)).mount();
    const files = new IdentityFiles<ServerState>(volume.files);
    return files.load();
  } catch (error) {
    // `open` reports a server that is already running.
    if (isFerrisError(error, 'FERRIS_LOCKED')) return undefined;
    throw error;
  } finally {
    await volume?.close();
  }
}

/**
 * True if version 0.1.0 has run the server since the identity was written. A flipped bit in either
 * number has the same effect, which is harmless, because the rest of the copy is then intact.
 */
function hasStartedSince(copy: ServerState, checked: ServerState): boolean {
  const sinceMs = ({ book }: ServerState): number => book[checked.storage]?.sinceMs ?? 0;
  const incarnation = ({ identity }: ServerState): number =>
    identity?.members[checked.coordinator ?? checked.storage]?.incarnation ?? 0;
  return sinceMs(copy) > sinceMs(checked) || incarnation(copy) > incarnation(checked);
}

function assertNoData(path: string): undefined {
  for (const role of ['coordinator', 'storage']) {
    const subdirectory = join(path, role);
    if (!existsSync(subdirectory)) continue;
    if (!readdirSync(subdirectory).some((name) => DATA_FILE.test(name))) continue;
    const message = `${subdirectory} holds a server's data, but ${join(path, 'server.json')} is missing; restore the file, or replace this server with a new directory; if it was the only server, save its data with "ferrisdb recover"`;
    throw new FerrisError('FERRIS_CORRUPTION', message);
  }
  return undefined;
}

export class ServerDirectory {
  readonly path: string;
  readonly volumes = new Map<Role | typeof IDENTITY, Volume>();
  state: ServerState & { readonly identity: Identity };
  readonly #isIdentityStored: boolean;
  /** Unlike `path`, it does not depend on the working directory. */
  readonly #root: string;
  #files: IdentityFiles<ServerState> | undefined;
  #checks: ReturnType<typeof setInterval> | undefined;

  /** Touches no files. */
  constructor(path: string, state: ServerState) {
    this.path = path;
    this.#root = resolve(path);
    this.state = { ...state, identity: state.identity ?? newIdentity(state) };
    this.#isIdentityStored = state.identity !== undefined;
  }

  /** The address of another voter, for error messages. */
  get member(): string | undefined {
    const { coordinators, book, cluster, coordinator } = this.state;
    const other = coordinators.nodes.find((node) => node !== coordinator);
    return other === undefined
      ? undefined
      : (book[other]?.address ?? cluster.split(',')[other - 1]);
  }

  /**
   * Locks and verifies the subdirectories, and writes the identity.
   * @throws FERRIS_INVALID_ARGUMENT, FERRIS_IO, FERRIS_LOCKED, FERRIS_NO_SPACE
   */
  async open(): Promise<void> {
    const { coordinator, identity } = this.state;
    const roles: Role[] = coordinator === undefined ? ['storage'] : ['coordinator', 'storage'];
    for (const role of roles) {
      const subdirectory = join(this.#root, role);
      this.volumes.set(role, await nodeFiles(subdirectory, { syncs: 'later' }).mount());
      const disk = readDiskId(subdirectory);
      if (disk === identity.disk) continue;
      // An empty store is safe, because the storage server registers under a new server ID.
      const isReplaceable = role === 'storage' && disk === undefined;
      if (this.#isIdentityStored && !isReplaceable) throw this.#mismatch(role, disk);
      writeDiskId(subdirectory, identity.disk as string);
    }
    const volume = await nodeFiles(join(this.#root, IDENTITY)).mount();
    this.volumes.set(IDENTITY, volume);
    this.#files = new IdentityFiles(volume.files);
    // A loss stops the node that uses the volume, and with it the server, even if it is idle.
    this.#checks = setInterval(() => {
      for (const { files } of this.volumes.values()) checkDirectory(files);
    }, CHECK_INTERVAL_MS).unref();
    const error = this.update({});
    // A member needs no write to start, so it can wait for space while it runs.
    if (error !== undefined && !(this.#isIdentityStored && ownEntry(identity))) throw error;
  }

  /** Persists a change. Returns the error instead of throwing it, because a full disk can recover. */
  update(change: Partial<ServerDirectory['state']>): FerrisError | undefined {
    const files = this.#files;
    if (files === undefined) return new FerrisError('FERRIS_CLOSED', `${this.path} is not open`);
    try {
      const state = { ...this.state, ...change };
      if (!files.save(state))
        return new FerrisError('FERRIS_NO_SPACE', `could not write ${this.path}; free some space`);
      files.settle();
      writeServerFile(this.#root, state);
      this.state = state;
      return undefined;
    } catch (error) {
      if (isFerrisError(error)) return error;
      throw error;
    }
  }

  /** Releases the locks. Closing a volume that its driver has already closed does nothing. */
  async close(): Promise<void> {
    this.#files = undefined;
    clearInterval(this.#checks);
    await Promise.all([...this.volumes.values()].map((volume) => volume.close()));
  }

  #mismatch(role: Role, disk: string | undefined): FerrisError {
    const problem = disk === undefined ? 'is empty or incomplete' : 'belongs to another server';
    const remedy =
      role === 'storage'
        ? 'move it away, and the server will copy the data from its peers'
        : `the coordinator cannot vote without its own log; ${replacementRemedy({ directory: this.path, member: this.member, isCoordinator: true })}`;
    const message = `${join(this.path, role)} ${problem}; ${remedy}`;
    return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
}
