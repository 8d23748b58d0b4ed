// Describes a record of the log as it is now on disk: its key and value, the bytes that changed, and
// whether its checksums still match.

import { leavesOf } from '../../../kit/draw/hex-grid.ts';
import {
  BatchHeader,
  concatBytes,
  crc32,
  describeBatch,
  describeLog,
  equalBytes,
  RecordFrame,
  type Span,
  type SpanKind,
  text,
  WAL_FORMAT,
} from '../../../kit/engine.ts';
import type { LogState, WrittenRecord } from './projection.ts';

interface ByteView {
  /** The current value, or undefined if the file was truncated before this byte. */
  readonly value: number | undefined;
  readonly written: number;
}

/** Adjacent bytes with one purpose. */
export interface FieldView {
  readonly name: string;
  readonly kind: SpanKind;
  /** The meaning of the current bytes. */
  readonly text: string;
  readonly bytes: readonly ByteView[];
}

export interface Checksums {
  readonly stored: number;
  readonly computed: number;
}

export const isMissing = ({ value }: ByteView): boolean => value === undefined;
export const isChanged = (byte: ByteView): boolean =>
  !isMissing(byte) && byte.value !== byte.written;

export const checksumText = (checksum: number): string => checksum.toString(16).padStart(8, '0');

/** The batch header and the entry's kind. */
const METADATA_BYTES = BatchHeader.size + 1;
/** The labels of the frame's fields, in order. */
export const FRAME_NAMES = ['frame CRC', 'length', 'payload CRC', 'durable'];

/** Returns the log with the reader's appended copy of a record, if any, as one more record. */
export function withCopy(log: LogState): LogState {
  const { bytes, written, records } = log;
  const frameAt = (offset: number) => bytes.subarray(offset, offset + RecordFrame.size);
  const offset = written.length;
  const original = records.find((record) => equalBytes(frameAt(record.offset), frameAt(offset)));
  if (!original || bytes.length <= offset) return log;
  const copied = written.subarray(original.offset, original.offset + original.size);
  const copy = { ...original, offset, write: records.at(-1)!.write + 1, copyOf: original.write };
  return { ...log, written: concatBytes(written, copied), records: [...records, copy] };
}

/** Splits a record into the fields of its frame, the batch's metadata, and the key and value. */
export function fieldsOf(log: LogState, { offset, size }: WrittenRecord): FieldView[] {
  const payloadAt = offset + RecordFrame.size;
  const view = new DataView(log.written.buffer, log.written.byteOffset);
  const frame = RecordFrame.spans(view, offset).map((span, index) =>
    fieldAt(log, FRAME_NAMES[index]!, span.kind, span.offset, span.size),
  );
  const leaves = leavesOf(describeBatch(log.written.subarray(payloadAt, offset + size)));
  const entry = leaves.map(({ span }) => span).filter((span) => span.offset >= METADATA_BYTES);
  return [
    ...frame,
    fieldAt(log, 'metadata', 'header', payloadAt, METADATA_BYTES),
    ...entry.map(({ kind, offset: at, size: length }) =>
      fieldAt(log, kind === 'length' ? 'size' : kind, kind, payloadAt + at, length),
    ),
  ];
}

function fieldAt(log: LogState, name: string, kind: SpanKind, at: number, size: number): FieldView {
  const current = log.bytes.subarray(at, at + size);
  const bytes = Array.from(log.written.subarray(at, at + size), (written, index) => ({
    value: current[index],
    written,
  }));
  return { name, kind, bytes, text: current.length < size ? '·' : textOf(kind, current) };
}

function textOf(kind: SpanKind, bytes: Uint8Array): string {
  if (kind === 'header') return `${bytes.length} bytes`;
  if (kind === 'key' || kind === 'value') return text(bytes).replace(/\p{Cc}/gu, '·');
  const number = bytes.reduceRight((high, byte) => high * 256 + byte, 0);
  return kind === 'checksum' ? checksumText(number) : String(number);
}

/**
 * Returns the first checksum of the record that does not match, or else the payload's checksum.
 * Returns undefined if the file ends inside the record.
 */
export function checksumsOf(
  { bytes, number }: LogState,
  { offset, size }: WrittenRecord,
): Checksums | undefined {
  if (bytes.length < offset + size) return undefined;
  const seed = seedOf(number, offset);
  const view = new DataView(bytes.buffer, bytes.byteOffset + offset, size);
  const check = (storedAt: number, from: number, to: number) => ({
    stored: view.getUint32(storedAt, true),
    computed: crc32(bytes, offset + from, offset + to, seed) >>> 0,
  });
  const { at } = RecordFrame;
  const frame = check(at.headerCrc, at.length, RecordFrame.size);
  return frame.stored === frame.computed ? check(at.payloadCrc, RecordFrame.size, size) : frame;
}

/** Returns the checksum of the first `count` bytes of a record's payload. */
export function runningChecksum(log: LogState, { offset }: WrittenRecord, count: number): number {
  const payloadAt = offset + RecordFrame.size;
  return crc32(log.bytes, payloadAt, payloadAt + count, seedOf(log.number, offset)) >>> 0;
}

function seedOf(fileNumber: number, offset: number): number {
  const position = new DataView(new ArrayBuffer(8));
  position.setUint32(0, fileNumber, true);
  position.setUint32(4, offset, true);
  return crc32(new Uint8Array(position.buffer), 0, 8);
}

/** Returns the header, records and damaged ranges in order. A record is named by its write. */
export function spansOf({ bytes, number, records }: LogState): readonly Span[] {
  const { children = [] } = describeLog(WAL_FORMAT, bytes, describeBatch, number);
  return children.map((span) => {
    const record = records.find(({ offset }) => offset === span.offset);
    return span.name === 'record' && record ? { ...span, name: `${record.write + 1}` } : span;
  });
}
