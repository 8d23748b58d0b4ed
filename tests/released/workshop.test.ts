// Workshop drafts saved by a release still load, and the judges still accept them.

import { describe, expect, test } from 'vitest';
import { parseProgress } from '../../src/kit/exercise/progress.ts';
import { harnessOf } from '../../src/workshop/checks/harness.ts';
import { raftHarnessOf } from '../../src/workshop/raft/checks.ts';
import { readLayout } from '../../src/workshop/work/layout-text.ts';
import { byCode } from '../unit/chapters/answers/table.ts';
import { firstFailure } from '../unit/workshop/raft/implementations/verdict.ts';
import { readFixture, releasesWith } from './fixtures.ts';

/** Checks that the progress loads unchanged, and returns its drafts. */
function draftsIn(text: string): { step: number; draft: string }[] {
  const parsed = parseProgress(text);
  if (parsed.kind !== 'progress') throw new Error(parsed.kind);
  expect(Object.fromEntries(parsed.progress)).toEqual(JSON.parse(text).exercises);
  return [...parsed.progress].map(([id, { draft = '' }]) => ({
    step: Number(id.split('-').at(-1)),
    draft,
  }));
}

describe.each(releasesWith('workshop.json'))('the storage workshop of release %s', (release) => {
  const saved = readFixture(release, 'workshop.json');

  test('every draft loads unchanged, and the last one passes its step', async () => {
    const { step, draft } = draftsIn(saved.progress).at(-1)!;
    expect(await byCode(harnessOf(step))(draft)).toMatchObject({ verdict: 'right' });
  });

  test('a saved file layout still parses', () => {
    expect(readLayout(saved.layout)).toHaveProperty('layout');
  });
});

test.each(releasesWith('raft-workshop.json'))(
  'every Raft draft of release %s loads unchanged and passes its step',
  async (release) => {
    const drafts = draftsIn(readFixture(release, 'raft-workshop.json').progress);
    expect(drafts).not.toEqual([]);
    for (const { step, draft } of drafts)
      expect(await firstFailure(raftHarnessOf(step, { seeds: 3 }), draft)).toBeUndefined();
  },
);
