// Write-ahead log recovery: replays all unflushed logs, oldest first.
//
// Recovery only reads and syncs. It never truncates or repairs a log, because the next log's header
// will record where this one ended (`chainLogs`). A database therefore opens on a full disk, and
// repeating a recovery gives the same result.
//
// 1. The replayed records are a prefix of those written, have no gaps, and include everything that
//    was durable. Only 'skip-corrupt' gives up this guarantee, to salvage as much as possible.
// 2. An invalid record is classified by how much of its log is known to have been durable (see
//    replay.ts). The next log's header vouches for this log up to the declared end, but only if a
//    record in that log or a later one shows that its own header was durable. The proof works
//    because syncs complete in order, and a log is synced before its successor is created. Without
//    it, the new header may have reached the disk before the end of the old log.
// 3. A torn tail can therefore be followed by a log without such proof. That log holds nothing that
//    was acknowledged as durable, and it is dropped because replaying it would leave a gap.
//
// The modes are those of RocksDB's WALRecoveryMode. The durability proofs are specific to FerrisDB.

import { FerrisError, isFerrisError } from '../../base/errors.ts';
import type { File, Files } from '../../env/files.ts';
import type { HeaderValues } from '../../env/header.ts';
import { withFile } from '../../env/read-file.ts';
import type { LogVerdict, Trace } from '../../trace/events.ts';
import { walName } from '../file-names.ts';
import { RECORDS_AT, WAL_FORMAT } from './format.ts';
import { type BadRecord, bad, LogReader, type Survey } from './reader.ts';
import {
  type LogReport,
  type RecoveryMode,
  type RecoveryReport,
  recoveryError,
} from './recovery-report.ts';
import { isCorrupt, type RecordVisitor, replayRecords } from './replay.ts';

/** The number of logs that stay open during recovery. Older ones are opened for each access. */
const OPEN_LOGS_MAX = 32;

export interface RecoveryOptions {
  readonly files: Files;
  /** Logs in the directory, in any order. */
  readonly logs: readonly LogFile[];
  /** Logs numbered below this have been flushed, and are ignored. */
  readonly fromLog: number;
  readonly mode: RecoveryMode;
  readonly trace?: Trace | undefined;
}

/**
 * Replays the logs, passing each record to `visit`.
 * @throws FERRIS_CORRUPTION if the mode does not tolerate an invalid record (earlier records have
 *   been visited by then); FERRIS_IO, FERRIS_UNSUPPORTED
 */
export function recoverLogs(options: RecoveryOptions, visit: RecordVisitor): RecoveryReport {
  const chain = chainLogs(options.files, options.logs, options.fromLog);
  try {
    return new Recovery(options, chain, visit).run();
  } finally {
    closeLogs(chain);
  }
}

/** The replay state of one log. */
interface Progress {
  endBytes: number;
  records: number;
  replayedBytes: number;
  droppedRecords: number;
  bad?: BadRecord & { readonly corrupt: boolean };
}

class Recovery {
  readonly #options: RecoveryOptions;
  readonly #trace: Trace | undefined;
  readonly #chain: readonly ChainLog[];
  readonly #visit: RecordVisitor;
  readonly #reports: LogReport[] = [];
  /** Set when an invalid record ends the replay. All later logs are dropped. */
  #ended = false;

  constructor(options: RecoveryOptions, chain: readonly ChainLog[], visit: RecordVisitor) {
    this.#options = options;
    this.#trace = options.trace;
    this.#chain = chain;
    this.#visit = (payload, position) => {
      this.#trace?.({ type: 'wal.replay.record', ...position });
      visit(payload, position);
    };
  }

  run(): RecoveryReport {
    const { mode } = this.#options;
    for (const [index, log] of this.#chain.entries()) {
      const size = log.reader?.sizeBytes ?? 0;
      this.#trace?.({ type: 'wal.replay.begin', log: log.fileNumber, size, mode });
      this.#replay(log, index);
    }
    this.#sync();
    return this.#report();
  }

  #replay(log: ChainLog, index: number): void {
    const progress: Progress = { endBytes: 0, records: 0, replayedBytes: 0, droppedRecords: 0 };
    if (log.declaredEndBytes === 0) {
      this.#end(log, progress, 'ended by decree');
    } else if (this.#ended) {
      this.#drop(log, index, progress);
    } else {
      this.#readLog(log, index, progress);
      this.#end(log, progress, verdictOf(log, progress));
    }
  }

  /**
   * Skips a log that follows the end of the replay. A corrupt header is still checked, because it
   * breaks the link that would otherwise have shown the previous log to be durable.
   */
  #drop(log: ChainLog, index: number, progress: Progress): void {
    const badRecord = damagedHeader(log);
    const rest = surveyAfter(log, badRecord);
    if (log.damage !== undefined) {
      this.#handleBadRecord(log, badRecord, this.#promisedBytes(log, index, rest), progress);
    }
    progress.droppedRecords = rest.records;
    this.#end(log, progress, 'dropped');
  }

  /** Replays a log up to its first invalid record or, in 'skip-corrupt' mode, past each one. */
  #readLog(log: ChainLog, index: number, progress: Progress): void {
    let badRecord = this.#replayFrom(log, headerBytes(log), progress);
    if (badRecord === undefined) return;
    const rest = surveyAfter(log, badRecord);
    const promisedBytes = this.#promisedBytes(log, index, rest);
    this.#handleBadRecord(log, badRecord, promisedBytes, progress);
    if (this.#options.mode !== 'skip-corrupt') {
      progress.droppedRecords = rest.records;
      this.#ended = true;
      return;
    }
    while (badRecord !== undefined) {
      const frame = log.reader?.findFrame(badRecord.resumeOffset);
      if (frame === undefined || frame.offset >= limitOf(log)) return;
      badRecord = this.#replayFrom(log, frame.offset, progress);
      if (badRecord !== undefined) this.#handleBadRecord(log, badRecord, promisedBytes, progress);
    }
  }

  /** Replays valid records from `offset`. Returns the invalid record that stopped it, if any. */
  #replayFrom(log: ChainLog, offset: number, progress: Progress): BadRecord | undefined {
    const { reader, declaredEndBytes } = log;
    if (offset === 0 || reader === undefined) return damagedHeader(log);
    const replayed = replayRecords(reader, offset, limitOf(log), this.#visit);
    if (replayed.records > 0 || offset === RECORDS_AT) progress.endBytes = replayed.endBytes;
    progress.records += replayed.records;
    progress.replayedBytes += replayed.endBytes - offset;
    if (replayed.bad === undefined && replayed.endBytes < (declaredEndBytes ?? 0)) {
      return bad(replayed.endBytes, 'header cut short', replayed.endBytes + 1);
    }
    return replayed.bad;
  }

  /** Returns the length of the log that later records or logs prove to have been durable. */
  #promisedBytes(log: ChainLog, index: number, rest: Survey): number {
    const declared = log.declaredEndBytes ?? 0;
    if (declared <= rest.promisedBytes) return rest.promisedBytes;
    const isProven = this.#chain.slice(index + 1).some(provesItsHeader);
    return isProven ? declared : rest.promisedBytes;
  }

  /** Handles an invalid record. @throws FERRIS_CORRUPTION if the mode does not tolerate it */
  #handleBadRecord(
    log: ChainLog,
    badRecord: BadRecord,
    promisedBytes: number,
    progress: Progress,
  ): void {
    const { mode } = this.#options;
    const { offset, reason } = badRecord;
    const corrupt = isCorrupt(badRecord, promisedBytes);
    progress.bad ??= { ...badRecord, corrupt };
    this.#trace?.({ type: 'wal.replay.bad', log: log.fileNumber, offset, reason });
    if (mode === 'point-in-time' || mode === 'skip-corrupt') return;
    if (mode === 'tolerate-torn-tail' && !corrupt) return;
    this.#end(log, progress, corrupt ? 'corrupt' : 'torn tail');
    throw recoveryError(log.fileName, badRecord, corrupt);
  }

  #end(log: ChainLog, progress: Progress, verdict: LogVerdict): void {
    const { fileNumber, fileName } = log;
    const { endBytes, records, replayedBytes, droppedRecords, bad: first } = progress;
    const droppedBytes = Math.max(0, contentEnd(log, endBytes) - headerBytes(log) - replayedBytes);
    const sizeBytes = log.reader?.sizeBytes ?? 0;
    this.#reports.push({
      log: fileNumber,
      fileName,
      sizeBytes,
      endBytes,
      records,
      verdict,
      ...(first && {
        bad: {
          offset: first.offset,
          reason: first.reason,
          corrupt: first.corrupt,
        },
      }),
      droppedRecords,
      droppedBytes,
    });
    this.#trace?.({ type: 'wal.replay.end', log: fileNumber, endBytes, records, verdict });
  }

  /** Syncs the replayed logs, which may exist only in a cache, before new writes depend on them. */
  #sync(): void {
    const kept = new Set(this.#reports.filter((log) => log.endBytes > 0).map(({ log }) => log));
    if (kept.size === 0) return;
    for (const log of this.#chain) if (kept.has(log.fileNumber)) log.file?.sync();
    this.#options.files.syncDirectory();
  }

  #report(): RecoveryReport {
    const logs = this.#reports;
    const last = logs.findLast((log) => log.endBytes > 0);
    const lostDurableData = logs.some((log) => log.bad?.corrupt === true);
    return {
      mode: this.#options.mode,
      logs,
      records: logs.reduce((sum, log) => sum + log.records, 0),
      lossy: logs.some((log) => log.droppedBytes > 0 || log.bad?.corrupt === true),
      lostDurableData,
      lastLog: last?.log ?? 0,
      lastEndBytes: last?.endBytes ?? 0,
    };
  }
}

function verdictOf(log: ChainLog, progress: Progress): LogVerdict {
  const { bad: first, endBytes } = progress;
  // If 'skip-corrupt' replayed records after the invalid one, it was a gap and not a tail.
  if (first !== undefined)
    return first.corrupt || endBytes > first.offset ? 'corrupt' : 'torn tail';
  const isWhole = log.declaredEndBytes === undefined || log.reader?.sizeBytes === endBytes;
  return isWhole ? 'whole' : 'ended by decree';
}

/** Represents a missing file or an invalid header as an invalid record at offset 0. */
function damagedHeader(log: ChainLog): BadRecord {
  const reason = log.reader === undefined ? 'file missing' : 'file header';
  return bad(0, reason, RECORDS_AT, log.damage);
}

/** Returns the offset at which the records of an intact log end. */
function limitOf(log: ChainLog): number {
  const sizeBytes = log.reader?.sizeBytes ?? 0;
  return Math.min(sizeBytes, log.declaredEndBytes ?? sizeBytes);
}

/** Returns the end of the log's contents, excluding preallocated zeros. */
function contentEnd(log: ChainLog, endBytes: number): number {
  const limit = limitOf(log);
  return endBytes < limit ? Math.min(limit, Math.max(endBytes, log.reader?.zerosAt ?? 0)) : limit;
}

/** Returns the offset of the first record, or 0 if the header is invalid. */
function headerBytes(log: ChainLog): number {
  return log.damage === undefined ? RECORDS_AT : 0;
}

/** Surveys the part of the log after an invalid record. */
function surveyAfter(log: ChainLog, badRecord: BadRecord): Survey {
  const nothing = { promisedBytes: 0, records: 0 };
  return log.reader?.survey(badRecord.resumeOffset, limitOf(log)) ?? nothing;
}

/** Returns true if a record in this log shows that the log's header was durable. */
function provesItsHeader(log: ChainLog): boolean {
  return log.reader !== undefined && log.reader.survey(RECORDS_AT).promisedBytes >= RECORDS_AT;
}

/** A log file in the directory. */
export interface LogFile {
  readonly fileNumber: number;
  readonly fileName: string;
}

/** One log of the chain. */
interface ChainLog extends LogFile {
  /** Undefined if a later header refers to this log but the file is missing. */
  readonly reader: LogReader | undefined;
  readonly file: LogHandle | undefined;
  /** The error if the file is missing or its header is invalid. */
  readonly damage: FerrisError | undefined;
  /** The end offset that a later log declares for this one, if any. */
  readonly declaredEndBytes: number | undefined;
}

type LogHandle = Pick<File, 'size' | 'read' | 'sync' | 'close'>;

interface OpenLog extends LogFile {
  readonly file: LogHandle;
  readonly reader: LogReader;
  readonly header: HeaderValues | FerrisError;
}

/** A header's link to the previous log. */
interface Link {
  readonly previousLog: number;
  readonly endBytes: number;
}

/**
 * Reconstructs the chain of logs: their order, and the offset at which each one ended.
 *
 *    000003.wal            000005.wal            000008.wal
 *    previous 0       <--  previous 3       <--  previous 5
 *                          "3 ended at 900"      "5 ended at 4096"
 *
 * 1. The chain is followed backward from the newest log, using the links in the headers.
 * 2. The end offset that a header declares for the previous log is authoritative (the verdict
 *    'ended by decree'). Any bytes after it were discarded by an earlier recovery.
 * 3. A log that the links skip was discarded entirely, so its declared end is 0.
 * 4. A missing log, or one with a corrupt header, has no link. The log with the next lower number
 *    is assumed to precede it, and has no declared end.
 * 5. The chain stops at `fromLog`, because older logs have been flushed.
 *
 * Opens the logs and returns them oldest first. The caller must close their files.
 * @throws FERRIS_IO, FERRIS_UNSUPPORTED
 */
function chainLogs(files: Files, logs: readonly LogFile[], fromLog: number): ChainLog[] {
  const open = openLogs(files, logs, fromLog);
  const chain: ChainLog[] = [];
  let link: Link | undefined;
  for (const log of open) {
    if (link !== undefined && link.previousLog > log.fileNumber) {
      chain.push(missingLog(link));
      link = undefined;
    }
    const { header, ...rest } = log;
    const follows = link === undefined || link.previousLog === log.fileNumber;
    const damage = isFerrisError(header) ? header : undefined;
    chain.push({ ...rest, damage, declaredEndBytes: follows ? link?.endBytes : 0 });
    if (follows) link = linkOf(header);
  }
  if (link !== undefined && link.previousLog >= Math.max(fromLog, 1)) chain.push(missingLog(link));
  return chain.reverse();
}

/** Closes the logs' files. */
function closeLogs(logs: readonly { readonly file: LogHandle | undefined }[]): void {
  for (const log of logs) log.file?.close();
}

/** Opens the logs from `fromLog` up, newest first. */
function openLogs(files: Files, logs: readonly LogFile[], fromLog: number): OpenLog[] {
  const wanted = logs.filter((log) => log.fileNumber >= fromLog);
  wanted.sort((a, b) => b.fileNumber - a.fileNumber);
  const open: OpenLog[] = [];
  try {
    for (const log of wanted) {
      const { fileName } = log;
      const file = open.length < OPEN_LOGS_MAX ? files.open(fileName) : onDemand(files, fileName);
      open.push(openLog(file, log));
    }
  } catch (error) {
    closeLogs(open);
    throw error;
  }
  return open;
}

/** Returns a handle that keeps its file open only during a call. */
function onDemand(files: Files, fileName: string): LogHandle {
  return {
    size: withFile(files, fileName, (file) => file.size),
    read: (offset, into) => withFile(files, fileName, (file) => file.read(offset, into)),
    sync: () => withFile(files, fileName, (file) => file.sync()),
    close: () => {},
  };
}

function openLog(file: LogHandle, log: LogFile): OpenLog {
  try {
    const reader = new LogReader(file, log.fileNumber);
    return { ...log, file, reader, header: headerOf(reader, log) };
  } catch (error) {
    file.close();
    throw error;
  }
}

/** Reads and validates a header. It must link to no log, or to a valid offset in an older one. */
function headerOf(reader: LogReader, log: LogFile): HeaderValues | FerrisError {
  const header = reader.header(WAL_FORMAT, log.fileName);
  if (isFerrisError(header)) return header;
  const { linkA: previousLog, linkB: endBytes } = header;
  const isFirst = previousLog === 0 && endBytes === 0;
  const isNext = previousLog > 0 && previousLog < log.fileNumber && endBytes >= RECORDS_AT;
  if (isFirst || isNext) return header;
  const message = `${log.fileName} has an invalid link to the previous log (log ${previousLog}, ending at byte ${endBytes})`;
  return new FerrisError('FERRIS_CORRUPTION', message, { file: log.fileName, offsetBytes: 0 });
}

function linkOf(header: HeaderValues | FerrisError): Link | undefined {
  if (isFerrisError(header)) return undefined;
  return { previousLog: header.linkA, endBytes: header.linkB };
}

function missingLog({ previousLog, endBytes }: Link): ChainLog {
  const fileName = walName(previousLog);
  const message = `${fileName} is missing, but a later log refers to it`;
  const damage = new FerrisError('FERRIS_CORRUPTION', message, { file: fileName, offsetBytes: 0 });
  const place = { fileNumber: previousLog, fileName, reader: undefined, file: undefined };
  return { ...place, damage, declaredEndBytes: endBytes };
}
