// A transaction's read set: the keys that it read, and the ranges, including their gaps.
//
//     get c           c
//     scan a to f     a ---------------- f      covers absent keys too, which prevents phantoms
//     scan, stopped   a -------- d              ends just after the last key that was returned
//
// The committer or coordinator receives the read set as bytes, and checks whether any of it has
// changed:
//
//     one range:  start length varint | start | end varint | end
//     end varint: 0 for a single key, 1 for no upper bound, otherwise the end's length plus 2

import { compareBytes, copyBytes, EMPTY_BYTES } from '../base/bytes.ts';
import { SlabAllocator } from '../base/slab-allocator.ts';
import { readVarint, VARINT_BYTES_MAX, varintSize, writeVarint } from '../base/varint.ts';
import type { KeySpan } from '../lsm/key-span.ts';
import { union } from './span-set.ts';

const SINGLE_KEY = 0;
const NO_END = 1;
const END_LENGTH_BIAS = 2;

/** Most read sets are small and short-lived, so they share slabs. */
let slabs: SlabAllocator | undefined;
const SLAB_BYTES = 1 << 13;
const CAPACITY_BYTES_MIN = 128;

/** More scans than this are joined where they overlap, so that the commit checks each key once. */
const SEPARATE_SCANS_MAX = 16;

/** The part of its range that a scan in progress has read. */
export interface ScannedRange {
  start: Uint8Array;
  end: Uint8Array | undefined;
}

/** Returns the number of bytes that `addKey(key)` adds to a read set. */
export function readKeySize(key: Uint8Array): number {
  return varintSize(key.length) + key.length + varintSize(SINGLE_KEY);
}

export class ReadSet {
  #bytes = EMPTY_BYTES as Uint8Array;
  #size = 0;
  #scans: ScannedRange[] = [];

  /** The encoded size in bytes, not counting scans in progress. */
  get size(): number {
    return this.#size;
  }

  addKey(key: Uint8Array): void {
    this.#add(key, SINGLE_KEY, EMPTY_BYTES);
  }

  /** Ignores an empty or inverted span, which contains no keys. */
  addSpan({ start, end }: KeySpan): void {
    if (end === undefined) this.#add(start, NO_END, EMPTY_BYTES);
    else if (compareBytes(start, end) < 0) this.#add(start, end.length + END_LENGTH_BIAS, end);
  }

  /** Adds a range that the caller extends as it reads. The bounds must not be reused buffers. */
  addScan(scan: ScannedRange): void {
    this.#scans.push(scan);
  }

  /** The encoded read set. A scan counts up to its current position. */
  get bytes(): Uint8Array {
    const scans = this.#scans.length > SEPARATE_SCANS_MAX ? union(this.#scans) : this.#scans;
    for (const scan of scans) this.addSpan(scan);
    if (this.#scans.length > 0) this.#scans = [];
    return this.#size === 0 ? EMPTY_BYTES : this.#bytes.subarray(0, this.#size);
  }

  #add(start: Uint8Array, endCode: number, end: Uint8Array): void {
    const needed = this.#size + start.length + end.length + 2 * VARINT_BYTES_MAX;
    if (needed > this.#bytes.length) {
      slabs ??= new SlabAllocator(SLAB_BYTES);
      const grown = slabs.allocate(Math.max(2 * this.#bytes.length, needed, CAPACITY_BYTES_MIN));
      copyBytes(this.#bytes, 0, this.#size, grown, 0);
      this.#bytes = grown;
    }
    let at = writeVarint(this.#bytes, this.#size, start.length);
    this.#bytes.set(start, at);
    at = writeVarint(this.#bytes, at + start.length, endCode);
    this.#bytes.set(end, at);
    this.#size = at + end.length;
  }
}

/**
 * Visits each range until `visit` returns true, and reports whether it did. A single key has no
 * span.
 */
export function someRead(
  bytes: Uint8Array,
  visit: (key: Uint8Array, span: KeySpan | undefined) => boolean,
): boolean {
  for (let at = 0; at < bytes.length;) {
    const length = readVarint(bytes, at);
    at += varintSize(length);
    const start = bytes.subarray(at, at + length);
    at += length;
    const code = readVarint(bytes, at);
    at += varintSize(code);
    let span: KeySpan | undefined;
    if (code === NO_END) span = { start, end: undefined };
    else if (code >= END_LENGTH_BIAS) {
      const endAt = at;
      at += code - END_LENGTH_BIAS;
      span = { start, end: bytes.subarray(endAt, at) };
    }
    if (visit(start, span)) return true;
  }
  return false;
}
