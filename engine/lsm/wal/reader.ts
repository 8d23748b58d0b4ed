// Reads the records of a log through a bounded buffer.
//
//     at(offset)            the record at this offset, or the reason that it is invalid
//     findFrame(offset)     the next frame with a valid checksum
//     survey(offset)        the record count and durability evidence in the rest of the log
//
// 1. Memory use is one window, or one record if that is larger.
// 2. A frame with a valid checksum can be trusted even if its payload is corrupt. Its length
//    locates the next record, and its `durable` field vouches for earlier bytes.
// 3. After corrupt bytes, every offset is tried. An attempt checks one 16-byte frame, and only if
//    the length at that offset fits in the file.
// 4. This module only validates checksums. replay.ts and recover.ts decide whether an invalid
//    record is a torn tail or corruption.
// 5. Trailing zeros are preallocated space (env/files.ts, rule 9) and mark the end of the log.
//    `findFrame` does not search them, although `at` reports them as an invalid record.

import { assert } from '../../base/assert.ts';
import { crc32 } from '../../base/crc32.ts';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import { viewOf } from '../../base/layout.ts';
import {
  decodeHeader,
  type FileFormat,
  HEADER_BYTES,
  type HeaderValues,
} from '../../env/header.ts';
import type { BadRecordReason } from '../../trace/events.ts';
import { FRAME_BYTES, frameCrc, RecordFrame, recordSeed } from './format.ts';

/** A source of bytes: a `File`, or an adapter for an array. */
export interface ByteSource {
  readonly size: number;
  read(offset: number, into: Uint8Array): number;
}

/** A frame with a valid checksum. Its payload has not been checked. */
export interface Frame {
  readonly offset: number;
  /** Combined size of the frame and the payload. */
  readonly size: number;
  /** The length of the log that was durable when the frame was written. */
  readonly durableBytes: number;
}

/** A record whose checksums are both valid. */
export interface LogRecord extends Frame {
  readonly valid: true;
  /** A view that is valid until the next call to the reader. */
  readonly payload: Uint8Array;
}

/** An offset that does not hold a valid record. */
export interface BadRecord {
  readonly valid: false;
  readonly offset: number;
  readonly reason: BadRecordReason;
  /** The offset at which to resume searching: the end of this record if its frame is valid. */
  readonly resumeOffset: number;
  /** The visitor's error, if it rejected the payload. */
  readonly cause?: FerrisError;
}

/** A summary of the part of a log that follows an invalid record. */
export interface Survey {
  /** The highest `durable` value in any frame. The log had been durable up to this offset. */
  readonly promisedBytes: number;
  /** Number of valid records before the limit. */
  readonly records: number;
}

const WINDOW_BYTES = 1 << 16;

/** Reads one log. The caller supplies its file number, usually from the file name. */
export class LogReader {
  readonly fileNumber: number;
  /** Size of the file when reading began. */
  readonly sizeBytes: number;
  readonly #source: ByteSource;
  #window = new Uint8Array(0);
  #view = viewOf(this.#window);
  #windowAt = 0;
  #windowEnd = 0;
  #zerosAt: number | undefined;

  constructor(source: ByteSource, fileNumber: number) {
    this.fileNumber = fileNumber;
    this.sizeBytes = source.size;
    this.#source = source;
  }

  /**
   * Returns the decoded header, or a FERRIS_CORRUPTION error if it is invalid.
   * @throws FERRIS_UNSUPPORTED if a newer release wrote the file
   */
  header(format: FileFormat, fileName: string): HeaderValues | FerrisError {
    const start = this.#load(0, Math.min(HEADER_BYTES, this.sizeBytes));
    const bytes = this.#window.subarray(start, start + Math.min(HEADER_BYTES, this.sizeBytes));
    try {
      const header = decodeHeader(format, bytes, fileName);
      if (header.fileNumber === this.fileNumber) return header;
      const message = `${fileName} has the header of another file (number ${header.fileNumber})`;
      return new FerrisError('FERRIS_CORRUPTION', message, { file: fileName, offsetBytes: 0 });
    } catch (error) {
      if (isFerrisError(error, 'FERRIS_CORRUPTION')) return error;
      throw error;
    }
  }

  /**
   * The offset of the file's trailing zeros, or its size if there are none. The last record can
   * extend into these zeros.
   */
  get zerosAt(): number {
    if (this.#zerosAt !== undefined) return this.#zerosAt;
    let end = this.sizeBytes;
    for (let from = end; end === from && from > 0;) {
      from = Math.max(0, end - WINDOW_BYTES);
      const start = this.#load(from, end - from) - from;
      while (end > from && this.#window[start + end - 1] === 0) end--;
    }
    this.#zerosAt = end;
    return end;
  }

  /** Reads the record at `offset`, or reports why it is invalid. Returns undefined at `limit`. */
  at(offset: number, limit = this.sizeBytes): LogRecord | BadRecord | undefined {
    if (offset === limit) return undefined;
    if (offset + FRAME_BYTES > limit) return bad(offset, 'header cut short', offset + 1);
    // Both checksums also cover the position, so a misplaced record is invalid.
    const seed = recordSeed(this.fileNumber, offset);
    // The frame has its own checksum, so its length can be trusted.
    const frame = this.#frameAt(offset, seed);
    if (frame === undefined) return bad(offset, 'header checksum', offset + 1);
    const end = offset + frame.size;
    if (end > limit) return bad(offset, 'payload cut short', end);
    // Read the record into the buffer `#window`, where it begins at index `start`.
    const start = this.#load(offset, frame.size);
    const payload = this.#window.subarray(start + FRAME_BYTES, start + frame.size);
    // Decode the frame's checksum field from that buffer. `true` selects the byte order.
    const stored = this.#view.getUint32(start + RecordFrame.at.payloadCrc, true);
    const computed = crc32(payload, 0, payload.length, seed);
    if (computed !== stored) return bad(offset, 'payload checksum', end);
    return { valid: true, ...frame, payload };
  }

  /** Returns the first valid frame in `[offset, until)` whose record fits in the file. */
  findFrame(offset: number, until = this.sizeBytes): Frame | undefined {
    const end = Math.min(until, this.zerosAt);
    for (let at = offset; at < end && at + FRAME_BYTES <= this.sizeBytes; at++) {
      const start = this.#load(at, FRAME_BYTES);
      const length = this.#view.getUint32(start + RecordFrame.at.length, true);
      if (at + FRAME_BYTES + length > this.sizeBytes) continue;
      const frame = this.#frameAt(at, recordSeed(this.fileNumber, at));
      if (frame !== undefined) return frame;
    }
    return undefined;
  }

  /** Scans from `offset` to the end of the file, skipping corruption. Counts records to `limit`. */
  survey(offset: number, limit = this.sizeBytes): Survey {
    let promisedBytes = 0;
    let records = 0;
    let frame = this.findFrame(offset);
    while (frame !== undefined) {
      promisedBytes = Math.max(promisedBytes, frame.durableBytes);
      const end = frame.offset + frame.size;
      if (end <= limit && this.at(frame.offset)?.valid) records++;
      frame = this.findFrame(end);
    }
    return { promisedBytes, records };
  }

  #frameAt(offset: number, seed: number): Frame | undefined {
    const start = this.#load(offset, FRAME_BYTES);
    const crc = this.#view.getUint32(start + RecordFrame.at.headerCrc, true);
    if (crc !== frameCrc(this.#window, start, seed)) return undefined;
    const size = FRAME_BYTES + this.#view.getUint32(start + RecordFrame.at.length, true);
    const durableBytes = this.#view.getUint32(start + RecordFrame.at.durableBytes, true);
    return { offset, size, durableBytes };
  }

  /** Loads `length` bytes at `offset` into the window, and returns their index in it. */
  #load(offset: number, length: number): number {
    if (offset < this.#windowAt || offset + length > this.#windowEnd) {
      const wanted = Math.min(Math.max(length, WINDOW_BYTES), this.sizeBytes - offset);
      if (wanted > this.#window.length) {
        this.#window = new Uint8Array(wanted);
        this.#view = viewOf(this.#window);
      }
      const read = this.#source.read(offset, this.#window.subarray(0, wanted));
      this.#windowAt = offset;
      this.#windowEnd = offset + read;
      assert(read >= length, 'a file must not shrink');
    }
    return offset - this.#windowAt;
  }
}

/** Creates a `BadRecord`. */
export function bad(
  offset: number,
  reason: BadRecordReason,
  resumeOffset: number,
  cause?: FerrisError,
): BadRecord {
  return { valid: false, offset, reason, resumeOffset, ...(cause === undefined ? {} : { cause }) };
}
