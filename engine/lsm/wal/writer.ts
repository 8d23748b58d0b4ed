// Writing a log. `LogWriter` frames records in one buffer and appends them in one call, and
// `Durability` tracks which of them a sync has covered.
//
//    payloads  ->  | frame | payload | frame | payload |  ->  file.append
//
// 1. A group of records is a single append, so the running process sees all of it or none of it.
//    After a power failure, any part of it can be missing.
// 2. A failed append that leaves the file unchanged can be retried. If the file grew, it ends with
//    a partial record, and no further record may be appended.
// 3. A failed sync is fatal for the log. After a failed fsync, the operating system may mark the
//    unwritten pages clean and drop them, so a later fsync succeeds without writing them
//    (PostgreSQL's "fsyncgate" of 2018). The writer therefore rejects all further appends and
//    syncs. The data is still in the memtable: flush it and start a new log, or reopen the database
//    to recover what is on disk.
// 4. The caller must sync a log before creating the next one, because the next header declares
//    where this log ended, and recovery trusts it.

import { crc32 } from '../../base/crc32.ts';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import { viewOf } from '../../base/layout.ts';
import type { File, Files } from '../../env/files.ts';
import { encodeHeader, type FileFormat } from '../../env/header.ts';
import { discard, syncFile, syncNames } from '../../env/sync.ts';
import type { Trace } from '../../trace/events.ts';
import { FRAME_BYTES, frameCrc, LOG_BYTES_MAX, RecordFrame, recordSeed } from './format.ts';

/** The name of a new log and its position in the chain of logs. */
export interface NewLog {
  readonly format: FileFormat;
  readonly fileName: string;
  readonly fileNumber: number;
  readonly createdMs: number;
  /** The header's first link. For a write-ahead log, the previous log's file number, or 0. */
  readonly previousLog: number;
  /** The header's second link. For a write-ahead log, the previous log's end offset, or 0. */
  readonly previousEndBytes: number;
}

/** A scratch buffer that grows beyond this size is released after the write. */
const SCRATCH_KEPT_BYTES_MAX = 1 << 20;
const SCRATCH_BYTES = 1 << 14;

/** Appends records to one log. */
export class LogWriter {
  readonly fileNumber: number;
  readonly #file: File;
  readonly #trace: Trace | undefined;
  #scratch = new Uint8Array(SCRATCH_BYTES);
  #view = viewOf(this.#scratch);
  #filledBytes = 0;
  #size: number;
  #syncRequestedBytes: number;
  #broken: FerrisError | undefined;

  /**
   * Creates the file, writes its header, and syncs the file and the directory. Pass `trace` only
   * for a write-ahead log, because the manifest emits its own events.
   * @throws FERRIS_EXISTS, FERRIS_NO_SPACE (no file is left), FERRIS_IO (a valid header may exist,
   *   so the previous log must not be appended to)
   */
  static create(files: Files, log: NewLog, trace?: Trace): LogWriter {
    const { fileNumber, createdMs, previousLog, previousEndBytes } = log;
    const links = { linkA: previousLog, linkB: previousEndBytes };
    const file = files.create(log.fileName);
    try {
      file.append(encodeHeader(log.format, { fileNumber, createdMs, ...links }));
      syncFile(file);
      syncNames(files);
    } catch (error) {
      file.close();
      if (isFerrisError(error, 'FERRIS_NO_SPACE')) discard(files, log.fileName);
      throw error;
    }
    trace?.({ type: 'wal.create', log: fileNumber, previousLog, previousEndBytes });
    return new LogWriter(file, fileNumber, trace);
  }

  private constructor(file: File, fileNumber: number, trace: Trace | undefined) {
    this.fileNumber = fileNumber;
    this.#file = file;
    this.#trace = trace;
    this.#size = file.size;
    this.#syncRequestedBytes = file.size;
  }

  get fileName(): string {
    return this.#file.name;
  }

  /** Size of the log including its header, which is also the offset of the next record. */
  get size(): number {
    return this.#size;
  }

  /** The length of the log that is known to survive a power failure. */
  get durableBytes(): number {
    return this.#file.durableBytes;
  }

  /** The length of the log for which a sync has been requested. */
  get syncRequestedBytes(): number {
    return this.#syncRequestedBytes;
  }

  /**
   * Appends a copy of the payload as one record, and returns the record's end offset.
   * @param lazily allows the write to be buffered until the current task ends; see `File.append`
   * @throws FERRIS_NO_SPACE, FERRIS_IO (the record was not logged); FERRIS_TOO_LARGE (start a new
   *   log)
   */
  append(payload: Uint8Array, lazily?: boolean): number {
    return this.appendAll([payload], lazily);
  }

  /** Appends a group of records in one write, all or none. Throws the same errors as `append`. */
  appendAll(payloads: readonly Uint8Array[], lazily?: boolean): number {
    let bytes = 0;
    for (const payload of payloads) bytes += FRAME_BYTES + payload.length;
    this.#begin(bytes);
    for (const payload of payloads) this.#frame(payload);
    return this.#write(lazily);
  }

  /**
   * Requests a sync of all records so far. `durableBytes` advances when it completes. Does nothing
   * if no record was appended since the last request.
   * @throws FERRIS_IO, after which the log is unusable (3)
   */
  sync(): void {
    this.#throwIfBroken();
    if (this.#syncRequestedBytes === this.#size) return;
    try {
      syncFile(this.#file, true);
    } catch (error) {
      this.#break('could not be synced, so its contents on disk are unknown', error);
      throw error;
    }
    this.#syncRequestedBytes = this.#size;
    this.#trace?.({ type: 'wal.sync', log: this.fileNumber, size: this.#size });
  }

  /** Closes the file without syncing it. */
  close(): void {
    this.#file.close();
  }

  #begin(bytes: number): void {
    this.#throwIfBroken();
    if (this.#size + bytes > LOG_BYTES_MAX) {
      const message = `${this.fileName} can't grow beyond ${LOG_BYTES_MAX} bytes; begin a new log`;
      throw new FerrisError('FERRIS_TOO_LARGE', message, { file: this.fileName });
    }
    this.#filledBytes = 0;
    if (bytes <= this.#scratch.length) return;
    this.#scratch = new Uint8Array(Math.max(bytes, this.#scratch.length * 2));
    this.#view = viewOf(this.#scratch);
  }

  #frame(payload: Uint8Array): void {
    const at = this.#filledBytes;
    const seed = recordSeed(this.fileNumber, this.#size + at);
    const view = this.#view;
    this.#scratch.set(payload, at + FRAME_BYTES);
    view.setUint32(at + RecordFrame.at.length, payload.length, true);
    view.setUint32(at + RecordFrame.at.payloadCrc, crc32(payload, 0, payload.length, seed), true);
    view.setUint32(at + RecordFrame.at.durableBytes, this.#file.durableBytes, true);
    view.setUint32(at + RecordFrame.at.headerCrc, frameCrc(this.#scratch, at, seed), true);
    this.#filledBytes = at + FRAME_BYTES + payload.length;
  }

  #write(lazily: boolean | undefined): number {
    try {
      this.#file.append(this.#scratch.subarray(0, this.#filledBytes), lazily);
    } catch (error) {
      if (this.#file.size !== this.#size) this.#break('ends with part of a failed write', error);
      throw error;
    }
    const offset = this.#size;
    this.#size += this.#filledBytes;
    if (this.#trace !== undefined) this.#traceRecords(this.#trace, offset);
    if (this.#scratch.length > SCRATCH_KEPT_BYTES_MAX) {
      this.#scratch = new Uint8Array(SCRATCH_BYTES);
      this.#view = viewOf(this.#scratch);
    }
    return this.#size;
  }

  /** Emits one event per record, using the frames that are still in the scratch buffer. */
  #traceRecords(trace: Trace, offset: number): void {
    const log = this.fileNumber;
    for (let at = 0; at < this.#filledBytes;) {
      const size = FRAME_BYTES + this.#view.getUint32(at + RecordFrame.at.length, true);
      const durableBytes = this.#view.getUint32(at + RecordFrame.at.durableBytes, true);
      trace({ type: 'wal.append', log, offset: offset + at, size, durableBytes });
      at += size;
    }
  }

  #throwIfBroken(): void {
    if (this.#broken !== undefined) throw this.#broken;
  }

  /** Makes all later appends and syncs fail. The failing call itself throws the original error. */
  #break(what: string, cause: unknown): void {
    const message = `${this.fileName} ${what}; reopen the database, or flush and begin a new log`;
    this.#broken = new FerrisError('FERRIS_IO', message, { file: this.fileName }, cause);
  }
}

/** The part of a log or file that `Durability` reads. */
interface Watermark {
  readonly durableBytes: number;
}

interface Group {
  readonly log: Watermark;
  endBytes: number;
  lastSequence: number;
}

/**
 * Tracks which writes would survive a power failure.
 *
 * Each write group ends at some offset in some log. Syncs complete in order (env/files.ts, rule 3),
 * so groups also become durable in order. A single number therefore describes the state: every
 * write at or below the durable sequence is safe.
 */
export class Durability {
  #durableSequence: number;
  #groups: Group[] = [];

  /** @param durableSequence the last sequence number stored in a table */
  constructor(durableSequence: number) {
    this.#durableSequence = durableSequence;
  }

  /** Every write up to this sequence number survives a power failure. */
  get durableSequence(): number {
    return this.#durableSequence;
  }

  /**
   * Records a write group that ends at `endBytes` in `log`.
   * @param syncRequestedBytes the length of the log for which a sync has been requested
   */
  wrote(log: Watermark, endBytes: number, lastSequence: number, syncRequestedBytes: number): void {
    const last = this.#groups.at(-1);
    // With no sync between the two groups, the watermark passes both together, so keep only one.
    if (last?.log === log && last.endBytes > syncRequestedBytes) {
      last.endBytes = endBytes;
      last.lastSequence = lastSequence;
    } else this.#groups.push({ log, endBytes, lastSequence });
  }

  /** Rereads the watermarks and returns the durable sequence. */
  advance(): number {
    let passed = 0;
    for (const { log, endBytes, lastSequence } of this.#groups) {
      if (log.durableBytes < endBytes) break;
      this.#durableSequence = lastSequence;
      passed++;
    }
    if (passed > 0) this.#groups.splice(0, passed);
    return this.#durableSequence;
  }
}
