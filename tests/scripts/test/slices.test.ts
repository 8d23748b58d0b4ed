import { hash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import seconds from '../../../scripts/test/long-seconds.json' with { type: 'json' };
import { TEST_FILES } from '../../../scripts/test/select.ts';
import {
  DIVIDED,
  inSlice,
  NEVER_ROTATED,
  SLICES,
  sliceOfCommit,
} from '../../../scripts/test/slices.ts';

const upTo = (length: number) => Array.from({ length }, (_, index) => index + 1);

test('commits choose every slice', () => {
  const chosen = upTo(1000).map((number) => sliceOfCommit(hash('sha1', `${number}`)));
  expect(new Set(chosen)).toEqual(new Set(upTo(SLICES)));
});

test('every case is in exactly one slice', () => {
  const cases = upTo(SLICES).flatMap((slice) => inSlice(upTo(50), slice));
  expect(cases.sort((a, b) => a - b)).toEqual(upTo(50));
});

test.for([1, 5, SLICES - 1])('a list of %i cases leaves no slice empty', (length) => {
  const slices = upTo(SLICES).map((slice) => inSlice(upTo(length), slice));
  for (const cases of slices) expect(cases).toHaveLength(1);
  expect(new Set(slices.flat())).toEqual(new Set(upTo(length)));
});

test('a file that divides its cases is listed, so that none of them is lost', () => {
  const callers = TEST_FILES.filter((path) =>
    /import \{ inSlice /.test(readFileSync(path, 'utf8')),
  );
  expect(DIVIDED).toEqual(expect.arrayContaining(callers));
});

test('every listed path exists', () => {
  const paths = [...Object.keys(seconds), ...DIVIDED, ...NEVER_ROTATED];
  expect(paths.filter((path) => !existsSync(path))).toEqual([]);
});
