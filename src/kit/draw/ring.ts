// Pure geometry for Ring.svelte.
//
//              A                 servers on a circle, A on top, clockwise
//          E       B             clients outside of it, left and right, below
//            D   C
//        k           m           messages travel on the right of their chord
//
// Only messages move.

import type { MessageView } from '../worlds/projections/cluster-network.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export const RING_WIDTH = 460;
export const RING_HEIGHT = 396;
const CENTER: Point = { x: RING_WIDTH / 2, y: 198 };
const RING_RADIUS = 138;
/** Distance of a message from the center of a node (EDGE) and from its chord (ASIDE). */
const EDGE = 48;
const ASIDE = 6;

/** Returns an SVG `transform`. An undefined point is placed off screen. */
export function translate(point: Point | undefined): string {
  return point ? `translate(${point.x.toFixed(1)} ${point.y.toFixed(1)})` : 'translate(-99 -99)';
}

export type Places = ReadonlyMap<number, Point>;

export function placeNodes(servers: readonly number[], clients: readonly number[]): Places {
  const places = new Map<number, Point>();
  servers.forEach((id, i) => {
    places.set(id, onRing(servers.length === 1 ? 0 : i / servers.length, RING_RADIUS));
  });
  clients.forEach((id, i) => {
    const isLeft = i % 2 === 0;
    const row = Math.floor(i / 2);
    places.set(id, { x: isLeft ? 44 : RING_WIDTH - 44, y: RING_HEIGHT - 42 - row * 76 });
  });
  return places;
}

/** `turn` is a fraction of the circle, clockwise from the top. */
function onRing(turn: number, radius: number): Point {
  const angle = turn * 2 * Math.PI - Math.PI / 2;
  return { x: CENTER.x + radius * Math.cos(angle), y: CENTER.y + radius * Math.sin(angle) };
}

/** Returns a point in percent of the drawing's width and height. */
export function spotOf({ x, y }: Point = CENTER): [x: number, y: number] {
  return [(100 * x) / RING_WIDTH, (100 * y) / RING_HEIGHT];
}

/** Returns the side of a server that faces away from the links, where its label fits. */
export function labelSide({ y }: Point = CENTER): 'right' | 'above' | 'below' {
  if (y < CENTER.y - RING_RADIUS * 0.9) return 'right';
  return y < CENTER.y + RING_RADIUS * 0.2 ? 'above' : 'below';
}

/** Returns a message's progress from 0 (sent) to 1 (arrived), where it stays until delivered. */
export function progressOf({ sentAtTicks, arrivesAtTicks }: MessageView, nowTicks: number): number {
  const whole = arrivesAtTicks - sentAtTicks;
  return whole <= 0 ? 1 : Math.min(1, Math.max(0, (nowTicks - sentAtTicks) / whole));
}

/** Returns a message's position, or undefined if an endpoint is not in the drawing. */
export function placeMessage(
  places: Places,
  { from, to }: { from: number; to: number },
  progress: number,
): Point | undefined {
  const a = places.get(from);
  const b = places.get(to);
  if (!a || !b) return undefined;
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const ux = (b.x - a.x) / length;
  const uy = (b.y - a.y) / length;
  const at = EDGE + progress * (length - 2 * EDGE);
  return { x: a.x + ux * at - uy * ASIDE, y: a.y + uy * at + ux * ASIDE };
}

export interface Chord {
  readonly key: string;
  readonly a: Point;
  readonly b: Point;
  /** Whether the link is cut in both directions, or only from `a` to `b`. */
  readonly cut: 'none' | 'both' | 'one';
}

/** A line for each pair of servers. */
export function chordsOf(
  places: Places,
  servers: readonly number[],
  severed: readonly (readonly [number, number])[],
): Chord[] {
  const isCut = (from: number, to: number) => severed.some(([f, t]) => f === from && t === to);
  return servers.flatMap((one, i) =>
    servers.slice(i + 1).map((other) => {
      const there = isCut(one, other);
      const back = isCut(other, one);
      const [from, to] = back && !there ? [other, one] : [one, other];
      const cut = there && back ? 'both' : there || back ? 'one' : 'none';
      return { key: `${one}-${other}`, a: at(places, from), b: at(places, to), cut };
    }),
  );
}

function at(places: Places, id: number): Point {
  return places.get(id) ?? CENTER;
}

/** Returns the groups of directly or indirectly connected servers. A healthy cluster has one. */
export function groupsOf(
  servers: readonly number[],
  severed: readonly (readonly [number, number])[],
): number[][] {
  const apart = new Set(severed.map(([from, to]) => `${from}>${to}`));
  const groups: number[][] = [];
  const left = new Set(servers);
  for (const first of servers) {
    if (!left.delete(first)) continue;
    const group = [first];
    for (const one of group)
      for (const other of [...left]) {
        if (apart.has(`${one}>${other}`) && apart.has(`${other}>${one}`)) continue;
        left.delete(other);
        group.push(other);
      }
    groups.push(group);
  }
  return groups;
}

/** Distance that a partition line extends beyond the links it cuts. */
const WALL_BEYOND = 40;

/**
 * Returns the partition line between two groups. It crosses the midpoints of the two ring edges
 * where the groups meet, so it avoids all nodes. Returns undefined unless there are exactly two
 * such edges.
 */
export function wallOf(
  servers: readonly number[],
  groups: readonly number[][],
): [Point, Point] | undefined {
  if (groups.length !== 2) return undefined;
  const groupOf = (id: number) => groups.findIndex((group) => group.includes(id));
  const middle = RING_RADIUS * Math.cos(Math.PI / servers.length);
  const gaps = servers.flatMap((id, i) => {
    const next = servers[(i + 1) % servers.length] as number;
    return groupOf(id) === groupOf(next) ? [] : [onRing((i + 0.5) / servers.length, middle)];
  });
  const [a, b] = gaps;
  if (!a || !b || gaps.length > 2) return undefined;
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [x, y] = [b.x - a.x, b.y - a.y].map((part) => (part / length) * WALL_BEYOND) as [
    number,
    number,
  ];
  return [
    { x: a.x - x, y: a.y - y },
    { x: b.x + x, y: b.y + y },
  ];
}

/** Returns the groups on either side of a drawn line, or undefined if it separates no servers. */
export function partitionByLine(
  places: Places,
  servers: readonly number[],
  from: Point,
  to: Point,
): number[][] | undefined {
  const side = (id: number) => {
    const { x, y } = at(places, id);
    return (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x) > 0;
  };
  const groups = [servers.filter(side), servers.filter((id) => !side(id))];
  return groups.every((group) => group.length > 0) ? groups : undefined;
}
