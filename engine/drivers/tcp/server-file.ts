// The plain files in which a server records its identity.
//
//     DIR/server.json           its addresses, node IDs and roster; a copy of DIR/identity/
//     DIR/coordinator/=disk     the disk ID, which ties each subdirectory to the identity
//     DIR/storage/=disk
//
// `nodeFiles` ignores the name `=disk` (env/name-escape.ts).

import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { FerrisError } from '../../base/errors.ts';
import { type Identity, isIdentity } from '../../distributed/identity/roster.ts';
import { attempt } from '../../env/node/errors.ts';
import { syncDirectory } from '../../env/node/sync-directory.ts';
import type { NodeId } from '../../env/program.ts';
import {
  type AddressMap,
  areCoordinators,
  type Coordinators,
  isAddressMap,
  isNode,
} from './greeting.ts';

export interface ServerState {
  readonly version: 1;
  /** The advertised address. */
  readonly address: string;
  /** The address to listen on, if it differs from the advertised one. */
  readonly listen?: string | undefined;
  /** True if the last start had a secret. Versions before 0.8.0 do not record it. */
  readonly hasSecret?: true | undefined;
  /** The cluster's name: the addresses of its founders, in the order of their node IDs. */
  readonly cluster: string;
  readonly coordinators: Coordinators;
  readonly book: AddressMap;
  /** The node IDs of the storage server and, if the server has one, of the coordinator. */
  readonly storage: NodeId;
  readonly coordinator?: NodeId | undefined;
  /** Absent in a new directory, and in some of version 0.1.0. */
  readonly identity?: Identity | undefined;
}

const SERVER_FILE = 'server.json';
const DISK_FILE = '=disk';

/** Returns undefined if the directory has no server. @throws FERRIS_CORRUPTION, FERRIS_IO */
export function readServerFile(directory: string): ServerState | undefined {
  const path = join(directory, SERVER_FILE);
  const json = readIfExists(path);
  if (json === undefined) return undefined;
  try {
    const state = JSON.parse(json) as ServerState;
    if (isValid(state)) return state;
  } catch {
    // Reported below.
  }
  const message = `${path} is damaged; restore the file, or replace this server with a new directory`;
  throw new FerrisError('FERRIS_CORRUPTION', message);
}

function isValid(state: ServerState): boolean {
  const { version, address, cluster, coordinators, book, storage, identity } = state;
  if (version !== 1 || typeof address !== 'string' || typeof cluster !== 'string') return false;
  if (!areCoordinators(coordinators) || !isAddressMap(book) || !isNode(storage)) return false;
  return identity === undefined || isIdentity(identity);
}

/** A crash may leave the previous version, which is harmless for a copy. */
export function writeServerFile(directory: string, state: ServerState): void {
  replaceFile(join(directory, SERVER_FILE), `${JSON.stringify(state, undefined, 2)}\n`);
}

/** Returns undefined if the subdirectory is missing or was emptied. @throws FERRIS_IO */
export function readDiskId(subdirectory: string): string | undefined {
  return readIfExists(join(subdirectory, DISK_FILE));
}

/** @throws FERRIS_IO, FERRIS_NO_SPACE */
export function writeDiskId(subdirectory: string, disk: string): void {
  replaceFile(join(subdirectory, DISK_FILE), disk, syncDirectory);
}

function readIfExists(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return undefined;
    throw new FerrisError('FERRIS_IO', `could not read ${path}: ${message}`);
  }
}

/** Replaces a file atomically. The replacement is durable once its directory has been synced. */
function replaceFile(path: string, contents: string, sync?: (directory: string) => void): void {
  attempt(`write ${path}`, {}, () => {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    writeFileSync(`${path}.new`, contents, { flush: true });
    renameSync(`${path}.new`, path);
    sync?.(dirname(path));
  });
}
