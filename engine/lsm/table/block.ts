// Reads and searches a data block. block-builder.ts documents the format.
//
// Keys are prefix-compressed, so a search has two steps: it chooses a starting point shortly before
// the target, and then scans forward. The starting point is a restart point or, in a block that is
// searched often, the first entry of a section (see `Block.divide`).
//
// The scan does not reassemble keys, because it needs only their order relative to the target. It
// tracks `matched`, the number of leading bytes that the previous entry shares with the target. The
// previous entry sorts lower, so for the next entry:
//
//    shared > matched    it includes the byte that made the previous entry lower, so skip it
//    shared <= matched   compare its tail with the target, starting at `shared`
//
//    looking for "marmoset"        matched
//    "mangle"       "man"          2    n < r: lower
//    4 "o"          shared 4 > 2   2    skipped without a comparison
//    2 "rble"       "marb"         3    b < m: lower
//    3 "moset"      "marmoset"     8    found
//
// The technique comes from prefix-truncated B-tree nodes (Graefe, "Modern B-Tree Techniques", 2011,
// section 3.5).
//
// The block's checksum has been verified, but lengths are checked anyway. The checks are cheap, and
// corruption that passes the CRC32 must not cause a read outside the block.

import type { FerrisError } from '../../base/errors.ts';
import { u32At } from '../../base/little-endian.ts';
import { readVarint, varintSize } from '../../base/varint.ts';
import { KIND_DELETE, KIND_EXPIRING, type PointKind } from '../entry.ts';
import { corruptTable } from './format.ts';
import { KEY_PREFIX_BYTES, keyPrefixAt, sharedKeyPrefixBytes } from './key-prefixes.ts';

/** Searches after which a block gets an entry index, which costs about as much as they did. */
const INDEXED_FROM_SEARCHES = 8;

/** The entry index divides each restart interval into about this many sections. */
const SECTIONS_PER_RESTART = 4;

/** Memory that is reserved for the entry index, per restart interval. */
const INDEX_BYTES_PER_RESTART = 128;

/** Longer than any key, but still a small integer, so that V8 avoids floating-point arithmetic. */
const LONGER_THAN_KEYS = 1 << 29;

/** The position after a search: a version of the target key, a later key, or the end. */
type SeekResult = 'found' | 'later' | 'end';

/** The verified contents of a data block. The bytes are not modified while the block is in use. */
export class Block {
  readonly bytes: Uint8Array;
  /** The underlying buffer, cached because it is the cheapest way to create views. */
  readonly memory: ArrayBufferLike;
  readonly #memoryAt: number;
  /** The offset at which the entries end and the restart offsets begin. */
  readonly entriesEnd: number;
  readonly restartCount: number;
  /** The block cache's hit counter. */
  hits = 0;
  /** True if a caller may hold a view of the bytes, so the buffer must never be reused. */
  isLent = false;
  /** The entry index: the result of `divide`, once `buildIndex` has been called. */
  #sections: readonly number[] | undefined;
  #commonPrefixBytes = 0;
  #restartSearches = 0;
  readonly #file: string;
  readonly #offset: number;

  /** @throws FERRIS_CORRUPTION if the restart points do not fit in the block */
  constructor(bytes: Uint8Array, file: string, offset: number) {
    this.bytes = bytes;
    this.memory = bytes.buffer;
    this.#memoryAt = bytes.byteOffset;
    this.#file = file;
    this.#offset = offset;
    this.restartCount = bytes.length < 8 ? 0 : u32At(bytes, bytes.length - 4);
    this.entriesEnd = bytes.length - 4 - 4 * this.restartCount;
    if (this.restartCount === 0 || this.entriesEnd < 0) {
      throw this.corrupt(0, 'has a block whose restart points do not fit in it');
    }
    for (let at = this.entriesEnd; at < bytes.length - 4; at += 4) {
      if (u32At(bytes, at) >= this.entriesEnd)
        throw this.corrupt(at, 'has a restart point outside its block');
    }
  }

  /** Memory used by the block, including the reservation for its entry index. */
  get memoryBytes(): number {
    return this.memory.byteLength + this.restartCount * INDEX_BYTES_PER_RESTART;
  }

  /** Returns a view of the bytes from `at` up to `end`. */
  view(at: number, end: number): Uint8Array {
    return new Uint8Array(this.memory, this.#memoryAt + at, end - at);
  }

  /** Returns the offset of restart point `index`. */
  restart(index: number): number {
    return u32At(this.bytes, this.entriesEnd + 4 * index);
  }

  /** Moves `entry` to the first entry at or after (key, sequence). @throws FERRIS_CORRUPTION */
  seek(entry: EntryReader, key: Uint8Array, sequence: number): SeekResult {
    if (!this.#startAtSection(entry, key)) this.#startAtRestart(entry, key, sequence);
    const result = entry.seek(this.bytes, this.entriesEnd, key, sequence);
    if (result === 'malformed') throw this.corrupt(entry.at);
    return result;
  }

  /** Starts at the last restart point before (key, sequence), or at the first if there is none. */
  #startAtRestart(entry: EntryReader, key: Uint8Array, sequence: number): void {
    this.#restartSearches++;
    const { bytes, entriesEnd } = this;
    let low = 0;
    let high = this.restartCount - 1;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if (!entry.read(bytes, this.restart(middle), entriesEnd) || entry.shared !== 0)
        throw this.corrupt(entry.at);
      if ((entry.compareKey(bytes, key) || sequence - entry.sequence) < 0) low = middle;
      else high = middle - 1;
    }
    const at = this.restart(low);
    // The entry at a restart point must share no bytes with the previous key.
    if (bytes[at] !== 0) throw this.corrupt(at);
    entry.startAt(at, 0);
  }

  /** Starts at the section for `key`. Returns false if the restart points must be used instead. */
  #startAtSection(entry: EntryReader, key: Uint8Array): boolean {
    const sections = this.#sections;
    if (sections === undefined) return false;
    const keyPrefix = keyPrefixAt(key, this.#commonPrefixBytes, key.length);
    let low = 0;
    let high = (sections.length >>> 1) - 1;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if ((sections[2 * middle + 1] as number) <= keyPrefix) low = middle;
      else high = middle - 1;
    }
    const start = (sections[2 * low] as number) | 0; // the array may store doubles
    const end = sections[2 * low + 2] as number;
    // If many entries have the same key prefix, their section is longer than a restart interval.
    if ((end - start) * this.restartCount > this.entriesEnd) return false;
    const shared = sharedKeyPrefixBytes(sections[2 * low + 1] as number, keyPrefix);
    entry.startAt(start, this.#commonPrefixBytes + shared);
    return true;
  }

  /** True if the block has been searched often enough to need `buildIndex`. */
  get isIndexDue(): boolean {
    return this.#sections === undefined && this.#restartSearches >= INDEXED_FROM_SEARCHES;
  }

  /**
   * Builds the entry index, which shortens later scans to a few entries. With 100-byte values, each
   * entry that a scan passes is a CPU cache miss. For the argument and errors, see `divide`.
   */
  buildIndex(commonPrefixBytes: number): void {
    const sections = this.divide(this.restartCount * SECTIONS_PER_RESTART, commonPrefixBytes);
    this.#sections = sections.slice(); // a copy has no spare capacity
    this.#commonPrefixBytes = commonPrefixBytes;
  }

  /**
   * Divides the entries into at most `count` sections of similar size. Returns the offset and the
   * first key prefix (key-prefixes.ts) of each section, followed by the end of the last one.
   *
   *     | mangle  mango | marble  marmot | mast  match |      common prefix "ma"
   *     0 ""            510 "rble"       1024 "st"     1530
   *
   * A section starts only where the key prefix changes. All versions of a key are therefore in one
   * section, and a scan can start there, because the common prefix and the key prefix cover every
   * byte that the section's first key shares with the previous key.
   *
   * @param commonPrefixBytes the length of a prefix of all keys in the block and all search targets
   * @throws FERRIS_CORRUPTION if any entry is malformed
   */
  divide(count: number, commonPrefixBytes: number): number[] {
    const { bytes, entriesEnd } = this;
    const entry = new EntryReader();
    const sections = [0, 0];
    let keyBytes = 0;
    let keyPrefix = 0;
    for (let at = 0; at < entriesEnd; at = entry.after) {
      if (!entry.read(bytes, at, entriesEnd) || entry.shared > keyBytes) throw this.corrupt(at);
      keyBytes = entry.shared + entry.unshared;
      const previous = keyPrefix;
      keyPrefix = entry.keyPrefix(bytes, commonPrefixBytes, previous);
      const isDue = at * count >= entriesEnd * (sections.length >>> 1);
      if (isDue && keyPrefix !== previous) sections.push(at, keyPrefix);
    }
    sections.push(entriesEnd);
    return sections;
  }

  /** Builds the error for corruption at offset `at` in this block. */
  corrupt(at: number, what = 'has a malformed entry'): FerrisError {
    return corruptTable(this.#file, this.#offset + at, what);
  }
}

/**
 * Decodes entries into reusable fields, because an object per entry would dominate the cost.
 *
 *     shared varint | unshared varint | value bytes varint | tag | key tail | value
 *     ^ at                                                         ^ keyAt    ^ valueAt  ^ after
 */
export class EntryReader {
  /** Number of key bytes shared with the previous key. `unshared` counts those stored here. */
  shared = 0;
  unshared = 0;
  sequence = 0;
  kind: PointKind = KIND_DELETE;
  at = 0;
  keyAt = 0;
  valueAt = 0;
  after = 0;
  #matched = 0;

  /** Prepares a `seek` from the entry at `at`, which shares `matched` bytes with the target. */
  startAt(at: number, matched: number): void {
    this.after = at;
    this.#matched = matched;
  }

  /**
   * Scans to the first entry at or after (key, sequence). The first `shared` bytes of that entry's
   * key are the same as those of `key`.
   */
  seek(
    bytes: Uint8Array,
    end: number,
    key: Uint8Array,
    sequence: number,
  ): SeekResult | 'malformed' {
    let keyBytes = LONGER_THAN_KEYS; // the length of the previous key, once one has been read
    while (this.after < end) {
      if (!this.read(bytes, this.after, end) || this.shared > keyBytes) return 'malformed';
      keyBytes = this.shared + this.unshared;
      if (this.shared > this.#matched) continue;
      const order = this.compareKey(bytes, key);
      if (order > 0) return 'later';
      if (order === 0 && this.sequence <= sequence) return 'found';
    }
    return 'end';
  }

  /** Compares the entry's key with `key`, given that their first `shared` bytes are equal. */
  compareKey(bytes: Uint8Array, key: Uint8Array): number {
    const keyBytes = this.shared + this.unshared;
    const base = this.keyAt - this.shared;
    const end = Math.min(keyBytes, key.length);
    let i = this.shared;
    while (i < end && bytes[base + i] === key[i]) i++;
    this.#matched = i;
    return i < end ? (bytes[base + i] as number) - (key[i] as number) : keyBytes - key.length;
  }

  /** Returns the entry's key prefix, given that of the previous entry. */
  keyPrefix(bytes: Uint8Array, commonPrefixBytes: number, previous: number): number {
    const kept = this.shared - commonPrefixBytes;
    if (kept >= KEY_PREFIX_BYTES) return previous;
    if (kept <= 0) return keyPrefixAt(bytes, this.keyAt - kept, this.valueAt);
    const tail = keyPrefixAt(bytes, this.keyAt, this.valueAt) >>> (8 * kept);
    return ((previous & (-1 << (32 - 8 * kept))) | tail) >>> 0;
  }

  /** Decodes the entry at `at`. Returns false if it is malformed or extends past `end`. */
  read(bytes: Uint8Array, at: number, end: number): boolean {
    this.at = at;
    let shared = bytes[at] as number;
    let unshared = bytes[at + 1] as number;
    let valueBytes = bytes[at + 2] as number;
    let tagAt = at + 3;
    if ((shared | unshared | valueBytes) >= 0x80) {
      try {
        shared = readVarint(bytes, at);
        tagAt = at + varintSize(shared);
        unshared = readVarint(bytes, tagAt);
        tagAt += varintSize(unshared);
        valueBytes = readVarint(bytes, tagAt);
        tagAt += varintSize(valueBytes);
      } catch {
        return false;
      }
    }
    this.shared = shared;
    this.unshared = unshared;
    const known = this.#readTag(bytes, tagAt);
    this.valueAt = this.keyAt + unshared;
    this.after = this.valueAt + valueBytes;
    return known && this.after <= end;
  }

  /** Decodes the sequence number and kind (format.ts). Returns false if either is invalid. */
  #readTag(bytes: Uint8Array, at: number): boolean {
    let byte = bytes[at] as number;
    let next = at + 1;
    let sequence = (byte >>> 3) & 0xf;
    const kind = byte & 7;
    for (let scale = 16; byte >= 0x80; scale *= 128) {
      byte = bytes[next++] as number;
      sequence += (byte & 0x7f) * scale;
    }
    this.sequence = sequence;
    this.kind = kind as PointKind;
    this.keyAt = next;
    return kind <= KIND_EXPIRING && sequence <= Number.MAX_SAFE_INTEGER;
  }
}
