// Decides when a server takes a snapshot, which bounds its Raft log on disk and in memory.
//
//     on disk now:       | last snapshot | log entries applied since |
//     after a snapshot:  | current state |<------ reclaimable ------>|
//
// 1. By count: a snapshot is due every `snapshotEntries` entries, which bounds replay time.
// 2. By size: a snapshot is due when it would reclaim at least `logBytesMax`, and at least as many
//    bytes as it takes to write. This rule also replaces a large snapshot after the state shrinks,
//    even if no more entries arrive.
// 3. A new snapshot deletes the previous one and so restarts any transfer of it to a follower.
//    With `logBytesMax` set, a leader postpones snapshots during a transfer, up to a limit.

import type { LogIndex } from '../raft/message.ts';
import type { ReplicatedState } from './state-machine.ts';

export interface SnapshotOptions {
  /** Entries between snapshots; 0 disables snapshots. Default 1,000. */
  readonly snapshotEntries?: number | undefined;
  /**
   * If positive, `snapshotEntries` applies only once the log is larger than both this size and the
   * last snapshot. Default 0.
   */
  readonly snapshotBytesMin?: number | undefined;
  /** Reclaimable bytes that trigger a snapshot at any entry count. No limit by default. */
  readonly logBytesMax?: number | undefined;
}

type StateSize = Pick<ReplicatedState, 'appliedIndex' | 'sizeBytes'>;

const SNAPSHOT_ENTRIES = 1000;
/** During a snapshot transfer, the log may grow to this multiple of `logBytesMax`. */
const TRANSFER_LOG_FACTOR = 4;

export class SnapshotPolicy {
  readonly #options: SnapshotOptions;
  #snapshotIndex: LogIndex = 0;
  #snapshotBytes = 0;
  /** The state's `sizeBytes` at the last snapshot. Only the change is used, as it is an estimate. */
  #stateBytes = 0;
  /** Size of the entries applied since the last snapshot. */
  #logBytes = 0;

  constructor(options: SnapshotOptions) {
    this.#options = options;
  }

  /** Counts an applied entry. */
  applied(sizeBytes: number): void {
    this.#logBytes += sizeBytes;
  }

  /** Restarts the byte counts when `state` is frozen for a snapshot or restored from one. */
  reset(state: StateSize): void {
    this.#logBytes = 0;
    this.#stateBytes = state.sizeBytes ?? 0;
  }

  /** Records the newest durable snapshot. */
  stored(index: LogIndex, sizeBytes: number): void {
    this.#snapshotIndex = index;
    this.#snapshotBytes = sizeBytes;
  }

  /** Rules 1 and 2. */
  isDue(state: StateSize): boolean {
    const { snapshotEntries = SNAPSHOT_ENTRIES, snapshotBytesMin = 0, logBytesMax } = this.#options;
    const entries = state.appliedIndex - this.#snapshotIndex;
    if (snapshotEntries === 0 || entries === 0) return false;
    const logBytesMin = snapshotBytesMin > 0 ? Math.max(snapshotBytesMin, this.#snapshotBytes) : 0;
    if (entries >= snapshotEntries && this.#logBytes >= logBytesMin) return true;
    if (logBytesMax === undefined) return false;
    const growthBytes = (state.sizeBytes ?? 0) - this.#stateBytes;
    const reclaimableBytes = this.#logBytes - growthBytes;
    return reclaimableBytes >= Math.max(logBytesMax, this.#snapshotBytes + growthBytes);
  }

  /** Rule 3: true if a snapshot that is due can wait for a transfer to finish. */
  get canPostpone(): boolean {
    return this.#logBytes < TRANSFER_LOG_FACTOR * (this.#options.logBytesMax ?? 0);
  }
}
