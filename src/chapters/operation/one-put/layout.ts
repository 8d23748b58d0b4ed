// The geometry of the map, in percentages of its size. A message travels from one server's memory
// to another's on one of two tracks, so that it passes no other machine.
//
//              client
//               │  │
//     A ────────┤  ├──────── S1
//     B ────────┤  ├──────── S2
//     C ────────┘  └──────── S3

import { SERVERS, STORAGE, WRITER } from './events.ts';

type Point = readonly [x: number, y: number];

export const topOf = (node: number): number => 20 + 28.5 * (SERVERS.indexOf(node) % 3);

/** Returns the corners of a message's way. */
export function routeOf(from: number, to: number): Point[] {
  const trackX = STORAGE.includes(from) || STORAGE.includes(to) ? 57 : 43;
  const [start, end] = [from, to].map((node): Point => {
    if (node === WRITER) return [trackX, 17];
    return [STORAGE.includes(node) ? 75 : 25, topOf(node) + 10.7];
  }) as [Point, Point];
  return [start, [trackX, start[1]], [trackX, end[1]], end];
}

/** Returns the point at this fraction of a route's length. */
export function pointOn(route: readonly Point[], fraction: number): Point {
  const lengths = route
    .slice(1)
    .map(([x, y], nth) => Math.hypot(x - route[nth]![0], y - route[nth]![1]));
  let left = fraction * lengths.reduce((sum, length) => sum + length);
  for (const [nth, length] of lengths.entries()) {
    const [[x, y], [nextX, nextY]] = [route[nth]!, route[nth + 1]!];
    if (left < length)
      return [x + ((nextX - x) * left) / length, y + ((nextY - y) * left) / length];
    left -= length;
  }
  return route.at(-1)!;
}
