// The envelope: the header of every message between two nodes.
//
//    0        4        8    9     10     12     14     16         20
//    +--------+--------+----+-----+------+------+------+----------+------
//    | magic  | crc    |ver |kind | from | to   | (0)  | length   | body
//    +--------+--------+----+-----+------+------+------+----------+------
//             |        |<----------- what the crc covers ---------------->|
//
// 1. The checksum covers the sender and receiver, and the decoder checks both against the expected
//    nodes. A misdelivered message, or one with the wrong sender, is therefore dropped.
// 2. The checksum detects accidental damage only. It is not a signature, because Raft assumes that
//    servers are not Byzantine (paper, 2).
// 3. The length and version are checked before the body, so a newer version can be distinguished
//    from damage.

import { copyOf } from '../base/bytes.ts';
import { crc32 } from '../base/crc32.ts';
import { layout, magic, reserved, type Span, u8, u16, u32, viewOf } from '../base/layout.ts';
import { u32At } from '../base/little-endian.ts';
import type { NodeId } from '../env/program.ts';
import type { ByteWriter } from './byte-cursor.ts';

/** The header that precedes every message body. */
export const EnvelopeHeader = layout('envelope', {
  magic: magic('FDBM', 'a message between nodes'),
  crc: u32('CRC32 of the rest of the message', 'checksum'),
  version: u8('version of the format', 'version'),
  kind: u8('type of the message', 'type'),
  from: u16('node ID of the sender'),
  to: u16('node ID of the receiver'),
  reserved: reserved(2),
  length: u32('length of the body', 'length'),
});

/** The offset of the body. */
export const BODY_AT = EnvelopeHeader.size;

/** Version 1 is the only one so far. */
const VERSION = 1;

/** `FDBM` as a little-endian number. */
const MAGIC = 0x4d424446;

const COVERED_FROM = EnvelopeHeader.at.version;

/** Writes a header to an empty writer. `sealEnvelope` fills in its length and checksum. */
export function beginEnvelope(writer: ByteWriter, kind: number, from: NodeId, to: NodeId): void {
  writer.u32(MAGIC);
  writer.u32(0);
  // Fields that share a word are written as one.
  writer.u32(VERSION | (kind << 8) | (from << 16));
  writer.u32(to);
  writer.u32(0);
}

/** Fills in the length and checksum, and returns the finished message. */
export function sealEnvelope(writer: ByteWriter): Uint8Array<ArrayBuffer> {
  writer.patchU32(EnvelopeHeader.at.length, writer.size - BODY_AT);
  writer.patchU32(EnvelopeHeader.at.crc, writer.crcFrom(COVERED_FROM));
  return writer.take();
}

/** Returns the kind of a message, or undefined if it is damaged or has another version. */
export function kindOf(bytes: Uint8Array): number | undefined {
  if (bytes.length < BODY_AT) return undefined;
  if (u32At(bytes, EnvelopeHeader.at.magic) !== MAGIC) return undefined;
  if (bytes[EnvelopeHeader.at.version] !== VERSION) return undefined;
  if (u32At(bytes, EnvelopeHeader.at.length) !== bytes.length - BODY_AT) return undefined;
  if (u32At(bytes, EnvelopeHeader.at.crc) !== crc32(bytes, COVERED_FROM)) return undefined;
  return bytes[EnvelopeHeader.at.kind];
}

/** Reports whether a message has this sender and receiver. Requires a complete header. */
export function isBetween(bytes: Uint8Array, from: NodeId, to: NodeId): boolean {
  // The two fields are adjacent, so one comparison checks both.
  return u32At(bytes, EnvelopeHeader.at.from) === (from | (to << 16)) >>> 0;
}

/** Copies a message with another sender and receiver. A damaged message stays damaged. */
export function readdress(bytes: Uint8Array, from: NodeId, to: NodeId): Uint8Array {
  if (kindOf(bytes) === undefined) return bytes;
  const copy = copyOf(bytes);
  const view = viewOf(copy);
  view.setUint16(EnvelopeHeader.at.from, from, true);
  view.setUint16(EnvelopeHeader.at.to, to, true);
  view.setUint32(EnvelopeHeader.at.crc, crc32(copy, COVERED_FROM), true);
  return copy;
}

/** Describes the header, which must be complete. Never throws. */
export function describeEnvelope(bytes: Uint8Array): Span {
  const isWhole = kindOf(bytes) !== undefined;
  return {
    name: 'envelope',
    kind: isWhole ? 'header' : 'corrupt',
    offset: 0,
    size: BODY_AT,
    doc: isWhole ? 'the message header' : 'the checksum, the length or the version is wrong',
    children: EnvelopeHeader.spans(viewOf(bytes), 0),
  };
}
