// Writing and reading bytes one field after the other, for bodies of variable length.
//
//   writer.clear(); writer.u64(term); writer.u8(kind); writer.raw(data); writer.take()
//   reader.over(bytes, 20); reader.u64(); reader.u8(); reader.raw(size)
//
// 1. A writer goes on in the same memory after `take`, so that making a message copies nothing.
// 2. A reader copies nothing: `raw` is a view of what it reads.
// 3. Numbers are put together from bytes: a `DataView` for each message would cost more than
//    reading it.
// 4. What isn't there is FERRIS_CORRUPTION, never a RangeError: bytes from a disk or a
//    network may be anything.

import { EMPTY_BYTES } from '../base/bytes.ts';
import { crc32 } from '../base/crc32.ts';
import { FerrisError } from '../base/errors.ts';
import { viewOf, writeU64 } from '../base/layout.ts';
import { u32At } from '../base/little-endian.ts';

// V8 asks the system for the memory of each array of more than 64 bytes, which costs ten times as
// much as all else that is done for a message. So those that are taken are cut from a block, where
// they were written: nothing is copied. A block lives as long as one of its messages, and most of
// what is cut from it is entries, which logs keep together anyway.
const BLOCK_BYTES = 1 << 14;
const SHARE_BYTES_MAX = BLOCK_BYTES / 8;

/** Bytes that grow at their end. */
export class ByteWriter {
  #bytes: Uint8Array<ArrayBuffer>;
  #view: DataView;
  /** Of both. A view is made from it in two thirds of the time that `subarray` takes. */
  #buffer: ArrayBuffer;
  /** What is before it was taken. */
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

  /** What is written so far; it holds until the next call that changes it. */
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

  /** A safe integer, 0 or more. */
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

  /** Writes over four bytes that were written before. */
  patchU32(offset: number, value: number): void {
    this.#view.setUint32(this.#start + offset, value, true);
  }

  /** CRC32 of what is written from `offset` on. */
  crcFrom(offset: number): number {
    return crc32(this.#bytes, this.#start + offset, this.#end);
  }

  /** What is written, which nobody will change any more; the writer is empty afterwards. */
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

  /** Goes on in other memory: what was taken keeps the old one. */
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

/** Bytes taken from the front. */
export class ByteReader {
  readonly #bytes: Uint8Array;
  readonly #end: number;
  #at: number;

  constructor(bytes: Uint8Array, from = 0, to = bytes.length) {
    this.#bytes = bytes;
    this.#at = from;
    this.#end = to;
  }

  /** How many bytes are left. */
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
    // Nearly always; and a product would be a number with a box of its own, here and wherever
    // it is kept.
    if (high === 0) return low;
    const value = high * 0x100000000 + low;
    if (value > Number.MAX_SAFE_INTEGER) throw ended(`the number at ${at} is over 2^53 - 1`);
    return value;
  }

  /** A view of the next `size` bytes. */
  raw(size: number): Uint8Array {
    if (size === 0) return EMPTY_BYTES;
    const from = this.#pass(size);
    return this.#bytes.subarray(from, from + size);
  }

  /** A view of all that is left. */
  rest(): Uint8Array {
    return this.raw(this.left);
  }

  /** @throws FERRIS_CORRUPTION when something is left */
  finish(): void {
    if (this.left > 0) throw ended(`${this.left} bytes follow at ${this.#at}`);
  }

  #pass(size: number): number {
    const from = this.#at;
    if (from + size > this.#end) throw ended(`it ends at ${this.#end}, inside a field at ${from}`);
    this.#at = from + size;
    return from;
  }
}

const NOTHING: readonly never[] = [];

/** So many things of a kind, one after the other. */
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

function ended(what: string): FerrisError {
  return new FerrisError('FERRIS_CORRUPTION', `these bytes are not what they should be: ${what}`);
}
