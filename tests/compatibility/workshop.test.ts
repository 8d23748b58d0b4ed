// Workshop drafts saved by a release still load, and the judges still accept the correct ones.

import { describe, expect, test } from 'vitest';
import { firstFailure } from '../../mutants/raft-workshop/verdict.ts';
import { parseProgress } from '../../src/kit/exercise/progress.ts';
import type { Program } from '../../src/tools/runner/harness.ts';
import { programOf } from '../../src/tools/runner/program-in-node.ts';
import { harnessOf } from '../../src/workshop/checks/harness.ts';
import { flush, many, SORTED } from '../../src/workshop/checks/tables.ts';
import { straight } from '../../src/workshop/judge/cases.ts';
import { executeRun } from '../../src/workshop/judge/execute-run.ts';
import { raftHarnessOf } from '../../src/workshop/raft/checks.ts';
import { readLayout } from '../../src/workshop/work/layout-text.ts';
import { byCode } from '../site/chapters/answers/table.ts';
import { readFixture, releasesWithDistinct } from './fixtures.ts';

/** From step 8 on, the drafts of this release throw on a reversed range. */
const THROWS_ON_REVERSED = '11223b8';

/** Applies the fix that the verdict describes. */
const withRangeCheck = (draft: string): string =>
  draft.replace('scan(from: string, to?: string): Entry[] {', '$& if (from > to) return [];');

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

describe.each(releasesWithDistinct('workshop.json'))('storage workshop of %s', (release) => {
  const saved = readFixture(release, 'workshop.json');

  test('every draft loads unchanged, and the last one passes its step once it is correct', {
    tags: 'extended',
  }, async () => {
    const { step, draft } = draftsIn(saved.progress).at(-1)!;
    const code = release === THROWS_ON_REVERSED ? withRangeCheck(draft) : draft;
    expect(await byCode(harnessOf(step))(code)).toMatchObject({ verdict: 'right' });
  });

  test('a saved file layout still parses', () => {
    expect(readLayout(saved.layout)).toHaveProperty('layout');
  });
});

test('a draft that throws on a reversed range is told how to fix it', async () => {
  const { draft } = draftsIn(readFixture(THROWS_ON_REVERSED, 'workshop.json').progress).at(-1)!;
  const program = (await programOf(draft, 'open')) as Program;
  const run = straight(...many(50), flush, { do: 'scan', from: 'z', to: 'a' });
  expect(executeRun(program, run, SORTED)?.message).toContain('Check for this first and return []');
});

test.each(releasesWithDistinct('raft-workshop.json'))(
  'every Raft draft of release %s loads unchanged and passes its step',
  { tags: 'extended' },
  async (release) => {
    const drafts = draftsIn(readFixture(release, 'raft-workshop.json').progress);
    expect(drafts).not.toEqual([]);
    for (const { step, draft } of drafts)
      expect(await firstFailure(raftHarnessOf(step, { seeds: 3 }), draft)).toBeUndefined();
  },
);
