// The messages that Raft servers exchange, and the entries of the replicated log.
//
// Names follow the Raft paper (Ongaro and Ousterhout, "In Search of an Understandable Consensus
// Algorithm", extended version, 2014) and Ongaro's thesis (2014). As in the paper, a heartbeat is
// an `append` without entries. The messages differ from the paper's RPCs in two ways. Every
// `append` carries a `round`, so that its reply also proves that the sender was still the leader
// when the round began (thesis, 6.4). And every reply identifies its request, so it can safely be
// delayed, duplicated or lost.

import type { NodeId } from '../env/program.ts';

/** Increases with each election, and is 0 before the first (paper, 5.1). */
export type Term = number;
/** A position in the log, starting at 1 (paper, 5.3). */
export type LogIndex = number;

/** One entry of the replicated log. */
export interface Entry {
  readonly index: LogIndex;
  readonly term: Term;
  /**
   * A `noop` is the first entry of a new leader (paper, 8). A `configuration` takes effect when it
   * is appended (thesis, 4.1).
   */
  readonly kind: 'noop' | 'command' | 'configuration';
  /** The command, the encoded `Configuration`, or empty for a no-op. */
  readonly data: Uint8Array;
}

/**
 * The members of a cluster. While `outgoing` is not empty, decisions need a majority of `voters`
 * and a majority of `outgoing` (joint consensus; paper, 6).
 */
export interface Configuration {
  /** Sorted. */
  readonly voters: readonly NodeId[];
  /** The previous voters during a joint change, and otherwise empty. Sorted. */
  readonly outgoing: readonly NodeId[];
  /** Members that receive the log but do not vote (thesis, 4.2.1). Sorted. */
  readonly learners: readonly NodeId[];
  /** Voters in `outgoing` that become learners when the change completes. Sorted. */
  readonly learnersNext: readonly NodeId[];
  /** Whether the leader leaves the joint configuration automatically once it is committed. */
  readonly autoLeave: boolean;
}

/** Identifies a snapshot, which replaces all entries up to `index` (paper, 7). */
export interface SnapshotMeta {
  readonly index: LogIndex;
  readonly term: Term;
  readonly configuration: Configuration;
}

/** Asks whether the receiver would grant its vote, without starting a new term (thesis, 9.6). */
export interface PreVote {
  readonly type: 'pre-vote';
  /** The term in which the sender would campaign: its current term plus 1. */
  readonly term: Term;
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
}
export interface PreVoteReply {
  readonly type: 'pre-vote-reply';
  /** The requested term if granted, and otherwise the voter's own term. */
  readonly term: Term;
  readonly granted: boolean;
}
/** RequestVote (paper, 5.2 and 5.4.1). */
export interface Vote {
  readonly type: 'vote';
  readonly term: Term;
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  /** The leader requested this election, so voters must not ignore it (thesis, 3.10). */
  readonly transfer: boolean;
}
export interface VoteReply {
  readonly type: 'vote-reply';
  readonly term: Term;
  readonly granted: boolean;
}
/** AppendEntries (paper, 5.3). An append without entries is a heartbeat. */
export interface Append {
  readonly type: 'append';
  readonly term: Term;
  readonly previousIndex: LogIndex;
  readonly previousTerm: Term;
  readonly commitIndex: LogIndex;
  /** The leader's heartbeat round in this term, used for ReadIndex and leases. */
  readonly round: number;
  readonly entries: readonly Entry[];
}
export interface AppendReply {
  readonly type: 'append-reply';
  readonly term: Term;
  /** The round of the corresponding append. */
  readonly round: number;
  readonly rejected: boolean;
  /** If accepted, the last index that matches and is durable. Otherwise the `previousIndex`. */
  readonly index: LogIndex;
  /**
   * If rejected, the logs can match at most up to `conflictIndex` - 1, where the follower has
   * `conflictTerm` (paper, end of 5.3). Both are 0 if accepted.
   */
  readonly conflictTerm: Term;
  readonly conflictIndex: LogIndex;
}
/** One chunk of InstallSnapshot (paper, 7). */
export interface Snapshot {
  readonly type: 'snapshot';
  readonly term: Term;
  readonly round: number;
  readonly meta: SnapshotMeta;
  readonly offsetBytes: number;
  readonly totalBytes: number;
  readonly bytes: Uint8Array;
}
export interface SnapshotReply {
  readonly type: 'snapshot-reply';
  readonly term: Term;
  readonly round: number;
  /** The index of the snapshot. */
  readonly index: LogIndex;
  /** The next expected offset, or `totalBytes` once all chunks have arrived. */
  readonly offsetBytes: number;
  readonly installed: boolean;
}
/** Tells a follower that it rejected an entry that it had acknowledged (follower.ts). */
export interface LogLoss {
  readonly type: 'amnesia';
  readonly term: Term;
  readonly index: LogIndex;
  readonly entryTerm: Term;
}
/** Tells the receiver to start an election immediately (thesis, 3.10). */
export interface TimeoutNow {
  readonly type: 'timeout-now';
  readonly term: Term;
}
/** A proposal that a follower forwards to the leader. */
export interface Propose {
  readonly type: 'propose';
  readonly term: Term;
  readonly data: Uint8Array;
}
/** A follower's request for the index that it must apply before serving a read (thesis, 6.4). */
export interface ReadIndex {
  readonly type: 'read-index';
  readonly term: Term;
  /** A safe integer chosen by the sender and echoed in the reply. */
  readonly context: number;
}
export interface ReadIndexReply {
  readonly type: 'read-index-reply';
  readonly term: Term;
  readonly context: number;
  /** 0 if the request was rejected and should be retried. */
  readonly index: LogIndex;
}

export type Message =
  | PreVote
  | PreVoteReply
  | Vote
  | VoteReply
  | Append
  | AppendReply
  | Snapshot
  | SnapshotReply
  | LogLoss
  | TimeoutNow
  | Propose
  | ReadIndex
  | ReadIndexReply;
