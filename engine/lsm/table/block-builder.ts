// Builds the contents of a data block: sorted, prefix-compressed entries.
//
//    +-------+-------+-----+-----------------+-------+
//    | entry | entry | ... | restart offsets | count |
//    |       |       |     | u32 each        | u32   |
//    +-------+-------+-----+-----------------+-------+
//
//    entry:  shared varint | unshared varint | value bytes varint | tag | key tail | value
//
// Adjacent keys tend to share a prefix, so an entry stores only the length of the prefix that it
// shares with the previous key, followed by the rest. Such keys can only be decoded in sequence, so
// every 16th key is stored in full. The offsets of these restart points are listed at the end of
// the block, where a binary search can use them. See LevelDB's table/block_builder.cc.
//
// Worked example, two puts: "apple" = "1" at sequence number 2, "apply" = "" at 3.
//
//    00 05 01 11 61 70 70 6c 65 31      0 shared, 5 new, 1 of value, tag 2*8+1, "apple", "1"
//    04 01 00 19 79                     4 shared, 1 new, 0 of value, tag 3*8+1, "y"
//    00 00 00 00  01 00 00 00           one restart, at offset 0

import { putU32 } from '../../base/little-endian.ts';
import { VARINT_BYTES_MAX, varintSize, writeVarint } from '../../base/varint.ts';
import type { PointKind } from '../entry.ts';
import { BlockTrailer, TAG_BYTES_MAX, tagSize, writeTag } from './format.ts';

/** Maximum size of an entry's three lengths and its tag. */
const HEADER_BYTES_MAX = 3 * VARINT_BYTES_MAX + TAG_BYTES_MAX;

export class BlockBuilder {
  readonly #limitBytes: number;
  readonly #restartInterval: number;
  #bytes: Uint8Array<ArrayBuffer>;
  #size = 0;
  #count = 0;
  readonly #restarts: number[] = [];

  /**
   * @param limitBytes maximum block size, including the trailer; only a lone entry can exceed it
   */
  constructor(limitBytes: number, restartInterval: number) {
    this.#limitBytes = limitBytes;
    this.#restartInterval = restartInterval;
    this.#bytes = new Uint8Array(limitBytes);
  }

  /** Number of entries so far. */
  get count(): number {
    return this.#count;
  }

  /** Bytes of the entries so far. */
  get sizeBytes(): number {
    return this.#size;
  }

  /** Returns true if the entry fits. `shared` is its prefix length in common with the last key. */
  fits(keyBytes: number, shared: number, sequence: number, valueBytes: number): boolean {
    if (this.#count === 0) return true;
    const atMost = this.#size + HEADER_BYTES_MAX + keyBytes + valueBytes;
    if (this.#hasRoom(atMost, this.#restarts.length + 1)) return true;
    const restart = this.#restartDue();
    const entry = entrySize(keyBytes, restart ? 0 : shared, sequence, valueBytes);
    return this.#hasRoom(this.#size + entry, this.#restarts.length + (restart ? 1 : 0));
  }

  /** Adds an entry whose key shares its first `shared` bytes with the previous key. */
  add(key: Uint8Array, shared: number, sequence: number, kind: PointKind, value: Uint8Array): void {
    let kept = shared;
    if (this.#restartDue()) {
      this.#restarts.push(this.#size);
      kept = 0;
    }
    this.#reserve(HEADER_BYTES_MAX + key.length + value.length);
    const bytes = this.#bytes;
    let at = writeVarint(bytes, this.#size, kept);
    at = writeVarint(bytes, at, key.length - kept);
    at = writeVarint(bytes, at, value.length);
    at = writeTag(bytes, at, sequence, kind);
    for (let i = kept; i < key.length; i++) bytes[at++] = key[i] as number;
    bytes.set(value, at);
    this.#size = at + value.length;
    this.#count++;
  }

  /** Returns the block's contents. The view is valid until `clear`. */
  finish(): Uint8Array {
    this.#reserve(4 * this.#restarts.length + 4);
    for (const restart of this.#restarts) {
      putU32(this.#bytes, this.#size, restart);
      this.#size += 4;
    }
    putU32(this.#bytes, this.#size, this.#restarts.length);
    return this.#bytes.subarray(0, this.#size + 4);
  }

  /** Starts a new block. */
  clear(): void {
    this.#size = 0;
    this.#count = 0;
    this.#restarts.length = 0;
  }

  #hasRoom(entriesBytes: number, restarts: number): boolean {
    return entriesBytes + 4 * restarts + 4 + BlockTrailer.size <= this.#limitBytes;
  }

  #restartDue(): boolean {
    return this.#count % this.#restartInterval === 0;
  }

  #reserve(moreBytes: number): void {
    const needed = this.#size + moreBytes;
    if (needed <= this.#bytes.length) return;
    const grown = new Uint8Array(Math.max(needed, this.#bytes.length * 2));
    grown.set(this.#bytes.subarray(0, this.#size));
    this.#bytes = grown;
  }
}

function entrySize(keyBytes: number, shared: number, sequence: number, valueBytes: number): number {
  const tail = keyBytes - shared;
  const lengths = varintSize(shared) + varintSize(tail) + varintSize(valueBytes);
  return lengths + tagSize(sequence) + tail + valueBytes;
}
