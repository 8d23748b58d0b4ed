// The checksummed stream format shared by backups and exports.
//
//    0       8    10   12        16         24        28    32
//    +-------+----+----+---------+----------+---------+-----+
//    | magic |ver |size| (zero)  | created  | (zero)  | crc |      header, 32 bytes
//    +-------+----+----+---------+----------+---------+-----+
//
//    +----------+-------+-----------+
//    | length   | crc   | payload   |      a chunk; repeated
//    | u32 > 0  | u32   |           |
//    +----------+-------+-----------+
//
//    +----------+-------+-----------+
//    | 0        | crc   | count u64 |      the trailer; the format decides what is counted
//    +----------+-------+-----------+
//
// 1. Checksums are chained: each is seeded with the previous one, and the first with the header's.
//    A corrupt, missing, duplicated or reordered chunk is therefore detected immediately. A
//    truncated stream is detected by its missing trailer.
// 2. The writer and the reader each hold one chunk in memory, regardless of the stream's length.

import { crc32 } from '../base/crc32.ts';
import { FerrisError } from '../base/errors.ts';
import { layout, magic, reserved, u16, u32, u64, viewOf } from '../base/layout.ts';

/** The first 32 bytes of a stream. */
export const StreamHeader = layout('stream header', {
  magic: magic('FDB_???\0', 'identifies the kind of stream'),
  version: u16('version of the format', 'version'),
  headerBytes: u16('size of this header: 32', 'length'),
  reserved0: reserved(4),
  createdMs: u64('creation time, in milliseconds since 1970'),
  reserved1: reserved(4),
  crc: u32('CRC32 of the preceding 28 bytes', 'checksum'),
});

/** Precedes each payload, including the trailer's. */
export const ChunkHeader = layout('chunk header', {
  length: u32('payload size in bytes; 0 in the trailer', 'length'),
  crc: u32('CRC32 of the payload, seeded with the previous checksum', 'checksum'),
});

/** Identifies a kind of stream. */
export interface StreamFormat {
  /** Eight characters: `FDB_EXP\0`. */
  readonly magic: string;
  readonly version: number;
  /** The stream's name in error messages, such as 'an export'. */
  readonly noun: string;
}

export const Trailer = layout('trailer', { count: u64('number of files or keys', 'length') });

/** No writer produces a larger chunk, so a greater length indicates corruption. */
const CHUNK_BYTES_MAX = 80 << 20;

/** Encodes the parts of a stream. The caller must send them in order. */
export class ChunkWriter {
  readonly #format: StreamFormat;
  #crc = 0;

  constructor(format: StreamFormat) {
    this.#format = format;
  }

  header(createdMs: number): Uint8Array<ArrayBuffer> {
    const bytes = new Uint8Array(StreamHeader.size);
    const { magic: text, version } = this.#format;
    const zeros = { reserved0: 0, reserved1: 0, crc: 0 };
    const values = { magic: text, version, headerBytes: StreamHeader.size, createdMs, ...zeros };
    StreamHeader.write(viewOf(bytes), 0, values);
    this.#crc = crc32(bytes, 0, StreamHeader.at.crc);
    viewOf(bytes).setUint32(StreamHeader.at.crc, this.#crc, true);
    return bytes;
  }

  /** Encodes a chunk. The payload must not be empty. */
  chunk(payload: Uint8Array): Uint8Array<ArrayBuffer> {
    return this.#chunk(payload, payload.length);
  }

  /** @param count a total that the reader checks against its own count */
  trailer(count: number): Uint8Array<ArrayBuffer> {
    const payload = new Uint8Array(Trailer.size);
    Trailer.write(viewOf(payload), 0, { count });
    return this.#chunk(payload, 0);
  }

  #chunk(payload: Uint8Array, length: number): Uint8Array<ArrayBuffer> {
    const bytes = new Uint8Array(ChunkHeader.size + payload.length);
    this.#crc = crc32(payload, 0, payload.length, this.#crc);
    ChunkHeader.write(viewOf(bytes), 0, { length, crc: this.#crc });
    bytes.set(payload, ChunkHeader.size);
    return bytes;
  }
}

/** Decodes a stream incrementally. The input can be split at any byte. */
export class ChunkReader {
  readonly #format: StreamFormat;
  #buffer = new Uint8Array(1 << 16);
  #start = 0;
  #end = 0;
  /** The stream offset that corresponds to `#start`. */
  #offset = 0;
  #crc = 0;
  #hasHeader = false;
  #count: number | undefined;

  constructor(format: StreamFormat) {
    this.#format = format;
  }

  /**
   * Consumes more input, and returns copies of the payloads that it completes.
   * @throws FERRIS_CORRUPTION if the stream is corrupt, FERRIS_UNSUPPORTED if its format version is
   *   not supported
   */
  push(input: Uint8Array): Uint8Array[] {
    this.#append(input);
    const payloads: Uint8Array[] = [];
    for (let payload = this.#next(); payload !== undefined; payload = this.#next())
      payloads.push(payload);
    return payloads;
  }

  /** Ends the input and returns the trailer's count. @throws FERRIS_CORRUPTION if truncated */
  finish(): number {
    if (this.#count === undefined) throw this.#corrupt('is truncated: its trailer is missing');
    return this.#count;
  }

  #next(): Uint8Array | undefined {
    if (!this.#hasHeader && !this.#readHeader()) return undefined;
    if (this.#count !== undefined) {
      if (this.#end > this.#start) throw this.#corrupt('has trailing bytes after its trailer');
      return undefined;
    }
    if (this.#end - this.#start < ChunkHeader.size) return undefined;
    const { length, crc } = ChunkHeader.read(viewOf(this.#buffer), this.#start);
    if (length > CHUNK_BYTES_MAX) throw this.#corrupt('has a chunk that exceeds the maximum size');
    const size = ChunkHeader.size + (length === 0 ? Trailer.size : length);
    if (this.#end - this.#start < size) return undefined;
    const payload = this.#buffer.slice(this.#start + ChunkHeader.size, this.#start + size);
    if (crc32(payload, 0, payload.length, this.#crc) !== crc)
      throw this.#corrupt('is corrupt: checksum mismatch');
    this.#crc = crc;
    this.#skip(size);
    if (length > 0) return payload;
    this.#count = Number(viewOf(payload).getBigUint64(0, true));
    return this.#next();
  }

  #readHeader(): boolean {
    if (this.#end - this.#start < StreamHeader.size) return false;
    const { magic: text, version, noun } = this.#format;
    const view = viewOf(this.#buffer);
    const crc = crc32(this.#buffer, 0, StreamHeader.at.crc);
    if (StreamHeader.fields.magic.get(view, 0) !== text)
      throw this.#corrupt('has the wrong magic number');
    if (view.getUint32(StreamHeader.at.crc, true) !== crc)
      throw this.#corrupt('has a corrupt header: checksum mismatch');
    const found = view.getUint16(StreamHeader.at.version, true);
    if (found !== version) {
      const message = `${noun} of version ${found} can't be read; this engine reads version ${version}`;
      throw new FerrisError('FERRIS_UNSUPPORTED', message);
    }
    this.#crc = crc;
    this.#hasHeader = true;
    this.#skip(StreamHeader.size);
    return true;
  }

  #append(input: Uint8Array): void {
    const held = this.#end - this.#start;
    if (this.#end + input.length > this.#buffer.length) {
      const grown =
        held + input.length > this.#buffer.length
          ? new Uint8Array((held + input.length) * 2)
          : this.#buffer;
      grown.set(this.#buffer.subarray(this.#start, this.#end));
      this.#buffer = grown;
      this.#start = 0;
      this.#end = held;
    }
    this.#buffer.set(input, this.#end);
    this.#end += input.length;
  }

  #skip(bytes: number): void {
    this.#start += bytes;
    this.#offset += bytes;
  }

  #corrupt(what: string): FerrisError {
    const message = `${this.#format.noun} ${what}, at byte ${this.#offset}; use another copy`;
    return new FerrisError('FERRIS_CORRUPTION', message, { offsetBytes: this.#offset });
  }
}
