// Determines a server's cluster and node IDs: from its directory, or from its options on first start.

import { randomInt } from 'node:crypto';
import { FerrisError } from '../../base/errors.ts';
import { emptyIdentity } from '../../distributed/identity/gate.ts';
import {
  FOUNDER_STORAGE_OFFSET,
  type Identity,
  type Member,
  ownEntry,
} from '../../distributed/identity/roster.ts';
import type { NodeId } from '../../env/program.ts';
import { discover } from './discovery.ts';
import { type AddressMap, PROTOCOL } from './greeting.ts';
import { type JoinOptions, waitForNodeId } from './join.ts';
import { FOUNDERS_MAX } from './node-ids.ts';
import type { ServerState } from './server-file.ts';

/** A seeded generator would give a disk ID only the 32 bits of its seed. */
export const SYSTEM_RANDOM = { u32: (): number => randomInt(2 ** 32) };

export interface BootstrapOptions extends JoinOptions {
  readonly coordinates: boolean;
}

/**
 * A server bootstraps a cluster if its own address is among the seeds, and joins one otherwise.
 * @throws FERRIS_INVALID_ARGUMENT, FERRIS_NO_QUORUM
 */
export async function newServer(options: BootstrapOptions): Promise<ServerState> {
  const { address, seeds } = options;
  // Sorted, because a founder's position is its node ID.
  const founders = seeds.length === 0 ? [address] : [...new Set(seeds)].sort();
  const position = founders.indexOf(address) + 1;
  if (position === 0) return joiningServer(options);
  if (founders.length > FOUNDERS_MAX) {
    const message = `${founders.length} coordinators are over the limit of ${FOUNDERS_MAX}; found the cluster with 3 or 5 servers and let the others join`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  if (seeds.length === 0)
    options.log?.('founding a new cluster of one server, because no other servers are listed');
  const cluster = founders.join();
  await assertNoOtherCluster(cluster, options);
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

/** A server that was meant to join, but lists its own address, would found a second cluster. */
async function assertNoOtherCluster(cluster: string, options: BootstrapOptions): Promise<void> {
  const { address, seeds, key } = options;
  const check = async (seed: string): Promise<void> => {
    const request = { ferrisdb: PROTOCOL, asks: 'client' } as const;
    const response = await discover(seed, request, key).catch(() => undefined);
    if (!response || response.cluster === cluster || !response.hello.isRunning) return;
    const message = `cannot found a cluster with ${seed}, which already belongs to one; to join that cluster, leave this server's own address out of the list of servers`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  };
  await Promise.all(seeds.filter((seed) => seed !== address).map(check));
}

/** Asks the seeds for node IDs. Throws like `waitForNodeId`. */
async function joiningServer(options: BootstrapOptions): Promise<ServerState> {
  const { address, coordinates } = options;
  const { id: storage, cluster, book, coordinators } = await waitForNodeId('server', options);
  const coordinator = coordinates ? (await waitForNodeId('coordinator', options)).id : undefined;
  return { version: 1, address, cluster, book, coordinators, storage, coordinator };
}

/**
 * A server may change its address. Its seeds only tell it where to look for its peers, which may
 * have moved too. @throws FERRIS_INVALID_ARGUMENT
 */
export function restartedServer(stored: ServerState, options: BootstrapOptions): ServerState {
  const { address, seeds } = options;
  const { cluster, book, identity, coordinator, storage } = stored;
  const addresses = Object.values(book).map((entry) => entry.address);
  const isKnown = (seed: string): boolean => [...cluster.split(','), ...addresses].includes(seed);
  const isAlone = Object.keys(book).every((id) => [coordinator, storage].includes(Number(id)));
  if (isAlone && seeds.some((seed) => seed !== address) && !seeds.some(isKnown))
    throw otherCluster(cluster);
  // A sole founder that has yielded its address to another cluster may run at a new one.
  const hasYielded = identity?.refused === 'wiped' && ownEntry(identity) !== undefined;
  if (hasYielded && address !== stored.address)
    return { ...stored, address, identity: { ...identity, refused: undefined } };
  return { ...stored, address };
}

/** Gets new node IDs for a joining server whose own were given to another directory first. */
export async function renumberedServer(
  stored: ServerState,
  options: BootstrapOptions,
): Promise<ServerState> {
  const seeds = stored.coordinators.nodes.flatMap((node) => stored.book[node]?.address ?? []);
  const coordinates = stored.coordinator !== undefined;
  const state = await joiningServer({ ...options, seeds, coordinates });
  return { ...state, identity: { ...newIdentity(state), disk: stored.identity?.disk } };
}

export function otherCluster(own: string): FerrisError {
  const message = `this directory belongs to the cluster ${own}; list one of its running servers, or use a new directory to join another cluster`;
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** Creates the identity of a new directory, or of one that version 0.1.0 left without an identity. */
export function newIdentity(state: ServerState): Identity {
  const node = state.coordinator ?? state.storage;
  const identity = emptyIdentity(node, SYSTEM_RANDOM);
  const members = startedMembers(state.book);
  return node in members ? { ...identity, members } : identity;
}

/** The servers that have started. Start times serve as incarnations, to detect an outdated copy. */
function startedMembers(book: AddressMap): Record<NodeId, Member> {
  const members: Record<NodeId, Member> = {};
  const processes = new Set<string>();
  // Integer keys are listed in ascending order, so a coordinator precedes its storage server.
  for (const [node, { address, sinceMs }] of Object.entries(book)) {
    const process = `${address} ${sinceMs}`;
    if (sinceMs > 0 && !processes.has(process)) members[Number(node)] = { incarnation: sinceMs };
    processes.add(process);
  }
  return members;
}

/** True if the server is not a founder, and the cluster has not admitted it yet. */
export function isJoiner(cluster: string, identity: Identity): boolean {
  return ownEntry(identity) === undefined && !foundersOf(cluster).includes(identity.node ?? 0);
}

/** The node IDs of the founding coordinators. */
export function foundersOf(cluster: string): NodeId[] {
  return cluster.split(',').map((_, i) => i + 1);
}
