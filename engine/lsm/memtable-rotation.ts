// Memtable rotation: replaces a full memtable and its log with new ones.
//
//     memtable 1, log 3  --freeze-->  memtable 2, log 5     the old pair waits for its flush
//
// A new memtable starts with a new log, so the two hold the same entries and both can be dropped
// after the flush. If the log reaches its size limit before the memtable does, only the log is
// rotated, and the memtable then has several logs.

import { isFerrisError } from '../base/errors.ts';
import type { Health } from '../env/health.ts';
import type { Flusher } from './flusher.ts';
import type { Logs } from './logs.ts';
import type { Settings } from './options.ts';
import { newMemtable } from './recover-store.ts';
import type { Runs } from './runs.ts';

/** Closing flushes a memtable of this size or more, which limits replay to a few milliseconds. */
const REPLAY_BYTES_MAX = 1 << 18;

export interface MemtableRotationParts {
  readonly settings: Settings;
  readonly health: Health;
  readonly runs: Runs;
  readonly logs: Logs;
  readonly flusher: Flusher;
  /** Sequence number of the newest entry. */
  readonly lastSequence: () => number;
}

export class MemtableRotation {
  readonly #parts: MemtableRotationParts;

  constructor(parts: MemtableRotationParts) {
    this.#parts = parts;
  }

  /**
   * Rotates the memtable or the log before a write, if either is full. With asynchronous syncs,
   * rotation may have to wait, and both then keep growing. @throws FERRIS_NO_SPACE, FERRIS_IO
   */
  makeRoom(): void {
    const { settings, runs, logs, flusher, health } = this.#parts;
    const { memtableBytes, logBytes } = settings.current;
    if (runs.memtable.approximateBytes >= memtableBytes) {
      flusher.finish();
      if (flusher.ready) this.#freeze();
    } else if (logs.size >= logBytes && flusher.settled) {
      health.guard(() => logs.rotate());
    }
  }

  /** True when the next write would have to finish a flush first. */
  get isFull(): boolean {
    const { settings, runs, flusher } = this.#parts;
    return flusher.due && runs.memtable.approximateBytes >= settings.current.memtableBytes;
  }

  /** Implements `Store.flush`. */
  flush(upTo: number): boolean {
    const { flusher } = this.#parts;
    flusher.finish();
    if (flusher.flushedSequence < upTo && flusher.ready) {
      this.#freeze();
      flusher.finish();
    }
    return flusher.flushedSequence >= upTo;
  }

  /** Flushes before closing to speed up the next open. On failure, the log still has the data. */
  flushLongLog(): void {
    const { runs, health, lastSequence } = this.#parts;
    if (runs.memtable.approximateBytes < REPLAY_BYTES_MAX || !health.mayWrite) return;
    try {
      this.flush(lastSequence());
    } catch (error) {
      if (!isFerrisError(error)) throw error;
    }
  }

  /** Flushes all entries and starts a new log, so that no existing log is needed again. */
  retireLogs(): void {
    const { runs, logs, flusher, health } = this.#parts;
    const { memtable } = runs;
    if (memtable.count > 0 || memtable.rangeDeletes.length > 0) this.#freeze();
    else flusher.commit({ logNumber: health.guard(() => logs.rotate()) }, false);
    flusher.finish();
  }

  /** Freezes the memtable, and starts a new memtable and a new log. */
  #freeze(): void {
    const { settings, runs, logs, flusher, health, lastSequence } = this.#parts;
    const next = newMemtable(settings, runs.memtable.number + 1);
    const logNumber = health.guard(() => logs.rotate());
    runs.freeze(next);
    flusher.begin(logNumber, lastSequence());
  }
}
