// Prepares a set of runs for a scan: a merged cursor over their entries, their range deletes, and a
// skipper for deleted ranges.
//
// Most databases have no range deletes and most scans are short, so the common case creates little
// more than one cursor per run.

import { compareBytes } from '../base/bytes.ts';
import type { Cursor } from './cursor.ts';
import { SEQUENCE_MAX } from './entry.ts';
import { firstAtOrAfter, LevelCursor } from './levels.ts';
import type { MemtableRun } from './memtable/memtable.ts';
import { MergeCursor } from './merge.ts';
import { type RangeDelete, RangeDeletes } from './range-deletes.ts';
import type { RunSet, TableRun } from './runs.ts';

/** The data that a scan reads. */
export interface ScanSource {
  /** Every point entry of the runs. */
  readonly entries: Cursor;
  readonly rangeDeletes: Pick<RangeDeletes, 'covering'>;
  /** Skips long deleted ranges. If absent, the scan steps through them. */
  readonly skipper?: RangeDeleteSkipper | undefined;
}

/** @throws FERRIS_CORRUPTION, FERRIS_IO */
export function scanRuns(set: RunSet): ScanSource {
  const rangeDeletes = rangeDeletesOf(set);
  const runs: ScannedRun[] | undefined = rangeDeletes === RangeDeletes.EMPTY ? undefined : [];
  const cursors = openRuns(set, runs);
  const entries = cursors.length === 1 ? (cursors[0] as Cursor) : new MergeCursor(cursors);
  return { entries, rangeDeletes, skipper: runs && new RangeDeleteSkipper(runs, entries) };
}

/**
 * Returns a cursor over the point entries of each run, newest first. An empty memtable is skipped,
 * because anything added to it later is too new for this scan.
 * @param runs if given, collects every run for the range delete skipper
 */
function openRuns(set: RunSet, runs: ScannedRun[] | undefined): Cursor[] {
  const cursors: Cursor[] = [];
  const { memtable, frozen, levels, deepestLevel } = set;
  openMemtable(memtable, cursors, runs);
  if (frozen !== undefined) openMemtable(frozen, cursors, runs);
  for (let level = 0; level <= deepestLevel; level++) {
    const tables = levels[level] as readonly TableRun[];
    // A level with a single table uses that table's cursor directly.
    if (level > 0 && tables.length > 1) {
      const cursor = new LevelCursor(tables);
      cursors.push(cursor);
      runs?.push(scannedTables(tables, cursor));
      continue;
    }
    for (const table of tables) {
      const cursor = table.cursor();
      cursors.push(cursor);
      runs?.push(scannedTables([table], cursor));
    }
  }
  return cursors;
}

function openMemtable(run: MemtableRun, cursors: Cursor[], runs: ScannedRun[] | undefined): void {
  const cursor = run.memtable.count > 0 ? run.cursor() : undefined;
  if (cursor !== undefined) cursors.push(cursor);
  runs?.push({ cursor, covered: (key, sequence) => run.rangeDeletes.find(key, sequence) });
}

function rangeDeletesOf({ memtable, frozen, deleting }: RunSet): ScanSource['rangeDeletes'] {
  const inMemtable = memtable.rangeDeletes;
  const inFrozen = frozen?.rangeDeletes ?? RangeDeletes.EMPTY;
  if (inFrozen.list.length + deleting.length === 0)
    return inMemtable.list.length === 0 ? RangeDeletes.EMPTY : inMemtable;
  return {
    covering(key, sequence) {
      let newest = inMemtable.covering(key, sequence) || inFrozen.covering(key, sequence);
      for (const tables of deleting) newest ||= deleteIn(tables, key, sequence)?.sequence ?? 0;
      return newest;
    },
  };
}

/** Like `RangeDeletes.find`, for sorted tables. */
function deleteIn(tables: readonly TableRun[], key: Uint8Array, sequence: number) {
  for (let i = firstAtOrAfter(tables, key); i < tables.length; i++) {
    const table = tables[i] as TableRun;
    if (compareBytes(table.smallestKey, key) > 0) return undefined;
    const range = table.rangeDeletes.find(key, sequence);
    if (range !== undefined) return range;
  }
  return undefined;
}

function scannedTables(tables: readonly TableRun[], cursor: Cursor): ScannedRun {
  return { cursor, covered: (key, sequence) => deleteIn(tables, key, sequence) };
}

/** A run as seen by one scan. */
interface ScannedRun {
  /** Undefined if the run has no point entries. */
  readonly cursor: Cursor | undefined;
  /** Returns the run's deleted range that covers `key` as of `sequence`, if any. */
  covered(key: Uint8Array, sequence: number): RangeDelete | undefined;
}

/**
 * Lets a scan skip a deleted range with one seek per run instead of one step per entry.
 *
 *     memtable        [  . . . . . delete . . . . . )   s        newest first
 *     level 0      b  |  d       m                  |      u
 *     level 1    a    |  c e g h i j k l n p q r    |    t   v
 *                        ^ from here                 ^ to here
 *
 * 1. Everything in the runs below a range delete is older than the delete (runs.ts, 1), so those
 *    runs can seek straight to the end of the range. Runs above it may hold newer entries, and are
 *    not moved.
 * 2. The run that holds the range delete can mix newer and older entries. A memtable cursor can
 *    skip the older ones quickly. A table has few, because flushes and compactions drop them.
 * 3. A seek costs as much as a few dozen steps, so the scan first steps through several keys.
 */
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
