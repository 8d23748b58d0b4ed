// Runs several correct and several incorrect answers through every exercise on the site.

import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { allChapters } from '../../../src/site/contents.ts';
import { pageOf } from '../../../src/site/exercise-pages.ts';
import { connectSqlite } from '../../support/sqlite-figures.ts';
import type { AnswerTable } from './answers/table.ts';
import { pageOfExercise } from './page-paths.ts';

beforeAll(connectSqlite);

const files = import.meta.glob<Record<string, AnswerTable>>('./answers/*.ts', { eager: true });
const TABLES = Object.values(files)
  .flatMap((file) => Object.values(file))
  .filter((table) => typeof table === 'object');

/** The source text of the files that declare exercises, each with a literal ID. */
const components = import.meta.glob<string>('../../../src/**/*.svelte', {
  eager: true,
  query: '?raw',
  import: 'default',
});

const ids = Object.values(components).flatMap((text) =>
  /<(?:Code|Figure|History|Raft)?Exercise\b/.test(text)
    ? [...text.matchAll(/\bid(?:=|: )["']([a-z-]+\/[a-z0-9-]+)["']/g)].map(([, id = '']) => id)
    : [],
);

test('all chapters: each exercise has a table here', () => {
  expect(ids.length).toBeGreaterThan(25);
  expect(TABLES.map(({ id }) => id).toSorted()).toEqual(ids.toSorted());
});

test.each(allChapters)('$slug leaves the number of each exercise to the build', ({ slug }) => {
  const page = readFileSync(`content/docs/${slug}.mdx`, 'utf8');
  const labels = [...page.matchAll(/["'](Exercise\b[^"']*)["']/g)].map(([, label]) => label);
  const own = ids.filter((id) => pageOf(id) === slug.slice(slug.lastIndexOf('/') + 1));
  expect(labels).toEqual(own.map(() => 'Exercise'));
});

for (const { id, judge, right, wrong } of TABLES)
  describe(`${pageOfExercise(id)}: ${id}`, () => {
    test.each(Object.entries(right))('right: %s', async (_, made) => {
      expect(await judge(made)).toMatchObject({ verdict: 'right' });
    });

    test.each(Object.entries(wrong))('wrong: %s', async (_, [made, told]) => {
      const { verdict, message } = await judge(made);
      expect(message).toMatch(told);
      expect(verdict).not.toBe('right');
    });
  });
