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

import type { FerrisError } from '../../base/errors.ts';
import { EntryReader } from './entry-reader.ts';
import { KEY_PREFIX_BYTES, keyPrefixAt, matchedBytes } from './key-prefixes.ts';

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
