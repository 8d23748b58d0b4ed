// The volatile state of a leader (paper, figure 2), which is created at each election and discarded
// when the leader steps down.

import type { NodeId } from '../env/program.ts';
import { membersOf } from './configuration.ts';
import type { Configuration, LogIndex } from './message.ts';
import type { Settings } from './options.ts';
import { Inflights, Progress } from './progress.ts';
import { quorumReached } from './quorum.ts';
import { ReadQueue } from './reads.ts';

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
