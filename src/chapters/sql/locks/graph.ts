// Lays out the wait-for graph. Transactions and rows alternate around a ring, and each transaction
// sits between the two rows that it uses, so a deadlock is drawn as a loop.

import type { Lock } from '../../../kit/engine.ts';
import { type LockView, nameOf, type Programs } from './run.ts';
import type { Scene } from './scene.ts';

type Point = readonly [x: number, y: number];

export interface Ring {
  readonly height: number;
  readonly transactions: readonly Point[];
  readonly rows: Readonly<Record<string, Point>>;
  labelOf(row: string): string;
}

export interface Arrow {
  readonly id: string;
  readonly kind: 'held' | 'waiting';
  readonly from: Point;
  readonly to: Point;
  readonly degrees: number;
  readonly label: string;
  readonly labelAt: Point;
  readonly anchor: 'start' | 'end';
  /** The center of a held lock, which travels ahead of its arrow. */
  readonly lockAt: Point | undefined;
  readonly isOnCycle: boolean;
  /** The position of the search for a deadlock, while it follows this arrow. */
  readonly searchAt: Point | undefined;
}

export const WIDTH = 320;

const customerRow = (customer: string): string => `${customer}’s row`;

export const RING_OF_TWO: Ring = {
  height: 170,
  transactions: [
    [42, 85],
    [278, 85],
  ],
  rows: { Ann: [160, 20], Bob: [160, 150] },
  labelOf: customerRow,
};

export const RING_OF_THREE: Ring = {
  height: 232,
  transactions: [
    [66, 68],
    [254, 68],
    [160, 208],
  ],
  rows: { Bob: [160, 18], Cy: [254, 156], Ann: [66, 156] },
  labelOf: customerRow,
};

/** Lays out two transactions that lock one or two objects, with room for pairs of arrows. */
export function ringOf(programs: Programs): Ring {
  const objects = [...new Set(programs.flat().map(({ row }) => row))].sort();
  const y = objects.length === 1 ? 150 : 125;
  return {
    height: 210,
    transactions: [
      [22, y],
      [298, y],
    ],
    rows: Object.fromEntries(objects.map((object, i) => [object, [160, 18 + 174 * i] as const])),
    labelOf: (object) => object,
  };
}

/** The space that an arrow leaves around a transaction's circle and a row's box. */
const CIRCLE_CLEARANCE = 27;
const BOX_CLEARANCE: Point = [46, 21];
/** Separates the two arrows of a transaction that holds a shared lock and waits to upgrade it. */
const PAIR_OFFSET = 6;
const LABEL_OFFSET = 9;
/** The distance from a held lock's arrowhead to the center of its padlock. */
const LOCK_OFFSET = 10;

export function arrowsOf(view: Scene, ring: Ring): Arrow[] {
  return [
    ...view.held.map((lock) => arrowOf(lock, 'held', view, ring)),
    ...view.waiting.map((lock) => arrowOf(lock, 'waiting', view, ring)),
  ];
}

/** The text alternative of the drawing. */
export function describeLocks({ held, waiting }: LockView, { labelOf }: Ring): string {
  const sentences = [
    ...held.map(({ transaction, row }) => `${nameOf(transaction)} has locked ${labelOf(row)}.`),
    ...waiting.map(({ transaction, row }) => `${nameOf(transaction)} waits for ${labelOf(row)}.`),
  ];
  return sentences.join(' ') || 'No row is locked.';
}

function arrowOf(lock: Lock, kind: Arrow['kind'], view: Scene, ring: Ring): Arrow {
  const circle = ring.transactions[lock.transaction]!;
  const box = ring.rows[lock.row]!;
  const length = Math.hypot(box[0] - circle[0], box[1] - circle[1]);
  const along: Point = [(box[0] - circle[0]) / length, (box[1] - circle[1]) / length];
  const isSame = (other: Lock) => other.transaction === lock.transaction && other.row === lock.row;
  const isPair = view.held.some(isSame) && view.waiting.some(isSame);
  const outward = outwardNormal(circle, along, ring);
  const side = isPair && kind === 'waiting' ? move([0, 0], outward, -1) : outward;

  const shift = isPair ? PAIR_OFFSET : 0;
  const boxClearance = Math.min(
    BOX_CLEARANCE[0] / Math.abs(along[0]),
    BOX_CLEARANCE[1] / Math.abs(along[1]),
  );
  const clearance = CIRCLE_CLEARANCE + (kind === 'held' ? LOCK_OFFSET : 0);
  const atCircle = move(move(circle, along, clearance), side, shift);
  const atBox = move(move(box, along, -boxClearance), side, shift);
  const [from, to] = kind === 'waiting' ? [atCircle, atBox] : [atBox, atCircle];
  const pointAt = (part: number) => move(from, [to[0] - from[0], to[1] - from[1]], part);
  const extent = view.moving?.includes(lock) ? (view.extent ?? 1) : 1;
  const arrowCount = 2 * (view.deadlock?.cycle.length ?? 0);
  const searched = (view.searched ?? 1) * arrowCount - placeOnCycle(lock, kind, view);
  const heldLabel = lock.mode === 'shared' ? 'shared by' : 'locked by';
  return {
    id: `${kind} ${lock.transaction} ${lock.row}`,
    kind,
    from,
    to: pointAt(extent),
    degrees: Math.round((Math.atan2(to[1] - from[1], to[0] - from[0]) * 180) / Math.PI),
    label: extent < 1 ? '' : kind === 'waiting' ? 'waits for' : heldLabel,
    labelAt: move(pointAt(0.5), side, LABEL_OFFSET),
    anchor: side[0] < 0 ? 'end' : 'start',
    lockAt: kind === 'held' ? move(pointAt(extent), along, -LOCK_OFFSET) : undefined,
    isOnCycle: searched >= 1,
    searchAt: searched >= 0 && searched < 1 ? pointAt(searched) : undefined,
  };
}

/** A held lock is on the cycle if the transaction before its holder is waiting for that row. */
function placeOnCycle(lock: Lock, kind: Arrow['kind'], { deadlock, waiting }: LockView): number {
  const position = deadlock?.cycle.indexOf(lock.transaction) ?? -1;
  if (!deadlock || position < 0) return Infinity;
  if (kind === 'waiting') return 2 * position;
  const previous = deadlock.cycle.at(position - 1);
  const isAwaited = waiting.some((one) => one.transaction === previous && one.row === lock.row);
  return isAwaited ? 2 * (position || deadlock.cycle.length) - 1 : Infinity;
}

/** Returns the unit vector that is perpendicular to a line and points away from the center. */
function outwardNormal([x, y]: Point, [dx, dy]: Point, { height }: Ring): Point {
  const isOutward = -dy * (x - WIDTH / 2) + dx * (y - height / 2) > 0;
  return isOutward ? [-dy, dx] : [dy, -dx];
}

function move([x, y]: Point, [dx, dy]: Point, distance: number): Point {
  return [x + dx * distance, y + dy * distance];
}
