// Translates trace events into log messages for a server's operator.
//
// Nodes retry until they succeed, so a lasting problem emits the same event over and over. The log
// records changes of state: a message is dropped if it equals the last one on the same subject.

import type { DatabaseView } from '../../distributed/coordinator/view.ts';
import type { NodeId } from '../../env/program.ts';
import type { WorldEvent } from '../../trace/events.ts';
import type { RoleReason } from '../../trace/events-raft.ts';

type EventOf<T extends WorldEvent['type']> = Extract<WorldEvent, { type: T }>;

/** Returns the address of the server that hosts a node, if it is known. */
export type AddressLookup = (node: NodeId) => string | undefined;

const REPEAT_INTERVAL_MS = 60_000;

const STEP_DOWN_REASONS: Partial<Record<RoleReason, string>> = {
  'higher term': 'another coordinator started a newer term',
  'heard from leader': 'another coordinator was elected',
  'lost quorum': 'a majority of the coordinators is unreachable',
  'disk hangs': 'its disk is not completing writes',
  removed: 'it is no longer a voter',
};

const REBUILD_STAGES: Record<EventOf<'storage.rebuild'>['stage'], string> = {
  blocked:
    'is keeping its damaged store, because no running server has an intact replica; start the other servers; if they are all running, stop them, save the data with "ferrisdb recover" and restore it into a new cluster',
  started: 'is copying its ranges from other replicas',
  finished: 'has recovered, and has deleted its damaged store',
};

export class ServerLog {
  readonly #write: (message: string) => void;
  readonly #addressOf: AddressLookup;
  readonly #lastMessages = new Map<string, string>();
  #isLeader = false;

  constructor(write: (message: string) => void, addressOf: AddressLookup) {
    this.#write = write;
    this.#addressOf = addressOf;
  }

  /** Logs an event emitted by `node`, if the event matters to an operator. */
  record(node: NodeId, event: WorldEvent): void {
    if (event.type === 'raft.start') this.#isLeader = false;
    if (event.type === 'raft.role') this.#changeRole(node, event);
    const message =
      this.#raftMessage(node, event) ??
      this.#clusterMessage(node, event) ??
      storageMessage(node, event);
    if (message === undefined) return;
    // The coordinator already emits its own events once per change.
    if (event.type.startsWith('coordinator.')) this.#write(message);
    else this.update(`${event.type} ${node}`, message);
  }

  /** Logs the changes in the leader's view of the cluster. */
  observe(view: DatabaseView): void {
    const { coordinators, servers, underReplicatedRanges, backPressure } = view;
    for (const { node, health } of [...coordinators, ...servers])
      this.#alert(`node ${node}`, health !== 'healthy', `node ${this.#name(node)} is ${health}`);
    if (view.commitPath !== undefined)
      this.update('commit path', `the commit path is ${view.commitPath}`);
    const replication = view.unavailableRanges
      ? 'some ranges have no live replica; start the servers that hold them, put their directories back, or restore a backup'
      : underReplicatedRanges
        ? 'some ranges are under-replicated: a storage server is down or still copying data'
        : 'all ranges are fully replicated';
    this.#alert('replication', Boolean(underReplicatedRanges), replication);
    const writes = backPressure
      ? 'back-pressure: rejecting writes until the storage servers catch up; if this persists, restart the server that is down or add one'
      : 'back-pressure ended: accepting writes';
    this.#alert('back-pressure', backPressure, writes);
  }

  /** Logs a problem and, later, its end. */
  #alert(subject: string, isProblem: boolean, message: string): void {
    if (isProblem || this.#lastMessages.has(subject)) this.update(subject, message);
  }

  /** Logs the state of `subject` if it has changed. */
  update(subject: string, message: string): void {
    if (this.#lastMessages.get(subject) === message) return;
    this.#lastMessages.set(subject, message);
    this.#write(message);
  }

  #changeRole(node: NodeId, { role, term, leader, reason }: EventOf<'raft.role'>): void {
    const update = (text: string): void => this.update('role', `coordinator ${node} ${text}`);
    if (this.#isLeader && role !== 'leader')
      update(`stepped down: ${STEP_DOWN_REASONS[reason] ?? reason}`);
    this.#isLeader = role === 'leader';
    if (role === 'leader') update(`became the leader in term ${term}`);
    else if (leader !== 0) update(`follows leader ${this.#name(leader)} in term ${term}`);
    else if (reason === 'election timeout') update('started an election: no leader heartbeat');
  }

  #raftMessage(node: NodeId, event: WorldEvent): string | undefined {
    switch (event.type) {
      case 'raft.start':
        return `coordinator ${node} started in term ${event.term} at log index ${event.lastIndex}`;
      case 'raft.transfer':
        if (event.to === node) return `coordinator ${node} canceled the transfer of leadership`;
        return `coordinator ${node} is transferring leadership to ${this.#name(event.to)}`;
      case 'raft.snapshot.install':
        return `coordinator ${node} caught up from a snapshot at log index ${event.index}`;
      case 'raft.amnesia':
        return `coordinator ${this.#name(event.peer)} lost log entries that it had acknowledged; start that server with its current directory, or replace it`;
      case 'raft.configuration': {
        const { voters, outgoing } = event.configuration;
        if (outgoing.length === 0) return `the coordinators are ${voters.join(', ')}`;
        return `changing the coordinators from ${outgoing.join(', ')} to ${voters.join(', ')}`;
      }
      default:
        return undefined;
    }
  }

  #clusterMessage(node: NodeId, event: WorldEvent): string | undefined {
    switch (event.type) {
      case 'coordinator.evict':
        return `dropping the replicas on storage server ${this.#name(event.node)} so that the log can be trimmed (ranges: ${event.ranges})`;
      case 'storage.blocked': {
        const names = event.logServers.map((logServer) => this.#name(logServer)).join(', ');
        return `storage server ${node} cannot apply version ${event.version}, because none of the log servers ${names} has supplied its values; start one of them with its directory; if all of those directories are lost, stop the cluster, save the data with "ferrisdb recover" and restore it into a new cluster`;
      }
      case 'coordinator.clock': {
        const amount = `${Math.round(event.byMs / 1000)} s`;
        return event.change === 'behind'
          ? `the system clock is ${amount} behind cluster time; TTLs continue to elapse normally`
          : `the system clock jumped forward by ${amount}, which counts toward TTLs`;
      }
      default:
        return undefined;
    }
  }

  #name(node: NodeId): string {
    const address = this.#addressOf(node);
    return address === undefined ? `${node}` : `${node} (${address})`;
  }
}

function storageMessage(node: NodeId, event: WorldEvent): string | undefined {
  switch (event.type) {
    case 'replica.full':
      return `node ${node} suspended: the disk or the quota is full`;
    case 'storage.start':
      return `storage server ${node} started at version ${event.version}`;
    case 'storage.corrupt':
      return `storage server ${node} found damaged data: ${event.reason}`;
    case 'storage.rebuild':
      return `storage server ${node} ${REBUILD_STAGES[event.stage]}`;
    case 'storage.trimmed':
      return `storage server ${node} is behind the retained log and will copy its ranges from other replicas`;
    default:
      return undefined;
  }
}

/** Wraps a log so that each distinct message is written at most once a minute. */
export function withoutRepeats(write: (message: string) => void): (message: string) => void {
  const recent = new Set<string>();
  return (message) => {
    if (recent.has(message)) return;
    recent.add(message);
    setTimeout(() => recent.delete(message), REPEAT_INTERVAL_MS).unref();
    write(message);
  };
}
