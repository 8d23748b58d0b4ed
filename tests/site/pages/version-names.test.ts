// The documentation and the source name a release by its version, as the changelog does.

import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { version } from '../../../package.json';

const FILES = globSync(
  [
    '*.md',
    '{content,docs}/**/*.{md,mdx}',
    '{bench,cli,engine,examples,mutants,package,scripts,src}/**/*.{md,ts,mjs,svelte,astro,txt}',
    'examples/*/package.json',
  ],
  // The testing guide describes the fixtures of each release, which are named after commits.
  { exclude: ['docs/testing.md', '**/node_modules', '**/dist', '**/.next'] },
);

/** Returns each match in `FILES` as "path: match". */
function find(pattern: RegExp): string[] {
  return FILES.flatMap((path) =>
    (readFileSync(path, 'utf8').match(pattern) ?? []).map((match) => `${path}: ${match}`),
  );
}

test('every tarball name has the version of package.json', () => {
  const names = find(/ferrisdb-\d[\d.]*tgz/g);
  expect(names.length).toBeGreaterThan(2);
  expect(names.filter((name) => !name.endsWith(`ferrisdb-${version}.tgz`))).toEqual([]);
});

test('the Upgrading page and the changelog describe the current version', () => {
  const page = readFileSync('content/docs/start/upgrading.mdx', 'utf8');
  expect(page).toContain(`Version ${version} opens`);
  expect(readFileSync('CHANGELOG.md', 'utf8')).toContain(`\n## Version ${version}\n`);
});

test('no release is named by a commit hash', { tags: 'extended' }, () => {
  expect(
    find(/\b(?:commit|release|version|build)s? `?(?=\d*[a-f])(?=[a-f]*\d)[\da-f]{7,40}\b/gi),
  ).toEqual([]);
  expect(find(/\b(?:e2ff2b3|11223b8|9ec5d87|752fe17|5380193)/g)).toEqual([]);
});
