// Places the parts of the memtable figure. Each shelf packs its own entries, and wraps if they do
// not fit. The tiles share the height that is left, and the oldest shelves fold if it is too little.
//
//     memory   memtable 2                         an empty memtable is only a title bar
//              memtable 1   [crab 5] [crab 2] [eel 4]
//     not synced            table 6  [crab 5]     a table that is being written
//     disk     table 4      [crab 5] [eel 4]
//              manifest     log 3                 the newest log, if there is an older one
//              log 2

import { sum } from 'd3';
import type { Row } from '../../../systems/store/tables.ts';
import type { LogContents, MemtableState } from './projection.ts';
import { type Shelf, tileId } from './shelves.ts';
import { rowText } from './words.ts';

/** In the pixels of a phone's drawing that is HEIGHT tall. A larger drawing stretches them. */
export type Box = Record<'x' | 'y' | 'width' | 'height', number>;

export const HEIGHT = 320;
export const BAR = 19;
/** The room on the left for the manifest's arrows. */
const INDENT = 17;
const HEADING = 22;
/** The height of the strip for unsynced data, unless it holds a table. */
const STRIP = 22;
const GAP = 3;
const PADDING = 5;
const TILE_GAP = 3;
const TILE_MIN = 18;
const TILE_MAX = 48;
export const FILE = 31;
const MANIFEST_WIDTH = 160;
/** A line has room for this many tiles of the usual width. */
const LINE_TILES = 6;

/** Returns the older logs as one group, because each restart adds another, and then the newest. */
export function logGroupsOf({ deletedLogs, logs }: MemtableState): LogContents[][] {
  const older = [...deletedLogs, ...logs.slice(0, -1)].filter(({ records }) => records.length > 0);
  return [older, logs.slice(-1)].filter((group) => group.length > 0);
}

/** Returns the box of each medium, shelf, tile and log by its ID. A folded shelf has no tiles. */
export function layoutOf(
  state: MemtableState,
  shelves: readonly Shelf[],
  totalWidth: number,
  hasLogs: boolean,
): Map<string, Box> {
  const [x, width] = [INDENT, totalWidth - INDENT - 7];
  // The first table has its room before it exists, as does a frozen memtable if there is room.
  const memtables = shelves.filter(({ id }) => id.startsWith('memtable'));
  const tables = shelves.slice(memtables.length);
  const inMemory = tables.length > 1 ? memtables : [memtables[0], memtables[1]];
  const slots = [...inMemory, tables[0], ...tables.slice(1)];
  const lines = slots.map((shelf, index) => {
    const isReserved = index >= inMemory.length || (shelf === memtables.at(-1) && !tables[2]);
    return linesOf(shelf?.rows ?? [], width - PADDING, isReserved ? [[]] : []);
  });
  const filesHeight = hasLogs ? 2 * (FILE + GAP) + GAP : 0;
  const frames = 2 * (HEADING + GAP) + (hasLogs ? STRIP + GAP : GAP);
  const room = HEIGHT - frames - filesHeight - slots.length * (BAR + GAP);
  const fitted = () => (room - PADDING * lines.filter(([one]) => one).length) / lines.flat().length;
  for (const index of [...lines.keys()].reverse())
    if (fitted() < TILE_MIN + TILE_GAP) lines[index] = [];
  const pitch = Math.min(fitted(), TILE_MAX + TILE_GAP);

  const boxes = new Map<string, Box>();
  const firstOnDisk = inMemory.length + (tables[0]?.concept === 'volatile' ? 1 : 0);
  /** Ends the strip at `y`, and returns the position of the disk's contents. */
  const placeDisk = (y: number) => {
    const top = boxes.get('memory')!.height + GAP;
    if (hasLogs) boxes.set('unsynced', { x: 0, y: top, width: totalWidth, height: y - top });
    boxes.set('disk', { x: 0, y, width: totalWidth, height: HEIGHT - y });
    return y + HEADING;
  };
  let y = HEADING;
  for (const [index, shelf] of slots.entries()) {
    if (index === inMemory.length) {
      boxes.set('memory', { x: 0, y: 0, width: totalWidth, height: y });
      y += hasLogs ? GAP + STRIP : GAP;
    }
    if (index === firstOnDisk) y = placeDisk(y);
    const own = lines[index] ?? [];
    const height = BAR + (own[0] ? own.length * pitch + PADDING : 0);
    if (shelf || index === inMemory.length)
      boxes.set(shelf?.id ?? 'no table', { x, y, width, height });
    for (const [nth, line] of own.entries()) {
      const box = { x: x + 4, y: y + BAR + 3.5 + nth * pitch, height: pitch - TILE_GAP };
      for (const [column, share] of stretched(line.map(widthOf), width - PADDING).entries()) {
        boxes.set(tileId(shelf as Shelf, line[column] as Row), { ...box, width: share - TILE_GAP });
        box.x += share;
      }
    }
    y += height + GAP;
  }
  if (firstOnDisk === slots.length) placeDisk(y);
  if (!hasLogs) return boxes;

  const bottom = { x, y: HEIGHT - FILE - 5, width, height: FILE };
  const manifest = { ...bottom, x: x + 6, y: bottom.y - FILE - GAP, width: MANIFEST_WIDTH };
  // Without a manifest on display, a log that has records takes the whole row.
  const isAlone = state.tables.length === 0 && state.logs.at(-1)?.records[0];
  const indent = isAlone ? 0 : MANIFEST_WIDTH + 22;
  const beside = { ...manifest, x: x + indent, width: width - indent };
  for (const [nth, [log]] of logGroupsOf(state).entries())
    boxes.set(`log ${log?.number}`, nth === 0 ? bottom : beside);
  return boxes.set('manifest', manifest);
}

/** Estimates the room that a tile needs in the smallest text, in which some letters count twice. */
function widthOf(row: Row): number {
  return 5.8 * rowText(row).replace(/[mwMW]|[^ -\u024f]/gu, '..').length + 9;
}

/** Adds the rows to `lines`, and begins a new line whenever the last is full. */
function linesOf(rows: readonly Row[], width: number, lines: Row[][]): Row[][] {
  for (const row of rows) {
    const line = lines.at(-1);
    if (line && sum(line, widthOf) + widthOf(row) <= width) line.push(row);
    else lines.push([row]);
  }
  return lines;
}

/** Widens the narrowest tiles of a line toward the usual width, as far as they fit. */
function stretched(widths: readonly number[], room: number, least = room / LINE_TILES): number[] {
  const wider = widths.map((width) => Math.max(width, least));
  return sum(wider) > room + 1 && least > 0 ? stretched(widths, room, least - 1) : wider;
}
