// The GitHub workflows.

import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { EXTRA_SLICE } from '../../scripts/test/slices.ts';

test.each(globSync('.github/workflows/*.yml'))('%s pins its runner images', (path) => {
  expect(readFileSync(path, 'utf8')).not.toMatch(/-latest\b/);
});

test('the extended workflow runs every slice', () => {
  const text = readFileSync('.github/workflows/extended.yml', 'utf8');
  const options = Array.from({ length: EXTRA_SLICE }, (_, index) => `--slice=${index + 1}`);
  expect(text.match(/--slice=\d+/g)).toEqual(options);
});
