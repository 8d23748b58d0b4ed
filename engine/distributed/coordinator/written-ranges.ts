// The version at which each key range was last written, for conflict detection. Only the writes of
// the last few seconds are kept.
//
//     starts     ''        b      b'     f         m
//     versions    0    |   9   |   0   |     12    |   0
//                └────── leaf ────────┘└───── leaf ─────┘
//
// The key space is divided into segments at the boundaries of writes. A transaction with read
// version R conflicts if it read from a segment that is newer than R. lsm/snapshots.ts performs the
// same check against a store, which a coordinator does not have.
//
// The segments are stored in leaves, as in a B-tree of two levels, so a new key shifts only the
// segments of one leaf. Leaves are never empty, and do not affect any result or snapshot.

import type { KeySpan } from '../../lsm/key-span.ts';
import type { Version } from '../records.ts';

/** Shifting this many segments costs about as much as finding one. */
const LEAF_SEGMENTS_MAX = 256;

/** A function call accepts only so many arguments. */
const ARGUMENTS_MAX = 4_096;

/** One character per byte. A short string takes a fraction of the memory of a typed array. */
type Key = string;

type Segment = readonly [start: Uint8Array, version: Version];

interface Leaf {
  /** The start key of each segment, in ascending order. */
  readonly starts: Key[];
  readonly versions: Version[];
  /** No segment of the leaf is newer than this. */
  newest: Version;
}

export class WrittenRanges {
  #leaves: Leaf[] = [{ starts: [''], versions: [0], newest: 0 }];
  /** The first key of each leaf. */
  #firsts: Key[] = [''];

  /** The number of segments. */
  get count(): number {
    return this.#leaves.reduce((sum, { starts }) => sum + starts.length, 0);
  }

  /** Records a write to the range. `version` must be the newest version. */
  add(span: KeySpan, version: Version): void {
    const start = keyOf(span.start);
    const end = span.end && keyOf(span.end);
    if (!isBefore(start, end)) return;
    const leafIndex = lastAtMost(this.#firsts, start);
    const leaf = this.#leaves[leafIndex] as Leaf;
    const index = cutAt(leaf, start);
    const versionAtEnd = this.#removeAfter(leafIndex, index, end);
    if (end !== undefined && versionAtEnd !== undefined) insert(leaf, index + 1, end, versionAtEnd);
    leaf.versions[index] = version;
    leaf.newest = version;
    if (leaf.starts.length > LEAF_SEGMENTS_MAX) this.#split(leafIndex);
  }

  /** Returns the version at which the key was last written, or 0 if that was not recently. */
  versionOf(bytes: Uint8Array): Version {
    const key = keyOf(bytes);
    const { starts, versions } = this.#leaves[lastAtMost(this.#firsts, key)] as Leaf;
    return versions[lastAtMost(starts, key)] as Version;
  }

  /** Returns the first key of the range that was written after `since`, if there is one. */
  changeIn(span: KeySpan, since: Version): Uint8Array | undefined {
    const start = keyOf(span.start);
    const end = span.end && keyOf(span.end);
    for (let next = lastAtMost(this.#firsts, start); next < this.#leaves.length; next++) {
      const { starts, versions, newest } = this.#leaves[next] as Leaf;
      if (!isBefore(starts[0] as Key, end)) break;
      if (newest <= since) continue;
      for (let i = lastAtMost(starts, start); i < starts.length; i++) {
        const at = starts[i] as Key;
        if (!isBefore(at, end)) return undefined;
        if ((versions[i] as Version) > since) return at < start ? span.start : bytesOf(at);
      }
    }
    return undefined;
  }

  /** Discards the writes at or before `floor`. */
  forget(floor: Version): void {
    const leaves = this.#clear();
    let previous: Version | undefined;
    for (const { starts, versions } of leaves)
      for (let i = 0; i < starts.length; i++) {
        const version = (versions[i] as Version) > floor ? (versions[i] as Version) : 0;
        if (version !== 0 || previous !== 0) this.#append(starts[i] as Key, version);
        previous = version;
      }
  }

  /** Yields all segments in key order. */
  *[Symbol.iterator](): Generator<Segment, void, void> {
    for (const { starts, versions } of this.#leaves)
      for (let i = 0; i < starts.length; i++)
        yield [bytesOf(starts[i] as Key), versions[i] as Version];
  }

  /** @param segments the segments of another index, in key order */
  static from(segments: Iterable<Segment>): WrittenRanges {
    const ranges = new WrittenRanges();
    ranges.#clear();
    for (const [start, version] of segments) ranges.#append(keyOf(start), version);
    return ranges;
  }

  /**
   * Removes the segments that follow the given one and start before `end`. Returns the version of
   * the keys from `end` on, or undefined if a segment already starts there.
   */
  #removeAfter(leafIndex: number, index: number, end: Key | undefined): Version | undefined {
    let version = (this.#leaves[leafIndex] as Leaf).versions[index];
    for (let next = leafIndex, from = index + 1; next < this.#leaves.length; next++, from = 0) {
      const { starts, versions } = this.#leaves[next] as Leaf;
      let to = from;
      while (to < starts.length && isBefore(starts[to] as Key, end)) to++;
      const following = starts[to];
      if (to > from) {
        version = versions[to - 1];
        starts.splice(from, to - from);
        versions.splice(from, to - from);
      }
      if (following === undefined) continue;
      if (from === 0) this.#firsts[next] = following;
      this.#dropLeaves(leafIndex + 1, next);
      return following === end ? undefined : version;
    }
    this.#dropLeaves(leafIndex + 1, this.#leaves.length);
    return version;
  }

  #dropLeaves(from: number, to: number): void {
    if (to <= from) return;
    this.#leaves.splice(from, to - from);
    this.#firsts.splice(from, to - from);
  }

  #split(leafIndex: number): void {
    const { starts, versions, newest } = this.#leaves[leafIndex] as Leaf;
    const half = starts.length >> 1;
    const right = { starts: starts.splice(half), versions: versions.splice(half), newest };
    this.#leaves.splice(leafIndex + 1, 0, right);
    this.#firsts.splice(leafIndex + 1, 0, right.starts[0] as Key);
  }

  /** Removes and returns all leaves. The caller must then append at least one segment. */
  #clear(): Leaf[] {
    const leaves = this.#leaves;
    this.#leaves = [];
    this.#firsts = [];
    return leaves;
  }

  /** Fills each leaf halfway, which leaves room for new keys. */
  #append(start: Key, version: Version): void {
    let leaf = this.#leaves.at(-1);
    if (leaf === undefined || leaf.starts.length >= LEAF_SEGMENTS_MAX / 2) {
      leaf = { starts: [], versions: [], newest: 0 };
      this.#leaves.push(leaf);
      this.#firsts.push(start);
    }
    leaf.starts.push(start);
    leaf.versions.push(version);
    leaf.newest = Math.max(leaf.newest, version);
  }
}

/** Returns the index of the segment that starts at `key`, dividing a segment if necessary. */
function cutAt(leaf: Leaf, key: Key): number {
  const index = lastAtMost(leaf.starts, key);
  if (leaf.starts[index] === key) return index;
  insert(leaf, index + 1, key, leaf.versions[index] as Version);
  return index + 1;
}

function insert(leaf: Leaf, index: number, start: Key, version: Version): void {
  leaf.starts.splice(index, 0, start);
  leaf.versions.splice(index, 0, version);
}

/** Returns the last index whose key is at most `key`, or 0 if there is none. */
function lastAtMost(keys: readonly Key[], key: Key): number {
  let low = 0;
  let high = keys.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >>> 1;
    if ((keys[middle] as Key) <= key) low = middle;
    else high = middle - 1;
  }
  return low;
}

function isBefore(key: Key, end: Key | undefined): boolean {
  return end === undefined || key < end;
}

function keyOf(bytes: Uint8Array): Key {
  if (bytes.length <= ARGUMENTS_MAX) return Reflect.apply(String.fromCharCode, undefined, bytes);
  const half = bytes.length >> 1;
  return keyOf(bytes.subarray(0, half)) + keyOf(bytes.subarray(half));
}

function bytesOf(key: Key): Uint8Array {
  const bytes = new Uint8Array(key.length);
  for (let i = 0; i < key.length; i++) bytes[i] = key.charCodeAt(i);
  return bytes;
}
