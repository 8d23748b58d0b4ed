// Determines a server's cluster and node IDs: from its directory, or from its options on first start.

import { randomInt } from 'node:crypto';
import { FerrisError } from '../../base/errors.ts';
import { emptyIdentity } from '../../distributed/identity/gate.ts';
import type { Identity } from '../../distributed/identity/roster.ts';
import type { NodeId } from '../../env/program.ts';
import { requestNodeId } from './discovery.ts';
import { legacyMembers } from './legacy.ts';
import { COORDINATORS_MAX, FOUNDER_STORAGE_OFFSET } from './node-ids.ts';
import type { ServerState } from './server-file.ts';

/** A seeded generator would give a disk ID only the 32 bits of its seed. */
export const SYSTEM_RANDOM = { u32: (): number => randomInt(2 ** 32) };

export interface BootstrapOptions {
  /** The advertised address. */
  readonly address: string;
  /** The canonical addresses given as `cluster`; empty by default. */
  readonly seeds: readonly string[];
  readonly coordinates: boolean;
  readonly key: Buffer | undefined;
}

/**
 * A server founds a cluster if its own address is among the seeds, and joins one otherwise.
 * @throws FERRIS_INVALID_ARGUMENT, FERRIS_NO_QUORUM
 */
export async function newServer(options: BootstrapOptions): Promise<ServerState> {
  const { address, seeds, coordinates, key } = options;
  // Sorted, because a founder's position is its node ID.
  const founders = seeds.length === 0 ? [address] : [...new Set(seeds)].sort();
  const position = founders.indexOf(address) + 1;
  if (position === 0) {
    const { id: storage, ...known } = await requestNodeId(founders, 'server', key);
    const coordinator = coordinates
      ? (await requestNodeId(founders, 'coordinator', key)).id
      : undefined;
    return { version: 1, address, ...known, storage, coordinator };
  }
  if (founders.length > COORDINATORS_MAX) {
    const message = `${founders.length} coordinators are over the limit of ${COORDINATORS_MAX}; found the cluster with 3 or 5 servers and let the others join`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  const cluster = founders.join();
  return {
    version: 1,
    address,
    cluster,
    book: {},
    coordinators: { version: 0, nodes: foundersOf(cluster) },
    storage: FOUNDER_STORAGE_OFFSET + position,
    coordinator: position,
  };
}

/** A server may change its address, but not its cluster. @throws FERRIS_INVALID_ARGUMENT */
export function restartedServer(stored: ServerState, options: BootstrapOptions): ServerState {
  const { address, seeds } = options;
  const { cluster, book } = stored;
  const members = [...cluster.split(','), ...Object.values(book).map((entry) => entry.address)];
  if (seeds.length === 0 || seeds.some((seed) => members.includes(seed)))
    return { ...stored, address };
  const message = `this directory belongs to the cluster ${cluster}; use a new directory to join another cluster`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** Creates the identity of a new directory, or of a legacy one (legacy.ts). */
export function newIdentity(state: ServerState): Identity {
  const node = state.coordinator ?? state.storage;
  const identity = emptyIdentity(node, foundersOf(state.cluster), SYSTEM_RANDOM);
  const members = legacyMembers(state.book);
  return node in members ? { ...identity, members } : identity;
}

/** The node IDs of the founding coordinators. */
export function foundersOf(cluster: string): NodeId[] {
  return cluster.split(',').map((_, i) => i + 1);
}
