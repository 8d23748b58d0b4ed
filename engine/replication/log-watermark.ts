// Records outside the Raft log how far the log has been durable. A log that was deleted, truncated
// or replaced by an older copy has valid checksums, so only another file can reveal the loss.
//
//     000007.rft     | full | change | change | change |
//                           ^        ^                 ^
//     watermark-3    | log 7, 210 | log 7, 305 | log 7, 512 |     12 bytes each
//
// 1. A position is appended after the log is durable up to it, and before the server acts on that.
//    The watermark therefore never overstates the log, and covers every acknowledgment.
// 2. Only the first position of a file is synced, and no message waits for that sync. The others
//    survive the end of the process, but after a power failure the watermark may lag.
// 3. A missing or damaged watermark is not an error, and is rewritten from the log.
// 4. A new file is started with each log file and after a restart. Older ones are deleted once its
//    first position is durable.
// 5. If both files are rolled back together, only the leader can detect the loss (raft/follower.ts).
//    Its verdict is kept in the file `log-loss`, because the next leader could not repeat it.

import { crc32 } from '../base/crc32.ts';
import { FerrisError } from '../base/errors.ts';
import { layout, u32, viewOf } from '../base/layout.ts';
import type { File, Files } from '../env/files.ts';
import { createMarker, discard, syncFile, syncNames } from '../env/sync.ts';
import { REPLACE_SERVER_ADVICE } from '../raft/follower.ts';
import { serverFileName } from './file-names.ts';

/** The end of a record in the Raft log. Both fields are 0 for a server without a log. */
export interface LogPosition {
  readonly log: number;
  readonly endBytes: number;
}

export const NO_LOG: LogPosition = { log: 0, endBytes: 0 };

const Position = layout('log watermark', {
  log: u32('the number of a Raft log file', 'sequence'),
  endBytes: u32('the length of that file that was durable', 'offset'),
  crc: u32('CRC32 of the preceding 8 bytes, seeded with the number of this file', 'checksum'),
});

const PREFIX = 'watermark-';
const FILE_NAME = /^watermark-[1-9]\d{0,14}$/;
const VERDICT_FILE = 'log-loss';
const REMEDY = `restore the server's current directory, or ${REPLACE_SERVER_ADVICE}`;

export class LogWatermark {
  readonly #files: Files;
  readonly #record = new Uint8Array(Position.size);
  readonly #view = viewOf(this.#record);
  /** The files that the current one replaces. */
  readonly #oldNames: string[];
  #position = NO_LOG;
  #number = 0;
  #file: File | undefined;

  /**
   * @param recovered the end of the log as it was found on the disk
   * @throws FERRIS_CORRUPTION if the log has lost records that were durable; FERRIS_IO
   */
  constructor(files: Files, recovered: LogPosition) {
    this.#files = files;
    this.#oldNames = files.list().filter((name) => FILE_NAME.test(name));
    for (const name of this.#oldNames) {
      const number = Number(name.slice(PREFIX.length));
      const position = readLastPosition(files, name, number);
      if (isBefore(recovered, position)) throw lossError(name, position, recovered);
      if (isBefore(this.#position, position)) this.#position = position;
      this.#number = Math.max(this.#number, number);
    }
    if (files.exists(VERDICT_FILE)) throw verdictError();
  }

  /** Records that the log is durable up to `position`. @throws FERRIS_NO_SPACE, FERRIS_IO */
  raise(position: LogPosition): void {
    if (isBefore(this.#position, position)) {
      if (this.#file === undefined || position.log !== this.#position.log) this.#start(position);
      else this.#append(this.#file, position);
    }
    if (this.#oldNames.length > 0 && this.#file?.durableBytes)
      for (const name of this.#oldNames.splice(0)) discard(this.#files, name);
  }

  /** Rule 5. */
  recordLoss(reason: string): void {
    createMarker(this.#files, VERDICT_FILE, reason);
  }

  close(): void {
    this.#file?.close();
  }

  #start(position: LogPosition): void {
    const file = this.#files.create(PREFIX + ++this.#number);
    try {
      this.#append(file, position);
    } catch (error) {
      file.close();
      discard(this.#files, file.name);
      throw error;
    }
    if (this.#file !== undefined) this.#oldNames.push(this.#file.name);
    this.#file?.close();
    this.#file = file;
    // Syncs complete in order, so the name is durable once the position is.
    syncNames(this.#files);
    syncFile(file);
  }

  #append(file: File, position: LogPosition): void {
    this.#view.setUint32(Position.at.log, position.log, true);
    this.#view.setUint32(Position.at.endBytes, position.endBytes, true);
    this.#view.setUint32(Position.at.crc, checksum(this.#record, 0, this.#number), true);
    file.append(this.#record);
    this.#position = position;
  }
}

function isBefore(a: LogPosition, b: LogPosition): boolean {
  return a.log < b.log || (a.log === b.log && a.endBytes < b.endBytes);
}

function checksum(bytes: Uint8Array, at: number, fileNumber: number): number {
  return crc32(bytes, at, at + Position.at.crc, fileNumber);
}

/** Skips the positions at the end of the file that are torn or damaged. */
function readLastPosition(files: Files, name: string, number: number): LogPosition {
  const file = files.open(name);
  const bytes = new Uint8Array(file.size - (file.size % Position.size));
  try {
    file.read(0, bytes);
  } finally {
    file.close();
  }
  for (let at = bytes.length - Position.size; at >= 0; at -= Position.size) {
    const { log, endBytes, crc } = Position.read(viewOf(bytes), at);
    if (crc === checksum(bytes, at, number)) return { log, endBytes };
  }
  return NO_LOG;
}

function lossError(watermark: string, expected: LogPosition, found: LogPosition): FerrisError {
  const file = serverFileName('raft-log', expected.log);
  const problem =
    found.log === expected.log ? `ends at byte ${found.endBytes}` : 'is missing or empty';
  const message = `log loss detected: ${file} ${problem}, but ${watermark} records that it had ${expected.endBytes} durable bytes, so this server may have lost entries or a vote; ${REMEDY}`;
  return new FerrisError('FERRIS_CORRUPTION', message, { file });
}

function verdictError(): FerrisError {
  const message = `log loss detected: the file ${VERDICT_FILE} records that this directory lacks entries that the server had acknowledged; ${REMEDY}`;
  return new FerrisError('FERRIS_CORRUPTION', message, { file: VERDICT_FILE });
}
