// Layout of the read path figure. The horizontal axis of every row is the key space, and a vertical
// line through all rows marks the lookup key.
//
//     memtable      |    '     '        '      keys as ticks
//     level 0       |  [  |         ]          a row for each table, blocks in it
//     level 2       | [ | ][ | | ][ |  ]       one row: its tables are disjoint
//                            ^ the key

import { plural } from '../../../kit/text/format.ts';
import type {
  AskedPlace,
  Reading,
  ReadState,
  Touched,
} from '../../../systems/store/reads/projection.ts';
import {
  COUNTER,
  type Layer,
  layersOf,
  type MemoryPlan,
  ORDERS,
  orderKey,
  type TablePlan,
} from '../../../systems/store/reads/world.ts';

export interface BlockBox {
  readonly key: string;
  readonly firstKey: string;
  readonly x: number;
  readonly width: number;
  readonly title: string;
  /** The source of the read's first use of this block. A get uses an operand's block twice. */
  readonly from: Touched['from'] | undefined;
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
  /** The answer of the filter that the read has checked in this row. */
  readonly filter: AskedPlace['filter'];
}

const ORDER_KEYS = Array.from({ length: ORDERS }, (_, number) => orderKey(number));

/** Returns the number of the last order at or before a key, or -1. */
export const orderAt = (key: string) => ORDER_KEYS.findLastIndex((order) => order <= key);

/** Maps a key to a position from 0 to 1, which is that of the last order at or before it. */
export function placeOfKey(key: string): number {
  if (key > orderKey(ORDERS)) return 0.995;
  const number = orderAt(key);
  return number < 0 ? 0.005 : (number + 2) / (ORDERS + 3);
}

export function layoutLevels({ layout, reading, deleted, filter }: ReadState): LevelRow[] {
  const key = reading?.key ?? '';
  const probed = (places: readonly string[]) => {
    const asked = (reading?.asked ?? []).filter(({ place }) => places.includes(place));
    const isLatest = places.includes(`table-${filter?.table}`);
    return { places, asked, filter: isLatest ? filter?.verdict : asked[0]?.filter };
  };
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
    boxes: tables.flatMap((table) => boxesOf(table, reading?.touched)),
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

/** Returns the place of the key's card: `axis`, a memtable, a table or `result`. */
export function stopOf({ reading, filter }: ReadState): string {
  if (reading?.value !== undefined) return 'result';
  return filter ? `table-${filter.table}` : (reading?.asked.at(-1)?.place ?? 'axis');
}

/** Describes a read's outcome in a row. */
export function statusOf(row: LevelRow, reading: Reading, isReached: boolean): string {
  if (row.filter === 'no') return '';
  const reads = row.boxes.filter(({ from }) => from === 'file').length;
  const isCached = row.boxes.some(({ from }) => from === 'cache');
  const cost = reads > 0 ? [plural(reads, 'read')] : isCached ? ['cached'] : [];
  const parts = [...cost, ...row.asked.map((asked) => outcomeOf(asked, row, reading.key))];
  if (reading.kind === 'scan' && row.isMemory) return 'searched';
  if (parts.length > 0 || row.filter || reading.kind === 'scan') return parts.join(': ');
  // Only an edited engine skips a source that may hold the key.
  if (isReached) return row.coversKey ? 'skipped' : 'out of range';
  if (reading.value === undefined) return '';
  return reading.value === null && !row.coversKey ? 'out of range' : 'not needed';
}

function outcomeOf({ answer }: AskedPlace, { name }: LevelRow, key: string): string {
  if (answer === 'nothing') return 'not here';
  if (answer === 'delete') return 'tombstone';
  if (key !== COUNTER) return 'found';
  const layers: readonly Layer[] = layersOf();
  const layer = layers.find(({ source, counter }) => counter && name.startsWith(source));
  return `${answer === 'merge' ? 'add' : 'found'} ${layer?.counter?.amount}`;
}

/** The minimum width at which a block remains visible. */
const WIDTH_MIN = 0.02;

function boxesOf(
  { number, blocks, largestKey }: TablePlan,
  touched: readonly Touched[] = [],
): BlockBox[] {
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
      from: touched.find(({ block }) => block === `${number}:${index}`)?.from,
    };
  });
}
