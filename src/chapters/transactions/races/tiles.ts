// The values in the drawing of a race, and their positions while a statement moves them.
//
//             slot   row   slot        the table: uncommitted writes beside the committed value
//             gate         gate        statements that wait for the lock
//         read  own       read  own    the laptops: what each has read, and what it will write
//
// A commit slides a write from its slot into the row, which pushes the old value to the other side.

import { AMOUNTS, CREDIT, type RaceId } from './programs.ts';
import { isCorrect, type RaceView, type Row } from './run.ts';

export interface Tile {
  readonly id: string;
  /** The center: `x` is a percentage of the width, and `y` runs from the table (0) to the laptops (1). */
  readonly x: number;
  readonly y: number;
  readonly text: string;
  readonly note?: string | undefined;
  /** Shown above the tile while it is at rest. */
  readonly label?: string | undefined;
  readonly concept: 'committed' | 'volatile' | 'lost';
  readonly opacity?: number;
  /** The initial state of a new tile. Without this, it appears after the motion. */
  readonly from?: Partial<Tile>;
  /** The point at which the tile turns back. */
  readonly via?: Partial<Tile>;
  readonly isPushed?: boolean;
}

/** The progress at which the tiles have arrived. They rest for the remainder of a leg. */
export const ARRIVAL = 0.8;
const ROW = { x: 50, y: 0 };
const slotOf = (client: number) => ({ x: 22 + 56 * client, y: 0 });
const gateOf = (client: number) => ({ ...slotOf(client), y: 0.5 });
const isStored = ({ rows }: RaceView, write: unknown): boolean =>
  rows.some((row) => JSON.stringify(row) === JSON.stringify(write));

/** Returns the tiles partway from one state to the next. */
export function tilesAt(race: RaceId, before: RaceView, after: RaceView, progress: number): Tile[] {
  const [old, tiles] = [tilesOf(race, before), tilesOf(race, after)];
  if (progress >= ARRIVAL) return tiles;
  const part = (1 - Math.cos((Math.PI * progress) / ARRIVAL)) / 2;
  return tiles.flatMap((end) => {
    const start = old.find(({ id }) => id === end.id) ?? (end.from && { ...end, ...end.from });
    if (!start) return [];
    if (end.isPushed && part > 0.5)
      return slid({ ...start, concept: end.concept }, end, 2 * part - 1);
    if (end.isPushed) return start;
    if (!end.via || start.concept === end.concept) return slid(start, end, part);
    const turn = { ...end, ...end.via };
    return part < 0.5 ? slid(start, turn, 2 * part) : slid(turn, end, 2 * part - 1);
  });
}

function slid(start: Tile, end: Tile, part: number): Tile {
  const mix = (from = 1, to = 1, by = part): number => from + by * (to - from);
  // A tile crosses a laptop's screen vertically, which keeps it clear of the text.
  const across = start.y > end.y ? part ** 2 : start.y < end.y ? 1 - (1 - part) ** 2 : part;
  const [x, y] = [mix(start.x, end.x, across), mix(start.y, end.y)];
  const label = start.label === end.label ? end.label : undefined;
  return { ...start, x, y, label, opacity: mix(start.opacity, end.opacity, part ** 2) };
}

/** Later tiles cover earlier ones, so a value that is read emerges from under its row. */
function tilesOf(race: RaceId, view: RaceView): Tile[] {
  const tiles = [readTile, writeTile].flatMap((tileOf) =>
    [0, 1].flatMap((client) => tileOf(race, view, client) ?? []),
  );
  if (race === 'duplicate') return tiles;
  const writer = view.clients.findIndex(({ status }) => status === 'committed');
  const place = writer < 0 ? ROW : { ...slotOf(1 - writer), isPushed: true, opacity: 0 };
  return [...tiles, { id: 'initial', ...faceOf({ credit: CREDIT, version: 1 }, view), ...place }];
}

function faceOf({ id, name, credit, version }: Row, { repair }: RaceView) {
  const note = name ? `user ${id}` : repair === 'Version column' ? `v${version}` : undefined;
  return { text: String(name ?? credit), note, concept: 'committed' } as const;
}

function readTile(race: RaceId, view: RaceView, client: number): Tile | undefined {
  const { status, read, write } = view.clients[client]!;
  const place = { x: 10.5 + 52 * client, y: 1 };
  const request = { id: `lock-${client}`, text: 'lock?', concept: 'volatile', ...place } as const;
  const isWaiting = status === 'waiting' && !write;
  if (!read) return isWaiting ? { ...request, ...gateOf(client), from: place } : undefined;
  const found = { text: read[0] ? 'taken' : 'free', concept: 'committed' } as const;
  const face = race === 'duplicate' ? found : faceOf(read[0]!, view);
  const via = { x: 32 + 36 * client, y: 0 };
  if (view.repair === 'Row lock') return { ...request, ...face, from: request, via };
  const isOvertaken = view.clients[1 - client]!.status === 'committed' && face.text === `${CREDIT}`;
  const isStale = isOvertaken && (status !== 'committed' || isStored(view, write));
  const tile = { id: `read-${client}-${face.text}`, ...face, ...place, from: ROW };
  return isStale ? { ...tile, note: 'stale' } : tile;
}

function writeTile(race: RaceId, view: RaceView, client: number): Tile | undefined {
  const { status, write } = view.clients[client]!;
  const id = `write-${client}`;
  if (typeof write === 'object') {
    const tile = { id, ...faceOf(write, view), ...slotOf(client) };
    if (status !== 'committed') return { ...tile, concept: 'volatile', label: 'uncommitted' };
    if (isStored(view, write))
      return { ...tile, x: race === 'duplicate' ? 42 + 16 * client : ROW.x };
    if (isCorrect(race, view)) return { ...tile, isPushed: true, opacity: 0 };
    return { ...tile, isPushed: true, concept: 'lost', label: 'overwritten' };
  }
  const face = ownFaceOf(race, view, client);
  const own = face && ({ id, ...face, concept: 'volatile', x: 37.5 + 52 * client, y: 1 } as const);
  if (own && write === 'rejected') return { ...own, concept: 'lost', via: slotOf(client) };
  return own && write ? { ...own, ...gateOf(client) } : own;
}

/** Returns the value that a request is going to write, once it knows it. */
function ownFaceOf(race: RaceId, view: RaceView, client: number) {
  const { read } = view.clients[client]!;
  if (view.repair === 'Atomic update') return { text: `+${AMOUNTS[client]}` };
  if (!read && view.repair !== 'Upsert') return undefined;
  if (race === 'duplicate')
    return read?.[0] ? undefined : faceOf({ id: client + 1, name: 'crab' }, view);
  const { text, note } = faceOf(read![0]!, view);
  return { text: String(Number(text) + AMOUNTS[client]!), note: note && `if ${note}` };
}
