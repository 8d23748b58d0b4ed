// Lets a scan skip a deleted range with one seek per run instead of one step per entry.
//
//     memtable        [  . . . . . delete . . . . . )   s        newest first
//     level 0      b  |  d       m                  |      u
//     level 1    a    |  c e g h i j k l n p q r    |    t   v
//                        ^ from here                 ^ to here
//
// 1. Everything in the runs below a range delete is older than the delete (runs.ts, 1), so those
//    runs can seek straight to the end of the range. Runs above it may hold newer entries, and are
//    not moved.
// 2. The run that holds the range delete can mix newer and older entries. A memtable cursor can
//    skip the older ones quickly. A table has few, because flushes and compactions drop them.
// 3. A seek costs as much as a few dozen steps, so the scan first steps through several keys.

import { compareBytes } from '../base/bytes.ts';
import type { Cursor } from './cursor.ts';
import { SEQUENCE_MAX } from './entry.ts';
import { MergeCursor } from './merge.ts';
import type { RangeDelete } from './range-deletes.ts';

/** Number of consecutive hidden keys after which a scan skips ahead. */
export const HIDDEN_KEYS_MIN = 16;

/** A run as seen by one scan. */
export interface ScannedRun {
  /** Undefined if the run has no point entries. */
  readonly cursor: Cursor | undefined;
  /** Returns the run's deleted range that covers `key` as of `sequence`, if any. */
  covered(key: Uint8Array, sequence: number): RangeDelete | undefined;
}

export class RangeDeleteSkipper {
  readonly #runs: readonly ScannedRun[];
  readonly #entries: Cursor;

  /** @param entries the merge of the runs' cursors, or the cursor itself if there is only one */
  constructor(newestFirst: readonly ScannedRun[], entries: Cursor) {
    this.#runs = newestFirst;
    this.#entries = entries;
  }

  /**
   * Moves each run past the deleted range around `key`, as of `sequence`. Every cursor must be at
   * or past the key in the scan direction.
   */
  skip(key: Uint8Array, sequence: number, reverse: boolean): void {
    let goal: Uint8Array | undefined;
    for (const run of this.#runs) {
      const { cursor } = run;
      if (goal !== undefined && cursor !== undefined) seekAhead(cursor, goal, reverse);
      const own = run.covered(key, sequence);
      if (own === undefined) continue;
      const border = reverse ? own.start : own.end;
      if (cursor !== undefined && isBefore(cursor, border, reverse))
        cursor.passOlder?.(own.sequence, border, reverse);
      if (goal === undefined || compareBytes(border, goal) > 0 !== reverse) goal = border;
    }
    if (this.#entries instanceof MergeCursor) this.#entries.settle(!reverse);
  }
}

/** Seeks to the first entry at or after `goal` (in reverse, the last before it), but never back. */
function seekAhead(cursor: Cursor, goal: Uint8Array, reverse: boolean): void {
  if (!isBefore(cursor, goal, reverse)) return;
  if (reverse) cursor.seekBefore(goal, SEQUENCE_MAX);
  else cursor.seek(goal, SEQUENCE_MAX);
}

/** Returns true if the cursor has not yet reached `goal` in the scan direction. */
function isBefore(cursor: Cursor, goal: Uint8Array, reverse: boolean): boolean {
  return cursor.valid && compareBytes(cursor.key, goal) >= 0 === reverse;
}
