// The leader's division of work among the servers, once a commit path has been set.
//
//     process        a       b    c    d    e    f    g    h    i
//     coordinator    leader  feeders
//     commit proxy                     d    e    f    g    h    i
//     log servers                      └─ team ──┘    └─ team ──┘
//
// A proxy stores its batches on its own team, so a storage server needs one fetch per team. Nothing
// here is replicated, and an outdated assignment is safe, because each batch names its log servers.

import type { NodeId } from '../../env/program.ts';
import type { RaftStatus } from '../../raft/raft.ts';
import { FOUNDER_STORAGE_OFFSET } from '../identity/roster.ts';
import type { MessageOf } from '../messages.ts';
import type { ServerId, Version } from '../records.ts';
import { currentServers, hasFailed, type Observation } from './health.ts';
import type { CoordinatorState } from './state.ts';

export type Assignment = Omit<MessageOf<'assigned'>, 'type' | 'request'>;

interface AssignmentOptions {
  readonly replicationFactor: number;
  readonly silentTicks: number;
}

/** More proxies only make the batches smaller, and add fetches. */
const PROXIES_MAX = 12;

/** The assignments of one round of the leader's tasks. */
export class Assignments {
  readonly proxies: readonly NodeId[];
  readonly #leader: NodeId;
  readonly #term: number;
  readonly #version: Version;
  readonly #sealed: Version;
  readonly #feeders: readonly NodeId[];
  readonly #servers: readonly ServerId[];
  /** 0 if the values go into the log. */
  readonly #teamSize: number;

  constructor(
    seen: Observation,
    { id, term, peers, configuration }: RaftStatus,
    options: AssignmentOptions,
    previous: Assignments | undefined,
  ) {
    const { commitPath, version, tail } = seen.state;
    const expected = previous === undefined ? 0 : previous.#version;
    const upToDate = peers.filter(
      ({ state, matchIndex }) => state === 'replicate' && matchIndex >= expected,
    );
    const majority = Math.floor(configuration.voters.length / 2) + 1;
    const copies = Math.max(options.replicationFactor, majority);
    this.proxies = divideServers(seen, options).proxies;
    this.#leader = id;
    this.#term = term;
    this.#version = version;
    this.#sealed = tail.sealed;
    this.#feeders = commitPath === 'direct' ? [] : upToDate.map((peer) => peer.id);
    this.#servers = [...currentServers(seen)];
    this.#teamSize = commitPath === 'log-servers' && this.proxies.length >= copies ? copies : 0;
  }

  of(state: CoordinatorState, node: NodeId, server: ServerId): Assignment {
    const feeders = this.#feeders;
    const local = [this.#leader, ...feeders].find((one) => storageNodeOf(state, one) === node);
    return {
      term: this.#term,
      version: state.version,
      sealed: this.#sealed,
      feeder: local ?? feeders[this.#servers.indexOf(server) % feeders.length] ?? this.#leader,
      proxies: this.proxies,
      logServers: this.#teamOf(node),
      retainsChanges: state.retainsChanges,
    };
  }

  /** The last team overlaps the one before it if the proxies do not divide evenly. */
  #teamOf(node: NodeId): readonly NodeId[] {
    const size = this.#teamSize;
    const index = this.proxies.indexOf(node);
    if (size === 0 || index < 0) return [];
    const first = Math.min(index - (index % size), this.proxies.length - size);
    return this.proxies.slice(first, first + size);
  }
}

/**
 * Returns the storage nodes that are commit proxies, and those that get no work at all because they
 * share a process with a voter. Every voter decides every commit, so their CPUs limit the cluster.
 */
export function divideServers(
  seen: Observation,
  { replicationFactor, silentTicks }: AssignmentOptions,
): { readonly proxies: readonly NodeId[]; readonly reserved: readonly NodeId[] } {
  const { state, voters = [] } = seen;
  if (state.commitPath !== 'proxies' && state.commitPath !== 'log-servers')
    return { proxies: [], reserved: [] };
  const available = [...currentServers(seen)].flatMap((id) => {
    const { node = 0, isDraining } = state.servers.get(id) ?? {};
    return isDraining || hasFailed(seen, id, silentTicks) ? [] : [node];
  });
  const reserved = voters.map((voter) => storageNodeOf(state, voter));
  const others = available.filter((node) => !reserved.includes(node));
  return others.length >= replicationFactor
    ? { proxies: others.slice(0, PROXIES_MAX), reserved }
    : { proxies: available, reserved: [] };
}

function storageNodeOf({ roster }: CoordinatorState, coordinator: NodeId): NodeId {
  return roster?.members[coordinator]?.storage ?? coordinator + FOUNDER_STORAGE_OFFSET;
}
