// Decides whether a server may run, and which peers a process accepts messages from.
//
//     waiting ──> running        A server votes and serves only while it is running.
//        └──────────┴──> refused
//
// A waiting server exchanges a hello with every peer. When all of them have responded or timed
// out, the driver calls `decide`, and repeats the round if necessary. The models in ../spec/ check
// these rules. The first three apply while there is no log to consult:
//
// 1. A founder promises to vouch only for the first disk that it sees for each other founder.
// 2. A majority of founders with new directories bootstrap the cluster once they have all promised
//    each other. The group must include every founder that they have met.
// 3. Any other new founder needs the promises of a majority of the *other* founders. It cannot
//    count itself, because an empty directory doesn't know whether it has voted before.
//
// From then on, the roster in the log (roster.ts) is the authority:
//
// 4. A member restarts only after another coordinator has checked it. A copy that reaches no
//    coordinator therefore never advances its incarnation past that of the original. Only
//    coordinators accept a witness that is itself waiting, as they must after a full restart.
// 5. A joining server runs only once a committed roster lists it, because another one may have been
//    offered the same node ID.
// 6. A voter raises its incarnation only after a leader has accepted its log. Otherwise an old copy
//    that the leader rejects would make the current directory look outdated.
// 7. Only a committed roster can refuse a server that is running or that the roster lists, and its
//    verdict is persisted. Any other server is refused if a peer's table contradicts it.
// 8. A sole founder has no peer to ask, so it listens briefly before it bootstraps a cluster. Until
//    that cluster has had a second voter, it yields to a cluster whose voters contact it as their founder.

import type { Random } from '../../base/random.ts';
import type { NodeId } from '../../env/program.ts';
import {
  areDifferentClusters,
  entriesOf,
  findMismatch,
  type Hello,
  type Identity,
  isNews,
  isTaken,
  learnFrom,
  lowestId,
  type Member,
  type Members,
  type Mismatch,
  newestRoster,
  ownEntry,
  type Roster,
  withRoster,
} from './roster.ts';

export type GateState = 'waiting' | 'running' | 'refused';

export interface GateRefusal {
  /** `duplicate`: the directory is a copy, and the original is running. */
  readonly kind: Mismatch | 'duplicate' | 'missing log';
  /** The hello that caused the refusal; absent if the verdict is from a log or an earlier start. */
  readonly witness?: Hello | undefined;
}

export interface GateOptions {
  readonly identity: Identity;
  readonly founders: readonly NodeId[];
  /** The node ID of the storage server, if the process also runs a coordinator. */
  readonly storage?: NodeId | undefined;
  /**
   * Persists the identity; returns false if the write failed. The driver must not send a hello
   * until the write is durable.
   */
  readonly save: (identity: Identity) => boolean;
}

/** Rule 8. The members of a running cluster redial a missing server every 200 ms. */
const SOLE_FOUNDER_WAIT_MS = 500;

/** The identity of an empty directory. */
export function emptyIdentity(node: NodeId, random: Pick<Random, 'u32'>): Identity {
  const disk = [random.u32(), random.u32()].map((n) => n.toString(16).padStart(8, '0')).join('');
  return { node, disk, members: {}, promises: {} };
}

/** A client has no directory. It runs at once, and adopts the roster of the first running server. */
export function clientGate(): Gate {
  return new Gate({ identity: { members: {}, promises: {} }, founders: [], save: () => true });
}

export class Gate {
  readonly #options: GateOptions;
  #identity: Identity;
  #isRunning: boolean;
  /** The step to this start's incarnation. */
  #raise: 'unconfirmed' | 'due' | 'done' = 'unconfirmed';
  #nonce: number | undefined;
  #refusal: GateRefusal | undefined;
  #claims: Members = {};
  /** The latest hello of each server that was accepted while this one was waiting. */
  readonly #accepted = new Map<NodeId, Hello>();
  /** The servers that responded as members of another cluster. */
  readonly #foreign = new Map<NodeId, Hello>();

  constructor(options: GateOptions) {
    const { identity } = options;
    this.#options = options;
    this.#identity = identity;
    this.#isRunning = identity.node === undefined;
    this.#refusal = identity.refused && { kind: identity.refused };
  }

  get state(): GateState {
    if (this.#refusal !== undefined) return 'refused';
    return this.#isRunning ? 'running' : 'waiting';
  }

  get refusal(): GateRefusal | undefined {
    return this.#refusal;
  }

  /** A new object whenever the contents have changed. */
  get identity(): Identity {
    return this.#identity;
  }

  /**
   * What servers have said about themselves that the roster does not record yet. A new object
   * whenever the contents have changed.
   */
  get claims(): Members {
    return this.#claims;
  }

  get hello(): Hello {
    const { storage } = this.#options;
    const isRunning = this.state === 'running';
    const features = { commitsRoster: true, hasCounters: true };
    return { ...this.#identity, isRunning, storage, nextNonce: this.#nonce, ...features };
  }

  /** True if this directory may belong to another cluster than the servers around it. */
  get isDisputed(): boolean {
    return this.state === 'refused' || (!this.#isRunning && this.#foreign.size > 0);
  }

  /**
   * Processes a peer's hello, and returns the mismatch if the peer must be rejected.
   * @param isResponse the peer was found at a member's address, rather than connecting by itself
   */
  receive(peer: Hello, isResponse: boolean): GateRefusal['kind'] | undefined {
    const own = this.#identity;
    const { node } = peer;
    if (areDifferentClusters(own, peer)) {
      if (isResponse && node !== undefined) this.#foreign.set(node, peer);
      if (isWipedSoleFounder(own, peer)) this.#refuseForGood('wiped', peer);
      return 'foreign';
    }
    if (node === undefined) return undefined;
    if (node === own.node) {
      if (isResponse && peer.isRunning && !this.#isRunning) this.#refuse('duplicate', peer);
      return 'duplicate';
    }
    // A stale peer's roster is not trusted: a copy of the only coordinator could have committed it.
    if (peer.roster !== undefined && findMismatch(peer, own) !== 'stale')
      if (own.node !== undefined || peer.isRunning) this.adopt(peer.roster, peer);
    const mismatch = findMismatch(peer, this.#identity);
    if (mismatch !== undefined || this.#refusal !== undefined) return mismatch;
    this.#foreign.delete(node);
    this.#checkSelf(node, peer);
    this.#record(node, peer);
    this.#noteClaim(peer);
    return undefined;
  }

  /**
   * Ends a round of hellos: starts the server, refuses it, or leaves it waiting.
   * @param waitedMs the time since the server began to listen
   */
  decide(coordinators: readonly NodeId[], random: Pick<Random, 'u32'>, waitedMs: number): void {
    const { node, disk } = this.#identity;
    if (this.state !== 'waiting' || node === undefined) return;
    this.#nonce ??= random.u32();
    const foreign = coordinators.flatMap((id) => this.#foreign.get(id) ?? []);
    if (2 * foreign.length > coordinators.length) {
      this.#refuse('foreign', foreign[0] as Hello);
      return;
    }
    const entry = ownEntry(this.#identity);
    const witnesses = coordinators
      .flatMap((id) => this.#accepted.get(id) ?? [])
      .filter((peer) => ownEntry(peer) && (peer.isRunning || coordinators.includes(node)));
    const needed = coordinators.some((id) => id !== node) ? Math.max(1, foreign.length) : 0;
    if (entry !== undefined && witnesses.length < needed) return;
    const admitted = entry === undefined ? this.#admit(node, waitedMs) : this.#identity;
    if (admitted === undefined) return;

    const { incarnation = 0, nonce } = entry ?? {};
    const members = { ...admitted.members, [node]: { disk, incarnation, nonce } };
    const clusterId = admitted.clusterId ?? lowestId(Object.values(members).map((m) => m.disk));
    this.#isRunning = this.#update({ ...admitted, clusterId, members });
    this.#noteClaim(this.hello);
    if (!coordinators.includes(node)) this.#raise = 'due';
    this.#raiseIncarnation();
  }

  /** Rule 6: reports that a leader has accepted this server's log. */
  confirmLog(): void {
    if (!this.#identity.hasLog) this.#update({ ...this.#identity, hasLog: true });
    if (this.#raise === 'unconfirmed') this.#raise = 'due';
    this.#raiseIncarnation();
  }

  /** Reports that the coordinator has no log, which is normal only until it has had one. */
  reportEmptyLog(): void {
    if (this.#identity.hasLog) this.#refuse('missing log', undefined);
  }

  /** Adopts a committed roster if it is newer than the cached one. */
  adopt(roster: Roster, witness?: Hello): void {
    const own = this.#identity;
    if (newestRoster(own.roster, roster) === own.roster) return;
    const mismatch = this.#verdictOf(roster);
    if (mismatch !== undefined) this.#refuseForGood(mismatch, witness);
    if (this.#refusal !== undefined) return;
    // The roster is only a cache, so it is used even if it is not saved.
    this.#identity = withRoster(own, roster);
    if (ownEntry(own) !== undefined) this.#options.save(this.#identity);
    const open = entriesOf(this.#claims).filter((claim) => isNews(roster.members, ...claim));
    this.#claims = Object.fromEntries(open);
    this.#noteClaim(this.hello);
    this.#raiseIncarnation();
  }

  /**
   * A directory stays at most one incarnation ahead of the roster. Otherwise a copy that has crashed
   * repeatedly could overtake the directory that the cluster has been using.
   */
  #raiseIncarnation(): void {
    if (this.#raise !== 'due' || this.state !== 'running') return;
    const own = this.#identity;
    const node = own.node as NodeId;
    const entry = ownEntry(own) as Member;
    if (own.roster && own.roster.members[node]?.incarnation !== entry.incarnation) return;
    const started = { ...entry, incarnation: entry.incarnation + 1, nonce: this.#nonce };
    if (this.#update({ ...own, members: { ...own.members, [node]: started } }))
      this.#raise = 'done';
    this.#noteClaim(this.hello);
  }

  /** Rules 4 and 7. */
  #checkSelf(node: NodeId, witness: Hello): void {
    const own = this.#identity;
    // An older roster may list another disk under a reused ID, but it cannot be wrong about this one.
    const { roster } = witness;
    const isListed = roster !== undefined && roster.members[own.node ?? 0]?.disk === own.disk;
    if (isListed && this.#verdictOf(roster) === 'stale') this.#refuseForGood('stale', witness);
    if (this.#isRunning) return;
    const mismatch = findMismatch(own, witness);
    if (mismatch === undefined) this.#accepted.set(node, witness);
    else if (own.roster?.members[own.node as NodeId] === undefined) this.#refuse(mismatch, witness);
    else this.#accepted.delete(node);
  }

  #verdictOf(roster: Roster): Mismatch | undefined {
    const own = this.#identity;
    const { node, disk } = own;
    const claim = { disk, incarnation: 0, storage: this.#options.storage };
    if (node !== undefined && !ownEntry(own) && isTaken(roster.members, node, claim))
      return 'wiped';
    return findMismatch(own, { ...roster, promises: {} });
  }

  /** Rule 1. A refused directory also records the promise, so it cannot bootstrap later (rule 2). */
  #record(node: NodeId, peer: Hello): void {
    let next = this.#identity;
    if (this.#isFounder(node) && peer.disk !== undefined)
      next = { ...next, promises: { [node]: peer.disk, ...next.promises } };
    // A client ignores the table of a waiting server, whose directory may prove to be foreign.
    const canMerge =
      next.node === undefined ? peer.isRunning : (ownEntry(next) ?? peer.members[next.node]);
    if (canMerge && this.#refusal === undefined) next = learnFrom(next, peer);
    this.#update(next);
  }

  /** A new founder claims nothing, because only rules 2 and 3 can admit it. */
  #noteClaim(server: Hello): void {
    const { node, disk, storage, hasCounters } = server;
    if (node === undefined || this.#identity.node === undefined) return;
    const entry = ownEntry(server) ?? (this.#isFounder(node) ? undefined : { incarnation: 0 });
    if (entry === undefined) return;
    const { incarnation, nonce }: Member = entry;
    const claim = { disk, incarnation, nonce, storage, hasCounters };
    const listed = this.#identity.roster?.members ?? {};
    if (isNews(listed, node, claim) && isNews(this.#claims, node, claim))
      this.#claims = { ...this.#claims, [node]: claim };
  }

  /** Returns the identity with which a new directory starts, or undefined if it must wait. */
  #admit(node: NodeId, waitedMs: number): Identity | undefined {
    const { founders } = this.#options;
    const own = this.#identity;
    if (!this.#isFounder(node)) return undefined; // rule 5
    if (founders.length === 1 && waitedMs < SOLE_FOUNDER_WAIT_MS) return undefined;
    const peers = founders.flatMap((id) => this.#accepted.get(id) ?? []);
    const group = [own, ...peers];
    if (2 * group.length > founders.length && group.every((one) => canBootstrapWith(one, group))) {
      const entries = group.map((one) => [one.node, { disk: one.disk, incarnation: 0 }]);
      return { ...own, members: Object.fromEntries(entries) };
    }
    const vouchers = peers.filter((peer) => peer.promises[node] === own.disk);
    return 2 * vouchers.length > founders.length - 1 ? peers.reduce(learnFrom, own) : undefined;
  }

  #isFounder(node: NodeId): boolean {
    return this.#options.founders.includes(node);
  }

  #refuse(kind: GateRefusal['kind'], witness: Hello | undefined): void {
    this.#refusal ??= { kind, witness };
  }

  #refuseForGood(kind: Mismatch, witness: Hello | undefined): void {
    if (this.#refusal === undefined) this.#update({ ...this.#identity, refused: kind });
    this.#refuse(kind, witness);
  }

  #update(next: Identity): boolean {
    if (JSON.stringify(next) === JSON.stringify(this.#identity)) return true;
    if (!this.#options.save(next)) return false;
    this.#identity = next;
    return true;
  }
}

/** Rule 8. @param peer a server of another cluster with the same founders */
function isWipedSoleFounder({ node, members, roster }: Identity, peer: Hello): boolean {
  // Only a roster tells which members have voted.
  const others = entriesOf(members).filter(
    ([id, { hasVoted }]) => id !== node && (hasVoted || !roster),
  );
  if (node === undefined || peer.node === node || others.length > 0) return false;
  const listed = peer.roster?.members;
  return peer.isRunning && listed?.[peer.node ?? 0]?.hasVoted === true && !listed[node]?.hasLeft;
}

/** True if the founder is new and has promised exactly the other disks of the group. */
function canBootstrapWith(founder: Identity, group: readonly Identity[]): boolean {
  const { promises } = founder;
  if (ownEntry(founder) || Object.keys(promises).length !== group.length - 1) return false;
  return group.every((other) => other === founder || promises[other.node as NodeId] === other.disk);
}
