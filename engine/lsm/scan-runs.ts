// Prepares a set of runs for a scan: a merged cursor over their entries, their range deletes, and a
// skipper for deleted ranges (range-delete-skipper.ts).
//
// Most databases have no range deletes and most scans are short, so the common case creates little
// more than one cursor per run.

import { compareBytes } from '../base/bytes.ts';
import type { Cursor } from './cursor.ts';
import { LevelCursor } from './level-cursor.ts';
import { firstAtOrAfter } from './levels.ts';
import { MergeCursor } from './merge.ts';
import { RangeDeleteSkipper, type ScannedRun } from './range-delete-skipper.ts';
import { type RangeDelete, RangeDeletes } from './range-deletes.ts';
import type { MemtableRun, RunSet, TableRun } from './runs.ts';
import type { ScanView } from './scan.ts';

/**
 * Builds the parts of a `ScanView` that come from the runs. @throws FERRIS_CORRUPTION, FERRIS_IO
 */
export function scanRuns(set: RunSet): Pick<ScanView, 'entries' | 'rangeDeletes' | 'skipper'> {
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
      runs?.push(new ScannedTables(tables, cursor));
      continue;
    }
    for (const table of tables) {
      const cursor = table.cursor();
      cursors.push(cursor);
      runs?.push(new ScannedTables([table], cursor));
    }
  }
  return cursors;
}

function openMemtable(run: MemtableRun, cursors: Cursor[], runs: ScannedRun[] | undefined): void {
  const cursor = run.memtable.count > 0 ? run.cursor() : undefined;
  if (cursor !== undefined) cursors.push(cursor);
  runs?.push({ cursor, covered: (key, sequence) => run.rangeDeletes.covered(key, sequence) });
}

function rangeDeletesOf({ memtable, deletedBelow }: RunSet): ScanView['rangeDeletes'] {
  if (memtable.memtable.rangeDeletes.length === 0) return deletedBelow;
  const { rangeDeletes } = memtable;
  if (deletedBelow === RangeDeletes.EMPTY) return rangeDeletes;
  return {
    covering: (key, sequence) =>
      Math.max(rangeDeletes.covering(key, sequence), deletedBelow.covering(key, sequence)),
  };
}

/** One table, or the sorted tables of a level. */
class ScannedTables implements ScannedRun {
  readonly cursor: Cursor;
  readonly #tables: readonly TableRun[];

  constructor(tables: readonly TableRun[], cursor: Cursor) {
    this.cursor = cursor;
    this.#tables = tables;
  }

  covered(key: Uint8Array, sequence: number): RangeDelete | undefined {
    const tables = this.#tables;
    for (let i = firstAtOrAfter(tables, key); i < tables.length; i++) {
      const table = tables[i] as TableRun;
      if (compareBytes(table.smallestKey, key) > 0) return undefined;
      const covered = table.rangeDeletes.covered(key, sequence);
      if (covered !== undefined) return covered;
    }
    return undefined;
  }
}
