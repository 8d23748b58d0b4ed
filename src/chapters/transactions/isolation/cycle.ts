// Lays out a dependency cycle: two transactions side by side or three in a triangle, with an arrow
// from each to the transaction that must follow it.

import type { Anomaly } from '../../../kit/engine.ts';

interface Place {
  readonly name: string;
  readonly x: number;
  readonly y: number;
}

interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  readonly path: string;
  readonly labelX: number;
  readonly labelY: number;
}

export interface CycleLayout {
  readonly width: number;
  readonly height: number;
  readonly nodes: readonly Place[];
  readonly arrows: readonly Arrow[];
}

const WIDTH = 240;
const RADIUS = 76;
/** The distance from the center of a box to the end of an arrow. */
const GAP = 28;
/** The outward curvature of an arrow. */
const BEND = 26;

export function layOutCycle(cycle: Anomaly['cycle']): CycleLayout {
  const names = [...new Set(cycle.map(({ from }) => from.client))];
  const isPair = names.length < 3;
  const height = isPair ? 96 : 180;
  const center = { x: WIDTH / 2, y: isPair ? height / 2 : 102 };
  const nodes = names.map((name, i) => {
    const angle = (2 * Math.PI * i) / names.length - (isPair ? Math.PI : Math.PI / 2);
    return {
      name,
      x: Math.round(center.x + RADIUS * Math.cos(angle)),
      y: Math.round(center.y + RADIUS * Math.sin(angle)),
    };
  });
  const placeOf = (name: string) => nodes.find((node) => node.name === name) as Place;
  const arrows = cycle.map(({ from, to, kind }) => ({
    from: from.client,
    to: to.client,
    kind,
    ...arrow(placeOf(from.client), placeOf(to.client)),
  }));
  return { width: WIDTH, height, nodes, arrows };
}

/** Draws an arrow that curves to the left, so that opposite arrows do not overlap. */
function arrow(from: Place, to: Place): Pick<Arrow, 'path' | 'labelX' | 'labelY'> {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const along = { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
  const side = { x: along.y, y: -along.x };
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  const at = (place: { x: number; y: number }, forth: number, out: number) => [
    Math.round(place.x + forth * along.x + out * side.x),
    Math.round(place.y + forth * along.y + out * side.y),
  ];
  const [labelX = 0, labelY = 0] = at(middle, 0, BEND + 4);
  const path = `M${at(from, GAP, 8)} Q${at(middle, 0, BEND)} ${at(to, -GAP, 8)}`;
  return { path, labelX, labelY };
}
