import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Histogram } from '../../../engine/base/histogram.ts';

const of = (...values: number[]) => {
  const histogram = new Histogram();
  for (const value of values) histogram.record(value);
  return histogram;
};

/** Numbers of every size, as times are: most small, some huge. */
const anyValue = fc
  .tuple(fc.integer({ min: 0, max: 32 }), fc.nat())
  .map(([bits, noise]) => Math.floor((noise / 2 ** 31) * 2 ** bits));

test('an empty histogram reports 0 for everything', () => {
  const { count, min, max, mean } = new Histogram();
  expect([count, min, max, mean, new Histogram().percentile(99)]).toEqual([0, 0, 0, 0, 0]);
  expect(new Histogram().buckets()).toEqual([]);
});

test('small values are recorded exactly', () => {
  for (let value = 0; value < 64; value++)
    expect(of(value).buckets()).toEqual([{ lowest: value, highest: value, count: 1 }]);
});

test('buckets match the diagram in the source', () => {
  expect(of(64, 65, 66).buckets()).toEqual([
    { lowest: 64, highest: 65, count: 2 },
    { lowest: 66, highest: 67, count: 1 },
  ]);
  expect(of(252, 255, 256, 263, 264).buckets()).toEqual([
    { lowest: 252, highest: 255, count: 2 },
    { lowest: 256, highest: 263, count: 2 },
    { lowest: 264, highest: 271, count: 1 },
  ]);
  expect(
    of(2 ** 32 - 1)
      .buckets()
      .at(-1)?.highest,
  ).toBe(2 ** 32 - 1);
});

test('a bucket contains its value and is at most 1/32 of that value wide', async () => {
  await fc.assert(
    fc.property(anyValue, (value) => {
      const [bucket] = of(value).buckets();
      expect(bucket?.lowest).toBeLessThanOrEqual(value);
      expect(bucket?.highest).toBeGreaterThanOrEqual(value);
      expect((bucket?.highest ?? 0) - (bucket?.lowest ?? 0)).toBeLessThanOrEqual(value / 32);
    }),
  );
});

test('percentiles exceed the exact ones by at most 1/32', async () => {
  await fc.assert(
    fc.property(
      fc.array(anyValue, { minLength: 1, maxLength: 300 }),
      fc.integer({ min: 0, max: 1000 }),
      (values, perMille) => {
        const sorted = values.toSorted((a, b) => a - b);
        const rank = Math.max(1, Math.ceil((perMille / 1000) * values.length));
        const exact = sorted[rank - 1] as number;
        const said = of(...values).percentile(perMille / 10);
        expect(said).toBeGreaterThanOrEqual(exact);
        expect(said).toBeLessThanOrEqual(exact + exact / 32);
      },
    ),
  );
});

test('sum, minimum and maximum are exact', () => {
  const histogram = of(7, 1_000_003, 90);
  histogram.record(5, 3);
  const { count, min, max, mean } = histogram;
  expect([count, min, max, mean]).toEqual([6, 5, 1_000_003, (7 + 1_000_003 + 90 + 15) / 6]);
  expect(histogram.percentile(100)).toBe(1_000_003);
});

test('out-of-range values are clamped', () => {
  const histogram = of(-3, 1.9, 2 ** 40);
  expect([histogram.min, histogram.percentile(50), histogram.max]).toEqual([0, 1, 2 ** 32 - 1]);
});

test('merging equals recording all values in one histogram', async () => {
  await fc.assert(
    fc.property(fc.array(anyValue), fc.array(anyValue), (some, others) => {
      const merged = of(...some);
      merged.merge(of(...others));
      const all = of(...some, ...others);
      expect(merged.buckets()).toEqual(all.buckets());
      expect([merged.count, merged.min, merged.max]).toEqual([all.count, all.min, all.max]);
      expect(merged.mean).toBeCloseTo(all.mean);
    }),
  );
});

test('a histogram can be reset and reused', () => {
  const histogram = of(1, 2, 3);
  histogram.clear();
  expect([histogram.count, histogram.min, histogram.buckets()]).toEqual([0, 0, []]);
  histogram.record(9);
  expect(histogram.percentile(50)).toBe(9);
});
