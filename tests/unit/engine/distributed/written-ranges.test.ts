// Compares the index of written ranges with a plain list of all writes.

import { expect, test } from 'vitest';
import { utf8 } from '../../../../engine/base/bytes.ts';
import { Random } from '../../../../engine/base/random.ts';
import { WrittenRanges } from '../../../../engine/distributed/coordinator/written-ranges.ts';
import { type KeySpan, spansMeet } from '../../../../engine/lsm/key-span.ts';

const LETTERS = 'abcdefgh';

function drawSpan(random: Random): KeySpan {
  const [from, to] = [random.below(8), random.below(8)].sort((a, b) => a - b) as [number, number];
  const start = utf8(random.chance(1, 8) ? '' : LETTERS[from]!);
  const end = random.chance(1, 6) ? undefined : utf8(`${LETTERS[to]}~`);
  return { start, end };
}

test('a change is found exactly for the ranges written since a version', () => {
  const random = new Random(5);
  for (let round = 0; round < 200; round++) {
    let ranges = new WrittenRanges();
    const writes: { span: KeySpan; version: number }[] = [];
    let floor = 0;
    for (let version = 1; version <= 40; version++) {
      const span = drawSpan(random);
      ranges.add(span, version);
      writes.push({ span, version });
      if (random.chance(1, 10)) {
        floor = random.between(floor, version);
        ranges.forget(floor);
      }
      if (random.chance(1, 10)) ranges = WrittenRanges.from([...ranges]);
      const asked = drawSpan(random);
      const since = random.between(floor, version);
      const isChanged = writes.some(
        (write) => write.version > since && spansMeet(write.span, asked),
      );
      const found = ranges.changeIn(asked, since);
      expect(found !== undefined, `${version}`).toBe(isChanged);
      if (found !== undefined)
        expect(spansMeet({ start: found, end: undefined }, asked)).toBe(true);
    }
  }
});

test('a large transaction leaves the same segments as its writes one by one', () => {
  const random = new Random(6);
  const [merged, single] = [new WrittenRanges(), new WrittenRanges()];
  const segmentsOf = (ranges: WrittenRanges) => [...ranges].join(' ');
  for (let version = 1; version <= 20; version++) {
    const numbers = Array.from({ length: 300 }, () => random.between(1_000, 3_000));
    const overlaps = version % 3 === 0;
    const spans = [...new Set(numbers)].map((number) => ({
      start: utf8(`${number}`),
      end: random.chance(1, 1_000) ? undefined : utf8(`${number + (overlaps ? 4 : 1)}`),
    }));
    merged.addAll(spans, version);
    for (const span of spans) single.add(span, version);
    expect(segmentsOf(merged)).toBe(segmentsOf(single));
  }
});

test('forgotten writes use no memory', () => {
  const ranges = new WrittenRanges();
  for (let i = 1; i <= 100; i++) ranges.add({ start: utf8(`${i}`), end: utf8(`${i}~`) }, i);
  expect(ranges.count).toBeGreaterThan(100);
  ranges.forget(100);
  expect(ranges.count).toBe(1);
});
