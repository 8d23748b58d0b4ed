// Describes a log as a tree of named byte ranges, for hex views, dumps and messages.
//
// It uses the same reader as recovery, and continues past corrupt data. It does not classify
// corruption, because recognizing a torn tail can require other logs. To describe a window of a
// long log, it follows the frames to the window without reading payloads. Finding the next record
// in corrupt data is a slow byte-by-byte search, so that search stays close to the window.

import { FerrisError } from '../../base/errors.ts';
import { type ByteWindow, type Span, viewOf } from '../../base/layout.ts';
import { describeHeader, type FileFormat, FileHeader, HEADER_BYTES } from '../../env/header.ts';
import type { BadRecordReason } from '../../trace/events.ts';
import { FRAME_BYTES, RecordFrame } from './format.ts';
import { type BadRecord, type ByteSource, LogReader, type LogRecord } from './reader.ts';

/** Describes a payload that starts at file offset `offset`. May throw a `FerrisError`. */
export type DescribePayload = (payload: Uint8Array, offset: number) => Span[];

const REASON_DOCS: Record<BadRecordReason, string> = {
  'header cut short': 'truncated record: the file ends inside the frame',
  'header checksum': 'invalid record: frame checksum mismatch',
  'payload cut short': 'the file ends inside this payload',
  'payload checksum': 'payload checksum mismatch',
  'payload refused': 'the checksum is valid, but the payload is malformed',
  'file header': 'the file ends inside its header',
  'file missing': 'there is no such file',
};

/** Maximum distance outside a window to search for records in corrupt data. */
const REACH_BYTES = 1 << 16;

/**
 * Describes a log. The spans tile `bytes` for any input. Corrupt ranges have the kind 'corrupt',
 * with the reason in `doc`. Never throws.
 * @param fileNumber the log's file number, for when the header may be corrupt
 * @param window describes only the spans that overlap this window
 * @param near a known child boundary before the window, from which to start searching
 */
export function describeLog(
  format: FileFormat,
  bytes: Uint8Array,
  describePayload: DescribePayload = describeOpaque,
  fileNumber: number = numberIn(bytes),
  window: ByteWindow = { from: 0, to: bytes.length },
  near: number = HEADER_BYTES,
): Span {
  const size = bytes.length;
  const children: Span[] = [];
  if (size >= HEADER_BYTES) {
    const reader = new LogReader(sourceOf(bytes), fileNumber);
    if (window.from < HEADER_BYTES) children.push(describeHeader(format, bytes));
    let at = window.from < HEADER_BYTES ? HEADER_BYTES : beginOf(reader, window.from, near);
    for (const end = Math.min(window.to, size); at < end; at = endOf(children)) {
      const reach = Math.min(window.to + REACH_BYTES, size);
      children.push(describeAt(reader, bytes, at, describePayload, reach));
    }
  } else if (size > 0) {
    children.push(corrupt('header', 0, size, 'file header'));
  }
  return { name: format.noun, kind: 'header', offset: 0, size, doc: 'the whole file', children };
}

/** Returns the start of the record or corrupt range that contains `offset`. */
function beginOf(reader: LogReader, offset: number, near: number): number {
  let at = near;
  for (;;) {
    const frame = reader.findFrame(at, Math.min(at + REACH_BYTES, offset + 1));
    if (frame === undefined) {
      if (at + REACH_BYTES > offset) return at;
      at = offset - REACH_BYTES + 1;
    } else {
      if (frame.offset + frame.size > offset) return frame.offset;
      at = frame.offset + frame.size;
    }
  }
}

/** Describes the record at `offset`, or the corrupt bytes up to the next record. */
function describeAt(
  reader: LogReader,
  bytes: Uint8Array,
  offset: number,
  describePayload: DescribePayload,
  reach: number,
): Span {
  const found = reader.at(offset) as LogRecord | BadRecord;
  if (found.valid) {
    const payload = describeSafely(found.payload, offset + FRAME_BYTES, describePayload);
    return record(bytes, offset, payload);
  }
  if (offset >= reader.zerosAt) return reserve(offset, bytes.length - offset);
  const { reason } = found;
  const end = Math.min(found.resumeOffset, bytes.length);
  if (reason === 'payload checksum' || reason === 'payload cut short') {
    const start = offset + FRAME_BYTES;
    return record(bytes, offset, [corrupt('payload', start, end - start, reason)]);
  }
  const next = reader.findFrame(end, reach)?.offset ?? Math.max(damageEnd(reader, reach), end);
  return corrupt('no record', offset, next - offset, reason);
}

function record(bytes: Uint8Array, offset: number, payload: readonly Span[]): Span {
  const frame = RecordFrame.spans(viewOf(bytes), offset);
  const children = [...frame, ...payload.filter((span) => span.size > 0)];
  const doc = 'a frame followed by its payload';
  const size = endOf(children) - offset;
  return { name: 'record', kind: 'header', offset, size, doc, children };
}

/** A few trailing zeros count as part of the corrupt range. More count as preallocated space. */
function damageEnd({ zerosAt, sizeBytes }: LogReader, reach: number): number {
  return sizeBytes - zerosAt < FRAME_BYTES ? reach : Math.min(reach, zerosAt);
}

function reserve(offset: number, size: number): Span {
  const doc = 'zeros preallocated for future records';
  return { name: 'reserve', kind: 'padding', offset, size, doc };
}

export function describeSafely(
  payload: Uint8Array,
  offset: number,
  describePayload: DescribePayload,
): Span[] {
  try {
    return describePayload(payload, offset);
  } catch (error) {
    if (error instanceof FerrisError) {
      return [corrupt('payload', offset, payload.length, 'payload refused')];
    }
    throw error;
  }
}

function describeOpaque(payload: Uint8Array, offset: number): Span[] {
  const doc = 'the data stored in this record';
  return [{ name: 'payload', kind: 'value', offset, size: payload.length, doc }];
}

function corrupt(name: string, offset: number, size: number, reason: BadRecordReason): Span {
  return { name, kind: 'corrupt', offset, size, value: reason, doc: REASON_DOCS[reason] };
}

function endOf(spans: readonly Span[]): number {
  const last = spans[spans.length - 1];
  return last === undefined ? 0 : last.offset + last.size;
}

/** Returns the low 32 bits of the header's file number, which is all that checksum seeds use. */
function numberIn(bytes: Uint8Array): number {
  return bytes.length < HEADER_BYTES ? 0 : viewOf(bytes).getUint32(FileHeader.at.fileNumber, true);
}

function sourceOf(bytes: Uint8Array): ByteSource {
  return {
    size: bytes.length,
    read(offset, into) {
      const part = bytes.subarray(offset, offset + into.length);
      into.set(part);
      return part.length;
    },
  };
}
