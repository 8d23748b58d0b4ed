// The versions that move while a statement plays, compared with PostgreSQL's recorded pages.

import { expect, test } from 'vitest';
import updates from '../../../../../content/recorded/vacuum/updates.json' with { type: 'json' };
import type { Heap } from '../../../../../src/chapters/sql/vacuum/heap.ts';
import { heapAfter, type Recording } from '../../../../../src/chapters/sql/vacuum/replay.ts';
import { during, SLOTS } from '../../../../../src/chapters/sql/vacuum/scene.ts';

const recording = updates as Recording;
const MOMENTS = Array.from({ length: 100 }, (_, at) => at / 100);
const keysOf = ({ page }: Heap): string[] => page.versions.map((one) => `${one.item} ${one.xmin}`);

/** The table before and after each recorded statement. */
const CHANGES = Object.entries(recording.heaps).flatMap(([path, heaps]) => {
  if (path === '') return [];
  const first = heapAfter(recording, path.split(' ').slice(0, -1));
  return heaps.map((after, at) => ({ before: heaps[at - 1] ?? first, after }));
});

test('every drawn version is a recorded one, and the last picture is the recorded page', () => {
  for (const { before, after } of CHANGES) {
    const drawn = new Set(MOMENTS.flatMap((at) => keysOf(during(before, after, at).heap)));
    expect(drawn).toEqual(new Set([...keysOf(before), ...keysOf(after)]));
    expect(during(before, after, 0.99).heap.page).toEqual(after.page);
  }
});

test('no version covers another, or leaves the page upward', () => {
  const faults = CHANGES.flatMap(({ before, after }) =>
    MOMENTS.filter((at) => {
      const { offsets = [] } = during(before, after, at);
      const places = offsets.flatMap(([right = 0, up = 0], place) => (right < 1 ? place + up : []));
      return places.some((one, nth) => one > SLOTS - 1 || one - (places[nth - 1] ?? -1) < 0.999);
    }),
  );
  expect(faults).toEqual([]);
});
