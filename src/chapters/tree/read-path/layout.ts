// Layout of the read path figure. The horizontal axis of every row is the key space, and a vertical
// line through all rows marks the lookup key.
//
//     memtable      |    '     '        '      keys as ticks
//     level 0       |  [  |         ]          a row for each table, blocks in it
//     level 2       | [ | ][ | | ][ |  ]       one row: its tables are disjoint
//                            ^ the key

import type { AskedPlace, ReadState } from '../../../kit/worlds/reads/projection.ts';
import {
  type Layer,
  layersOf,
  type MemoryPlan,
  ORDERS,
  orderKey,
  type TablePlan,
} from '../../../kit/worlds/reads/world.ts';

export interface BlockBox {
  readonly key: string;
  readonly firstKey: string;
  readonly x: number;
  readonly width: number;
  readonly title: string;
}

export interface LevelRow {
  readonly name: string;
  readonly isMemory: boolean;
  /** The names of the memtable or tables in this row. */
  readonly places: readonly string[];
  /** A memtable's keys. */
  readonly ticks: readonly string[];
  readonly boxes: readonly BlockBox[];
  /** False if the key of the read is outside the key range of every table in this row. */
  readonly coversKey: boolean;
  /** The read's probes in this row. */
  readonly asked: readonly AskedPlace[];
}

const ORDER_KEYS = Array.from({ length: ORDERS }, (_, number) => orderKey(number));

/** Maps a key to a position from 0 to 1, which is that of the last order at or before it. */
export function placeOfKey(key: string): number {
  if (key > orderKey(ORDERS)) return 0.995;
  const number = ORDER_KEYS.findLastIndex((order) => order <= key);
  return number < 0 ? 0.005 : (number + 2) / (ORDERS + 3);
}

export function layoutLevels({ layout, reading, deleted }: ReadState): LevelRow[] {
  const key = reading?.key ?? '';
  const probed = (places: readonly string[]) => ({
    places,
    asked: (reading?.asked ?? []).filter(({ place }) => places.includes(place)),
  });
  const ofMemtable = (name: string, { number, keys }: MemoryPlan): LevelRow => ({
    name,
    isMemory: true,
    ticks: keys,
    boxes: [],
    coversKey: true,
    ...probed([`memtable-${number}`]),
  });
  const ofTables = (name: string, tables: readonly TablePlan[]): LevelRow => ({
    name,
    isMemory: false,
    ticks: [],
    boxes: tables.flatMap(boxesOf),
    coversKey: tables.some(
      ({ smallestKey, largestKey }) => smallestKey <= key && key <= largestKey,
    ),
    ...probed(tables.map(({ number }) => `table-${number}`)),
  });
  const level = (depth: number) => layout.tables.filter((table) => table.level === depth);
  const written = [...new Set([...layout.memtable.keys, ...deleted])];
  const isFlushed = layout.tables.length > 0 && layout.frozen.keys.length === 0;
  return [
    ofMemtable('memtable', { ...layout.memtable, keys: written }),
    ...(isFlushed ? [] : [ofMemtable('frozen memtable', layout.frozen)]),
    ...level(0).map((table) => ofTables(`level 0, table ${table.number}`, [table])),
    ofTables('level 1', level(1)),
    ofTables('level 2', level(2)),
  ];
}

/** Returns the number that setup wrote to the counter in a row's level. */
export function counterIn({ name }: LevelRow): number | undefined {
  const layers: readonly Layer[] = layersOf();
  return layers.find(({ source, counter }) => counter && name.startsWith(source))?.counter?.amount;
}

/** The minimum width at which a block remains visible. */
const WIDTH_MIN = 0.02;

function boxesOf({ number, blocks, largestKey }: TablePlan): BlockBox[] {
  return blocks.map(({ firstKey, lastKey }, index) => {
    const x = placeOfKey(firstKey);
    const next = blocks[index + 1]?.firstKey;
    const end = next === undefined ? placeOfKey(largestKey) : placeOfKey(next);
    return {
      key: `${number}:${index}`,
      firstKey,
      x,
      width: Math.max(end - x, WIDTH_MIN),
      title: `table ${number}, block ${index}: ${firstKey} to ${lastKey}`,
    };
  });
}
