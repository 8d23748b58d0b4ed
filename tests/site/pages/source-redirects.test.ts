import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeRedirects } from '../../../src/build/source-redirects.ts';
import locations from '../../../src/site/source/locations.json';
import { scratch } from '../../cli/ferrisdb.ts';
import { readFixture, releasesWith } from '../../compatibility/fixtures.ts';

test('every location is a file', () => {
  const missing = Object.values(locations).filter((path) => path !== null && !existsSync(path));
  expect(missing, 'stage the move, and use npm run record').toEqual([]);
});

test.each(releasesWith('urls.json'))('every source page of %s has a location', (release) => {
  const urls: string[] = readFixture(release, 'urls.json');
  const slugs = urls.flatMap((url) => /^source\/(.+)\/$/.exec(url)?.[1] ?? []);
  const missing = slugs.filter((slug) => !(slug in locations));
  expect(missing, 'never rename or remove a key of locations.json').toEqual([]);
});

test.each([
  [undefined, '/sql/source/'],
  ['https://example.org/db', 'https://example.org/db/blob/main/new/uncited.ts'],
])('missing pages redirect, with the repository %s', (repositoryUrl, uncited) => {
  const root = scratch();
  const fileOf = (slug: string) => join(root, 'source', slug, 'index.html');
  mkdirSync(join(root, 'source/new/cited'), { recursive: true });
  writeFileSync(fileOf('new/cited'), 'a page');
  const paths = {
    'new/cited': 'new/cited.ts',
    'old/cited': 'new/cited.ts',
    'new/uncited': 'new/uncited.ts',
    'old/uncited': 'new/uncited.ts',
    'old/deleted': null,
  };
  writeRedirects(paths, { root, base: '/sql/', repositoryUrl });
  const pages = Object.keys(paths).map((slug) => readFileSync(fileOf(slug), 'utf8'));
  expect(pages.map((html) => /href="(.+?)"/.exec(html)?.[1] ?? html)).toEqual([
    'a page',
    '/sql/source/new/cited/',
    uncited,
    uncited,
    '/sql/source/',
  ]);
});
