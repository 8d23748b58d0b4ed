// The change log of an embedded store: turning it on and off, applying its limits, and reading it.
//
// 1. While it is on, the manifest has format version 2, and lists the retained logs.
// 2. It is turned on or off only when every write is in a table. The logs that a manifest of version
//    1 needs therefore never contain time records.
// 3. Commits are discarded in memory first. A manifest edit follows only if it frees a file.
// 4. If that edit finds the disk full, the files are deleted without it. Opening a store therefore
//    treats missing files at the start of the change log as discarded.

import { isFerrisError } from '../../base/errors.ts';
import type { Health } from '../../env/health.ts';
import {
  type ChangeLogStatus,
  type ChangePage,
  notRetained,
  type Position,
  type Retention,
} from '../change-log.ts';
import type { Flusher } from '../flusher.ts';
import type { Logs } from '../logs.ts';
import type { Manifest } from '../manifest/manifest.ts';
import { emptyLog } from '../manifest/retained-log.ts';
import type { ObsoleteFiles } from '../obsolete-files.ts';
import type { Settings } from '../options.ts';
import type { RecoveryReport } from '../wal/recovery-report.ts';
import { ChangeReader } from './reader.ts';
import { breaksHistory, restartedLog } from './recover.ts';
import { Segments } from './segments.ts';

interface ChangeLogParts {
  readonly settings: Settings;
  readonly manifest: Manifest;
  readonly obsoleteFiles: ObsoleteFiles;
  readonly health: Health;
  readonly logs: Logs;
  readonly flusher: Flusher;
  readonly store: {
    readonly lastSequence: number;
    readonly durableSequence: number;
    assertWritable(): void;
  };
}

export class ChangeLog {
  readonly #parts: ChangeLogParts;
  readonly #reader: ChangeReader;

  constructor(parts: ChangeLogParts) {
    this.#parts = parts;
    this.#reader = new ChangeReader(parts.settings.files);
  }

  get isOn(): boolean {
    return this.#parts.logs.segments !== undefined;
  }

  /** True once the last `retain` is durable. Nothing may be written to the store until then. */
  get settled(): boolean {
    return this.#parts.manifest.settled;
  }

  /** Commits up to this version can be read. A read-only store shows every recovered commit. */
  get readableSequence(): number {
    const { store, settings } = this.#parts;
    const isReadOnly = settings.files.failure?.code === 'FERRIS_READ_ONLY';
    return isReadOnly ? store.lastSequence : store.durableSequence;
  }

  /**
   * Starts the change log, changes its limits or, without limits, discards it. Returns false if it
   * has to wait for an asynchronous sync; in that case, call it again after `onDurable`.
   * @param log the ID for a new change log, which should be a random 32-bit number
   * @throws FERRIS_NO_SPACE, FERRIS_IO, FERRIS_CLOSED
   */
  retain(retention: Retention | undefined, log = 1): boolean {
    const { store, logs, flusher } = this.#parts;
    store.assertWritable();
    const { segments } = logs;
    if (!this.settled) return false;
    if (segments === undefined) return retention === undefined || this.#start(retention, log);
    if (retention !== undefined) {
      this.#setLimits(segments, retention);
      return true;
    }
    // Freeing the files first leaves room for the flush, even on a full disk.
    segments.discardWhile(({ last }) => last.version <= store.durableSequence);
    this.trim();
    if (!flusher.flush(store.lastSequence) || !this.settled) return false;
    flusher.commit({ changeLog: 'off', logNumber: this.#parts.health.guard(() => logs.rotate()) });
    logs.segments = undefined;
    this.#parts.obsoleteFiles.purge();
    return true;
  }

  /**
   * Applies the limits, and returns the extent of the change log, or undefined if it is off. The
   * newest commit can be read only when it is durable.
   */
  status(): ChangeLogStatus | undefined {
    this.trim();
    if (this.#parts.logs.segments === undefined) return undefined;
    const { retention, oldest, newest, bytes } = this.#parts.logs.segments;
    return { retention, oldest, newest, bytes };
  }

  /**
   * Returns the durable commits after a position, about 1 MiB of them.
   * @throws FERRIS_NOT_FOUND, FERRIS_POSITION_EXPIRED, FERRIS_POSITION_UNKNOWN, FERRIS_CORRUPTION
   */
  read(after: Position): ChangePage {
    this.trim();
    const { segments } = this.#parts.logs;
    if (segments === undefined) throw notRetained();
    return this.#reader.read(segments, after, this.readableSequence);
  }

  /**
   * Discards the commits that exceed a limit, and deletes the files that this frees. Every flush
   * does the same, so a driver needs to call it only for the age limit of an idle store.
   */
  trim(): void {
    const { settings, manifest, logs, store } = this.#parts;
    const { segments } = logs;
    if (segments === undefined) return;
    segments.applyLimits(settings, this.readableSequence);
    const recorded = manifest.version.changeLog?.segments[0];
    if (recorded === undefined || recorded.number === segments.list[0]?.number) return;
    try {
      store.assertWritable();
      if (this.settled) this.#record(segments);
    } catch (error) {
      if (!isFerrisError(error)) throw error; // the next call retries, or the next write reports it
    }
  }

  /** Restarts the change log if the store's recovery broke its history; see recover.ts. */
  restartIfBroken(report: RecoveryReport): void {
    const { settings, store, logs, flusher } = this.#parts;
    const { segments } = logs;
    if (segments === undefined) return;
    if (!breaksHistory(report) && segments.newest.version <= store.lastSequence) return;
    const changeLog = restartedLog(segments, store.lastSequence, settings.clock.nowMs());
    flusher.commit({ changeLog });
    logs.segments = new Segments(changeLog);
  }

  #start(retention: Retention, log: number): boolean {
    const { settings, store, logs, flusher } = this.#parts;
    if (!flusher.flush(store.lastSequence) || !this.settled) return false;
    const timeMs = Math.max(0, Math.floor(settings.clock.nowMs()));
    const changeLog = emptyLog(retention, { log, version: store.lastSequence, index: 0, timeMs });
    flusher.commit({ changeLog });
    logs.segments = new Segments(changeLog);
    this.#parts.obsoleteFiles.purge();
    return true;
  }

  #setLimits(segments: Segments, retention: Retention): void {
    const before = segments.retention;
    segments.retention = retention;
    segments.applyLimits(this.#parts.settings, this.readableSequence);
    try {
      this.#record(segments);
    } catch (error) {
      segments.retention = before;
      throw error;
    }
  }

  /** Records the limits and the oldest position in the manifest, and deletes the freed files. */
  #record(segments: Segments): void {
    const { manifest, flusher, obsoleteFiles } = this.#parts;
    const changeLog = segments.upTo(manifest.version.changeLog?.flushed ?? segments.oldest);
    try {
      flusher.commit({ changeLog });
    } catch (error) {
      if (!isFerrisError(error, 'FERRIS_NO_SPACE')) throw error;
      obsoleteFiles.collect(changeLog); // (4)
      obsoleteFiles.purge();
      flusher.commit({ changeLog });
    }
    obsoleteFiles.purge();
  }
}
