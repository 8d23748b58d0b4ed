// The inputs, outputs and options of the Raft core. `RaftEffects` corresponds to `Ready` in etcd.
//
//     raft.step(nowTicks, input)        any RaftInput; may be called several times
//     const effects = raft.take()       the work accumulated since the last `take`
//
// The caller must perform the effects in this order:
//
//   1. persist   Append the requests to the log on disk, in order, and start a sync. Once they
//                are durable, call step({ type: 'persisted', sequence }).
//   2. send      Send the messages. They depend only on durable state: the core holds back the
//                others, and returns them from a `take` after `persisted`.
//   3. receive   Store the snapshot chunks from the leader. Once the snapshot is complete and
//                durable, call step({ type: 'snapshot-received' }).
//   4. restore   Replace the state machine with the received snapshot. The log on disk already
//                records the snapshot, so after a crash at this point, recovery finds a log that
//                starts beyond the applied index and must restore the snapshot itself.
//   5. apply     Apply the entries in order. They are committed and locally durable, and each is
//                returned once per boot.
//   6. answers   Deliver the results of proposals and reads, matched by `context`.
//   7. wake      At `wakeAtTicks`, call step({ type: 'wake' }).

import { FerrisError } from '../base/errors.ts';
import type { NodeId } from '../env/program.ts';
import { type ConfigurationChange, checkConfiguration } from './configuration.ts';
import type { Configuration, Entry, LogIndex, Message, SnapshotMeta, Term } from './message.ts';

export type RaftInput =
  | { readonly type: 'wake' }
  | { readonly type: 'message'; readonly from: NodeId; readonly message: Message }
  /** A large message to the node has advanced (env/program.ts). */
  | { readonly type: 'progress'; readonly node: NodeId }
  /** All persist requests up to `sequence` are durable. */
  | { readonly type: 'persisted'; readonly sequence: number }
  | { readonly type: 'propose'; readonly context: number; readonly data: Uint8Array }
  /** Requests the index that must be applied before a linearizable read is served. */
  | { readonly type: 'read'; readonly context: number }
  | { readonly type: 'transfer'; readonly to: NodeId }
  | { readonly type: 'configure'; readonly context: number; readonly change: ConfigurationChange }
  /** The state machine has a durable snapshot at `index`, so the log can be compacted. */
  | { readonly type: 'compact'; readonly index: LogIndex }
  /** The snapshot delivered through `receive` is complete, verified and durable. */
  | { readonly type: 'snapshot-received'; readonly meta: SnapshotMeta }
  /** The received snapshot is unusable and must be sent again from the start. */
  | { readonly type: 'snapshot-refused'; readonly meta: SnapshotMeta };

/**
 * A change to append atomically to the log on disk and sync. Recovery must replay its parts in this
 * order: term and vote, `truncateAfter`, `snapshot`, `entries`.
 */
export interface PersistRequest {
  /** Increases by 1 with each request since boot. */
  readonly sequence: number;
  /** Always written together with the vote (paper, figure 2, persistent state). */
  readonly term: Term;
  /** 0 if the server has not voted in this term. */
  readonly vote: NodeId;
  /** If present, the entries after this index are removed from the log. */
  readonly truncateAfter?: LogIndex;
  readonly entries: readonly Entry[];
  /** If present, the log now starts after this snapshot, and earlier entries can be discarded. */
  readonly snapshot?: SnapshotMeta;
}

/** A snapshot chunk to store. An `offsetBytes` of 0 starts a new snapshot. */
export interface ReceivedChunk {
  readonly meta: SnapshotMeta;
  readonly offsetBytes: number;
  readonly totalBytes: number;
  readonly bytes: Uint8Array;
}

export type Answer =
  /** The leader appended the proposal. It is committed if this index is applied with this term. */
  | {
      readonly type: 'proposed';
      readonly context: number;
      readonly index: LogIndex;
      readonly term: Term;
    }
  /** The proposal was forwarded to the leader. Delivery is not confirmed. */
  | { readonly type: 'forwarded'; readonly context: number; readonly to: NodeId }
  | {
      readonly type: 'refused';
      readonly context: number;
      readonly reason: RefusalReason;
      /** For `no majority`: the proposed voters that did not respond. */
      readonly absent?: readonly NodeId[];
    }
  /** The read can be served once `index` is applied. */
  | { readonly type: 'readable'; readonly context: number; readonly index: LogIndex };

export type RefusalReason =
  | 'no leader'
  | 'transferring'
  | 'too much in flight'
  | 'change under way'
  | 'no majority'
  | 'not leader'
  | 'lost leadership';

/** A message to send. */
export interface Addressed {
  readonly to: NodeId;
  readonly message: Message;
  /** Set on a heartbeat that should overtake the entries in transit; see replicate.ts. */
  readonly isUrgent?: boolean;
}

/** Reports whether a message may overtake others. Only the leader's appends and chunks have an order. */
export function mayOvertake({ message, isUrgent }: Addressed): boolean {
  return isUrgent ?? (message.type !== 'append' && message.type !== 'snapshot');
}

export interface RaftEffects {
  readonly persist: readonly PersistRequest[];
  readonly send: readonly Addressed[];
  readonly receive: readonly ReceivedChunk[];
  readonly restore: SnapshotMeta | undefined;
  readonly apply: readonly Entry[];
  readonly answers: readonly Answer[];
  readonly wakeAtTicks: number;
}

/** The state that a server recovered from its disk. */
export interface RecoveredRaft {
  readonly term: Term;
  readonly vote: NodeId;
  readonly snapshot: SnapshotMeta | undefined;
  /** The contiguous entries after the snapshot. */
  readonly entries: readonly Entry[];
  /** The last index that the state machine holds durably. At least the snapshot's index. */
  readonly appliedIndex: LogIndex;
}

/** The source of the snapshots that a leader sends. Synchronous, like the file API. */
export interface SnapshotSource {
  /** Returns the newest durable snapshot, if any. */
  newest(): { readonly index: LogIndex; readonly totalBytes: number } | undefined;
  /**
   * Returns fewer than `sizeBytes` only at the end of the snapshot.
   * @throws FERRIS_NOT_FOUND if a newer snapshot has replaced this one
   */
  read(index: LogIndex, offsetBytes: number, sizeBytes: number): Uint8Array;
}

// ----------------------------------------------------------------------------------------- options

export interface RaftOptions {
  readonly id: NodeId;
  /**
   * The bootstrap configuration, used while the log is empty. It must be the same on every initial
   * server. A server with an empty configuration waits to be added.
   */
  readonly configuration: Configuration;
  /** The range from which each election timeout is chosen at random (paper, 5.2). */
  readonly electionTicksMin: number;
  readonly electionTicksMax: number;
  readonly heartbeatTicks: number;
  /** Run a pre-vote before each election (thesis, 9.6). Default true. */
  readonly preVote?: boolean;
  /** Step down after an election timeout without a quorum (thesis, 6.2). Default true. */
  readonly checkQuorum?: boolean;
  /** Serve reads from a clock-based lease (thesis, 6.4.1). Needs `checkQuorum`. Default false. */
  readonly leaseReads?: boolean;
  /**
   * The duration of a lease, measured from the start of its heartbeat round. It must not exceed
   * `electionTicksMin` minus the maximum clock skew.
   */
  readonly leaseTicks?: number;
  /** Maximum unacknowledged appends per follower. Default 8. */
  readonly inFlightMax?: number;
  /** Maximum bytes of unacknowledged entries per follower. Default 1 MiB. */
  readonly inFlightBytesMax?: number;
  /** Maximum bytes of entries per append. Default 64 KiB. */
  readonly appendBytesMax?: number;
  /** Size of a snapshot chunk. Default 16 KiB. */
  readonly chunkBytes?: number;
  /** Bytes of uncommitted entries above which the leader rejects proposals. Default 8 MiB. */
  readonly uncommittedBytesMax?: number;
  /** Maximum snapshotted entries that a leader retains for lagging followers. Default 1,000. */
  readonly keptEntriesMax?: number;
  /** Size limit of those entries; an unresponsive follower gets an eighth of it. Default 64 MiB. */
  readonly keptBytesMax?: number;
  /**
   * Notify followers of a new commit index immediately, for clients that wait on a follower. If
   * false, they learn it from the next append or heartbeat, which saves a round trip. Default true.
   */
  readonly tellsCommits?: boolean;
}

/** The options with their defaults filled in. */
export type Settings = Required<RaftOptions>;

const KIB = 1024;

/** Fills in the defaults and validates the result. @throws FERRIS_INVALID_ARGUMENT */
export function settingsOf(options: RaftOptions): Settings {
  const settings: Settings = {
    preVote: true,
    checkQuorum: true,
    leaseReads: false,
    leaseTicks: options.electionTicksMin - Math.floor(options.electionTicksMin / 10),
    inFlightMax: 8,
    inFlightBytesMax: 1024 * KIB,
    appendBytesMax: 64 * KIB,
    chunkBytes: 16 * KIB,
    uncommittedBytesMax: 8192 * KIB,
    keptEntriesMax: 1000,
    keptBytesMax: 65_536 * KIB,
    tellsCommits: true,
    ...options,
  };
  checkNumbers(settings);
  checkTimes(settings);
  const { voters, learners } = settings.configuration;
  if (voters.length + learners.length > 0) checkConfiguration(settings.configuration);
  return settings;
}

function checkNumbers(settings: Settings): void {
  for (const [name, value] of Object.entries(settings)) {
    if (typeof value !== 'number') continue;
    const least = name === 'keptEntriesMax' ? 0 : 1;
    checkOption(
      Number.isSafeInteger(value) && value >= least,
      `${name} must be an integer of at least ${least}, got ${value}`,
    );
  }
}

function checkTimes(settings: Settings): void {
  const { electionTicksMin, electionTicksMax, heartbeatTicks, leaseTicks } = settings;
  checkOption(
    electionTicksMin <= electionTicksMax,
    `electionTicksMin ${electionTicksMin} exceeds electionTicksMax ${electionTicksMax}`,
  );
  // Paper, 5.6: broadcast time << election timeout. One lost heartbeat must not cause an election.
  checkOption(
    heartbeatTicks * 2 <= electionTicksMin,
    `heartbeatTicks ${heartbeatTicks} exceeds half of electionTicksMin ${electionTicksMin}, which would cause constant elections`,
  );
  if (!settings.leaseReads) return;
  checkOption(
    settings.checkQuorum,
    'leaseReads needs checkQuorum, because a lease depends on followers rejecting votes',
  );
  checkOption(
    leaseTicks <= electionTicksMin,
    `leaseTicks ${leaseTicks} exceeds electionTicksMin ${electionTicksMin}, so another leader could be elected during a lease`,
  );
}

function checkOption(isValid: boolean, message: string): asserts isValid {
  if (!isValid) throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
