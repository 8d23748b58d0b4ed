// Workshop drafts saved by a release still load, and the judge still accepts them.

import { expect, test } from 'vitest';
import { parseProgress } from '../../src/exercise/progress.ts';
import { harnessOf } from '../../src/workshop/checks/harness.ts';
import { readLayout } from '../../src/workshop/work/layout-text.ts';
import saved from '../fixtures/released/11223b8/workshop.json';
import { byCode } from '../unit/exercise/answers/table.ts';

test('every draft loads unchanged, and the last one passes its step', async () => {
  const parsed = parseProgress(saved.progress);
  if (parsed.kind !== 'progress') throw new Error(parsed.kind);
  expect(Object.fromEntries(parsed.progress)).toEqual(JSON.parse(saved.progress).exercises);
  const last = parsed.progress.size;
  const { draft } = parsed.progress.get(`workshop/step-${last}`)!;
  expect(await byCode(harnessOf(last))(draft!)).toMatchObject({ verdict: 'right' });
});

test('a saved file layout still parses', () => {
  expect(readLayout(saved.layout)).toHaveProperty('layout');
});
