// Reconstructs the chain of logs: their order, and the offset at which each one ended.
//
//    000003.wal            000005.wal            000008.wal
//    previous 0       <--  previous 3       <--  previous 5
//                          "3 ended at 900"      "5 ended at 4096"
//
// 1. The chain is followed backward from the newest log, using the links in the headers.
// 2. The end offset that a header declares for the previous log is authoritative (the verdict
//    'ended by decree'). Any bytes after it were discarded by an earlier recovery.
// 3. A log that the links skip was discarded entirely, so its declared end is 0.
// 4. A missing log, or one with a corrupt header, has no link. The log with the next lower number
//    is assumed to precede it, and has no declared end.
// 5. The chain stops at `fromLog`, because older logs have been flushed.

import { FerrisError, isFerrisError } from '../../base/errors.ts';
import type { File, Files } from '../../env/files.ts';
import type { HeaderValues } from '../../env/header.ts';
import { walName } from '../file-names.ts';
import { RECORDS_AT, WAL_FORMAT } from './format.ts';
import { LogReader } from './reader.ts';

/** A log file in the directory. */
export interface LogFile {
  readonly fileNumber: number;
  readonly fileName: string;
}

/** One log of the chain. */
export interface ChainLog extends LogFile {
  /** Undefined if a later header refers to this log but the file is missing. */
  readonly reader: LogReader | undefined;
  readonly file: File | undefined;
  /** The error if the file is missing or its header is invalid. */
  readonly damage: FerrisError | undefined;
  /** The end offset that a later log declares for this one, if any. */
  readonly declaredEndBytes: number | undefined;
}

interface OpenLog extends LogFile {
  readonly file: File;
  readonly reader: LogReader;
  readonly header: HeaderValues | FerrisError;
}

/** A header's link to the previous log. */
interface Link {
  readonly previousLog: number;
  readonly endBytes: number;
}

/**
 * Opens the logs and returns them oldest first. The caller must close their files.
 * @throws FERRIS_IO, FERRIS_UNSUPPORTED
 */
export function chainLogs(files: Files, logs: readonly LogFile[], fromLog: number): ChainLog[] {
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
export function closeLogs(logs: readonly { readonly file: File | undefined }[]): void {
  for (const log of logs) log.file?.close();
}

/** Opens the logs from `fromLog` up, newest first. */
function openLogs(files: Files, logs: readonly LogFile[], fromLog: number): OpenLog[] {
  const wanted = logs.filter((log) => log.fileNumber >= fromLog);
  wanted.sort((a, b) => b.fileNumber - a.fileNumber);
  const open: OpenLog[] = [];
  try {
    for (const log of wanted) open.push(openLog(files, log));
  } catch (error) {
    closeLogs(open);
    throw error;
  }
  return open;
}

function openLog(files: Files, log: LogFile): OpenLog {
  const file = files.open(log.fileName);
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
