// Tests the geometry of the cluster map.

import { expect, test } from 'vitest';
import { curveOf, placesOf, pointOn } from '../../../../../src/systems/database/draw/layout.ts';

/** The width of the map on a phone, in pixels. */
const WIDTH = 366;
const STEPS = Array.from({ length: 101 }, (_, i) => i / 100);

test.each([4, 6])(
  'the cables to %i storage servers avoid the outer coordinators’ link',
  (count) => {
    const storage = Array.from({ length: count }, (_, i) => 11 + i);
    const places = placesOf({ clients: [], coordinators: [1, 2, 3], storage });
    const pointsOf = (from: number, to: number) =>
      STEPS.map((t) => pointOn(curveOf(places.get(from)!, places.get(to)!), t));
    const link = pointsOf(2, 3);
    const gaps = storage
      .flatMap((server) => [...pointsOf(2, server), ...pointsOf(3, server)])
      .flatMap((a) => link.map((b) => Math.hypot(((a.x - b.x) * WIDTH) / 100, a.y - b.y)));
    expect(gaps.reduce((a, b) => Math.min(a, b))).toBeGreaterThan(15);
  },
);
