// Decodes the entries of a data block into reusable fields, because allocating an object per entry
// would dominate the cost. See block-builder.ts for the format.
//
//    shared varint | unshared varint | value bytes varint | tag | key tail | value
//    ^ at                                                         ^ keyAt    ^ valueAt  ^ after
//
// The block's checksum has been verified, but lengths are checked anyway. The checks are cheap, and
// corruption that passes the CRC32 must not cause a read outside the block.

import { EMPTY_BYTES } from '../../base/bytes.ts';
import type { FerrisError } from '../../base/errors.ts';
import { u32At } from '../../base/little-endian.ts';
import { readVarint, varintSize } from '../../base/varint.ts';
import { KIND_DELETE, KIND_EXPIRING, type LookupResult, type PointKind } from '../entry.ts';
import { corruptTable } from './format.ts';
import {
  KEY_PREFIX_BYTES,
  keyPrefixAt,
  matchedBytes,
  sharedKeyPrefixBytes,
} from './key-prefixes.ts';

/** Holds the most recently decoded entry. */
export class EntryReader {
  /** Number of key bytes shared with the previous key. `unshared` counts those stored here. */
  shared = 0;
  unshared = 0;
  sequence = 0;
  kind: PointKind = KIND_DELETE;
  keyAt = 0;
  valueAt = 0;
  /** Offset of the next entry. */
  after = 0;

  /** Decodes the entry at `at`. Returns false if it is malformed or extends past `end`. */
  read(bytes: Uint8Array, at: number, end: number): boolean {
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

  /** Decodes the sequence number and kind (tag.ts). Returns false if either is invalid. */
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

// An in-memory index of a block's entries, with each one's offset and key prefix (key-prefixes.ts).
//
// Keys in a block are prefix-compressed, so a search would have to scan up to 16 entries from a
// restart point. With 100-byte values, each of those is a CPU cache miss. This index takes a few
// hundred bytes, and is built on demand when a block is searched.
//
//    "mango" "mangle" "marble" "marmot"
//
//    common prefix   "ma"
//    key prefixes    "ngo"  "ngle"  "rble"  "rmot"
//    offsets           0      17      34      51
//
// The whole index is one array, so its cache lines are likely to be resident together.
//
// 1. An entry can be decoded on its own if the bytes that it shares with the previous key are all
//    within the common prefix and its key prefix.
// 2. Building the index validates every entry, so later searches need not.

/** Approximate size of the index for the entries of one restart interval. */
export const INDEX_BYTES_PER_RESTART = 16 * 8;

export const MALFORMED_ENTRY = 'has a malformed entry';

/** The parts of a `Block` from which its index is built. */
export interface EncodedBlock {
  readonly bytes: Uint8Array;
  readonly entriesEnd: number;
  readonly restarts: Uint32Array;
  corrupt(at: number, what: string): FerrisError;
}

const entry = new EntryReader();

/** Collects pairs of key prefix and offset until the number of entries is known. */
let scratch = new Uint32Array(256);

/** Limit on the stored common prefix, which could otherwise be as long as a key (1 MiB). */
const COMMON_PREFIX_BYTES_MAX = 64;

/** Number of index entries in one CPU cache line. */
const STRIDE = 8;

const NO_WORDS = new Uint32Array(0);

/** A block's entry index. `Block` extends this class, so a search touches one less object. */
export abstract class BlockEntryIndex {
  /** Number of entries, or 0 until the index is built. */
  count = 0;
  /** Length of a prefix that all keys in the block share. */
  commonPrefixBytes = 0;
  /** The common prefix, four bytes per word, followed by pairs of key prefix and offset. */
  #words = NO_WORDS;
  #entriesAt = 0;

  /** Builds the index. @throws FERRIS_CORRUPTION if the block contains an invalid entry */
  protected buildIndex(block: EncodedBlock): void {
    const { bytes, entriesEnd } = block;
    if (!entry.read(bytes, 0, entriesEnd)) throw block.corrupt(0, MALFORMED_ENTRY);
    const { keyAt } = entry;
    this.commonPrefixBytes = commonPrefixOf(
      block,
      keyAt,
      Math.min(entry.unshared, COMMON_PREFIX_BYTES_MAX),
    );
    const pairs = indexEntries(block, this.commonPrefixBytes);
    const entriesAt = Math.ceil(this.commonPrefixBytes / KEY_PREFIX_BYTES);
    const words = new Uint32Array(entriesAt + pairs.length);
    for (let i = 0; i < entriesAt; i++)
      words[i] = keyPrefixAt(bytes, keyAt + i * KEY_PREFIX_BYTES, keyAt + this.commonPrefixBytes);
    words.set(pairs, entriesAt);
    this.count = pairs.length >>> 1;
    this.#entriesAt = entriesAt;
    this.#words = words;
  }

  keyPrefix(index: number): number {
    return this.#words[this.#entriesAt + 2 * index] as number;
  }

  /** Returns the offset of entry `index` in the block. */
  offset(index: number): number {
    return this.#words[this.#entriesAt + 2 * index + 1] as number;
  }

  /** Number of leading key bytes that the index alone provides. */
  get knownBytes(): number {
    return this.commonPrefixBytes + KEY_PREFIX_BYTES;
  }

  /** Writes the first `count` bytes (at most `knownBytes`) of the key of entry `index`. */
  writeKnown(index: number, count: number, into: Uint8Array): void {
    const words = this.#words;
    const inPrefix = Math.min(count, this.commonPrefixBytes);
    for (let i = 0; i < inPrefix; i++) into[i] = (words[i >>> 2] as number) >>> (24 - 8 * (i & 3));
    const keyPrefix = this.keyPrefix(index);
    for (let i = inPrefix; i < count; i++) into[i] = keyPrefix >>> (24 - 8 * (i - inPrefix));
  }

  /** Returns 0 if `key` has the common prefix, positive if it is before all keys, else negative. */
  compareCommonPrefix(key: Uint8Array, sharedBytes = 0): number {
    const words = this.#words;
    const end = Math.min(key.length, this.commonPrefixBytes);
    for (let i = sharedBytes >>> 2; i < this.#entriesAt; i++) {
      const difference = (words[i] as number) - keyPrefixAt(key, i * KEY_PREFIX_BYTES, end);
      if (difference !== 0) return difference;
    }
    return this.commonPrefixBytes - end;
  }

  /** Returns the first entry whose key prefix is at least the given one, or `count` if none is. */
  search(keyPrefix: number): number {
    let low = 0;
    let high = this.count;
    while (high - low > STRIDE * STRIDE) {
      const middle = (low + high) >>> 1;
      if (this.keyPrefix(middle) < keyPrefix) low = middle + 1;
      else high = middle;
    }
    // Binary search waits for one cache line at a time, while counting loads them in parallel.
    for (let i = low + STRIDE - 1; i < high; i += STRIDE)
      low += STRIDE * +(this.keyPrefix(i) < keyPrefix);
    while (low < high && this.keyPrefix(low) < keyPrefix) low++;
    return low;
  }
}

/** Returns the length of the prefix shared by the first and last keys, and so by all keys. */
function commonPrefixOf(block: EncodedBlock, firstAt: number, firstBytes: number): number {
  const { bytes, entriesEnd, restarts } = block;
  let at = restarts[restarts.length - 1] as number;
  let shared = firstBytes;
  for (let isWhole = true; at < entriesEnd; at = entry.after, isWhole = false) {
    if (!entry.read(bytes, at, entriesEnd)) throw block.corrupt(at, MALFORMED_ENTRY);
    if (isWhole)
      shared = matchedBytes(bytes, firstAt, Math.min(shared, entry.unshared), bytes, entry.keyAt);
    else if (entry.shared < shared) shared = entry.shared;
  }
  return shared;
}

/** Returns each entry's key prefix and offset, interleaved. Valid until the next call. */
export function indexEntries(block: EncodedBlock, commonPrefixBytes: number): Uint32Array {
  const { bytes, entriesEnd } = block;
  let count = 0;
  let lengthBefore = 0;
  let keyPrefix = 0;
  for (let at = 0; at < entriesEnd; at = entry.after) {
    if (!entry.read(bytes, at, entriesEnd) || entry.shared > lengthBefore)
      throw block.corrupt(at, MALFORMED_ENTRY);
    lengthBefore = entry.shared + entry.unshared;
    keyPrefix = nextKeyPrefix(keyPrefix, bytes, commonPrefixBytes);
    if (2 * count === scratch.length) grow();
    scratch[2 * count] = keyPrefix;
    scratch[2 * count + 1] = at;
    count++;
  }
  return scratch.subarray(0, 2 * count);
}

/** Computes the key prefix of `entry` from that of the previous entry, `before`. */
function nextKeyPrefix(before: number, bytes: Uint8Array, commonPrefixBytes: number): number {
  const { shared, unshared, keyAt } = entry;
  const kept = shared - commonPrefixBytes;
  if (kept >= KEY_PREFIX_BYTES) return before;
  const end = keyAt + unshared;
  if (kept <= 0) return keyPrefixAt(bytes, keyAt - kept, end);
  const tail = keyPrefixAt(bytes, keyAt, end) >>> (8 * kept);
  return ((before & (-1 << (32 - 8 * kept))) | tail) >>> 0;
}

function grow(): void {
  const grown = new Uint32Array(scratch.length * 2);
  grown.set(scratch);
  scratch = grown;
}

// A data block in memory: its contents and its location in the file. block-find.ts and
// block-cursor.ts read its entries, and block-builder.ts documents their format.

/** The verified contents of a data block. The bytes are not modified while the block is in use. */
export class Block extends BlockEntryIndex {
  readonly bytes: Uint8Array;
  /** The underlying buffer, cached because it is the cheapest way to create views. */
  readonly memory: ArrayBufferLike;
  readonly #memoryAt: number;
  /** The offset at which the entries end and the restart offsets begin. */
  readonly entriesEnd: number;
  /**
   * Offsets of the restart points. They are copied out of the block, because reading them from its
   * end would cost an extra CPU cache miss.
   */
  readonly restarts: Uint32Array;
  readonly #file: string;
  readonly #offset: number;
  /** The block cache's hit counter. */
  hits = 0;
  /** True if a caller may hold a view of the bytes, so the buffer must never be reused. */
  isLent = false;

  /** @throws FERRIS_CORRUPTION if the restart points do not fit in the block */
  constructor(bytes: Uint8Array, file: string, offset: number) {
    super();
    this.bytes = bytes;
    this.memory = bytes.buffer;
    this.#memoryAt = bytes.byteOffset;
    this.#file = file;
    this.#offset = offset;
    const count = bytes.length < 8 ? 0 : u32At(bytes, bytes.length - 4);
    this.entriesEnd = bytes.length - 4 - 4 * count;
    if (count === 0 || this.entriesEnd < 0) {
      throw this.corrupt(0, 'has a block whose restart points do not fit in it');
    }
    this.restarts = new Uint32Array(count);
    for (let i = 0, at = this.entriesEnd; i < count; i++, at += 4) {
      const restart = u32At(bytes, at);
      if (restart >= this.entriesEnd)
        throw this.corrupt(at, 'has a restart point outside its block');
      this.restarts[i] = restart;
    }
  }

  /** The block's entry index, built on first access. @throws FERRIS_CORRUPTION */
  get entryIndex(): BlockEntryIndex {
    if (this.count === 0) this.buildIndex(this);
    return this;
  }

  /** A view of its bytes from `at` up to `end`. */
  view(at: number, end: number): Uint8Array {
    return new Uint8Array(this.memory, this.#memoryAt + at, end - at);
  }

  /** Memory used by the block, including an estimate for its entry index. */
  get memoryBytes(): number {
    return this.memory.byteLength + this.restarts.length * INDEX_BYTES_PER_RESTART;
  }

  /** Builds the error for corruption at offset `at` in this block. */
  corrupt(at: number, what: string): FerrisError {
    return corruptTable(this.#file, this.#offset + at, what);
  }
}

// Finds one entry in a data block without reassembling any keys.
//
// The search starts at the first entry whose key prefix matches the target's
// (block-entry-index.ts). Usually that is the wanted entry, or no entry matches.
//
// If several keys have that prefix, the search scans forward. Unlike a cursor, it needs only each
// key's order relative to the target. It tracks `matched`, the number of leading bytes that the
// previous entry shares with the target. The previous entry sorts lower, so for the next entry:
//
//    shared > matched    it includes the byte that made the previous entry lower, so skip it
//    shared <= matched   compare its tail with the target, starting at `shared`
//
//    looking for "marmoset"        matched
//    "mango"        "ma"           2
//    4 "les"        shared 4 > 2   2    skipped without a comparison
//    2 "rble"       "marb"         3    b < m: lower
//    3 "moset"      "marmoset"     8    found
//
// The technique comes from prefix-truncated B-tree nodes (Graefe, "Modern B-Tree Techniques", 2011,
// section 3.5).

/** Longer than any key, but still a small integer, so that V8 avoids floating-point arithmetic. */
const LONGER_THAN_KEYS = 1 << 29;

/** A block, or a section of one (sub-block-index.ts). */
export type Entries = Pick<Block, 'bytes' | 'entriesEnd' | 'view' | 'corrupt'>;

/** If more entries than this share a key prefix (many versions, say), use the restart points. */
const SAME_PREFIX_MAX = 16;

/**
 * Fills `found` with the newest entry for `key` at or below `sequence` in this block. Returns false
 * if there is none. The value is a view of the block. For `sharedBytes`, see `Table.find`.
 * @throws FERRIS_CORRUPTION
 */
export function findInBlock(
  block: Block,
  key: Uint8Array,
  sequence: number,
  found: LookupResult,
  sharedBytes = 0,
): boolean {
  // Many blocks are searched only once, which is faster without building the entry index.
  if (block.count === 0 && block.hits === 0) {
    const restart = block.restarts[restartBefore(block, key, sequence)] as number;
    // The entry at a restart point must share no bytes with the previous key.
    if (block.bytes[restart] !== 0) throw block.corrupt(restart, MALFORMED_ENTRY);
    return walk(block, restart, 0, key, sequence, found);
  }
  prefetchArray(block.bytes, block.memory);
  const { entryIndex } = block;
  if (entryIndex.compareCommonPrefix(key, sharedBytes) !== 0) return false;
  const keyPrefix = keyPrefixAt(key, entryIndex.commonPrefixBytes, key.length);
  const first = entryIndex.search(keyPrefix);
  if (first === entryIndex.count || entryIndex.keyPrefix(first) !== keyPrefix) return false;
  const at = entryIndex.offset(first);
  prefetchBytes(block.bytes, at);
  const restart = restartAmongSamePrefix(block, first, key, sequence);
  if (restart >= 0) return walk(block, restart, 0, key, sequence, found);
  return walk(block, at, matchedBefore(entryIndex, first, keyPrefix), key, sequence, found);
}

/** Returns how many leading bytes the entry before `index` shares with the target key. */
function matchedBefore(entryIndex: BlockEntryIndex, index: number, keyPrefix: number): number {
  return index === 0
    ? 0
    : entryIndex.commonPrefixBytes +
        sharedKeyPrefixBytes(entryIndex.keyPrefix(index - 1), keyPrefix);
}

/** Scans from offset `from`. The previous entry shares `matched` leading bytes with `key`. */
export function walk(
  block: Entries,
  from: number,
  matched: number,
  key: Uint8Array,
  sequence: number,
  found: LookupResult,
): boolean {
  const { bytes, entriesEnd } = block;
  let keyBytes = LONGER_THAN_KEYS; // length of the previous key, once one has been read
  for (let at = from; at < entriesEnd; at = entry.after) {
    if (!entry.read(bytes, at, entriesEnd) || entry.shared > keyBytes)
      throw block.corrupt(at, MALFORMED_ENTRY);
    const { shared, unshared } = entry;
    keyBytes = shared + unshared;
    if (shared > matched) continue;
    matched = shared + matchedBytes(bytes, entry.keyAt, unshared, key, shared);
    if (matched === key.length) {
      if (matched !== shared + unshared) return false; // longer than the target, so after it
      if (entry.sequence <= sequence) return take(block, found);
    } else if (matched < shared + unshared && isHigher(bytes, key, shared, matched)) return false;
  }
  return false;
}

/**
 * If many entries from `first` up share a key prefix, returns the offset of the last restart point
 * before (key, sequence), provided that it is after `first`. Otherwise returns -1.
 */
export function restartAmongSamePrefix(
  block: Block,
  first: number,
  key: Uint8Array,
  sequence: number,
): number {
  const { entryIndex, restarts } = block;
  const far = first + SAME_PREFIX_MAX;
  if (far >= entryIndex.count || entryIndex.keyPrefix(far) !== entryIndex.keyPrefix(first))
    return -1;
  const restart = restarts[restartBefore(block, key, sequence)] as number;
  return restart > entryIndex.offset(first) ? restart : -1;
}

/** Returns the last restart point before (key, sequence), or the first if there is none. */
function restartBefore(block: Block, key: Uint8Array, sequence: number): number {
  const { bytes, entriesEnd } = block;
  let low = 0;
  let high = block.restarts.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >>> 1;
    const at = block.restarts[middle] as number;
    if (!entry.read(bytes, at, entriesEnd) || entry.shared !== 0) {
      throw block.corrupt(at, MALFORMED_ENTRY);
    }
    if (isBefore(bytes, key, sequence)) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Returns true if `entry`, which must hold a full key, sorts before (key, sequence). */
function isBefore(bytes: Uint8Array, key: Uint8Array, sequence: number): boolean {
  const { unshared, keyAt } = entry;
  const matched = matchedBytes(bytes, keyAt, unshared, key, 0);
  if (matched === key.length) return matched === unshared && entry.sequence > sequence;
  return matched === unshared || (bytes[keyAt + matched] as number) < (key[matched] as number);
}

/** Returns true if `entry` is greater than `key` at their first differing byte. */
function isHigher(bytes: Uint8Array, key: Uint8Array, shared: number, matched: number): boolean {
  return (bytes[entry.keyAt + matched - shared] as number) > (key[matched] as number);
}

function take(block: Entries, found: LookupResult): true {
  found.sequence = entry.sequence;
  found.kind = entry.kind;
  found.value = entry.kind === KIND_DELETE ? EMPTY_BYTES : block.view(entry.valueAt, entry.after);
  return true;
}

// Software prefetching for block lookups.
//
// A lookup in a cached block spends more time waiting for cache lines, one after another, than
// computing. A CPU can fetch many lines in parallel if nothing depends on them yet. JavaScript has
// no prefetch instruction, so these functions read the memory and store a sum, which the compiler
// cannot optimize away.

const LINE_BYTES = 64;

const sink = new Int32Array(1);

/** Prefetches the object headers of a typed array and its buffer. */
export function prefetchArray(bytes: Uint8Array, memory: ArrayBufferLike): void {
  sink[0] = bytes.length + memory.byteLength;
}

/** Prefetches three cache lines from `at`, which covers a typical entry. */
export function prefetchBytes(bytes: Uint8Array, at: number): void {
  const last = bytes.length - 1;
  const second = bytes[Math.min(at + LINE_BYTES, last)] as number;
  sink[0] = (bytes[at] as number) + second + (bytes[Math.min(at + 2 * LINE_BYTES, last)] as number);
}
