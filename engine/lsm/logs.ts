// Manages a store's write-ahead logs: appending, syncing and rotation.
//
// A log is created by the first write that needs it, so opening a database creates no files. Each
// log's header records where the previous log ended, which invalidates any torn tail after that
// offset (docs/decisions/0002). Rotation syncs the old log first, because records in the new log
// can depend on everything in the old one.

import type { File } from '../env/files.ts';
import type { Segments } from './changes/segments.ts';
import { walName } from './file-names.ts';
import type { Manifest } from './manifest/manifest.ts';
import type { Settings, SyncMode } from './options.ts';
import type { RecoveredStore } from './recover-store.ts';
import { WAL_FORMAT } from './wal/format.ts';
import type { RecoveryReport } from './wal/recovery-report.ts';
import { Durability, LogWriter } from './wal/writer.ts';

/** Appends batches to the current log. */
export class Logs {
  /** The index of the change log, or undefined if changes are not retained. */
  segments: Segments | undefined;
  readonly #settings: Settings;
  readonly #manifest: Manifest;
  readonly #recovered: RecoveryReport;
  readonly #durability: Durability;
  #log: LogWriter | undefined;
  /** Previous logs that are not yet durable. Only backends with asynchronous syncs have any. */
  #pendingLogs: (LogWriter | File)[] = [];
  #syncs = 0;
  #bytes = 0;

  constructor(settings: Settings, recovered: RecoveredStore) {
    const { manifest, report, lastSequence, lastLog } = recovered;
    this.#settings = settings;
    this.#manifest = manifest;
    this.#recovered = report;
    this.segments = recovered.segments;
    this.#durability = new Durability(manifest.version.lastSequence);
    if (lastLog === undefined) return;
    this.#durability.wrote(lastLog, report.lastEndBytes, lastSequence, lastLog.size);
    this.#pendingLogs.push(lastLog);
    this.advance();
  }

  /** Writes up to this sequence number survive a power failure. */
  get durableSequence(): number {
    return this.#durability.durableSequence;
  }

  /** File number of the newest log, or 0 if there is none. */
  get number(): number {
    return this.#log?.fileNumber ?? this.#recovered.lastLog;
  }

  /** Size of the current log in bytes, or 0 if there is none yet. */
  get size(): number {
    return this.#log?.size ?? 0;
  }

  /**
   * Syncs the current log and starts a new one. Returns the new log's file number.
   * @throws FERRIS_NO_SPACE (the current log stays in use), FERRIS_IO
   */
  rotate(): number {
    const old = this.#log;
    if (old === undefined) return this.#begin().fileNumber;
    this.sync();
    this.#log = this.#create(old.fileNumber, old.size);
    this.#pendingLogs.push(old);
    this.advance();
    return this.#log.fileNumber;
  }

  /**
   * Writes all payloads with one append, then syncs if the mode requires it.
   * The store acknowledges a 'full' write only after it has become durable.
   * @param lastSequence the sequence number of the last entry in the payloads
   * @throws FERRIS_NO_SPACE (nothing was appended), FERRIS_IO
   */
  append(payloads: readonly Uint8Array[], lastSequence: number, sync: SyncMode): void {
    const log = this.#begin();
    const startBytes = log.size;
    const mayBuffer = sync !== 'full';
    // A store that retains its changes also logs the time, and indexes the records.
    const timed = this.segments?.withTime(payloads, log.fileNumber, this.#settings.clock.nowMs());
    const endBytes = log.appendAll(timed ?? payloads, mayBuffer);
    this.segments?.wrote(payloads, log.fileNumber, startBytes, endBytes);
    this.#bytes += endBytes - startBytes;
    // The write is durable once a sync has covered the log up to `endBytes`.
    this.#durability.wrote(log, endBytes, lastSequence, log.syncRequestedBytes);
    if (sync === 'full') this.sync();
    if (sync === 'normal') {
      const unsyncedBytes = endBytes - log.syncRequestedBytes;
      if (unsyncedBytes >= this.#settings.current.syncEveryBytes) this.sync();
    }
  }

  /** Requests a sync of everything written to the current log. @throws FERRIS_IO */
  sync(): void {
    const log = this.#log;
    if (log === undefined || log.syncRequestedBytes === log.size) return;
    log.sync();
    this.#syncs++;
    this.advance();
  }

  /** Updates and returns the durable sequence, and closes previous logs that are now durable. */
  advance(): number {
    const durable = this.#durability.advance();
    if (this.#pendingLogs.length > 0) this.#pendingLogs = this.#pendingLogs.filter(isStillVolatile);
    return durable;
  }

  stats(): { logSyncs: number; logBytes: number } {
    return { logSyncs: this.#syncs, logBytes: this.#bytes };
  }

  close(): void {
    this.#log?.close();
    for (const log of this.#pendingLogs) log.close();
  }

  /** Returns the current log, creating it and the manifest if necessary. */
  #begin(): LogWriter {
    if (this.#log !== undefined) return this.#log;
    if (this.#manifest.number === 0) this.#manifest.apply({});
    this.#log = this.#create(this.#recovered.lastLog, this.#recovered.lastEndBytes);
    return this.#log;
  }

  #create(previousLog: number, previousEndBytes: number): LogWriter {
    const fileNumber = this.#manifest.takeFileNumber();
    const { files, clock, trace } = this.#settings;
    const options = {
      format: WAL_FORMAT,
      fileName: walName(fileNumber),
      fileNumber,
      createdMs: clock.nowMs(),
      previousLog,
      previousEndBytes,
    };
    return LogWriter.create(files, options, trace);
  }
}

function isStillVolatile(log: LogWriter | File): boolean {
  if (log.durableBytes < log.size) return true;
  log.close();
  return false;
}
