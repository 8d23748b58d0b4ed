// The volatile state of a leader (paper, figure 2), which is created at each election and discarded
// when the leader steps down. `Leadership` holds a `Progress` for each member, and the `ReadQueue`.

import { FRAGMENT_BYTES, type NodeId } from '../env/program.ts';
import type { ProgressState } from '../trace/events-raft.ts';
import { membersOf, quorumReached } from './configuration.ts';
import type { Settings } from './effects.ts';
import type { Configuration, LogIndex, SnapshotMeta } from './message.ts';

/**
 * Election timeouts without a write after which a disk counts as stalled. An entry may wait for the
 * previous sync as well as its own. A slower disk could not persist a vote within an election.
 */
const STALL_TIMEOUTS = 2;

/** A leadership transfer in progress. */
export interface Transfer {
  readonly to: NodeId;
  readonly deadlineTicks: number;
  hasSentTimeoutNow: boolean;
}

/** A membership change that waits for a majority of the proposed voters to respond. */
export interface PendingChange {
  readonly context: number;
  readonly wanted: Configuration;
  readonly deadlineTicks: number;
  /** The proposed voters that are not members yet. */
  readonly newcomers: readonly Progress[];
}

export class Leadership {
  /** The index of this leader's no-op, the first entry of its term. */
  readonly firstIndex: LogIndex;
  readonly reads = new ReadQueue();
  heartbeatTicks = 0;
  /** The current heartbeat round, counted from 1. */
  round = 0;
  /** The latest round that a quorum has acknowledged. */
  roundConfirmed = 0;
  transfer: Transfer | undefined;
  pendingChange: PendingChange | undefined;
  /** True once this leader has sent TimeoutNow, after which its lease is no longer safe. */
  leaseForfeited = false;
  uncommittedBytes = 0;
  /** True if there may be something to send. */
  isDue = true;

  readonly #self: NodeId;
  readonly #settings: Settings;
  #progress = new Map<NodeId, Progress>();
  #peers: Progress[] = [];
  #voters: Progress[] = [];
  #outgoing: Progress[] = [];

  constructor(settings: Settings, firstIndex: LogIndex) {
    this.#self = settings.id;
    this.#settings = settings;
    this.firstIndex = firstIndex;
  }

  /** All members except the leader. */
  get peers(): readonly Progress[] {
    return this.#peers;
  }

  /** The leader's own progress. Undefined if it has been removed from the configuration. */
  get self(): Progress | undefined {
    return this.#progress.get(this.#self);
  }

  progressOf(id: NodeId): Progress | undefined {
    return this.#progress.get(id);
  }

  newcomerOf(id: NodeId): Progress | undefined {
    return this.pendingChange?.newcomers.find((newcomer) => newcomer.id === id);
  }

  /** Reports whether a server has responded recently in this term, and its disk has not stalled. */
  isActive(id: NodeId, nowTicks: number): boolean {
    const progress = this.progressOf(id) ?? this.newcomerOf(id);
    if (progress === undefined || progress.round === 0) return false;
    return (
      nowTicks - progress.heardTicks < this.#settings.electionTicksMax &&
      !this.isStalled(progress, nowTicks)
    );
  }

  /** Reports whether a server lacks committed entries and has persisted nothing for too long. */
  isStalled({ advancedTicks }: Progress, nowTicks: number): boolean {
    return nowTicks - advancedTicks >= STALL_TIMEOUTS * this.#settings.electionTicksMax;
  }

  /** Creates the progress of a server that has not responded yet. */
  newProgress(id: NodeId, nextIndex: LogIndex, nowTicks: number): Progress {
    const { inFlightMax, inFlightBytesMax } = this.#settings;
    return new Progress(id, nextIndex, nowTicks, new Inflights(inFlightMax, inFlightBytesMax));
  }

  /** Tracks the members of a new configuration, keeping the progress of existing members. */
  track(configuration: Configuration, nextIndex: LogIndex, nowTicks: number): void {
    const old = this.#progress;
    this.#progress = new Map();
    for (const id of membersOf(configuration))
      this.#progress.set(id, old.get(id) ?? this.newProgress(id, nextIndex, nowTicks));
    const all = [...this.#progress.values()];
    this.#peers = all.filter(({ id }) => id !== this.#self);
    this.#voters = all.filter(({ id }) => configuration.voters.includes(id));
    this.#outgoing = all.filter(({ id }) => configuration.outgoing.includes(id));
    this.isDue = true;
  }

  /**
   * Returns the highest value that a quorum has reached. A leader that is not a voter does not
   * count itself (thesis, 4.2.2).
   */
  quorum(reached: (progress: Progress) => number): number {
    return quorumReached(this.#voters, this.#outgoing, reached);
  }
}

// ------------------------------------------------------------------------------- follower progress

// The leader's view of one follower's replication progress, and the flow control for it.
//
//            rejected                              window full: wait
//      ┌──────────────────┐                          ┌─────┐
//      v                  │                          v     │
//    probe ──accepted──> replicate ──append, append, append┘
//      ^ │                │
//      │ └── log too short here ──> snapshot ── chunk by chunk
//      └──────────── installed ────────┘
//
// 1. `matchIndex` is the last entry known to be durable on the follower, and never decreases within
//    a term. `nextIndex` is an estimate that is always greater (paper, figure 2).
// 2. Probe: the leader does not know where the logs match, and sends one append at a time.
// 3. Replicate: appends are pipelined, and `nextIndex` advances optimistically (thesis, 10.2.2),
//    within a limit on the messages and bytes in flight.
// 4. Snapshot: the entries that the follower needs are compacted. One chunk is sent at a time.
//
// The three states are those of etcd's raft package.

/** A ring buffer of unacknowledged appends, oldest first. */
export class Inflights {
  readonly #lastIndexes: Float64Array;
  readonly #sizes: Float64Array;
  readonly #bytesMax: number;
  #first = 0;
  #count = 0;
  #bytes = 0;

  constructor(countMax: number, bytesMax: number) {
    this.#lastIndexes = new Float64Array(countMax);
    this.#sizes = new Float64Array(countMax);
    this.#bytesMax = bytesMax;
  }

  get count(): number {
    return this.#count;
  }

  get isFull(): boolean {
    return this.#count === this.#sizes.length || this.#bytes >= this.#bytesMax;
  }

  add(lastIndex: LogIndex, bytes: number): void {
    const at = (this.#first + this.#count) % this.#sizes.length;
    this.#lastIndexes[at] = lastIndex;
    this.#sizes[at] = bytes;
    this.#count++;
    this.#bytes += bytes;
  }

  /** Frees the appends that end at or before `index`. */
  freeTo(index: LogIndex): void {
    while (this.#count > 0 && this.#lastIndexes[this.#first]! <= index) {
      this.#bytes -= this.#sizes[this.#first]!;
      this.#first = (this.#first + 1) % this.#sizes.length;
      this.#count--;
    }
  }

  clear(): void {
    this.#count = 0;
    this.#bytes = 0;
  }
}

/** Larger messages are too expensive to resend with every heartbeat. */
export const BLIND_RESEND_BYTES_MAX = FRAGMENT_BYTES;

/** A snapshot that is being sent to a follower. */
interface SnapshotSending {
  readonly meta: SnapshotMeta;
  readonly totalBytes: number;
  /** The follower's next expected offset. Equals `totalBytes` while the follower installs it. */
  offsetBytes: number;
}

export class Progress {
  readonly id: NodeId;
  readonly window: Inflights;
  state: ProgressState = 'probe';
  matchIndex: LogIndex = 0;
  nextIndex: LogIndex;
  /** The leader's round when `matchIndex` was acknowledged. */
  #matchRound = 0;
  /** The time of the follower's latest reply. */
  heardTicks: number;
  /** The latest round that the follower has acknowledged. */
  round = 0;
  /** The highest commit index sent to the follower that it was able to adopt. */
  sentCommitIndex: LogIndex = 0;
  /** True while a probe or snapshot chunk is in flight. A reply or a resend clears it. */
  isPaused = false;
  /** The round that the follower must acknowledge before that message is resent. */
  #resendRound = 0;
  /** True if the follower has acknowledged anything new since the last heartbeat. */
  hasAdvanced = false;
  /** True if a large message to the follower has advanced since the last heartbeat. */
  isReceiving = false;
  /** The last heartbeat at which the follower had advanced or had every committed entry. */
  advancedTicks: number;
  sending: SnapshotSending | undefined;

  constructor(id: NodeId, nextIndex: LogIndex, heardTicks: number, window: Inflights) {
    this.id = id;
    this.nextIndex = nextIndex;
    this.heardTicks = heardTicks;
    this.advancedTicks = heardTicks;
    this.window = window;
  }

  /** Pauses sending after a probe or snapshot chunk of `sizeBytes` was sent in `round`. */
  awaitReply(round: number, sizeBytes: number): void {
    this.isPaused = true;
    this.#resendRound = sizeBytes > BLIND_RESEND_BYTES_MAX ? round + 1 : 0;
  }

  recordTransfer(): void {
    this.isReceiving = true;
  }

  /** The reply to a heartbeat that overtakes a chunk is no evidence that the chunk was lost. */
  recordOvertaking(round: number): void {
    this.#resendRound = round + 1;
  }

  /**
   * Checked with each heartbeat. A large message counts as lost only if the follower has responded
   * to a later heartbeat, so it is not resent to a dead follower or while it crosses a slow link.
   */
  get shouldResend(): boolean {
    return !this.hasAdvanced && this.round >= this.#resendRound;
  }

  /** Samples the progress at each heartbeat, which is the only way to detect a stalled disk. */
  sampleProgress(commitIndex: LogIndex, nowTicks: number): void {
    if (this.hasAdvanced || this.matchIndex >= commitIndex) this.advancedTicks = nowTicks;
    this.hasAdvanced = false;
    this.isReceiving = false;
  }

  /**
   * Records an acknowledgment up to `index`, received in `round`. Returns true if anything changed.
   * Paper, figure 2, leaders: "If successful: update nextIndex and matchIndex for follower".
   */
  accept(index: LogIndex, round: number): boolean {
    this.window.freeTo(index);
    const known = this.matchIndex;
    const found = index > known || (this.state === 'probe' && index >= this.nextIndex - 1);
    if (index > known) this.#advance(index, round);
    if (this.state === 'probe' && found) this.#become('replicate', this.matchIndex + 1);
    return index > known || found;
  }

  #advance(index: LogIndex, round: number): void {
    this.matchIndex = index;
    this.#matchRound = round;
    this.nextIndex = Math.max(this.nextIndex, index + 1);
    this.hasAdvanced = true;
  }

  /**
   * Records a rejection at `previousIndex`, and probes at `hint` next. Returns false if the
   * rejection is stale. Paper, 5.3: "the leader decrements nextIndex and retries".
   */
  reject(previousIndex: LogIndex, hint: LogIndex): boolean {
    if (this.state === 'snapshot' || previousIndex <= this.matchIndex) return false;
    if (this.state === 'probe' && previousIndex !== this.nextIndex - 1) return false;
    const next = Math.max(this.matchIndex + 1, Math.min(previousIndex, hint));
    this.#become('probe', next);
    return true;
  }

  /**
   * Reports whether a rejection proves that the follower has lost acknowledged entries. A rejection
   * from the round of the acknowledgment, or an earlier one, may merely have been delayed.
   */
  hasLostEntries(previousIndex: LogIndex, round: number): boolean {
    return previousIndex <= this.matchIndex && round > this.#matchRound;
  }

  /** Starts sending a snapshot from its first byte. */
  becomeSnapshot(meta: SnapshotMeta, totalBytes: number): void {
    this.#become('snapshot', meta.index + 1);
    this.sending = { meta, totalBytes, offsetBytes: 0 };
  }

  /** Returns to probing, because the snapshot is installed or no longer needed. */
  becomeProbe(): void {
    this.#become('probe', this.matchIndex + 1);
    this.sending = undefined;
  }

  #become(state: ProgressState, nextIndex: LogIndex): void {
    this.state = state;
    this.nextIndex = nextIndex;
    this.isPaused = false;
    this.window.clear();
  }
}

export const matchOf = (progress: Progress): number => progress.matchIndex;
export const lastContactOf = (progress: Progress): number => progress.heardTicks;
export const roundOf = (progress: Progress): number => progress.round;

// ----------------------------------------------------------------------------------- pending reads

/** A pending read. `from` is 0 for the local caller. */
export interface Read {
  readonly from: NodeId;
  readonly context: number;
}

/** The limit on unconfirmed rounds tracked. Older rounds could not yield a useful lease. */
const ROUNDS_MAX = 64;

interface Batch {
  readonly round: number;
  readonly index: LogIndex;
  readonly reads: readonly Read[];
}

/** A leader's pending reads (thesis, 6.4). See read-index.ts for the invariants. */
class ReadQueue {
  #queue: Read[] = [];
  #batches: Batch[] = [];
  /** The unconfirmed rounds and their start times, oldest first. */
  #rounds: { readonly round: number; readonly startTicks: number }[] = [];
  #leaseStart = Number.NEGATIVE_INFINITY;

  add(read: Read): void {
    this.#queue.push(read);
  }

  /** True if reads are queued and no batch is in flight. */
  get wantsRound(): boolean {
    return this.#queue.length > 0 && this.#batches.length === 0;
  }

  /** Starts a round. `index` is undefined before the first commit of the term. */
  begin(round: number, index: LogIndex | undefined, nowTicks: number): void {
    this.#rounds.push({ round, startTicks: nowTicks });
    if (this.#rounds.length > ROUNDS_MAX) this.#rounds.shift();
    if (index === undefined || this.#queue.length === 0) return;
    this.#batches.push({ round, index, reads: this.#queue });
    this.#queue = [];
  }

  /** Records that a quorum has acknowledged `round`, and returns the batches that it confirms. */
  confirm(round: number): readonly Batch[] {
    while (this.#rounds.length > 0 && this.#rounds[0]!.round <= round)
      this.#leaseStart = this.#rounds.shift()!.startTicks;
    if (this.#batches.length === 0 || this.#batches[0]!.round > round) return NO_BATCHES;
    const done = this.#batches.filter((batch) => batch.round <= round);
    this.#batches = this.#batches.filter((batch) => batch.round > round);
    return done;
  }

  /** The start time of the latest confirmed round. */
  get leaseStartTicks(): number {
    return this.#leaseStart;
  }

  /** Removes and returns all pending reads. */
  drain(): Read[] {
    const all = [...this.#batches.flatMap((batch) => batch.reads), ...this.#queue];
    this.#queue = [];
    this.#batches = [];
    return all;
  }
}

const NO_BATCHES: readonly Batch[] = [];
