// The memory layout of a shared skip list: a header, followed by bump-allocated nodes.
//
//    word 0         1        2 ...                      head              used
//    +------------+--------+--------------------------+--------+--------+------
//    | used words | levels | the head's links         | node   | node   | free
//    +------------+--------+--------------------------+--------+--------+------
//
// A node is a sequence of 32-bit words. Its address points to the word after its links, so both the
// links and the key are at fixed offsets from the address.
//
//      -2       -1       0       1          2                3
//    +--------+--------+-------+----------+----------------+-------+-----+-------+
//    | link 1 | link 0 | key   | sequence | sequence high, | value | key | value |
//    |        |        | bytes | low      | height, kind   | bytes |     |       |
//    +--------+--------+-------+----------+----------------+-------+-----+-------+
//
// 1. A link is the address of the next node on its level, or `NO_NODE`. It is accessed only with
//    atomic operations, at the word that `linkAt` returns.
// 2. The rest of a node is written before any other thread can reach it, and never changes.
// 3. Allocation is a compare-and-swap on the used-word count. It checks for space first, because an
//    oversized allocation could not be undone once another thread had allocated after it.
// 4. Memory is never freed. The list lives as long as its buffer.

import { assert } from '../../base/assert.ts';
import type { PointKind } from '../entry.ts';

/** Maximum number of levels, which is enough for 4^12 entries. */
export const SHARED_LEVELS_MAX = 12;

/** The null node address. */
export const NO_NODE = 0;

const USED = 0;
const LEVELS = 1;
const HEADER_WORDS = 2;

const LINK = -1; // of level 0; level l is l words before it
const KEY_BYTES = 0;
const SEQUENCE_LOW = 1;
const TAG = 2; // sequence high << 8 | height << 4 | kind
const VALUE_BYTES = 3;
const KEY = 4;

const U32 = 0x100000000;

/** The contents of a new node. */
export interface NewEntry {
  readonly key: Uint8Array;
  readonly sequence: number;
  readonly kind: PointKind;
  readonly value: Uint8Array;
  /** Number of levels to link the node into. */
  readonly height: number;
}

export class SharedNodes {
  /** The raw memory, which threads can share. */
  readonly words: Int32Array;
  readonly levels: number;
  /** The address of the head, which has no key. */
  readonly head: number;
  readonly #bytes: Uint8Array;

  /** @param levels initializes a new list; omit it to attach to an existing one */
  constructor(buffer: ArrayBufferLike, levels?: number) {
    this.words = new Int32Array(buffer);
    this.#bytes = new Uint8Array(buffer);
    if (levels !== undefined) {
      Atomics.store(this.words, LEVELS, levels);
      Atomics.store(this.words, USED, HEADER_WORDS + levels);
    }
    this.levels = Atomics.load(this.words, LEVELS);
    this.head = HEADER_WORDS + this.levels;
  }

  get usedBytes(): number {
    return Atomics.load(this.words, USED) * 4;
  }

  /** The word that holds the node's link on a level. */
  linkAt(node: number, level: number): number {
    return node + LINK - level;
  }

  /** Allocates and fills an unlinked node. Returns `NO_NODE` if it does not fit. */
  allocate({ key, sequence, kind, value, height }: NewEntry): number {
    const { words } = this;
    const keyWords = wordsOf(key.length);
    const count = height + KEY + keyWords + wordsOf(value.length);
    const start = this.#take(count);
    if (start === NO_NODE) return NO_NODE;
    const node = start + height;
    words[node + KEY_BYTES] = key.length;
    words[node + SEQUENCE_LOW] = sequence | 0;
    words[node + TAG] = (Math.floor(sequence / U32) << 8) | (height << 4) | kind;
    words[node + VALUE_BYTES] = value.length;
    this.#bytes.set(key, (node + KEY) * 4);
    this.#bytes.set(value, (node + KEY + keyWords) * 4);
    return node;
  }

  /** Reserves `count` words and returns their address, or `NO_NODE` if they do not fit. */
  #take(count: number): number {
    const { words } = this;
    for (;;) {
      const start = Atomics.load(words, USED);
      if (start + count > words.length) return NO_NODE;
      if (Atomics.compareExchange(words, USED, start, start + count) === start) return start;
    }
  }

  /** Compares the node with (key, sequence). The result is negative if the node sorts first. */
  compare(node: number, key: Uint8Array, sequence: number): number {
    assert(node !== this.head, 'the head must not be compared');
    const bytes = this.#bytes;
    const at = (node + KEY) * 4;
    const keyBytes = this.words[node + KEY_BYTES] as number;
    const common = Math.min(keyBytes, key.length);
    for (let i = 0; i < common; i++) {
      const difference = (bytes[at + i] as number) - (key[i] as number);
      if (difference !== 0) return difference;
    }
    return keyBytes !== key.length ? keyBytes - key.length : sequence - this.sequence(node);
  }

  /** True when the node's key is `key`. */
  holds(node: number, key: Uint8Array): boolean {
    return this.compare(node, key, this.sequence(node)) === 0;
  }

  /** A view of the node's key. */
  key(node: number): Uint8Array {
    return new Uint8Array(this.words.buffer, (node + KEY) * 4, this.words[node + KEY_BYTES]);
  }

  /** A view of the node's value. */
  value(node: number): Uint8Array {
    const keyWords = wordsOf(this.words[node + KEY_BYTES] as number);
    const at = (node + KEY + keyWords) * 4;
    return new Uint8Array(this.words.buffer, at, this.words[node + VALUE_BYTES]);
  }

  sequence(node: number): number {
    const { words } = this;
    const high = (words[node + TAG] as number) >>> 8;
    return high * U32 + ((words[node + SEQUENCE_LOW] as number) >>> 0);
  }

  kind(node: number): PointKind {
    return ((this.words[node + TAG] as number) & 0xf) as PointKind;
  }

  height(node: number): number {
    return ((this.words[node + TAG] as number) >>> 4) & 0xf;
  }
}

/** Returns the number of words needed for `bytes` bytes. */
function wordsOf(bytes: number): number {
  return (bytes + 3) >>> 2;
}
