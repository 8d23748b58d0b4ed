// The layers of the site (docs/decisions/0048-figure-kit-and-narration.md), and the layout of the
// tests.

import { existsSync, globSync } from 'node:fs';
import { test } from 'vitest';
import { expectNone } from './expect-none.ts';
import { type Import, importsOf, paths, type Source, sources } from './sources.ts';

/** Each layer may import only those before it. */
const LAYERS = [
  'kit/text/',
  'kit/events/',
  'kit/play/',
  'kit/ui/',
  'kit/page/',
  'kit/draw/',
  'kit/exercise/',
  'kit/sweep/',
  'kit/what-if/',
  'kit/cue/',
  'systems/disk/',
  'systems/store/',
  'systems/raft/',
  'systems/database/',
  'systems/sql/',
  'tools/runner/',
  'tools/code/',
  'tools/console/',
];
/** The styles and the files directly in the kit are below all layers. */
const LOWEST = /^src\/kit\/(styles\/|[^/]+$)/;
/** These files load a tool on demand. */
const TOOL_LOADERS = ['src/kit/ui/Figure.svelte', 'src/kit/page/page.ts'];

const layerOf = (path: string): number =>
  LOWEST.test(path) ? 0 : LAYERS.findIndex((layer) => path.startsWith(`src/${layer}`)) + 1 || NaN;

test('the kit, the systems and the tools import only from lower layers', () => {
  const problems = sources('src/{kit,systems,tools}/**/*.{ts,svelte,astro}').flatMap((source) => {
    const layer = layerOf(source.path);
    if (Number.isNaN(layer)) return [`${source.path} is in no layer`];
    const loadsTool = ({ target, names }: Import): boolean =>
      TOOL_LOADERS.includes(source.path) && target!.startsWith('src/tools/') && !names;
    return importsOf(source)
      .filter(({ target }) => target?.startsWith('src/') && !(layerOf(target) <= layer))
      .filter((one) => !loadsTool(one))
      .map(({ line, specifier }) => `${source.path}:${line} imports ${specifier}`);
  });
  expectNone(problems, `Move the shared part down. The order is ${LAYERS.join(', ')}.`);
});

/** The directory within which a file may import anything: a chapter, a lab or the workshops. */
const UNIT = /^src\/(workshop|labs\/[^/]+|chapters\/[^/]+\/[^/]+)\//;

test('chapters, labs and workshops do not import each other', () => {
  const problems = sources('src/{chapters,labs,workshop}/**/*.{ts,svelte,astro}').flatMap(
    (source) => {
      const unit = UNIT.exec(source.path)?.[0];
      if (!unit) return [`${source.path} is not in a chapter's or a lab's directory`];
      return importsOf(source)
        .filter(({ target }) => target?.startsWith('src/'))
        .filter(({ target }) => !target!.startsWith(unit) && Number.isNaN(layerOf(target!)))
        .map(({ line, specifier }) => `${source.path}:${line} imports ${specifier}`);
    },
  );
  expectNone(problems, 'Move the shared part to its system, or combine the parts in the page.');
});

const isDrawing = (path: string): boolean => /\/draw\/|\.svelte$/.test(path);
const worlds = (): Source[] =>
  sources('src/systems/**/*.{ts,svelte}').filter(({ path }) => !path.includes('/draw/'));

test('a world imports no drawing and no component', () => {
  const problems = worlds().flatMap((source) =>
    importsOf(source)
      .filter(({ target = '' }) => isDrawing(target))
      .map(({ line, specifier }) => `${source.path}:${line} imports ${specifier}`),
  );
  expectNone(problems, "Move the file into the system's draw/, or the shared part out of it.");
});

test('the player, the worlds and the projections do not import D3', () => {
  const others = sources('src/kit/play/*.ts', 'src/chapters/**/*{scenario,world,projection}.ts');
  const problems = [...worlds(), ...others].flatMap((source) =>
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
