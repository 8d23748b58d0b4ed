// The layout of the opening compaction figure, in which tables move down a shared key axis.
//
//     memtable   [ being flushed ]
//     level 0      [ 12    :    ]        newest on top
//                [ 10      :  ]
//     level 1    [ 7 ][ 8  : ][ 9 ]      the second row holds a compaction's pending outputs
//                          : a read of one key checks every table that this line crosses
//
// A replaced input stays in the layout, at the output level, until its file is deleted. It can
// therefore be animated as it merges into the outputs.

import type { LevelTable } from '../../../kit/worlds/projections/levels.ts';
import { garbageOf, type SideState } from './projection.ts';
import { SETUP } from './scenario.ts';
import { numberOf } from './workload.ts';

/** The key whose read the figure follows. */
export const READ_KEY = 440;
const LEVELS_MIN = 3;

export interface MergeBox {
  readonly number: number;
  /** The left edge and the width, as fractions of the key axis. */
  readonly x: number;
  readonly width: number;
  readonly row: number;
  readonly role: 'live' | 'input' | 'pending' | 'replaced';
  /** Whether a read of `READ_KEY` may have to check this table. */
  readonly isChecked: boolean;
}

export interface MergeLayout {
  readonly lanes: readonly { readonly name: string; readonly row: number; readonly rows: number }[];
  readonly boxes: readonly MergeBox[];
  readonly rows: number;
}

export function mergeLayout(side: SideState): MergeLayout {
  const { levels, waiting, compaction } = side.tree;
  const level0Rows = Math.max(SETUP.runs, levels[0]?.length ?? 0);
  const rowOf = (level: number) => (level === 0 ? 1 : level0Rows + 2 * level - 1);
  const count = Math.max(
    LEVELS_MIN,
    levels.findLastIndex((tables) => tables.length > 0) + 1,
    (compaction?.outputLevel ?? 0) + 1,
  );
  const live = levels.flatMap((tables, level) =>
    tables.map((table, at) => {
      const row = level === 0 ? 1 + level0Rows - tables.length + at : rowOf(level);
      return boxOf(table, row, compaction?.inputs.includes(table.number) ? 'input' : 'live');
    }),
  );
  const pending = waiting.map((table) =>
    boxOf(table, table.level === 0 ? 0 : rowOf(table.level) + 1, 'pending'),
  );
  const replaced = garbageOf(side).map((table) =>
    boxOf(table, rowOf(compaction?.outputLevel ?? table.level + 1), 'replaced'),
  );
  const lanes = Array.from({ length: count }, (_, level) => ({
    name: `level ${level}`,
    row: rowOf(level),
    rows: level === 0 ? level0Rows : 2,
  }));
  return {
    lanes: [{ name: 'flush', row: 0, rows: 1 }, ...lanes],
    boxes: [...live, ...pending, ...replaced].sort((a, b) => a.number - b.number),
    rows: rowOf(count),
  };
}

/** Returns the number of tables that a read of `READ_KEY` may have to check. */
export function tablesChecked(side: SideState): number {
  return mergeLayout(side).boxes.filter(({ isChecked }) => isChecked).length;
}

function boxOf(table: LevelTable, row: number, role: MergeBox['role']): MergeBox {
  const first = numberOf(table.smallestKey);
  const last = numberOf(table.largestKey);
  const isLive = role === 'live' || role === 'input';
  return {
    number: table.number,
    x: first / SETUP.keys,
    width: (last + 1 - first) / SETUP.keys,
    row,
    role,
    isChecked: isLive && first <= READ_KEY && READ_KEY <= last,
  };
}
