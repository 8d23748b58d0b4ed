// What a scan reads of a set of runs: the entries of all of them as one sorted run, the ranges that
// are deleted in some, and the way past those (range-delete-skipper.ts).
//
// Most databases have no range deletes, and most scans are short: then there is nothing here but
// one cursor for each run.

import { compareBytes } from '../base/bytes.ts';
import type { Cursor } from './cursor.ts';
import { LevelCursor } from './level-cursor.ts';
import { firstAtOrAfter } from './levels.ts';
import { MergeCursor } from './merge.ts';
import { DeletedStretches, type ScannedRun } from './range-delete-skipper.ts';
import { type RangeDelete, RangeDeletes } from './range-deletes.ts';
import type { MemtableRun, RunSet, TableRun } from './runs.ts';
import type { ScanView } from './scan.ts';

/** The part of a scan's view that the runs give it. @throws FERRIS_CORRUPTION, FERRIS_IO */
export function scanRuns(set: RunSet): Pick<ScanView, 'entries' | 'rangeDeletes' | 'deleted'> {
  const rangeDeletes = rangeDeletesOf(set);
  const runs: ScannedRun[] | undefined = rangeDeletes === RangeDeletes.EMPTY ? undefined : [];
  const cursors = openRuns(set, runs);
  const entries = cursors.length === 1 ? (cursors[0] as Cursor) : new MergeCursor(cursors);
  return { entries, rangeDeletes, deleted: runs && new DeletedStretches(runs, entries) };
}

/**
 * A cursor over the point entries of each run, newest first. An empty memtable has none: what it
 * takes later is newer than any reader of this moment may see.
 * @param runs takes all runs, if somebody wants to know more of them
 */
function openRuns(set: RunSet, runs: ScannedRun[] | undefined): Cursor[] {
  const cursors: Cursor[] = [];
  const { memtable, frozen, levels, deepestLevel } = set;
  openMemtable(memtable, cursors, runs);
  if (frozen !== undefined) openMemtable(frozen, cursors, runs);
  for (let level = 0; level <= deepestLevel; level++) {
    const tables = levels[level] as readonly TableRun[];
    // A level of one table needs no more than that table's cursor.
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
