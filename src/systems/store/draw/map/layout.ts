// The decisions of the store's drawing that CSS cannot make: colors, the order and sizes of tables, the
// entries that have room for a label, and the links that a search follows.

import { utf8 } from '../../../../kit/engine.ts';
import { compareKeys, type Entry, type Place, type TablePlace } from '../../lsm/state.ts';

/** The width that a label of four characters needs. */
const LABEL_PX = 35;
const STRIPE_PX = 5;
const FRAME_PX = 10;
/** A table's share of its level is its entries plus this, so that a small one remains visible. */
const TABLE_SHARE = 0.12;
/** The width that a table needs for its number and a short note. */
const TABLE_PX_MIN = 60;

/** Returns a hue that follows the alphabet, so that sorted entries form a spectrum. */
export function hueOf(key: string): number {
  const [first = 0, second = 0, third = 0] = utf8(key);
  const position = first < 0x80 ? (first % 32) + (second % 32) / 32 : first + second + third;
  return Math.round(position * 13 + 10) % 360;
}

/** Returns the number of characters that an entry's card should have room for. */
export function lengthOf({ key, value }: { key: string; value?: string | null }): number {
  return Math.min(Math.max(key.length, value?.length ?? 0, 6), 24);
}

/** Returns the tables of a level from left to right. Level 0 is ordered by age, newest first. */
export function tablesOf(tables: readonly TablePlace[], level: number): TablePlace[] {
  const firstKey = ({ entries }: Place): string => entries[0]?.key ?? '\u{10ffff}';
  return tables
    .filter((table) => table.level === level)
    .sort((a, b) => (level === 0 ? b.number - a.number : compareKeys(firstKey(a), firstKey(b))));
}

/** Divides a row among its places, and returns the width of each. */
export function widthsOf(places: readonly Place[], rowPx: number): number[] {
  const count = places.reduce((sum, { entries }) => sum + entries.length, 0);
  const base = Math.max(count * TABLE_SHARE, 1);
  return places.map(
    ({ entries }) => (rowPx * (base + entries.length)) / (count + base * places.length),
  );
}

/** Returns the widths of each level's tables, on the one scale at which the largest level fits. */
export function tableWidths(levels: readonly (readonly Place[])[], rowPx: number): number[][] {
  const sum = (numbers: number[]) => numbers.reduce((a, b) => a + b, 0);
  const counts = levels.map((tables) => tables.map(({ entries }) => entries.length));
  const entryPx = rowPx / Math.max(...counts.map(sum), 1);
  return counts.map((level) => {
    const widths = level.map((count) => Math.max(count * entryPx, TABLE_PX_MIN));
    return widths.map((width) => width * Math.min(rowPx / sum(widths), 1));
  });
}

/** A table's key range, as fractions of an axis. */
export interface RangeBar {
  readonly table: TablePlace;
  readonly start: number;
  readonly end: number;
}

/** Places the tables on an axis that gives each of their keys the same width. */
export function rangesOf(tables: readonly TablePlace[]): RangeBar[] {
  const all = tables.flatMap(({ entries }) => entries.map(({ key }) => key));
  const keys = [...new Set(all)].sort(compareKeys);
  return tables.map((table) => ({
    table,
    start: keys.indexOf(table.entries[0]!.key) / keys.length,
    end: (keys.indexOf(table.entries.at(-1)!.key) + 1) / keys.length,
  }));
}

/**
 * Returns the entries that are drawn with a label. If not all fit, the others become stripes. The
 * followed key has priority, and then the first and last entries, which give a table's key range.
 */
export function labeled(entries: readonly Entry[], widthPx: number, followed?: string): Set<Entry> {
  const roomPx = widthPx - FRAME_PX;
  if (entries.length * LABEL_PX <= roomPx) return new Set(entries);
  const stripesPx = Math.min(entries.length * STRIPE_PX, roomPx / 3);
  const count = Math.max(Math.floor((roomPx - stripesPx) / (LABEL_PX + STRIPE_PX)), 0);
  const own = entries.find(({ key }) => key === followed);
  const between = Array.from({ length: count }, (_, nth) =>
    Math.round((nth * (entries.length - 1)) / Math.max(count - 1, 1)),
  );
  const wanted = new Set(
    [own ?? [], [0, -1, ...between].flatMap((at) => entries.at(at) ?? [])].flat(),
  );
  return new Set([...wanted].slice(0, Math.max(count, own ? 1 : 0)));
}

/**
 * Returns the skip list level on which a search for `key` passes each entry before the key. The
 * search stays on a level until no tower of that height is left before the key.
 */
export function searchLevels(entries: readonly Entry[], key: string): number[] {
  const heights = entries
    .filter((entry) => compareKeys(entry.key, key) < 0)
    .map(({ height = 1 }) => height);
  return heights.map((_, index) => Math.max(...heights.slice(index)) - 1);
}
