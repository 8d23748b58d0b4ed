// Pure layout functions for LevelTree.svelte.
//
//                a            key space             z
//     level 0    [ 9        ]                          one box a table,
//                     [ 8           ]                  newest on top, a row each
//     level 1    [ 5  ][ 6     ]   [ 7   ]             disjoint, so they share a row
//                    [ 10 ]                            a compaction's pending outputs
//
// All levels share the horizontal key axis, so tables that overlap on screen overlap in keys. A
// table's box keeps its identity from creation to deletion, so moves are animated.

import type { LevelsState, LevelTable } from '../projections/levels.ts';

export interface TableBox extends LevelTable {
  /** Counted from the top of the drawing. */
  readonly row: number;
  readonly role: 'live' | 'input' | 'pending';
}

export interface LevelLane {
  readonly level: number;
  readonly row: number;
  readonly rows: number;
  readonly bytes: number;
}

/** Maps a key to a horizontal position from 0 to 1. */
export type PlaceOfKey = (key: string) => number;

/**
 * Lays out the levels down to `deepest`, plus any others that are in use.
 * @param level0Rows rows reserved for level 0, so that lower levels stay put as it fills
 */
export function layoutLevels(
  { levels, waiting, compaction }: LevelsState,
  deepest: number,
  level0Rows: number,
  levelRows: number,
): { lanes: LevelLane[]; boxes: TableBox[] } {
  const lanes: LevelLane[] = [];
  const boxes: TableBox[] = [];
  let row = 0;
  for (const [level, tables] of levels.entries()) {
    const pending = waiting.filter((table) => table.level === level);
    const all = [...pending, ...tables];
    if (all.length === 0 && level > deepest) continue;
    const rows = level === 0 ? Math.max(level0Rows, all.length) : levelRows;
    for (const [index, table] of all.entries()) {
      const isPending = index < pending.length;
      const offset = level === 0 ? rows - all.length + index : Number(isPending);
      const isInput = compaction?.inputs.includes(table.number);
      const role = isPending ? 'pending' : isInput ? 'input' : 'live';
      boxes.push({ ...table, row: row + offset, role });
    }
    lanes.push({ level, row, rows, bytes: tables.reduce((sum, { size }) => sum + size, 0) });
    row += rows;
  }
  // Reordering the elements would cancel their transitions.
  return { lanes, boxes: boxes.sort((a, b) => a.number - b.number) };
}

/** Formats a byte count compactly: `812 B`, `3.4 kB`, `1.2 MB`. */
export function shortBytes(bytes: number): string {
  if (bytes < 1000) return `${bytes} B`;
  if (bytes < 1e6) return `${(bytes / 1e3).toFixed(1)} kB`;
  return `${(bytes / 1e6).toFixed(1)} MB`;
}
