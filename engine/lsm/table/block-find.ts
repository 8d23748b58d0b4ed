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

import { EMPTY_BYTES } from '../../base/bytes.ts';
import { KIND_DELETE, type LookupResult } from '../entry.ts';
import type { Block } from './block.ts';
import { type BlockEntryIndex, MALFORMED_ENTRY } from './block-entry-index.ts';
import { EntryReader } from './entry-reader.ts';
import { keyPrefixAt, matchedBytes, sharedKeyPrefixBytes } from './key-prefixes.ts';
import { prefetchArray, prefetchBytes } from './prefetch.ts';

/** Shared by all lookups, which is safe because a lookup is synchronous. */
const entry = new EntryReader();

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
