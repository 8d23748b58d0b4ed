// The geometry of the cluster map: three rows of machines, and the cables between them.
//
// An x coordinate is a percentage of the map's width, and a y coordinate is in layout units of about
// one pixel. Nothing is measured, so the map renders the same on the server.

type Tier = 'clients' | 'coordinators' | 'storage';

export interface Place {
  readonly tier: Tier;
  readonly x: number;
}

export type Places = ReadonlyMap<number, Place>;

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** The control points of a cubic Bézier curve. */
type Curve = readonly [Point, Point, Point, Point];

/** Storage servers are as tall as their contents. */
export const ROWS = {
  clients: { top: 0, bottom: 58 },
  coordinators: { top: 106, bottom: 174 },
  storage: { top: 238, bottom: 238 },
} as const;

export const COORDINATOR_WIDTH = 23;
/** The depth of the bend by which a cable passes the other machines of its row. */
const DIP = 26;
const SHIFT_PERCENT = 32;
/** The cables to storage fan out this low, which leaves a lane for the outer coordinators' cable. */
const FAN_Y = ROWS.storage.top - 10;

/** Returns the place of each machine. The first coordinator, usually the leader, is in the middle. */
export function placesOf(nodes: Readonly<Record<Tier, readonly number[]>>): Places {
  const places = new Map<number, Place>();
  for (const tier of ['clients', 'storage'] as const)
    for (const [i, node] of nodes[tier].entries())
      places.set(node, { tier, x: (100 * (i + 0.5)) / nodes[tier].length });
  const row = nodes.coordinators.slice(1);
  row.splice(row.length >> 1, 0, ...nodes.coordinators.slice(0, 1));
  const step = (100 - COORDINATOR_WIDTH) / Math.max(row.length - 1, 1);
  for (const [i, node] of row.entries())
    places.set(node, { tier: 'coordinators', x: 50 + (i - (row.length - 1) / 2) * step });
  return places;
}

export function curveOf(from: Place, to: Place): Curve {
  const { top, bottom } = ROWS[from.tier];
  if (from.tier !== to.tier) {
    const isDownward = top < ROWS[to.tier].top;
    const start = isDownward ? bottom : top;
    const end = isDownward ? ROWS[to.tier].top : ROWS[to.tier].bottom;
    const hasClient = from.tier === 'clients' || to.tier === 'clients';
    return bend(
      { x: from.x, y: start },
      { x: to.x, y: end },
      hasClient ? (start + end) / 2 : FAN_Y,
    );
  }
  if (from.tier === 'storage') return bend({ x: from.x, y: top }, { x: to.x, y: top }, top - DIP);
  const inset = (Math.sign(to.x - from.x) * COORDINATOR_WIDTH) / 2;
  if (Math.abs(from.x - to.x) > 50) {
    const port = 0.75 * inset;
    return bend({ x: from.x + port, y: bottom }, { x: to.x - port, y: bottom }, bottom + DIP);
  }
  const start = { x: from.x + inset, y: (top + bottom) / 2 };
  const end = { x: to.x - inset, y: start.y };
  return [start, start, end, end];
}

function bend(start: Point, end: Point, y: number): Curve {
  return [start, { x: start.x, y }, { x: end.x, y }, end];
}

/** Returns the point at fraction `t` of the curve. */
export function pointOn([a, b, c, d]: Curve, t: number): Point {
  const s = 1 - t;
  const along = (axis: keyof Point): number =>
    s * s * s * a[axis] + 3 * s * s * t * b[axis] + 3 * s * t * t * c[axis] + t * t * t * d[axis];
  return { x: along('x'), y: along('y') };
}

/** Returns the CSS transform that keeps most of a label off the machines at the ends of its curve. */
export function shiftOf([a, b, c, d]: Curve, t: number): string {
  if (a.y === b.y) return `translateX(${Math.sign(d.x - a.x) * (1 - 2 * t) * SHIFT_PERCENT}%)`;
  return `translateY(${(Math.sign(b.y - a.y) * (1 - t) + Math.sign(c.y - d.y) * t) * SHIFT_PERCENT}%)`;
}

export function pathOf(curve: Curve): string {
  const [start, ...rest] = curve.map(({ x, y }) => `${x.toFixed(2)} ${y}`);
  return `M${start}C${rest.join(' ')}`;
}

/** Returns the CSS transform that centers an element on a point of the map. */
export function transformOf({ x, y }: Point): string {
  return `translate(calc(${x.toFixed(2)}cqw - 50%), calc(${y.toFixed(1)} * var(--unit) - 50%))`;
}
