// The geometry of RaftCluster.svelte. Positions are percentages, so the drawing fills any width
// without scaling its text. A figure can place its nodes itself, or use the ring:
//
//     k        A        m        clients in the top corners, or in a row of their own
//          E       B             servers clockwise, with A on top
//            D   C               messages travel on the right of their link

import { groupsOf } from '../sides.ts';
import type { Link } from './raft-view.ts';

/** A position, in percent of the drawing's width and height. */
export type Spot = readonly [x: number, y: number];
export type Spots = Readonly<Record<number, Spot>>;

export interface RaftLayout {
  /** The center of each node. */
  readonly spots: Spots;
  readonly links: readonly Link[];
  /** Where the links of a large server end, if not at its center. */
  readonly ports?: Spots;
  /** The CSS size of each server that differs from `--server-width` and `--server-height`. */
  readonly sizes?: Readonly<Record<number, readonly [width: string, height: string]>>;
  /** The least distance between a message and the ends of its link, in percent. */
  readonly clearance?: number;
  /** Set for a ring, which is `tall` if its clients have their own row, or else may be `crowded`. */
  readonly ring?: 'short' | 'crowded' | 'tall';
}

/** The horizontal distance from the center to the outermost nodes. */
const RING_RADIUS = 37.5;
const RING_BOTTOM = 87;
/** The part of a link at each end that a message skips, so that it doesn't cover a server. */
const MARGIN_MIN = 0.24;
const MARGIN_MAX = 0.38;
/** The distance of a message from its link, which lets two messages pass each other. */
const LANE_PX = 6;
/** The distance by which a wall extends beyond the links that it cuts. */
const WALL_BEYOND = 9;

export function ringLayout(servers: readonly number[], clients: readonly number[]): RaftLayout {
  const isCrowded = servers.length > 5;
  const isTall = clients.length > 2;
  const top = !isTall ? 17 : isCrowded ? 33 : servers.length > 3 ? 39 : 47;
  const angles = servers.map((_, at) => (2 * Math.PI * at) / servers.length);
  const width = Math.max(0.5, ...angles.map(Math.sin));
  // On a circle, the lower servers of a crowded ring would touch, so its rows are evenly spaced.
  const depths = angles.map((angle, at) =>
    isCrowded ? Math.min(at, servers.length - at) : 1 - Math.cos(angle),
  );
  const depthMax = Math.max(1, ...depths);
  const spots: Record<number, Spot> = {};
  for (const [at, angle] of angles.entries())
    spots[servers[at] as number] = [
      50 + (RING_RADIUS * Math.sin(angle)) / width,
      top + ((RING_BOTTOM - top) * (depths[at] as number)) / depthMax,
    ];
  for (const [at, id] of clients.entries())
    spots[id] = [50 + RING_RADIUS * ((2 * at) / Math.max(1, clients.length - 1) - 1), 10];
  const links = servers.flatMap((one, at) =>
    servers.slice(at + 1).map((other): Link => [one, other]),
  );
  return { spots, links, clearance: 22, ring: isTall ? 'tall' : isCrowded ? 'crowded' : 'short' };
}

/** Returns the part of a period that has passed, from 0 to 1. */
export function progressOf(fromTicks: number, toTicks: number, nowTicks: number): number {
  if (toTicks <= fromTicks) return 1;
  return Math.min(1, Math.max(0, (nowTicks - fromTicks) / (toTicks - fromTicks)));
}

/** Returns the CSS transform of a message that has covered `progress` of its way. */
export function transformOf(
  [x, y]: Spot,
  [toX, toY]: Spot,
  progress: number,
  clearance = 0,
): string {
  const [dx, dy] = [toX - x, toY - y];
  const length = Math.hypot(dx, dy) || 1;
  const margin = Math.min(MARGIN_MAX, Math.max(MARGIN_MIN, clearance / length));
  const part = margin + (1 - 2 * margin) * progress;
  const onLink = `${(x + dx * part).toFixed(2)}cqw, ${(y + dy * part).toFixed(2)}cqh`;
  const lane = [-dy, dx].map((side) => `${((LANE_PX * side) / length).toFixed(1)}px`);
  return `translate(${onLink}) translate(${lane})`;
}

/**
 * Returns the line that divides a ring into its two groups. It crosses the midpoints of the two
 * edges where the groups meet, so it avoids all servers. Returns undefined unless there are exactly
 * two such edges.
 */
export function wallOf(
  spots: Spots,
  servers: readonly number[],
  severed: readonly Link[],
): [Spot, Spot] | undefined {
  const [group = [], ...others] = groupsOf(servers, severed);
  const [a, b, third] = servers.flatMap((id, at): Spot[] => {
    const next = servers[(at + 1) % servers.length] as number;
    const [[x, y], [nextX, nextY]] = [spots[id] as Spot, spots[next] as Spot];
    return group.includes(id) === group.includes(next) ? [] : [[(x + nextX) / 2, (y + nextY) / 2]];
  });
  if (others.length !== 1 || !a || !b || third) return undefined;
  const scale = WALL_BEYOND / (Math.hypot(b[0] - a[0], b[1] - a[1]) || 1);
  const [dx, dy] = [(b[0] - a[0]) * scale, (b[1] - a[1]) * scale];
  return [
    [a[0] - dx, a[1] - dy],
    [b[0] + dx, b[1] + dy],
  ];
}

/** Returns the groups on either side of a drawn line, or undefined if it separates no servers. */
export function partitionByLine(
  spots: Spots,
  servers: readonly number[],
  [fromX, fromY]: Spot,
  [toX, toY]: Spot,
): number[][] | undefined {
  const isRight = (id: number): boolean => {
    const [x, y] = spots[id] as Spot;
    return (toX - fromX) * (y - fromY) - (toY - fromY) * (x - fromX) > 0;
  };
  const groups = [servers.filter(isRight), servers.filter((id) => !isRight(id))];
  return groups.every((group) => group.length > 0) ? groups : undefined;
}
