// What a transaction has read: keys, and ranges of keys with the gaps in them.
//
//     get c           c
//     scan a to f     a ---------------- f      also what isn't there: no phantoms
//     scan, left      a -------- d              it ends behind the last key that was shown
//
// Whoever decides about the commit gets it as bytes, and looks whether any of it has changed:
//
//     one range:  start length varint | start | end varint | end
//     end varint: 0 the start alone, 1 no end, else the length of the end and 2 more

import { compareBytes, copyBytes, EMPTY_BYTES } from '../base/bytes.ts';
import { readVarint, VARINT_BYTES_MAX, varintSize, writeVarint } from '../base/varint.ts';
import type { KeySpan } from '../lsm/key-span.ts';

const ALONE = 0;
const NO_END = 1;
const LENGTHS_FROM = 2;

/** A scan under way: what of its range was shown so far. */
export interface ScannedRange {
  start: Uint8Array;
  end: Uint8Array | undefined;
}

/** Returns the number of bytes that `addKey(key)` adds to a read set. */
export function readKeySize(key: Uint8Array): number {
  return varintSize(key.length) + key.length + varintSize(ALONE);
}

export class ReadSet {
  #bytes = EMPTY_BYTES as Uint8Array;
  #size = 0;
  #scans: ScannedRange[] = [];

  /** About how many bytes it takes. */
  get size(): number {
    return this.#size;
  }

  addKey(key: Uint8Array): void {
    this.#add(key, ALONE, EMPTY_BYTES);
  }

  /** Ignores an empty or inverted span, which contains no keys. */
  addSpan({ start, end }: KeySpan): void {
    if (end === undefined) this.#add(start, NO_END, EMPTY_BYTES);
    else if (compareBytes(start, end) < 0) this.#add(start, end.length + LENGTHS_FROM, end);
  }

  /** A range that grows while it is read: change its bounds as it does, and copy what you put there. */
  addScan(scan: ScannedRange): void {
    this.#scans.push(scan);
  }

  /** All of it. Scans count as far as they have come. */
  get bytes(): Uint8Array {
    for (const scan of this.#scans) this.addSpan(scan);
    if (this.#scans.length > 0) this.#scans = [];
    return this.#bytes.subarray(0, this.#size);
  }

  #add(start: Uint8Array, endCode: number, end: Uint8Array): void {
    const needed = this.#size + start.length + end.length + 2 * VARINT_BYTES_MAX;
    if (needed > this.#bytes.length) {
      const grown = new Uint8Array(Math.max(2 * this.#bytes.length, needed));
      grown.set(this.#bytes.subarray(0, this.#size));
      this.#bytes = grown;
    }
    let at = writeVarint(this.#bytes, this.#size, start.length);
    copyBytes(start, 0, start.length, this.#bytes, at);
    at = writeVarint(this.#bytes, at + start.length, endCode);
    copyBytes(end, 0, end.length, this.#bytes, at);
    this.#size = at + end.length;
  }
}

/** Visits the ranges of a read set until the visitor says true: then so does this. A key alone comes without a span. */
export function someRead(
  bytes: Uint8Array,
  visit: (key: Uint8Array, span: KeySpan | undefined) => boolean,
): boolean {
  for (let at = 0; at < bytes.length; ) {
    const length = readVarint(bytes, at);
    at += varintSize(length);
    const start = bytes.subarray(at, at + length);
    at += length;
    const code = readVarint(bytes, at);
    at += varintSize(code);
    let span: KeySpan | undefined;
    if (code === NO_END) span = { start, end: undefined };
    else if (code >= LENGTHS_FROM) {
      const endAt = at;
      at += code - LENGTHS_FROM;
      span = { start, end: bytes.subarray(endAt, at) };
    }
    if (visit(start, span)) return true;
  }
  return false;
}
