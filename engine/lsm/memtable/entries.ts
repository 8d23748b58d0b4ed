// The arena that stores a memtable's entries in insertion order. Entries never move or change.
//
// An entry is a sequence of 32-bit words. Its address combines a chunk number and a word offset:
//
//        0          1          2             3       4
//    +-------+-----------+-------------+----------+-----+-----+-------+-----
//    | key   | sequence  | sequence    | value    | key .. 0  | value .. 0
//    | bytes | low       | high, h, k  | bytes    |           |
//    +-------+-----------+-------------+----------+-----+-----+-------+-----
//
// h is the entry's height in the skip list, and k is its kind. The key and value are zero-padded to
// whole words, so keys can be compared a word at a time.
//
// Each chunk is twice as large as the previous one, up to the limit of the word offset. An entry
// above that limit gets a dedicated chunk. Chunks are never reallocated, so views of keys and
// values stay valid, and a million entries are only a few objects for the garbage collector.
//
//    chunk 0        chunk 1               chunk 2
//    | a | b | .. | | c | d | e | ... | | f | free         |
//
// All comparisons are against the *probe*, which is the key being searched for or inserted. The
// probe is copied into a word-aligned buffer, so the caller's memory is read only once.

import { copyBytes } from '../../base/bytes.ts';
import type { PointKind } from '../entry.ts';
import { codeOf, OFFSET_END } from './offset-value.ts';

const KEY_BYTES = 0;
const SEQUENCE_LOW = 1;
const TAG = 2; // sequence high << 8 | height << 4 | kind
const VALUE_BYTES = 3;
const KEY = 4;

/** Approximate bytes per entry beyond its key and value, including its skip list slots. */
const OVERHEAD_BYTES = 40;

const U32 = 0x100000000;

/** Address bits for the word offset, which limits regular chunks to 1 MiB. */
const WORD_BITS = 18;
const CHUNK_WORDS_MAX = 1 << WORD_BITS;
const WORD_MASK = CHUNK_WORDS_MAX - 1;

export class Entries {
  /**
   * Each chunk as a buffer, words and bytes. Buffers are cached, because `.buffer` costs a call.
   */
  readonly #memories: ArrayBuffer[] = [];
  readonly #chunks: Int32Array[] = [];
  readonly #chunkBytes: Uint8Array<ArrayBuffer>[] = [];
  /** Size of the last chunk in words. `#used` counts the allocated words. */
  #size: number;
  #used: number;
  /** Memory used by the entries and their skip list slots. */
  usedBytes = 24;

  // The probe, padded as in an entry.
  #words = new Int32Array(16);
  #bytes = new Uint8Array(this.#words.buffer);
  #keyBytes = 0;
  #sequence = 0;

  /** The offset at which the probe and the entry differed in the last `compare`. */
  offset = 0;

  constructor(capacityBytes: number) {
    this.#size = capacityBytes >>> 3; // the first allocation doubles this
    this.#used = this.#size;
    this.#allocate(KEY); // no entry has address 0
  }

  /** Sets the probe to the key `from[at, end)` and `sequence`. */
  setProbe(from: Uint8Array, at: number, end: number, sequence: number): void {
    const keyBytes = end - at;
    if (keyBytes > this.#bytes.length) {
      this.#words = new Int32Array((keyBytes + 3) >>> 2);
      this.#bytes = new Uint8Array(this.#words.buffer);
    }
    // Zero the padding. For an empty key, the index is out of range and the store is ignored.
    this.#words[(keyBytes - 1) >>> 2] = 0;
    copyBytes(from, at, end, this.#bytes, 0);
    this.#keyBytes = keyBytes;
    this.#sequence = sequence;
  }

  /** Stores the probe as a new entry with the value `from[at, end)`, and returns its address. */
  add(height: number, kind: PointKind, from: Uint8Array, at: number, end: number): number {
    const keyWords = (this.#keyBytes + 3) >>> 2;
    const valueBytes = end - at;
    const entry = this.#allocate(KEY + keyWords + ((valueBytes + 3) >>> 2));
    const words = this.#wordsOf(entry);
    const first = entry & WORD_MASK;
    words[first + KEY_BYTES] = this.#keyBytes;
    words[first + SEQUENCE_LOW] = this.#sequence | 0;
    words[first + TAG] = (Math.floor(this.#sequence / U32) << 8) | (height << 4) | kind;
    words[first + VALUE_BYTES] = valueBytes;
    for (let i = 0; i < keyWords; i++) words[first + KEY + i] = this.#words[i] as number;
    copyBytes(from, at, end, this.#bytesOf(entry), (first + KEY + keyWords) * 4);
    this.usedBytes += OVERHEAD_BYTES + keyWords * 4 + valueBytes;
    return entry;
  }

  /**
   * Returns a negative number, zero or a positive number if the entry sorts before, equal to or
   * after the probe. The keys must match below `offset`. Sets `this.offset` to the first
   * difference.
   */
  compare(entry: number, offset: number): number {
    const words = this.#wordsOf(entry);
    const first = entry & WORD_MASK;
    const keyBytes = words[first + KEY_BYTES] as number;
    const common = Math.min(keyBytes, this.#keyBytes);
    const probe = this.#words;
    let i = offset >>> 2;
    while (i * 4 < common && words[first + KEY + i] === probe[i]) i++;
    // The keys differ in this word, or one of them ends here.
    const bytes = this.#bytesOf(entry);
    const at = ((entry & WORD_MASK) + KEY) * 4;
    for (i *= 4; i < common; i++) {
      const difference = (bytes[at + i] as number) - (this.#bytes[i] as number);
      if (difference === 0) continue;
      this.offset = i;
      return difference;
    }
    this.offset = common;
    if (keyBytes !== this.#keyBytes) return keyBytes - this.#keyBytes;
    this.offset = OFFSET_END;
    return this.#sequence - this.sequence(entry);
  }

  /** Returns the probe's code relative to the list head, whose key is empty. */
  firstCode(): number {
    return this.probeCode(this.#keyBytes === 0 ? OFFSET_END : 0);
  }

  /** Returns the probe's code, given that it first differs from the previous key at `offset`. */
  probeCode(offset: number): number {
    return codeOf(this.#bytes, 0, this.#keyBytes, offset);
  }

  /** Returns the entry's code, given that it first differs from the previous key at `offset`. */
  code(entry: number, offset: number): number {
    const at = ((entry & WORD_MASK) + KEY) * 4;
    return codeOf(this.#bytesOf(entry), at, this.#word(entry, KEY_BYTES), offset);
  }

  /** A view of the entry's key. */
  key(entry: number): Uint8Array {
    return this.#view(entry, KEY, this.#word(entry, KEY_BYTES));
  }

  /** True when the entry's key is `key`. */
  holds(entry: number, key: Uint8Array): boolean {
    if (this.#word(entry, KEY_BYTES) !== key.length) return false;
    const bytes = this.#bytesOf(entry);
    const at = ((entry & WORD_MASK) + KEY) * 4;
    for (let i = 0; i < key.length; i++) if (bytes[at + i] !== key[i]) return false;
    return true;
  }

  /** A view of the entry's value. The view stays valid indefinitely. */
  value(entry: number): Uint8Array {
    const keyWords = (this.#word(entry, KEY_BYTES) + 3) >>> 2;
    return this.#view(entry, KEY + keyWords, this.#word(entry, VALUE_BYTES));
  }

  sequence(entry: number): number {
    return (this.#word(entry, TAG) >>> 8) * U32 + (this.#word(entry, SEQUENCE_LOW) >>> 0);
  }

  kind(entry: number): PointKind {
    return (this.#word(entry, TAG) & 0xf) as PointKind;
  }

  height(entry: number): number {
    return (this.#word(entry, TAG) >>> 4) & 0xf;
  }

  /** Allocates `count` zeroed words and returns their address. */
  #allocate(count: number): number {
    if (this.#used + count > this.#size) {
      this.#size = Math.max(count, Math.min(2 * this.#size, CHUNK_WORDS_MAX));
      this.#used = 0;
      const words = new Int32Array(this.#size);
      this.#chunks.push(words);
      this.#memories.push(words.buffer);
      this.#chunkBytes.push(new Uint8Array(words.buffer));
    }
    this.#used += count;
    return ((this.#chunks.length - 1) << WORD_BITS) | (this.#used - count);
  }

  /** Returns an entry's chunk. The entry starts at word `entry & WORD_MASK`. */
  #wordsOf(entry: number): Int32Array {
    return this.#chunks[entry >>> WORD_BITS] as Int32Array;
  }

  #bytesOf(entry: number): Uint8Array<ArrayBuffer> {
    return this.#chunkBytes[entry >>> WORD_BITS] as Uint8Array<ArrayBuffer>;
  }

  #word(entry: number, word: number): number {
    return this.#wordsOf(entry)[(entry & WORD_MASK) + word] as number;
  }

  #view(entry: number, word: number, length: number): Uint8Array {
    const at = ((entry & WORD_MASK) + word) * 4;
    return new Uint8Array(this.#memories[entry >>> WORD_BITS] as ArrayBuffer, at, length);
  }
}
