// Decides whether a server may run, and which peers a process accepts messages from.
//
//     waiting ──> running        A server votes and serves only while it is running.
//        └──────────┴──> refused
//
// A waiting server exchanges a hello with every peer. When all of them have responded or timed
// out, the driver calls `decide`, and repeats the round if necessary. spec/Bootstrap.tla models
// rules 1 to 3.
//
// 1. A founder promises to vouch only for the first disk that it sees for each other founder.
// 2. A majority of founders with new directories found the cluster once they have all promised
//    each other. The group must include every founder that they have met.
// 3. Any other new founder needs the promises of a majority of the *other* founders. It cannot
//    count itself, because an empty directory doesn't know whether it has voted before.
// 4. A member restarts only after another coordinator has checked it. A copy that reaches no
//    coordinator therefore never advances its incarnation past that of the original. Only
//    coordinators accept a witness that is itself waiting, as they must after a full restart.
// 5. A waiting server is refused if a peer's roster contradicts it. A running server is refused
//    only after its own directory has been admitted again in another process.

import type { Random } from '../../base/random.ts';
import type { NodeId } from '../../env/program.ts';
import {
  areDifferentClusters,
  findMismatch,
  type Hello,
  type Identity,
  lowestId,
  type Mismatch,
  mergeRoster,
  ownEntry,
  supersedes,
} from './roster.ts';

export type GateState = 'waiting' | 'running' | 'refused';

export interface GateRefusal {
  /** `duplicate`: the directory is a copy, and the original is running. */
  readonly kind: Mismatch | 'duplicate';
  /** The hello that caused the refusal. */
  readonly witness: Hello;
}

export interface GateOptions {
  readonly identity: Identity;
  readonly founders: readonly NodeId[];
  /**
   * Persists the identity; returns false if the write failed. The driver must not send a hello
   * until the write is durable.
   */
  readonly save: (identity: Identity) => boolean;
}

/** The identity of an empty directory. */
export function emptyIdentity(
  node: NodeId,
  founders: readonly NodeId[],
  random: Pick<Random, 'u32'>,
): Identity {
  const disk = [random.u32(), random.u32()].map((n) => n.toString(16).padStart(8, '0')).join('');
  // A joining server was assigned an unused node ID, so it needs no promises.
  const members = founders.includes(node) ? {} : { [node]: { disk, incarnation: 0 } };
  return { node, disk, members, promises: {} };
}

/** A client has no directory. It runs at once, and adopts the roster of the first running server. */
export function clientGate(): Gate {
  return new Gate({ identity: { members: {}, promises: {} }, founders: [], save: () => true });
}

export class Gate {
  readonly #options: GateOptions;
  #identity: Identity;
  #isRunning: boolean;
  #refusal: GateRefusal | undefined;
  /** The latest hello of each server that was accepted while this one was waiting. */
  readonly #accepted = new Map<NodeId, Hello>();
  /** The servers that responded as members of another cluster. */
  readonly #foreign = new Map<NodeId, Hello>();

  constructor(options: GateOptions) {
    this.#options = options;
    this.#identity = options.identity;
    this.#isRunning = options.identity.node === undefined;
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

  get hello(): Hello {
    return { ...this.#identity, isRunning: this.state === 'running' };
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
      return 'foreign';
    }
    if (node === undefined) return undefined;
    if (node === own.node) {
      if (isResponse && peer.isRunning && !this.#isRunning) this.#refuse('duplicate', peer);
      return 'duplicate';
    }
    const mismatch = findMismatch(peer, own);
    if (mismatch !== undefined || this.#refusal !== undefined) return mismatch;
    this.#foreign.delete(node);
    if (!this.#isRunning) this.#accepted.set(node, peer);
    this.#checkSelf(peer);
    this.#record(node, peer);
    return undefined;
  }

  /** Ends a round of hellos: starts the server, refuses it, or leaves it waiting. */
  decide(coordinators: readonly NodeId[], random: Pick<Random, 'u32'>): void {
    const { node, disk } = this.#identity;
    if (this.state !== 'waiting' || node === undefined) return;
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
    const admitted = entry === undefined ? this.#admit(node) : this.#identity;
    if (admitted === undefined) return;

    const isUpgraded = entry && (entry.disk === undefined || entry.isUpgraded);
    const incarnation = (entry?.incarnation ?? 0) + 1;
    const started = { disk, incarnation, nonce: random.u32(), isUpgraded };
    const members = { ...admitted.members, [node]: started };
    const clusterId = admitted.clusterId ?? lowestId(Object.values(members).map((m) => m.disk));
    this.#isRunning = this.#update({ ...admitted, clusterId, members });
  }

  /** Rule 5. */
  #checkSelf(witness: Hello): void {
    const own = this.#identity;
    const mismatch = findMismatch(own, witness);
    if (mismatch === undefined) return;
    const entry = ownEntry(own);
    const recorded = witness.members[own.node as NodeId];
    if (!this.#isRunning || (entry && recorded && supersedes(recorded, entry)))
      this.#refuse(mismatch, witness);
  }

  /** Rule 1. A refused directory also records the promise, so rule 2 keeps it from founding later. */
  #record(node: NodeId, peer: Hello): void {
    let next = this.#identity;
    if (this.#options.founders.includes(node) && peer.disk !== undefined)
      next = { ...next, promises: { [node]: peer.disk, ...next.promises } };
    // A client ignores the roster of a waiting server, whose directory may prove to be foreign.
    const canMerge =
      next.node === undefined ? peer.isRunning : (ownEntry(next) ?? peer.members[next.node]);
    if (canMerge && this.#refusal === undefined) next = mergeRoster(next, peer);
    this.#update(next);
  }

  /** Rules 2 and 3. Returns the identity to start with, or undefined if promises are missing. */
  #admit(node: NodeId): Identity | undefined {
    const { founders } = this.#options;
    const own = this.#identity;
    const peers = founders.flatMap((id) => this.#accepted.get(id) ?? []);
    const group = [own, ...peers];
    if (2 * group.length > founders.length && group.every((one) => canFoundWith(one, group))) {
      const entries = group.map((one) => [one.node, { disk: one.disk, incarnation: 0 }]);
      return { ...own, members: Object.fromEntries(entries) };
    }
    // A release without disk IDs makes no promises; it vouches by never having met this node.
    const vouchers = peers.filter((peer) => !peer.disk || peer.promises[node] === own.disk);
    return 2 * vouchers.length > founders.length - 1 ? peers.reduce(mergeRoster, own) : undefined;
  }

  #refuse(kind: GateRefusal['kind'], witness: Hello): void {
    this.#refusal ??= { kind, witness };
  }

  #update(next: Identity): boolean {
    if (JSON.stringify(next) === JSON.stringify(this.#identity)) return true;
    if (!this.#options.save(next)) return false;
    this.#identity = next;
    return true;
  }
}

/** True if the founder is new and has promised exactly the other disks of the group. */
function canFoundWith(founder: Identity, group: readonly Identity[]): boolean {
  const { promises } = founder;
  if (ownEntry(founder) || Object.keys(promises).length !== group.length - 1) return false;
  return group.every((other) => other === founder || promises[other.node as NodeId] === other.disk);
}
