// Layout of the read path figure. The horizontal axis of every row is the key space, and a vertical
// line through all rows marks the lookup key.
//
//     memtable      |    '     '        '      keys as ticks
//     level 0       |  [  |         ]          a row for each table, blocks in it
//     level 2       | [ | ][ | | ][ |  ]       one row: its tables are disjoint
//                            ^ the key

import { type AskedPlace, costOf, type ReadState } from './projection.ts';
import { ORDERS, orderKey, type TablePlan } from './world.ts';

export interface BlockBox {
  readonly key: string;
  readonly x: number;
  readonly width: number;
  readonly title: string;
}

export interface LevelRow {
  readonly id: string;
  readonly name: string;
  /** The names of the memtable or tables in this row. */
  readonly places: readonly string[];
  /** The positions of a memtable's keys. */
  readonly ticks: readonly number[];
  readonly boxes: readonly BlockBox[];
  /** The read's probes in this row, with their one-based order. */
  readonly asked: readonly { readonly turn: number; readonly at: AskedPlace }[];
}

/** Maps a key to a position from 0 to 1. Keys other than orders are placed at the ends. */
export function placeOfKey(key: string): number {
  const number = /^order (\d{3})/.exec(key)?.[1];
  if (number === undefined) return key < orderKey(0) ? 0.005 : 0.995;
  return (Math.min(Number(number), ORDERS - 1) + 2) / (ORDERS + 3);
}

export function layoutLevels({ floors, reading }: ReadState): LevelRow[] {
  const asked = (reading?.asked ?? []).map((at, index) => ({ turn: index + 1, at }));
  const row = (id: string, name: string, places: readonly string[]): LevelRow => ({
    id,
    name,
    places,
    ticks: [],
    boxes: [],
    asked: asked.filter(({ at }) => places.includes(at.place)),
  });
  const ofTables = (id: string, name: string, tables: readonly TablePlan[]): LevelRow => ({
    ...row(
      id,
      name,
      tables.map(({ number }) => `table ${number}`),
    ),
    boxes: tables.flatMap(boxesOf),
  });
  const { memtable, frozen, tables } = floors;
  const level = (depth: number) => tables.filter((table) => table.level === depth);
  const ticks = (keys: readonly string[]) => keys.map(placeOfKey);
  return [
    {
      ...row('memtable', 'memtable', [`memtable ${memtable.number}`]),
      ticks: ticks(memtable.keys),
    },
    {
      ...row('frozen', 'frozen memtable', [`memtable ${frozen.number}`]),
      ticks: ticks(frozen.keys),
    },
    ...level(0).map((table) =>
      ofTables(`t${table.number}`, `level 0, table ${table.number}`, [table]),
    ),
    ofTables('level-1', 'level 1', level(1)),
    ofTables('level-2', 'level 2', level(2)),
  ];
}

/** The minimum width at which a block remains visible. */
const WIDTH_MIN = 0.012;

function boxesOf({ number, blocks, largestKey }: TablePlan): BlockBox[] {
  return blocks.map(({ firstKey, lastKey }, index) => {
    const x = placeOfKey(firstKey);
    const next = blocks[index + 1]?.firstKey;
    const end = next === undefined ? placeOfKey(largestKey) : placeOfKey(next);
    return {
      key: `${number}:${index}`,
      x,
      width: Math.max(end - x, WIDTH_MIN),
      title: `table ${number}, block ${index}: ${firstKey} to ${lastKey}`,
    };
  });
}

/** Returns the labeled statistics of the current read. */
export function sumsOf(state: ReadState): readonly (readonly [name: string, value: string])[] {
  const { reading, totals } = state;
  const { reads, hits } = costOf(reading);
  const nos = (reading?.asked ?? []).filter(({ filter }) => filter === 'no').length;
  const each = totals.gets === 0 ? '–' : (totals.reads / totals.gets).toFixed(2);
  return [
    ['sources checked', String(reading?.asked.length ?? 0)],
    ['ruled out by filters', String(nos)],
    ['blocks from the cache', String(hits)],
    ['blocks read', String(reads)],
    [`blocks read per get, ${totals.gets} so far`, each],
  ];
}
