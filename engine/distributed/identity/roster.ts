// The roster: which directory holds the state of each server of a cluster.
//
//     version 812   server 1   disk 1f0c…   incarnation 4
//                   server 2   disk 9ab2…   incarnation 2
//
// A node ID alone proves nothing, because any directory can be started under it. The coordinators
// therefore commit the roster to their log (coordinator/roster-changes.ts). Every server caches the
// newest version that it has seen and sends it in each handshake, and the receiver checks the sender
// against its own copy. A server is listed under its coordinator's node ID, or under its storage
// server's if it has no coordinator.
//
// 1. A member's disk ID never changes, and its incarnation only increases.
// 2. A newer version replaces an older one as a whole. Tables are merged by gossip only until the
//    first version is committed: during bootstrap, and among the directories of version 0.1.0.
// 3. Servers that are admitted concurrently can choose different cluster IDs. The lowest one wins.
//    Two servers belong to different clusters only if they also disagree about a disk.

import type { NodeId } from '../../env/program.ts';

/** The storage server of founding coordinator N has the ID N + 10. */
export const FOUNDER_STORAGE_OFFSET = 10;

export interface Member {
  /** Absent until the server has claimed its entry, if its directory is from version 0.1.0. */
  readonly disk?: string | undefined;
  /** Increases each time the server starts. */
  readonly incarnation: number;
  /** Random for each start, so two copies of a directory differ even at the same incarnation. */
  readonly nonce?: number | undefined;
  /** The server's version has the counter operators of lsm/operators.ts. */
  readonly hasCounters?: boolean | undefined;
  /** The node ID of the server's storage server. Default: the ID under which it is listed. */
  readonly storage?: NodeId | undefined;
  /** The log index at which the leader last recorded the server. */
  readonly recorded?: number | undefined;
  /** The server is or was a voter. Old log entries name its node ID, so the ID is never reused. */
  readonly hasVoted?: boolean | undefined;
  /** The server has been removed, and its entry only reserves its node ID. */
  readonly hasLeft?: boolean | undefined;
}

export type Members = Readonly<Record<NodeId, Member>>;

export interface Membership {
  /** Absent until the first server with a disk ID has been admitted. */
  readonly clusterId?: string | undefined;
  readonly members: Members;
}

/** A membership that has been committed to the log. */
export interface Roster extends Membership {
  /** The index of its log entry. */
  readonly version: number;
}

/**
 * The state that a process persists about itself and its peers. Its `members` are those of its
 * `roster`, except that its own entry describes its directory and may not be committed yet.
 */
export interface Identity extends Membership {
  /** Absent for a client. */
  readonly node?: NodeId | undefined;
  /** Random; chosen when the directory is created. */
  readonly disk?: string | undefined;
  /** The first disk seen for each other founder. This server vouches for no other disk. */
  readonly promises: Readonly<Record<NodeId, string>>;
  readonly roster?: Roster | undefined;
  /** A leader has accepted the coordinator's log, so an empty log can no longer be a new one. */
  readonly hasLog?: boolean | undefined;
  /** The verdict of a committed roster on this directory, which no restart changes. */
  readonly refused?: Mismatch | undefined;
}

/** The handshake message. */
export interface Hello extends Identity {
  readonly isRunning: boolean;
  readonly storage?: NodeId | undefined;
  /** The nonce of the incarnation that this process may start after sending the hello. */
  readonly nextNonce?: number | undefined;
  /** Always true. Version 0.1.0 omits it, and is refused. */
  readonly commitsRoster?: boolean | undefined;
  /** See `Member`. */
  readonly hasCounters?: boolean | undefined;
}

/** Why a directory may not act as the member that it claims to be. */
export type Mismatch = 'wiped' | 'stale' | 'foreign';

/** The server's entry in its own roster; undefined until it has been admitted. */
export function ownEntry({ node, members }: Identity): Member | undefined {
  return node === undefined ? undefined : members[node];
}

export function areDifferentClusters(a: Membership, b: Membership): boolean {
  if (a.clusterId === undefined || b.clusterId === undefined) return false;
  if (a.clusterId === b.clusterId) return false;
  return Object.entries(a.members).some(([node, { disk }]) => {
    const other = b.members[Number(node)]?.disk;
    return disk !== undefined && other !== undefined && disk !== other;
  });
}

/** Checks `subject` against the records of `witness`. Both sides of a handshake run both checks. */
export function findMismatch(subject: Identity | Hello, witness: Identity): Mismatch | undefined {
  if (areDifferentClusters(subject, witness)) return 'foreign';
  if (subject.node === undefined) return undefined;
  const recorded = witness.members[subject.node];
  const claimed = ownEntry(subject);
  // The roster can overtake a hello, and then lists a later incarnation of the same process.
  const nonce = 'nextNonce' in subject ? subject.nextNonce : undefined;
  if (nonce !== undefined && recorded?.nonce === nonce && recorded.disk === subject.disk)
    return undefined;
  if (claimed === undefined) {
    const expected = recorded ? recorded.disk : (witness.promises[subject.node] ?? subject.disk);
    if (expected !== subject.disk) return 'wiped';
    // A copy from before the admission has the right disk ID, but none of the server's state.
    return recorded?.incarnation ? 'stale' : undefined;
  }
  if (recorded === undefined) return undefined;
  if (recorded.disk === undefined)
    return claimed.disk === undefined && isBehind(claimed, recorded) ? 'stale' : undefined;
  // An entry without a disk ID belongs to a copy from before the server had one.
  if (recorded.disk !== subject.disk) return claimed.disk === undefined ? 'stale' : 'foreign';
  return isBehind(claimed, recorded) ? 'stale' : undefined;
}

function isBehind(claimed: Member, recorded: Member): boolean {
  if (claimed.incarnation !== recorded.incarnation)
    return claimed.incarnation < recorded.incarnation;
  return claimed.nonce !== recorded.nonce;
}

/** Adds what a peer of the same cluster knows. Only a server itself updates its own entry. */
export function learnFrom(own: Identity, peer: Identity): Identity {
  const roster = newestRoster(own.roster, peer.roster);
  if (roster !== undefined) return withRoster(own, roster);
  const members = { ...own.members };
  for (const [node, entry] of entriesOf(peer.members)) {
    const known = members[node];
    if (known === undefined || (node !== own.node && supersedes(entry, known)))
      members[node] = entry;
  }
  return { ...own, members, clusterId: lowestId([own.clusterId, peer.clusterId]) };
}

export function withRoster(own: Identity, roster: Roster): Identity {
  if (roster === own.roster) return own;
  const entry = ownEntry(own);
  const members = entry ? { ...roster.members, [own.node as NodeId]: entry } : roster.members;
  return { ...own, clusterId: roster.clusterId, members, roster };
}

/** Prefers `a` if the versions are equal. */
export function newestRoster(a: Roster | undefined, b: Roster | undefined): Roster | undefined {
  return (b?.version ?? 0) > (a?.version ?? 0) ? b : a;
}

export function entriesOf(members: Members): [NodeId, Member][] {
  return Object.entries(members).map(([node, member]) => [Number(node), member]);
}

/** The node IDs that the servers use, except for those of servers that have left. */
export function nodesInUse(members: Members): Set<NodeId> {
  const present = entriesOf(members).filter(([, { hasLeft }]) => !hasLeft);
  return new Set(present.flatMap(([node, { storage = node }]) => [node, storage]));
}

/** True if another directory has one of the node IDs that a server claims. */
export function isTaken(members: Members, node: NodeId, { disk, storage = node }: Member): boolean {
  return entriesOf(members).some(([id, other]) =>
    id === node
      ? other.disk !== undefined && other.disk !== disk
      : [id, other.storage].some((used) => used === node || used === storage),
  );
}

/** True if the leader should record what a server claims about itself. */
export function isNews(members: Members, node: NodeId, claim: Member): boolean {
  const listed = members[node];
  if (isTaken(members, node, claim)) return false;
  if (listed === undefined || listed.hasLeft || supersedes(claim, listed)) return true;
  // The first roster has neither field, and a leader of version 0.7.0 omits the second.
  const addsField = (['storage', 'hasCounters'] as const).some(
    (name) => claim[name] && !listed[name],
  );
  return addsField && !isBehind(claim, listed);
}

function supersedes(entry: Member, known: Member): boolean {
  if (entry.disk !== known.disk) return known.disk === undefined;
  return entry.incarnation > known.incarnation;
}

export function lowestId(ids: readonly (string | undefined)[]): string | undefined {
  return ids.filter((id) => id !== undefined).sort()[0];
}

/** Validates JSON from a file or from the network. */
export function isIdentity(value: unknown): value is Identity {
  if (!isMembership(value)) return false;
  const { node = 0, disk = '', promises, roster } = value as Identity;
  if (!Number.isInteger(node) || typeof disk !== 'string' || !isTable(promises)) return false;
  return roster === undefined || (isMembership(roster) && Number.isSafeInteger(roster.version));
}

export function isMembership(value: unknown): value is Membership {
  const { clusterId = '', members } = (value ?? {}) as Membership;
  if (typeof clusterId !== 'string' || !isTable(members)) return false;
  return Object.values(members).every((member) => Number.isFinite(member?.incarnation));
}

function isTable(value: unknown): boolean {
  return typeof value === 'object' && value !== null;
}
