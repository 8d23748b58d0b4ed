// Describes a record of the log as it is now on disk: its key and value, the bytes that changed, and
// whether its checksums still match.

import { asciiOf, leavesOf } from '../../../kit/draw/hex-grid.ts';
import { crc32, describeBatch, RecordFrame, type SpanKind } from '../../../kit/engine.ts';
import type { LogState, WrittenRecord } from './projection.ts';

export interface ByteView {
  readonly offset: number;
  /** The current value, or undefined if the file was truncated before this byte. */
  readonly value: number | undefined;
  readonly written: number;
}

/** Adjacent bytes with one purpose. */
export interface FieldView {
  readonly name: 'frame' | 'metadata' | 'key' | 'value';
  readonly bytes: readonly ByteView[];
}

export interface Checksums {
  readonly stored: number;
  readonly computed: number;
}

export const isChanged = ({ value, written }: ByteView): boolean => value !== written;

/** Splits a record into its frame, key, value and the batch metadata between them. */
export function fieldsOf(log: LogState, { offset, size }: WrittenRecord): FieldView[] {
  const payloadAt = offset + RecordFrame.size;
  const spans = describeBatch(log.written.subarray(payloadAt, offset + size));
  const kinds: SpanKind[] = leavesOf(spans).flatMap(({ span }) => Array(span.size).fill(span.kind));
  const fields: { name: FieldView['name']; bytes: ByteView[] }[] = [];
  for (let at = offset; at < offset + size; at++) {
    const kind = kinds[at - payloadAt];
    const inPayload = kind === 'key' || kind === 'value' ? kind : 'metadata';
    const name = at < payloadAt ? 'frame' : inPayload;
    if (fields.at(-1)?.name !== name) fields.push({ name, bytes: [] });
    fields.at(-1)?.bytes.push({ offset: at, value: log.bytes[at], written: log.written[at] ?? 0 });
  }
  return fields;
}

export function characterOf({ value }: ByteView): string {
  return value === undefined ? '·' : asciiOf(value);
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
  const position = new DataView(new ArrayBuffer(8));
  position.setUint32(0, number, true);
  position.setUint32(4, offset, true);
  const seed = crc32(new Uint8Array(position.buffer), 0, 8);
  const view = new DataView(bytes.buffer, bytes.byteOffset + offset, size);
  const check = (storedAt: number, from: number, to: number) => ({
    stored: view.getUint32(storedAt, true),
    computed: crc32(bytes, offset + from, offset + to, seed) >>> 0,
  });
  const { at } = RecordFrame;
  const frame = check(at.headerCrc, at.length, RecordFrame.size);
  return frame.stored === frame.computed ? check(at.payloadCrc, RecordFrame.size, size) : frame;
}
