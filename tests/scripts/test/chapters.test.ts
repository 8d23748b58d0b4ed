// Tests the selection of a chapter's tests. Titles in Vitest files are checked as the tests run, by
// tests/support/chapter-titles.ts.

import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { chapterTests, lacksPage, NAME_THE_PAGE } from '../../../scripts/test/chapters.ts';

const LOCKS = chapterTests('sql/locks')!;

test('a chapter has the files and the directory with its name, and no other chapter’s', () => {
  expect(LOCKS.own).toContain('tests/site/chapters/sql/locks.test.ts');
  expect(LOCKS.own).toContain('tests/site/chapters/sql/locks/lock-upgrade.test.ts');
  expect(LOCKS.shared).toContain('tests/site/chapters/answers.extended.test.ts');
  expect(LOCKS.shared).toContain('tests/site/chapters/cues.long.test.ts');
  expect([...LOCKS.own, ...LOCKS.shared].join()).not.toContain('sql/vacuum');
  const titles = ['sql/locks: a', 'all chapters: a', 'sql/locks-2: a', 'mysql/locks: a'];
  expect(titles.filter((title) => title.match(LOCKS.title))).toEqual(titles.slice(0, 2));
});

test('a chapter can be named by its source or its page', () => {
  for (const name of ['src/chapters/sql/locks/scenario.ts', resolve('content/docs/sql/locks.mdx')])
    expect(chapterTests(name)).toEqual(LOCKS);
  for (const name of ['', 'sql', 'sql/lock', 'sql/locks.test.ts', 'engine/sql'])
    expect(chapterTests(name)).toBeUndefined();
});

test.each([
  ['sql/locks.test.ts', 'waits', false],
  ['sql/waits.test.ts', 'sql/locks: waits', false],
  ['sql/waits.test.ts', 'sql/lock: waits', true],
  ['sql/waits.test.ts', 'waits', true],
])('in %s, the title "%s" lacks a page: %s', (file, title, expected) => {
  expect(lacksPage(`tests/site/chapters/${file}`, title)).toBe(expected);
});

test('each test in a part’s shared specs names its page', { tags: 'extended' }, () => {
  // The specs above the parts' directories generate their titles from the built site.
  const specs = LOCKS.shared.filter((file) => /\/chapters\/.+\/.+\.spec\.ts$/.test(file));
  const command = ['node_modules/@playwright/test/cli.js', 'test', '--list', '--reporter=list'];
  const env = { ...process.env, TEST_TIER: 'long' };
  const list = String(execFileSync(process.execPath, [...command, ...specs], { env }));
  const tests = [...list.replaceAll('\\', '/').matchAll(/(site\/\S+\.ts):\d+:\d+ › (.+)/g)];
  expect(new Set(tests.map(([, file]) => `tests/${file}`))).toEqual(new Set(specs));
  const unnamed = tests.filter(([, file, title]) => lacksPage(`tests/${file}`, title!));
  expect(
    unnamed.map(([line]) => line),
    NAME_THE_PAGE,
  ).toEqual([]);
});
