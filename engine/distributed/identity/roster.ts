// The roster: which directory holds the state of each server of a cluster.
//
//     cluster 1f0c…   server 1   disk 1f0c…   incarnation 4
//                     server 2   disk 9ab2…   incarnation 2
//
// A node ID alone proves nothing, because any directory can be started under it. Every server
// therefore persists the roster and sends it in each handshake, and the receiver checks the sender
// against its own copy. A server is listed under its coordinator's node ID, or under its storage
// server's if it has no coordinator.
//
// 1. A member's disk ID never changes, and its incarnation only increases.
// 2. Servers that are admitted concurrently can choose different cluster IDs. The lowest one wins.
//    Two rosters belong to different clusters only if they also disagree about a disk.

import type { NodeId } from '../../env/program.ts';

export interface Member {
  /** Absent while the server runs a release without disk IDs. */
  readonly disk?: string | undefined;
  /** Increases each time the server starts. */
  readonly incarnation: number;
  /** Random for each start, so two copies of a directory differ even at the same incarnation. */
  readonly nonce?: number | undefined;
  /** The directory predates disk IDs, so the server may be rolled back to a release without them. */
  readonly isUpgraded?: boolean | undefined;
}

export interface Roster {
  /** Absent until the first server with a disk ID has been admitted. */
  readonly clusterId?: string | undefined;
  readonly members: Readonly<Record<NodeId, Member>>;
}

/** The state that a process persists about itself and its peers. */
export interface Identity extends Roster {
  /** Absent for a client. */
  readonly node?: NodeId | undefined;
  /** Random; chosen when the directory is created. */
  readonly disk?: string | undefined;
  /** The first disk seen for each other founder. This server vouches for no other disk. */
  readonly promises: Readonly<Record<NodeId, string>>;
}

/** The handshake message. */
export interface Hello extends Identity {
  readonly isRunning: boolean;
}

/** Why a directory may not act as the member that it claims to be. */
export type Mismatch = 'wiped' | 'stale' | 'foreign';

/** The server's entry in its own roster; undefined until it has been admitted. */
export function ownEntry({ node, members }: Identity): Member | undefined {
  return node === undefined ? undefined : members[node];
}

export function areDifferentClusters(a: Roster, b: Roster): boolean {
  if (a.clusterId === undefined || b.clusterId === undefined) return false;
  if (a.clusterId === b.clusterId) return false;
  return Object.entries(a.members).some(([node, { disk }]) => {
    const other = b.members[Number(node)]?.disk;
    return disk !== undefined && other !== undefined && disk !== other;
  });
}

/** Checks `subject` against the records of `witness`. Both sides of a handshake run both checks. */
export function findMismatch(subject: Identity, witness: Identity): Mismatch | undefined {
  if (areDifferentClusters(subject, witness)) return 'foreign';
  if (subject.node === undefined) return undefined;
  const recorded = witness.members[subject.node];
  const claimed = ownEntry(subject);
  if (claimed === undefined) {
    const expected = recorded ? recorded.disk : (witness.promises[subject.node] ?? subject.disk);
    return expected === subject.disk ? undefined : 'wiped';
  }
  if (recorded === undefined) return undefined;
  // A release without disk IDs cannot be verified, but it never owns a directory created with one.
  if (subject.disk === undefined)
    return recorded.disk === undefined || recorded.isUpgraded ? undefined : 'foreign';
  if (recorded.disk === undefined)
    return claimed.disk === undefined && isBehind(claimed, recorded) ? 'stale' : undefined;
  if (recorded.disk !== subject.disk) return recorded.isUpgraded ? 'stale' : 'foreign';
  return isBehind(claimed, recorded) ? 'stale' : undefined;
}

function isBehind(claimed: Member, recorded: Member): boolean {
  if (claimed.incarnation !== recorded.incarnation)
    return claimed.incarnation < recorded.incarnation;
  return claimed.nonce !== recorded.nonce;
}

/** Adds what is newer in another roster of the same cluster. Only a server updates its own entry. */
export function mergeRoster(own: Identity, other: Roster): Identity {
  const members = { ...own.members };
  for (const [key, entry] of Object.entries(other.members)) {
    const node = Number(key);
    const known = members[node];
    if (known === undefined || (node !== own.node && supersedes(entry, known)))
      members[node] = entry;
  }
  return { ...own, members, clusterId: lowestId([own.clusterId, other.clusterId]) };
}

export function supersedes(entry: Member, known: Member): boolean {
  if (entry.disk !== known.disk) return known.disk === undefined;
  return entry.incarnation > known.incarnation;
}

export function lowestId(ids: readonly (string | undefined)[]): string | undefined {
  return ids.filter((id) => id !== undefined).sort()[0];
}

/** Validates JSON from a file or from the network. */
export function isIdentity(value: unknown): value is Identity {
  const { clusterId = '', node = 0, disk = '', members, promises } = (value ?? {}) as Identity;
  if (typeof clusterId !== 'string' || typeof disk !== 'string') return false;
  if (!Number.isInteger(node) || !isTable(members) || !isTable(promises)) return false;
  return Object.values(members).every((member) => Number.isFinite(member?.incarnation));
}

function isTable(value: unknown): boolean {
  return typeof value === 'object' && value !== null;
}
