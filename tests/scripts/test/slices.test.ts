import { hash } from 'node:crypto';
import { existsSync, globSync } from 'node:fs';
import { expect, test } from 'vitest';
import { EXTRA_SLICE, filesInSlice, inSlice, SLICES, sliceOfCommit } from '../../../scripts/test/slices.ts';
import seconds from '../../../scripts/test/long-seconds.json' with { type: 'json' };

const upTo = (length: number) => Array.from({ length }, (_, index) => index + 1);

test('commits choose every slice except the extra one', () => {
  const chosen = upTo(200).map((number) => sliceOfCommit(hash('sha1', `${number}`)));
  expect(new Set(chosen)).toEqual(new Set(upTo(SLICES)));
});

test('every case is in exactly one slice', () => {
  const cases = upTo(SLICES).flatMap((slice) => inSlice(upTo(50), slice));
  expect(cases.sort((a, b) => a - b)).toEqual(upTo(50));
});

test('every long file is in one slice, or divides its cases among all of them', () => {
  const paths = globSync('tests/**/*.long.*');
  const counts = new Map<string, number>();
  for (const path of upTo(EXTRA_SLICE).flatMap((slice) => filesInSlice(paths, slice)))
    counts.set(path, (counts.get(path) ?? 0) + 1);
  expect(counts.size).toBe(paths.length);
  expect(new Set(counts.values())).toEqual(new Set([1, SLICES]));
  expect(counts.get('tests/engine/sim/swarm/swarm.long.test.ts')).toBe(SLICES);
});

test('every file with a duration exists', () => {
  expect(Object.keys(seconds).filter((path) => !existsSync(path))).toEqual([]);
});
