// An external merge sort of entries by key. If a key occurs more than once, the last entry wins.
//
// Entries collect in a buffer. A full buffer is sorted and appended to the spill file as a run, and
// the runs are merged at the end. Input that fits in one buffer never reaches the disk.
//
//     record:  key length u32 | value length u32 | expiry time f64, or 0 | key | value
//
// The merge holds one key and one read-ahead window per run, which is about 0.2% of the input.

import { compareBytes } from '../../engine/base/bytes.ts';
import type { Entry } from './entry.ts';
import type { SpillFile } from './spill-file.ts';

const RUN_BYTES = 16 << 20;
const WINDOW_BYTES = 32 << 10;
const HEADER_BYTES = 16;

export type SortedEntry = readonly [key: Uint8Array, value: Uint8Array, expiresMs: number];

export class Sorter {
  readonly #file: SpillFile;
  readonly #runs: Run[] = [];
  readonly #runBytes: number;
  /** Both buffers start small and grow to the size of a run only if the input needs it. */
  #buffer: Buffer = Buffer.allocUnsafe(WINDOW_BYTES);
  #sortedBuffer: Buffer = Buffer.allocUnsafe(WINDOW_BYTES);
  #usedBytes = 0;
  #offsets: number[] = [];

  /** @param runBytes must be at least the size of the largest record */
  constructor(file: SpillFile, runBytes = RUN_BYTES) {
    this.#file = file;
    this.#runBytes = runBytes;
  }

  add({ key, value, expiresMs = 0 }: Entry): void {
    const keyBytes = Buffer.byteLength(key);
    const valueBytes = Buffer.byteLength(value);
    const recordBytes = HEADER_BYTES + keyBytes + valueBytes;
    if (this.#usedBytes + recordBytes > this.#runBytes) this.#spill();
    if (this.#usedBytes + recordBytes > this.#buffer.length) this.#grow();
    const offset = this.#usedBytes;
    this.#buffer.writeUInt32LE(keyBytes, offset);
    this.#buffer.writeUInt32LE(valueBytes, offset + 4);
    this.#buffer.writeDoubleLE(expiresMs, offset + 8);
    this.#write(key, offset + HEADER_BYTES);
    this.#write(value, offset + HEADER_BYTES + keyBytes);
    this.#offsets.push(offset);
    this.#usedBytes += recordBytes;
  }

  /** Yields one entry per distinct key, in byte order. Call it after the last `add`. */
  *sorted(): Generator<SortedEntry> {
    for (const [run, isRepeat] of this.#merge())
      if (!isRepeat) yield [run.key, run.value(), run.expiresMs];
  }

  /** Returns the smallest key that was added more than once. Call it after the last `add`. */
  repeatedKey(): Uint8Array | undefined {
    for (const [run, isRepeat] of this.#merge()) if (isRepeat) return run.key;
    return undefined;
  }

  *#merge(): Generator<[run: RunCursor, isRepeat: boolean]> {
    if (this.#usedBytes > 0) {
      const last = this.#sortBuffer();
      this.#runs.push([last.length, (offset, length) => last.subarray(offset, offset + length)]);
    }
    const queue: RunCursor[] = [];
    for (const run of this.#runs.map((stored, index) => new RunCursor(index, ...stored)))
      if (run.next()) enqueue(queue, run);
    let previous: Uint8Array | undefined;
    for (let run = queue.pop(); run !== undefined; run = queue.pop()) {
      yield [run, previous !== undefined && compareBytes(previous, run.key) === 0];
      previous = run.key;
      if (run.next()) enqueue(queue, run);
    }
  }

  #write(data: string | Uint8Array, offset: number): void {
    if (typeof data === 'string') this.#buffer.write(data, offset);
    else this.#buffer.set(data, offset);
  }

  #grow(): void {
    this.#buffer = Buffer.concat([this.#buffer], this.#runBytes);
    this.#sortedBuffer = Buffer.allocUnsafe(this.#runBytes);
  }

  #spill(): void {
    const start = this.#file.sizeBytes;
    const run = this.#sortBuffer();
    this.#file.append(run);
    this.#runs.push([run.length, (offset, length) => this.#file.read(start + offset, length)]);
  }

  /** Empties the buffer and returns its records by key, newest first. The next call overwrites them. */
  #sortBuffer(): Buffer {
    const buffer = this.#buffer;
    this.#offsets.sort((a, b) => compareKeys(buffer, a, b) || b - a);
    let size = 0;
    for (const offset of this.#offsets) {
      const length = HEADER_BYTES + buffer.readUInt32LE(offset) + buffer.readUInt32LE(offset + 4);
      size += buffer.copy(this.#sortedBuffer, size, offset, offset + length);
    }
    this.#offsets = [];
    this.#usedBytes = 0;
    return this.#sortedBuffer.subarray(0, size);
  }
}

function compareKeys(buffer: Buffer, a: number, b: number): number {
  const lengthA = buffer.readUInt32LE(a);
  const lengthB = buffer.readUInt32LE(b);
  const end = HEADER_BYTES + Math.min(lengthA, lengthB);
  for (let at = HEADER_BYTES; at < end; at++) {
    const difference = buffer[a + at]! - buffer[b + at]!;
    if (difference !== 0) return difference;
  }
  return lengthA - lengthB;
}

/** Inserts a run so that the queue ends with the smallest key and, among equals, the newest run. */
function enqueue(queue: RunCursor[], run: RunCursor): void {
  let low = 0;
  let high = queue.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const other = queue[middle]!;
    const order = compareBytes(run.key, other.key) || other.index - run.index;
    if (order < 0) low = middle + 1;
    else high = middle;
  }
  queue.splice(low, 0, run);
}

type ReadRun = (offset: number, length: number) => Buffer;
type Run = readonly [sizeBytes: number, read: ReadRun];

/** Iterates over a run. Values are read on demand, so a large value does not wait in memory. */
class RunCursor {
  readonly index: number;
  key: Uint8Array = new Uint8Array();
  expiresMs = 0;
  readonly #sizeBytes: number;
  readonly #read: ReadRun;
  #window: Buffer = Buffer.alloc(0);
  #windowOffset = 0;
  #valueOffset = 0;
  #valueBytes = 0;

  constructor(index: number, sizeBytes: number, read: ReadRun) {
    this.index = index;
    this.#sizeBytes = sizeBytes;
    this.#read = read;
  }

  /** Moves to the next record. Returns false at the end of the run. */
  next(): boolean {
    const offset = this.#valueOffset + this.#valueBytes;
    if (offset === this.#sizeBytes) return false;
    const at = this.#load(offset, HEADER_BYTES);
    const keyBytes = this.#window.readUInt32LE(at);
    this.#valueBytes = this.#window.readUInt32LE(at + 4);
    this.expiresMs = this.#window.readDoubleLE(at + 8);
    this.#valueOffset = offset + HEADER_BYTES + keyBytes;
    this.key = this.#bytes(offset + HEADER_BYTES, keyBytes);
    return true;
  }

  value(): Uint8Array {
    return this.#bytes(this.#valueOffset, this.#valueBytes);
  }

  #bytes(offset: number, length: number): Uint8Array {
    if (length > WINDOW_BYTES) return this.#read(offset, length);
    const at = this.#load(offset, length);
    return new Uint8Array(this.#window.buffer, this.#window.byteOffset + at, length);
  }

  /** Makes the window cover a range of the run, and returns the range's position in the window. */
  #load(offset: number, length: number): number {
    if (offset + length > this.#windowOffset + this.#window.length) {
      this.#window = this.#read(offset, Math.min(WINDOW_BYTES, this.#sizeBytes - offset));
      this.#windowOffset = offset;
    }
    return offset - this.#windowOffset;
  }
}
