// Which tests each command line of `npm test` runs.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseArguments } from '../../../scripts/test/arguments.ts';
import { TEST_FILES } from '../../../scripts/test/select.ts';
import { DIVIDED, SLICES } from '../../../scripts/test/slices.ts';
import SpecFilter from '../../../scripts/test/spec-filter.ts';
import { STAGES, staticChecksOf } from '../../../scripts/test/stages.ts';

const UNIT_FILES = TEST_FILES.filter((path) => path.endsWith('.test.ts'));
const DEFAULT_FILES = UNIT_FILES.filter((path) => !/\.(extended|long)\./.test(path));
const CONVENTIONS = 'tests/conventions/conventions.extended.test.ts';
const ROTATIONS = Array.from({ length: SLICES }, (_, index) => `--ci --slice=${index + 1}`);

const parse = (line: string) => parseArguments(line.split(' ').filter(Boolean));

function stepsOf(line: string) {
  const { run, stages } = parse(line);
  const names = stages.length > 0 ? stages : ['node', 'browser', 'build', 'e2e'];
  return names.flatMap((name) => STAGES[name]!(run));
}

const filesOf = (line: string, tier = /./) =>
  stepsOf(line)
    .filter(({ command, tests }) => command.startsWith('vitest') && tier.test(tests!.run.tier))
    .flatMap(({ tests }) => tests!.run.own)
    .sort();

/** Returns the numbers of the tests that run, in a spec that has two tests for each slice. */
async function specTestsOf(line: string, file: string, tags: string[], project = 'desktop') {
  const tests = Array.from({ length: 2 * SLICES }, (_, number) => ({
    number,
    tags,
    titlePath: () => ['', project, file, `${number}`],
  }));
  const kept = new Set(tests);
  const testRun = { exclude: (one: never) => kept.delete(one) };
  await new SpecFilter(parse(line).run).preprocess({
    suite: { allTests: () => tests },
    testRun,
  } as never);
  return [...kept].map(({ number }) => number);
}

test('a tier runs its own files and those of the tiers before it', () => {
  expect(filesOf('')).toEqual(DEFAULT_FILES);
  expect(filesOf('--tier=extended')).toEqual(UNIT_FILES.filter((path) => !path.includes('.long.')));
  expect(filesOf('--tier=long')).toEqual(UNIT_FILES);
});

test.each(ROTATIONS)('%s runs the default tier, released data and every page', async (line) => {
  expect(filesOf(line).filter((path) => DEFAULT_FILES.includes(path))).toEqual(DEFAULT_FILES);
  const released = UNIT_FILES.filter((path) => /^tests\/compatibility\/(?!.*\.long\.)/.test(path));
  expect(filesOf(line, /extended|long/)).toEqual(expect.arrayContaining([...released, ...DIVIDED]));
  const pages = await specTestsOf(line, 'site/pages/pages.spec.ts', ['@extended']);
  expect(pages).toHaveLength(2 * SLICES);
});

test.each(ROTATIONS)('%s runs the static checks, the conventions and the recordings', (line) => {
  expect(staticChecksOf(parse(line).run)).toEqual(expect.arrayContaining(['types', 'lint']));
  expect(filesOf(line, /extended|long/)).toEqual(
    expect.arrayContaining([CONVENTIONS, 'tests/site/chapters/recorded.extended.test.ts']),
  );
});

test('the static checks and the conventions belong to `npm run check`, not to `npm test`', () => {
  expect(staticChecksOf(parse('').run)).toEqual([]);
  expect(filesOf('')).not.toContain(CONVENTIONS);
  const { scripts } = JSON.parse(readFileSync('package.json', 'utf8'));
  const check = scripts.check.split('scripts/test.mjs')[1];
  expect(parse(check).stages).toEqual(expect.arrayContaining(['types', 'lint']));
  expect(filesOf(check)).toContain(CONVENTIONS);
  expect(stepsOf(check).filter(({ tests }) => tests?.needsChromium)).toEqual([]);
});

test('the rotations together run everything in the long tier once', {
  tags: 'extended',
}, async () => {
  const isWhole = (path: string) => !DIVIDED.includes(path);
  const files = ROTATIONS.flatMap((line) => filesOf(line, /long/));
  expect(files.filter(isWhole).sort()).toEqual(UNIT_FILES.filter(isWhole));
  const runs = await Promise.all(
    ROTATIONS.map((line) => specTestsOf(line, 'a.spec.ts', ['@long'])),
  );
  expect(runs.flat().sort((a, b) => a - b)).toEqual([...Array(2 * SLICES).keys()]);
  expect(ROTATIONS.flatMap(stepsOf).filter(({ name }) => name === 'build under /')).toHaveLength(1);
});

test('a touch test is repeated with a mouse only in the long tier', async () => {
  expect(await specTestsOf('', 'a.spec.ts', ['@phone'], 'phone')).not.toEqual([]);
  expect(await specTestsOf('--tier=extended', 'a.spec.ts', ['@phone'])).toEqual([]);
  expect(await specTestsOf('--tier=long', 'a.spec.ts', ['@phone'])).not.toEqual([]);
});

test.each([
  ['engine/base/crc32.ts', 'tests/engine/base/crc32.test.ts'],
  ['./src/kit/play/link.ts', 'tests/site/kit/play/link.test.ts'],
  ['crc32', 'tests/engine/base/crc32.test.ts'],
  ['engine/wire/', 'tests/engine/wire/fields.test.ts'],
  ['tests/engine/base/crc', 'tests/engine/base/crc32.test.ts'],
  ['tests/package/jest.long.test.ts', 'tests/package/jest.long.test.ts'],
])('%s selects %s, and builds nothing', (path, file) => {
  expect(stepsOf(path).map(({ tests }) => tests?.run.own)).toEqual([[file]]);
});

test.each(['', '--tier=long'])('the tests of the database build no site: %s', (tier) => {
  const steps = stepsOf(`engine cli package ${tier}`);
  expect(steps.filter(({ command }) => !command.startsWith('vitest'))).toEqual([]);
  const directories = filesOf(`engine cli package ${tier}`).map((path) => path.split('/')[1]);
  expect(directories).toEqual(expect.arrayContaining(['engine', 'cli']));
  expect(directories.filter((name) => !/^(engine|cli|package)$/.test(name!))).toEqual([]);
});

test('a chapter runs in the long tier, on a new build', () => {
  const names = stepsOf('tree/compaction').map(({ name }) => name);
  expect(names).toEqual(expect.arrayContaining(['node long', 'node long shared', 'build', 'e2e']));
  expect(names[0]).toBe('cues');
  expect(names).not.toContain('build under /');
});

test.each([
  '--tier=all',
  '--slice=0',
  `--slice=${SLICES + 1}`,
  '--watch',
  'engine/none.ts',
  'tests/none',
  '..',
])('%s is rejected', (line) =>
  expect(() => parse(line)).toThrow(/There is no|Unknown option|is not a stage/),
);
