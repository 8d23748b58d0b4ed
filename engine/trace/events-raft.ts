// The trace events of Raft. The recorder stamps each event with its server and time.
//
// engine/raft emits the `RaftEvent` types. engine/replication and engine/teaching/raft-kv emit the
// `ReplicaEvent` types. Servers are identified by node ID.

/** A server's role. A `pre-candidate` is running a pre-vote. */
export type RaftRole = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** The leader's replication mode for one follower; see raft/leader-state.ts. */
export type ProgressState = 'probe' | 'replicate' | 'snapshot';

/** A plain copy of a configuration. */
export interface ConfigurationView {
  readonly voters: readonly number[];
  readonly outgoing: readonly number[];
  readonly learners: readonly number[];
}

export type RaftEvent =
  /** The server started with this recovered state. */
  | {
      readonly type: 'raft.start';
      readonly term: number;
      readonly vote: number;
      readonly firstIndex: number;
      readonly lastIndex: number;
      /** The terms of the entries from `firstIndex` on. */
      readonly terms: readonly number[];
      readonly appliedIndex: number;
      readonly configuration: ConfigurationView;
    }
  | {
      readonly type: 'raft.role';
      readonly role: RaftRole;
      readonly term: number;
      /** 0 if unknown. */
      readonly leader: number;
      readonly reason: RoleReason;
    }
  /** The election timer was reset, and fires at `deadlineTicks` on the server's own clock. */
  | { readonly type: 'raft.timer'; readonly deadlineTicks: number; readonly timeoutTicks: number }
  /** The server decided on a vote request. `reason` explains a rejection. */
  | {
      readonly type: 'raft.vote';
      readonly candidate: number;
      readonly term: number;
      readonly granted: boolean;
      readonly pre: boolean;
      readonly reason: VoteReason;
    }
  /** A candidate counted a vote. */
  | {
      readonly type: 'raft.tally';
      readonly from: number;
      readonly granted: boolean;
      readonly pre: boolean;
      readonly votes: number;
      readonly needed: number;
    }
  /** Entries were appended to the in-memory log. They are not durable yet. */
  | {
      readonly type: 'raft.append';
      readonly firstIndex: number;
      readonly terms: readonly number[];
      readonly kinds: readonly ('noop' | 'command' | 'configuration')[];
    }
  /** The entries after `lastIndex` conflicted with the leader's log and were removed. */
  | { readonly type: 'raft.truncate'; readonly lastIndex: number; readonly removed: number }
  /** This term and vote, and the log up to `lastIndex`, are durable. */
  | {
      readonly type: 'raft.persisted';
      readonly term: number;
      readonly vote: number;
      readonly lastIndex: number;
    }
  /** A follower rejected an append, because its log lacks the preceding entry. */
  | {
      readonly type: 'raft.reject';
      readonly previousIndex: number;
      readonly previousTerm: number;
      readonly conflictIndex: number;
      readonly conflictTerm: number;
    }
  /** The leader's record of a follower's progress changed. */
  | {
      readonly type: 'raft.progress';
      readonly peer: number;
      readonly state: ProgressState;
      readonly matchIndex: number;
      readonly nextIndex: number;
    }
  /** Log loss: a follower that had acknowledged up to `matchIndex` rejected entry `index`. */
  | {
      readonly type: 'raft.amnesia';
      readonly peer: number;
      readonly index: number;
      readonly matchIndex: number;
    }
  | { readonly type: 'raft.commit'; readonly index: number; readonly term: number }
  | {
      readonly type: 'raft.configuration';
      readonly index: number;
      readonly configuration: ConfigurationView;
    }
  /**
   * A requested change to `voters` has no live majority, so the leader is probing `servers`. If
   * `refused` is true, they did not respond and the change was rejected.
   */
  | {
      readonly type: 'raft.absent';
      readonly servers: readonly number[];
      readonly voters: readonly number[];
      readonly refused: boolean;
    }
  | { readonly type: 'raft.transfer'; readonly to: number }
  /** The entries before `firstIndex` were discarded, because a snapshot covers them. */
  | { readonly type: 'raft.compact'; readonly firstIndex: number }
  | {
      readonly type: 'raft.snapshot.send';
      readonly to: number;
      readonly index: number;
      readonly offsetBytes: number;
      readonly totalBytes: number;
    }
  | { readonly type: 'raft.snapshot.install'; readonly index: number; readonly term: number }
  /** A read can be served once `index` is applied. `lease` is true if no round was needed. */
  | {
      readonly type: 'raft.read';
      readonly context: number;
      readonly index: number;
      readonly lease: boolean;
    }
  /** A stale or invalid message was dropped. */
  | {
      readonly type: 'raft.drop';
      readonly from: number;
      readonly message: string;
      readonly term: number;
      readonly reason: string;
    };

export type RoleReason =
  | 'start'
  | 'election timeout'
  | 'higher term'
  | 'heard from leader'
  | 'majority'
  | 'lost quorum'
  | 'disk hangs'
  | 'transfer'
  | 'removed'
  | 'pre-vote refused';

export type VoteReason =
  'granted' | 'old term' | 'voted already' | 'log is behind' | 'heard from leader';

/** An event of a replicated server, or of a client of the key-value store. */
export type ReplicaEvent =
  /** A malformed or wrongly addressed message was dropped. */
  | { readonly type: 'replica.drop'; readonly from: number; readonly sizeBytes: number }
  /** A command was applied. `duplicate` is true if its session had already seen it. */
  | {
      readonly type: 'replica.apply';
      readonly index: number;
      readonly term: number;
      readonly client: number;
      readonly request: number;
      readonly duplicate: boolean;
      readonly call: string;
      /** A running hash of all applied commands. */
      readonly stateHash: number;
    }
  /** The disk is full, so the server suspends for `pauseTicks` and then restarts. */
  | { readonly type: 'replica.full'; readonly pauseTicks: number }
  | { readonly type: 'replica.snapshot'; readonly index: number; readonly sizeBytes: number }
  | {
      readonly type: 'replica.restore';
      readonly index: number;
      readonly stateHash: number;
    }
  | {
      readonly type: 'client.invoke';
      readonly request: number;
      readonly call: string;
      readonly key: string;
      /** The value to write, or null. */
      readonly value: string | null;
      readonly expected: string | null;
    }
  /** The client sent attempt number `attempt` of a request to server `to`. */
  | {
      readonly type: 'client.send';
      readonly request: number;
      readonly to: number;
      readonly attempt: number;
    }
  | {
      readonly type: 'client.return';
      readonly request: number;
      /** If `unknown`, the call may have taken effect, or may still do so. */
      readonly outcome: 'ok' | 'failed' | 'unknown';
      readonly value: string | null;
    };
