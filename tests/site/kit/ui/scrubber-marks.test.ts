import { expect, test } from 'vitest';
import type { Mark } from '../../../../src/kit/play/playback.svelte.ts';
import { drawnMarks } from '../../../../src/kit/ui/scrubber-marks.ts';

const mark = (cursor: number, kind: Mark['kind'] = 'action'): Mark => ({
  cursor,
  kind,
});

test('marks that have room are all drawn', () => {
  const few = [mark(1), mark(4), mark(9)];
  expect(drawnMarks(few, 10, 100)).toEqual(few);
});

test('marks never touch, and a narrow line has fewer', () => {
  const pairs = Array.from({ length: 60 }, (_, at) => [
    mark(10 * at + 1),
    mark(10 * at + 2, 'crash'),
  ]);
  const drawn = (widthPx: number) =>
    drawnMarks(pairs.flat(), 600, widthPx)
      .map(({ cursor }) => (cursor * widthPx) / 600)
      .toSorted((a, b) => a - b);
  for (const widthPx of [200, 420]) {
    const places = drawn(widthPx);
    const gaps = places.slice(1).map((place, at) => place - (places[at] ?? 0));
    expect(Math.min(...gaps)).toBeGreaterThanOrEqual(10);
  }
  expect(drawn(200).length).toBeLessThan(drawn(420).length);
});

test('a violation is drawn before all others', () => {
  const many = Array.from({ length: 8000 }, (_, at) => mark(at + 1));
  many[4000] = mark(4001, 'error');
  const drawn = drawnMarks(many, 8000, 400);
  expect(drawn.length).toBeLessThan(40);
  expect(drawn.filter(({ kind }) => kind === 'error')).toEqual([mark(4001, 'error')]);
});
