// The projected state of one server: machine status, role, term and log.
//
// The state reflects only the server's own events. If two servers both claim leadership, both are
// drawn as leaders.

import type { ConfigurationView, ProgressState, RaftEvent, RaftRole } from '../../../kit/engine.ts';
import { EMPTY_LOG, type LogEntry, type LogView } from './log.ts';

export type Machine = 'off' | 'up' | 'paused' | 'down';

/** An election timer, drawn as a shrinking bar. Times are simulation time, not the node's clock. */
export interface ElectionTimer {
  readonly setAtTicks: number;
  /** The expiry time, assuming that the node's clock rate does not change. */
  readonly endsAtTicks: number;
}

/** A leader's view of one follower. */
export interface PeerView {
  readonly peer: number;
  readonly state: ProgressState;
  readonly matchIndex: number;
  readonly nextIndex: number;
}

/** The node's state from `fromTicks` until the next span, drawn as a band along its lane. */
export interface NodeSpan {
  readonly fromTicks: number;
  readonly machine: Machine;
  readonly role: RaftRole;
  readonly term: number;
}

/** Raft's persistent state. */
export interface SavedView {
  readonly term: number;
  readonly vote: number;
  readonly lastIndex: number;
}

/** A server's decision on a vote request, or its rejection of an append. */
export type Verdict = Extract<RaftEvent, { type: 'raft.vote' | 'raft.reject' }> & {
  readonly atTicks: number;
};

export interface NodeView {
  readonly id: number;
  readonly machine: Machine;
  readonly boots: number;
  readonly role: RaftRole;
  readonly term: number;
  /** The candidate that it voted for in this term, or 0. */
  readonly vote: number;
  /** Set if the term and vote are on disk. */
  readonly votePersisted: boolean;
  /** The state that a crash would leave. It excludes whatever a lying disk has acknowledged. */
  readonly saved: SavedView;
  /** The leader according to this node, or 0. */
  readonly leader: number;
  /** Votes received as a candidate. `votesNeeded` is the quorum. */
  readonly votes: number;
  readonly votesNeeded: number;
  readonly timer: ElectionTimer | undefined;
  readonly log: LogView;
  /** The entries that the latest truncation removed from the log. */
  readonly discarded?: { readonly entries: readonly LogEntry[]; readonly atTicks: number };
  /** The latest verdict, until the log next grows. */
  readonly verdict?: Verdict | undefined;
  readonly peers: readonly PeerView[];
  readonly configuration: ConfigurationView | undefined;
  /** Clock drift in parts per million. */
  readonly ratePpm: number;
  /** Extra delay added to each step. */
  readonly slowTicks: number;
  readonly diskStuck: boolean;
  /** Set if the disk acknowledges syncs without writing. */
  readonly diskLies: boolean;
  /** Extra delay added to each sync. */
  readonly diskSlowTicks: number;
  /** Hash of the applied state. Servers at the same applied index have the same hash. */
  readonly stateHash: number;
  /** The node's state over time, for drawing its lane. */
  readonly spans: readonly NodeSpan[];
}

const SPANS_MAX = 48;

export function newNode(id: number): NodeView {
  return {
    id,
    machine: 'off',
    boots: 0,
    role: 'follower',
    term: 0,
    vote: 0,
    votePersisted: true,
    saved: { term: 0, vote: 0, lastIndex: 0 },
    leader: 0,
    votes: 0,
    votesNeeded: 0,
    timer: undefined,
    log: EMPTY_LOG,
    peers: [],
    configuration: undefined,
    ratePpm: 0,
    slowTicks: 0,
    diskStuck: false,
    diskLies: false,
    diskSlowTicks: 0,
    stateHash: 0,
    spans: [],
  };
}

/** Adds a span if the state shown in the band has changed. */
export function withSpan(node: NodeView, nowTicks: number): NodeView {
  const last = node.spans.at(-1);
  const { machine, role, term } = node;
  if (last && last.machine === machine && last.role === role && last.term === term) return node;
  const span = { fromTicks: nowTicks, machine, role, term };
  const kept = last?.fromTicks === nowTicks ? node.spans.slice(0, -1) : node.spans;
  return { ...node, spans: [...kept.slice(-(SPANS_MAX - 1)), span] };
}
