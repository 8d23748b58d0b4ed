// A sequential writer and reader of little-endian fields, for variable-length data.
//
//     writer.clear(); writer.u64(term); writer.u8(kind); writer.raw(data); writer.take()
//     reader = new ByteReader(bytes, 20); reader.u64(); reader.u8(); reader.raw(size)
//
// 1. After `take`, a writer continues in the same buffer, so small messages are never copied.
// 2. A reader copies nothing: `raw` returns a view of its input.
// 3. A reader assembles numbers from bytes, because creating a `DataView` for each message would
//    cost more than decoding it.
// 4. Reading past the end throws FERRIS_CORRUPTION, never a RangeError, because the input comes
//    from a disk or network and may be damaged.

import { EMPTY_BYTES } from '../base/bytes.ts';
import { crc32 } from '../base/crc32.ts';
import { FerrisError } from '../base/errors.ts';
import { viewOf, writeU64 } from '../base/layout.ts';
import { u32At } from '../base/little-endian.ts';

// V8 allocates typed arrays of more than 64 bytes outside its heap, which costs ten times as much
// as all other work on a message. Small messages are therefore views into a shared block. A block
// stays alive as long as any of its messages, but most of those bytes are log entries, which are
// retained together anyway.
const BLOCK_BYTES = 1 << 14;
const SHARE_BYTES_MAX = BLOCK_BYTES / 8;

/** A growable output buffer. */
export class ByteWriter {
  #bytes: Uint8Array<ArrayBuffer>;
  #view: DataView;
  /** Cached, because creating a view from it takes two thirds of the time of `subarray`. */
  #buffer: ArrayBuffer;
  /** The bytes before this offset have been taken. */
  #start = 0;
  #end = 0;

  constructor(capacityBytes = 1024) {
    this.#bytes = new Uint8Array(capacityBytes);
    this.#view = viewOf(this.#bytes);
    this.#buffer = this.#bytes.buffer;
  }

  get size(): number {
    return this.#end - this.#start;
  }

  /** A view of the bytes written, which is valid until the writer is next modified. */
  get written(): Uint8Array<ArrayBuffer> {
    return new Uint8Array(this.#buffer, this.#start, this.size);
  }

  clear(): void {
    this.#end = this.#start;
  }

  u8(value: number): void {
    this.#grow(1);
    this.#bytes[this.#end++] = value;
  }

  u16(value: number): void {
    this.#grow(2);
    this.#view.setUint16(this.#end, value, true);
    this.#end += 2;
  }

  u32(value: number): void {
    this.#grow(4);
    this.#view.setUint32(this.#end, value, true);
    this.#end += 4;
  }

  /** Writes a non-negative safe integer. */
  u64(value: number): void {
    this.#grow(8);
    writeU64(this.#view, this.#end, value);
    this.#end += 8;
  }

  raw(bytes: Uint8Array): void {
    this.#grow(bytes.length);
    this.#bytes.set(bytes, this.#end);
    this.#end += bytes.length;
  }

  /** Overwrites four bytes that were written earlier. */
  patchU32(offset: number, value: number): void {
    this.#view.setUint32(this.#start + offset, value, true);
  }

  /** Returns the CRC32 of the bytes written from `offset` on. */
  crcFrom(offset: number): number {
    return crc32(this.#bytes, this.#start + offset, this.#end);
  }

  /** Returns the bytes written, which will not be modified again, and empties the writer. */
  take(): Uint8Array<ArrayBuffer> {
    const { written } = this;
    const isShared = written.length <= SHARE_BYTES_MAX;
    if (isShared) this.#start = this.#end;
    else this.clear();
    return isShared ? written : written.slice();
  }

  #grow(more: number): void {
    if (this.#end + more > this.#bytes.length) this.#move(more);
  }

  /** Switches to a new block. Bytes that were already taken keep the old one alive. */
  #move(more: number): void {
    const { size } = this;
    const bytes = new Uint8Array(Math.max(BLOCK_BYTES, 2 * size, size + more));
    bytes.set(this.written);
    this.#bytes = bytes;
    this.#view = viewOf(bytes);
    this.#buffer = bytes.buffer;
    this.#start = 0;
    this.#end = size;
  }
}

/** A bounds-checked cursor over input bytes. */
export class ByteReader {
  readonly #bytes: Uint8Array;
  readonly #end: number;
  #at: number;

  constructor(bytes: Uint8Array, from = 0, to = bytes.length) {
    this.#bytes = bytes;
    this.#at = from;
    this.#end = to;
  }

  /** The number of unread bytes. */
  get left(): number {
    return this.#end - this.#at;
  }

  u8(): number {
    return this.#bytes[this.#pass(1)] as number;
  }

  u16(): number {
    const at = this.#pass(2);
    return (this.#bytes[at] as number) | ((this.#bytes[at + 1] as number) << 8);
  }

  u32(): number {
    return u32At(this.#bytes, this.#pass(4));
  }

  u64(): number {
    const at = this.#pass(8);
    const high = u32At(this.#bytes, at + 4);
    const low = u32At(this.#bytes, at);
    // The common case. The multiplication below would make V8 box the result as a heap number, here
    // and wherever it is stored.
    if (high === 0) return low;
    const value = high * 0x100000000 + low;
    if (value > Number.MAX_SAFE_INTEGER)
      throw malformed(`integer at offset ${at} exceeds 2^53 - 1`);
    return value;
  }

  /** Returns a view of the next `size` bytes. */
  raw(size: number): Uint8Array {
    if (size === 0) return EMPTY_BYTES;
    const from = this.#pass(size);
    return this.#bytes.subarray(from, from + size);
  }

  /** Returns a view of all remaining bytes. */
  rest(): Uint8Array {
    return this.raw(this.left);
  }

  /** @throws FERRIS_CORRUPTION if any bytes are unread */
  finish(): void {
    if (this.left > 0) throw malformed(`${this.left} unexpected bytes at offset ${this.#at}`);
  }

  #pass(size: number): number {
    const from = this.#at;
    if (from + size > this.#end)
      throw malformed(`field at offset ${from} extends past the end (${this.#end})`);
    this.#at = from + size;
    return from;
  }
}

const NOTHING: readonly never[] = [];

/** Reads `count` consecutive items. */
export function readMany<T>(
  reader: ByteReader,
  count: number,
  read: (reader: ByteReader) => T,
): readonly T[] {
  if (count === 0) return NOTHING;
  const items: T[] = [];
  for (let i = 0; i < count; i++) items.push(read(reader));
  return items;
}

function malformed(problem: string): FerrisError {
  return new FerrisError('FERRIS_CORRUPTION', `malformed data: ${problem}`);
}
