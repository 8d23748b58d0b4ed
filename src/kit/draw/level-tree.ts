// Pure layout functions for LevelTree.svelte.
//
//                a            key space             z
//     level 0    [ 9        ]                          one box a table,
//                     [ 8           ]                  newest on top, a row each
//     level 1    [ 5  ][ 6     ]   [ 7   ]             one row: disjoint
//
// All levels share the horizontal key axis, so tables that overlap on screen overlap in keys. A
// table's box keeps its identity from creation to its last level, so moves are animated.

import type { LevelsState, LevelTable } from '../worlds/projections/levels.ts';

export interface TableBox {
  readonly key: string;
  readonly number: number;
  /** Left edge and width, as fractions of the total width. */
  readonly x: number;
  readonly width: number;
  /** Counted from the top of its level. */
  readonly row: number;
  /** Written, but not part of the database yet. */
  readonly waiting: boolean;
  /** Set for an input of the current compaction. */
  readonly input: boolean;
  readonly label: string;
  readonly title: string;
}

export interface LevelLane {
  readonly level: number;
  readonly rows: number;
  readonly bytes: number;
  readonly boxes: readonly TableBox[];
  /** Set for the output level of the current compaction. */
  readonly isOutput: boolean;
}

/** Maps a key to a horizontal position from 0 to 1. */
export type PlaceOfKey = (key: string) => number;

/** Minimum width that keeps a table visible and clickable. */
const WIDTH_MIN = 0.02;

/**
 * Lays out levels 0 to `deepest`, plus any deeper levels that are not empty.
 * @param level0Rows rows reserved for level 0, so that lower levels stay put as it fills
 */
export function layoutLevels(
  state: LevelsState,
  place: PlaceOfKey,
  deepest: number,
  level0Rows: number,
): LevelLane[] {
  const inputs = new Set(state.compaction?.inputs);
  const last = Math.max(
    deepest,
    state.levels.findLastIndex((tables) => tables.length > 0),
    ...state.waiting.map(({ level }) => level),
  );
  return state.levels.slice(0, last + 1).map((tables, level) => {
    const waiting = state.waiting.filter((table) => table.level === level);
    const all = level === 0 ? [...waiting, ...tables] : [...tables, ...waiting];
    const boxes = all.map((table, index) => ({
      ...boxOf(table, place),
      row: level === 0 ? index : waiting.includes(table) ? 1 : 0,
      waiting: waiting.includes(table),
      input: inputs.has(table.number),
    }));
    const isOutput = state.compaction?.outputLevel === level;
    const rows = level === 0 ? Math.max(level0Rows, all.length) : 2;
    const bytes = tables.reduce((sum, { size }) => sum + size, 0);
    return { level, rows, bytes, boxes, isOutput };
  });
}

function boxOf(table: LevelTable, place: PlaceOfKey) {
  const { number, size, entries, smallestKey, largestKey } = table;
  const left = Math.min(place(smallestKey), 1 - WIDTH_MIN);
  const width = Math.max(place(largestKey) - left, WIDTH_MIN);
  return {
    key: `table-${number}`,
    number,
    x: left,
    width: Math.min(width, 1 - left),
    label: String(number),
    title: `table ${number}: ${entries} entries, ${size} bytes, from ${smallestKey} to ${largestKey}`,
  };
}

/** Formats a byte count compactly: `812 B`, `3.4 kB`, `1.2 MB`. */
export function shortBytes(bytes: number): string {
  if (bytes < 1000) return `${bytes} B`;
  if (bytes < 1e6) return `${(bytes / 1e3).toFixed(1)} kB`;
  return `${(bytes / 1e6).toFixed(1)} MB`;
}
