// The layers of the site (docs/decisions/0048-figure-kit-and-narration.md), and the layout of the
// tests.

import { existsSync, globSync } from 'node:fs';
import { test } from 'vitest';
import { expectNone } from './expect-none.ts';
import { importsOf, paths, sources } from './sources.ts';

/** The directory within which a file may import anything: a chapter, a lab, the workshops or the kit. */
const UNIT = /^src\/(kit|workshop|site|labs\/[^/]+|chapters\/[^/]+\/[^/]+)\//;

test('chapters, labs and workshops import the kit and not each other, and the kit imports none', () => {
  const problems = sources('src/{kit,chapters,labs,workshop}/**/*.{ts,svelte,astro}').flatMap(
    (source) => {
      const unit = UNIT.exec(source.path)?.[0];
      if (!unit) return [`${source.path} is not in a chapter's or a lab's directory`];
      return importsOf(source)
        .filter(({ target }) => target?.startsWith('src/'))
        .filter(({ target }) => !target!.startsWith(unit) && !target!.startsWith('src/kit/'))
        .map(({ line, specifier }) => `${source.path}:${line} imports ${specifier}`);
    },
  );
  expectNone(problems, 'Move the shared part to src/kit, or combine the parts in the page.');
});

test('a world imports no drawing and no component', () => {
  const problems = sources('src/kit/worlds/**/*.{ts,svelte}').flatMap((source) =>
    importsOf(source)
      .filter(({ target = '' }) => /^src\/kit\/draw\/|\.svelte$/.test(target))
      .map(({ line, specifier }) => `${source.path}:${line} imports ${specifier}`),
  );
  expectNone(problems, 'Move the drawing to src/kit/draw, or the shared part to src/kit/worlds.');
});

test('the player, the worlds and the projections do not import D3', () => {
  const problems = sources(
    'src/kit/{play,worlds}/**/*.ts',
    'src/chapters/**/*{scenario,world,projection}.ts',
  ).flatMap((source) =>
    importsOf(source)
      .filter(({ specifier }) => specifier === 'd3')
      .map(({ line }) => `${source.path}:${line}`),
  );
  expectNone(problems, 'Compute positions in the drawing.');
});

test('the site imports only recorded data from bench/, and only scripts/build/ from scripts/', () => {
  const problems = sources('src/**/*.{ts,mjs,svelte,astro}', 'content/docs/**/*.mdx').flatMap(
    (source) =>
      importsOf(source)
        .filter(({ target = '' }) => /^(bench|scripts(?!\/build))\//.test(target))
        .filter(({ target }) => !target!.endsWith('.json'))
        .map(({ line, specifier }) => `${source.path}:${line} imports ${specifier}`),
  );
  expectNone(problems, 'Move the module to src/, or pass it to the site in astro.config.mjs.');
});

/** The database, the scripts that build and simulate it, and its tests. */
const DATABASE = [
  '{engine,cli,package,mutants/engine}/**/*.ts',
  'scripts/{build/*,dump.ts,package.mjs,sim.ts,sqllogictest.ts}',
  'tests/{engine,cli,package}/**/*.{ts,mjs}',
];
/** These tests check the database together with a figure, the site's console or a benchmark. */
const TESTS_OF_BOTH = [
  'tests/cli/csv-files.test.ts',
  'tests/engine/api/aging.test.ts',
  'tests/engine/api/console-guesses.test.ts',
  'tests/engine/api/console-typing.test.ts',
  'tests/engine/api/console.test.ts',
  'tests/engine/api/database-console.test.ts',
  'tests/engine/lsm/table/block-cache.test.ts',
];

test('import rule: the database and its tests import nothing from the book, even indirectly', () => {
  const reached = new Set(paths(...DATABASE).filter((path) => !TESTS_OF_BOTH.includes(path)));
  const modules = sources(
    '{engine,cli,package,bench,examples,mutants,scripts,tests}/**/*.{ts,mjs}',
  );
  const byPath = new Map(modules.map((source) => [source.path, source]));
  const problems: string[] = [];
  for (const path of reached) {
    const source = byPath.get(path);
    for (const { line, specifier, target } of source ? importsOf(source) : []) {
      if (!target) continue;
      if (/^(src|content)\//.test(target)) problems.push(`${path}:${line} imports ${specifier}`);
      else reached.add(target);
    }
  }
  expectNone(problems, 'Move the shared code to scripts/build/, or the test to tests/site/.');
});

test('each directory of tests is named after its subject', () => {
  const others = /^tests\/(advice|compatibility|conventions|engine\/conformance|site\/pages)\b/;
  const problems = globSync('tests/**/*.{test,spec}.ts')
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => {
      const subject = /^tests\/((?:engine\/|site\/)?[^/]+)/.exec(path)![1]!;
      return !others.test(path) && !existsSync(subject.replace(/^site\//, 'src/'));
    });
  expectNone(problems, 'Put the test at the path of its subject. tests/site/ stands for src/.');
});
