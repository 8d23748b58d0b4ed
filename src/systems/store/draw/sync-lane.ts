// The geometry of SyncLane.svelte. Coordinates are percentages, so a lane fills any width.

/** The top left corner of an object, in the area below the lane's labels. */
export type Point = [x: number, y: number];

/** A write, which travels between two points during a span of virtual time. */
export interface Tile {
  /** The write's position in the log, from 0. */
  readonly nth: number;
  readonly record: 'volatile' | 'durable' | 'lost';
  readonly from: Point;
  readonly to: Point;
  /** The tile is hidden before this span. */
  readonly span: readonly number[];
}

/** The left edge of the disk, and of the first record in its log. */
export const DISK_X = 62;
export const LOG_X = 65;
/** The time in which a write travels to its next place. */
export const TRAVEL_TICKS = 8;

/** Returns the span of a trip that begins at `startTicks`. */
export function tripFrom(startTicks: number): number[] {
  return [startTicks, startTicks + TRAVEL_TICKS];
}

/** Returns the place of one of the three clients that a lane draws. */
export function clientAt(client: number): Point {
  return [2, (client % 3) * 33.3];
}
