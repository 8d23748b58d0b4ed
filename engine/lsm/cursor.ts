// The cursor interface: a position in a sorted run of entries (LevelDB's `Iterator`).
//
// Memtables, tables and merges of them all implement it. `key` and `value` are views that are valid
// only until the cursor moves, so copy them to keep them. A cursor that is not `valid` is before
// the first entry or after the last, and supports only seeks.

import type { PointKind } from './entry.ts';

export interface Cursor {
  readonly valid: boolean;
  /** Moves to the first entry. */
  seekToFirst(): void;
  /** Moves to the last entry. */
  seekToLast(): void;
  /** Moves to the first entry at or after (key, sequence). Keys ascend and sequences descend. */
  seek(key: Uint8Array, sequence: number): void;
  /** Moves to the last entry before (key, sequence). */
  seekBefore(key: Uint8Array, sequence: number): void;
  next(): void;
  prev(): void;
  readonly key: Uint8Array;
  readonly sequence: number;
  readonly kind: PointKind;
  /** Empty for a delete. */
  readonly value: Uint8Array;
  /** See `KeyCursor`. */
  nextKey?(): void;
  /**
   * Skips entries older than `sequence`, going no further than the first entry at or after `goal`
   * (in reverse, the last entry before it). Implemented by runs that can hold long sequences of
   * such entries.
   */
  passOlder?(sequence: number, goal: Uint8Array, reverse: boolean): void;
}

/** A cursor that can skip the versions of a key without comparing whole keys. */
export interface KeyCursor extends Cursor {
  /** Advances to the first entry of the next key. */
  nextKey(): void;
}
