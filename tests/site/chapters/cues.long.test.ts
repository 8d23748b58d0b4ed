// Checks each chapter's cues in Node, so that `npm test -- PART/PAGE` reports a wrong cue within
// seconds. The other tiers rely on the build, which checks every cue.

import { readFileSync } from 'node:fs';
import { assert, expect, test } from 'vitest';
import { allChapters } from '../../../src/site/contents.ts';
import { checkCues } from '../../support/page-cues.ts';

const REMEDY = 'Correct the cue in the page, or the figure or caption that it describes.';

for (const { slug } of allChapters)
  test(`${slug}: each cue reaches its outcome`, async () => {
    const path = `content/docs/${slug}.mdx`;
    const source = readFileSync(path, 'utf8');
    const { count, problems } = await checkCues(path, source);
    assert(problems.length === 0, [...problems, REMEDY].join('\n\n'));
    expect(count, 'the number of cues checked').toBeGreaterThanOrEqual(
      source.split('<Cue ').length - 1,
    );
  });
