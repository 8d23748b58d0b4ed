// The interface between a memtable and its sorted list. skip-list.ts is the fast, single-threaded
// implementation, and shared-skip-list.ts supports several threads.

import type { PointKind } from '../entry.ts';

/** The null address, for both entries and slots. */
export const NONE = 0;

/** Reads entries by address. The returned views stay valid. */
export interface EntryReader {
  key(entry: number): Uint8Array;
  value(entry: number): Uint8Array;
  sequence(entry: number): number;
  kind(entry: number): PointKind;
  /** Number of levels that the entry is linked into, at least 1. */
  height(entry: number): number;
  /** True when the entry's key is `key`. */
  holds(entry: number, key: Uint8Array): boolean;
}

/**
 * A search's path on one level: the entries it advanced to, then the one that stopped it or NONE.
 */
export interface LevelPath {
  readonly level: number;
  readonly entries: readonly number[];
}

/**
 * Entries sorted by key ascending, then sequence descending. A slot is a position in the list, and
 * is valid until the next insert.
 */
export interface SortedList {
  readonly entries: EntryReader;
  /** Number of entries inserted through this object. */
  readonly count: number;
  readonly usedBytes: number;
  /**
   * Inserts an entry with a unique (key, sequence), copying the key and value from `bytes`. Returns
   * the entry's address, or NONE if the list is full.
   */
  insertFrom(
    bytes: Uint8Array,
    kind: PointKind,
    keyAt: number,
    keyEnd: number,
    valueAt: number,
    valueEnd: number,
    sequence: number,
  ): number;
  /** Returns the first slot at or after (key, sequence), or NONE. */
  seek(key: Uint8Array, sequence: number): number;
  /** Returns the last slot before (key, sequence), or NONE. */
  seekBefore(key: Uint8Array, sequence: number): number;
  first(): number;
  last(): number;
  after(slot: number): number;
  before(slot: number): number;
  entryAt(slot: number): number;
}

/** A list that exposes its structure to figures and tests. */
export interface InspectableList extends SortedList {
  /** The entries of each level in order, from level 0 up. */
  levels(): number[][];
  /** Returns the path of a search for (key, sequence), from the highest level down. */
  pathTo(key: Uint8Array, sequence: number): LevelPath[];
}
