// A scan's way past what range deletes hide: a seek in each run, not a step for each entry.
//
//     memtable        [  . . . . . delete . . . . . )   s        newest first
//     level 0      b  |  d       m                  |      u
//     level 1    a    |  c e g h i j k l n p q r    |    t   v
//                        ^ from here                 ^ to here
//
// 1. What a run deletes is older in every run below it (runs.ts, 1), so all of these may go to the
//    end of the range at once. Runs above may have newer entries, and stay where they are.
// 2. In the run itself, newer and older entries lie side by side. A memtable's cursor knows how to
//    pass the older ones quickly. A table has hardly any: whoever wrote it left them out.
// 3. A seek costs as much as some tens of steps, so the scan takes a few of those first.

import { compareBytes } from '../base/bytes.ts';
import type { Cursor } from './cursor.ts';
import { SEQUENCE_MAX } from './entry.ts';
import { MergeCursor } from './merge.ts';
import type { RangeDelete } from './range-deletes.ts';

/** So many keys in a row must have been hidden. */
export const HIDDEN_KEYS_MIN = 16;

/** A run, as a scan that began at one moment has it. */
export interface ScannedRun {
  /** Absent where it has no point entries. */
  readonly cursor: Cursor | undefined;
  /** What its range deletes, up to a sequence number, take around a key. */
  covered(key: Uint8Array, sequence: number): RangeDelete | undefined;
}

export class DeletedStretches {
  readonly #runs: readonly ScannedRun[];
  readonly #entries: Cursor;

  /** @param entries the merge of the runs' cursors, or the only one */
  constructor(newestFirst: readonly ScannedRun[], entries: Cursor) {
    this.#runs = newestFirst;
    this.#entries = entries;
  }

  /**
   * Moves each run out of what is deleted around `key`, as of `sequence`. All of them stand at the
   * key or, in this direction, behind it.
   */
  pass(key: Uint8Array, sequence: number, reverse: boolean): void {
    let goal: Uint8Array | undefined;
    for (const run of this.#runs) {
      const { cursor } = run;
      if (goal !== undefined && cursor !== undefined) seekOn(cursor, goal, reverse);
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

/** To the first entry at or after `goal`, in reverse to the last before it; never back. */
function seekOn(cursor: Cursor, goal: Uint8Array, reverse: boolean): void {
  if (!isBefore(cursor, goal, reverse)) return;
  if (reverse) cursor.seekBefore(goal, SEQUENCE_MAX);
  else cursor.seek(goal, SEQUENCE_MAX);
}

/** Whether it has to go on, in this direction, to get to `goal`. */
function isBefore(cursor: Cursor, goal: Uint8Array, reverse: boolean): boolean {
  return cursor.valid && compareBytes(cursor.key, goal) >= 0 === reverse;
}
