// The GitHub workflows.

import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test.each(globSync('.github/workflows/*.yml'))('%s pins its runner images', (path) => {
  expect(readFileSync(path, 'utf8')).not.toMatch(/-latest\b/);
});

test('the extended workflow runs every slice', () => {
  const text = readFileSync('.github/workflows/extended.yml', 'utf8');
  const length = Number(/TEST_SLICES: (\d+)/.exec(text)![1]);
  const slices = Array.from({ length }, (_, index) => index + 1);
  expect(text).toContain(`slice: [${slices.join(', ')}]`);
});

test.each(['extended', 'platforms', 'swarm'])(
  '%s runs only by hand in a private repository',
  (name) => {
    const [, jobs] = readFileSync(`.github/workflows/${name}.yml`, 'utf8').split('\njobs:');
    const condition = /^ {4}if: .*visibility == 'public' \|\| .*'workflow_dispatch'$/gm;
    expect(jobs!.match(condition)).toHaveLength(jobs!.match(/^ {4}runs-on:/gm)!.length);
  },
);

test('the site is published only after the static checks and the recorded results', () => {
  const text = readFileSync('.github/workflows/site.yml', 'utf8');
  expect(text).toContain('run: npm run check');
  expect(text).toContain('tests/site/chapters/recorded.extended.test.ts');
});
