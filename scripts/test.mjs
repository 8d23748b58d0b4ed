// Runs the test suites, continues after a failure, and ends with one summary (docs/testing.md).
//
//     node scripts/test.mjs                    the default suite: npm test
//     node scripts/test.mjs --ci               both suites, with one slice of the long stages: .ci/run
//     node scripts/test.mjs --long-only        the long stages
//     node scripts/test.mjs --extended         everything, with one build
//     node scripts/test.mjs --extended-only    npm run test:extended
//     node scripts/test.mjs STAGE... [FILE...] only these stages, in order, and only these test files
//
// --slice=N limits the long stages to one slice (slices.ts). --ci chooses N from the commit hash.
//
// The extended suite first installs the browsers and servers that it needs. With --strict, which
// --ci implies, a program that cannot be installed is a failure. Reports are written to .reports/.

import { spawn, spawnSync } from 'node:child_process';
import { existsSync, globSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { EXTRA_SLICE, SLICES, sliceOfCommit } from './test/slices.ts';
import {
  count,
  playwrightOutcomes,
  stepOutcomes,
  summary,
  vitestOutcomes,
} from './test/results.mjs';

/**
 * @typedef {object} Step
 * @property {string} name
 * @property {string} run a shell command
 * @property {Record<string, string>} [env]
 * @property {RegExp} [forbids] output that fails the step
 * @property {{ file: string, parse: (report: object) => StepResult['outcomes'] }} [report]
 * @typedef {import('./test/results.mjs').StepResult} StepResult
 */

process.chdir(fileURLToPath(new URL('..', import.meta.url)));

const args = process.argv.slice(2);
const isStrict = args.includes('--strict') || args.includes('--ci');
const files = args.filter((arg) => arg.startsWith('tests/'));
const slice = chooseSlice();

/** @param {string} message @returns {never} */
function failUsage(message) {
  console.error(message);
  process.exit(2);
}

/** @returns {number | undefined} */
function chooseSlice() {
  const given = args.find((arg) => arg.startsWith('--slice='))?.slice('--slice='.length);
  if (given !== undefined) {
    const number = Number(given);
    if (Number.isInteger(number) && number >= 1 && number <= EXTRA_SLICE) return number;
    failUsage(`There is no slice "${given}". Use a number from 1 to ${EXTRA_SLICE}.`);
  }
  if (!args.includes('--ci')) return undefined;
  // A copy without git runs the first slice.
  return sliceOfCommit(spawnSync('git', ['rev-parse', 'HEAD'], { encoding: 'utf8' }).stdout || '0');
}

const REPORTS = '.reports';
/** Matches a warning from Astro, Vite or TypeDoc. */
const WARNING = /\[WARN\]|\(!\)|\[warning\]/;
const TAG_FILTERS = { quick: '!extended', default: '!extended', tagged: 'extended' };
/** The second build differs from the first in its base path, and links to a repository. */
const ROOT_BUILD = {
  BASE_PATH: '/',
  OUT_DIR: 'dist-root',
  REPOSITORY_URL: 'https://example.org/ferrisdb',
};

/** @param {string} name @param {string} options for setup.mjs @returns {Step} */
function setup(name, options) {
  return { name, run: `node scripts/setup.mjs ${options}${isStrict ? ' --strict' : ''}` };
}

/** @param {string} name @param {string} suite @param {string[]} projects @returns {Step} */
function vitest(name, suite, projects) {
  const file = `${REPORTS}/${name}.json`;
  const tagFilter = TAG_FILTERS[suite];
  const tags = tagFilter ? ` --tags-filter=${tagFilter}` : '';
  return {
    name: `vitest ${name}`,
    run: `vitest run ${selection(projects)}${tags} --reporter=default --reporter=json --outputFile.json=${file}`,
    env: { TEST_SUITE: suite },
    report: { file, parse: (report) => vitestOutcomes(report, tagFilter) },
  };
}

/** @param {string} name @param {string[]} projects @returns {Step} */
function playwright(name, projects) {
  const file = `${REPORTS}/${name}.json`;
  return {
    name: `playwright ${name}`,
    run: `playwright test ${selection(projects)} --reporter=list,json --output=test-results/${name}`,
    env: { PLAYWRIGHT_JSON_OUTPUT_FILE: file },
    report: { file, parse: playwrightOutcomes },
  };
}

/** @param {string[]} projects */
function selection(projects) {
  return [...files, ...projects.map((project) => `--project=${project}`)].join(' ');
}

/** @type {Record<string, Step[]>} */
const STAGES = {
  // Writes .astro/types.d.ts, which the type checks need. A build also writes it.
  sync: [{ name: 'astro sync', run: 'astro sync' }],
  types: [
    {
      name: 'svelte-check',
      run: 'svelte-check --tsconfig ./tsconfig.json --tsgo --fail-on-warnings --output human',
    },
    {
      name: 'astro check',
      run: 'astro check --noSync --tsconfig tsconfig.astro.json --minimumFailingSeverity warning',
    },
    {
      name: 'package types',
      run: 'node node_modules/@typescript/native/bin/tsc -p tsconfig.package.json --noEmit',
    },
  ],
  'example-types': [
    {
      name: 'example types',
      run: 'svelte-check --workspace examples/todo --tsconfig ../../tests/examples/tsconfig.todo.json --fail-on-warnings',
    },
  ],
  lint: [
    { name: 'biome', run: 'biome check --error-on-warnings' },
    { name: 'prettier', run: 'prettier --check --cache src' },
  ],
  quick: [vitest('quick', 'quick', ['node', 'isolated'])],
  node: [vitest('node', 'default', ['node', 'isolated'])],
  browser: [vitest('browser', 'default', ['browser'])],
  build: [
    { name: 'build', run: 'node scripts/site.mjs build', forbids: WARNING },
    { name: 'library types', run: 'tsc -p tests/package/consumer/tsconfig.json' },
  ],
  e2e: [playwright('e2e', ['core'])],
  'setup-extended': [setup('browsers and servers', '--firefox --webkit --postgres')],
  'unit-tagged': [vitest('tagged', 'tagged', ['node', 'isolated', 'browser'])],
  'unit-extended': [vitest('extended', 'extended', ['node', 'isolated', 'browser'])],
  'e2e-extended': [playwright('e2e-extended', ['pages', 'desktop', 'phone'])],
  'setup-long': [setup('browsers and Wine', '--firefox --webkit --wine')],
  'unit-long': [vitest('long', 'long', ['node', 'isolated', 'browser'])],
  'build-root': [
    {
      name: 'build under /',
      run: 'node scripts/site.mjs build',
      env: ROOT_BUILD,
      forbids: WARNING,
    },
  ],
  'e2e-long': [playwright('e2e-long', ['long', 'long-phone'])],
  'e2e-mouse': [playwright('e2e-mouse', ['mouse'])],
  'e2e-root': [playwright('e2e-root', ['root'])],
};

/** The stages that must precede a stage when it is repeated in a fresh clone. */
const PREREQUISITES = {
  types: ['sync'],
  e2e: ['build'],
  'unit-extended': ['setup-extended'],
  'e2e-extended': ['setup-extended', 'build'],
  'unit-long': ['setup-long'],
  'e2e-long': ['setup-long', 'build'],
  'e2e-mouse': ['build'],
  'e2e-root': ['build', 'build-root'],
};

/** @type {StepResult[]} */
const results = [];

/**
 * Test runners print as they run. Other commands print only if they fail, so that the output of
 * concurrent steps does not interleave.
 * @param {Step} step
 * @returns {Promise<boolean>} whether the command succeeded
 */
function execute({ run, env, forbids, report }) {
  const child = spawn(run, {
    shell: true,
    stdio: report ? 'inherit' : ['ignore', 'pipe', 'pipe'],
    env: {
      // Caches type stripping, which dominates the startup of every child process.
      NODE_COMPILE_CACHE: resolve('node_modules/.cache/node-compile'),
      ...process.env,
      ASTRO_TELEMETRY_DISABLED: '1',
      ...env,
    },
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (data) => (output += data));
  return new Promise((done) => {
    child.on('close', (code) => {
      const succeeded = code === 0 && !forbids?.test(output);
      if (!succeeded) process.stdout.write(output);
      done(succeeded);
    });
  });
}

/** @param {string} stage */
async function runStage(stage) {
  const isSliced = slice !== undefined && stage.endsWith('-long');
  const words = [...(PREREQUISITES[stage] ?? []), stage, ...(isSliced ? [`--slice=${slice}`] : [])];
  const command = `npm test -- ${words.join(' ')}`;
  for (const step of STAGES[stage]) {
    const { report } = step;
    const name = isSliced && report ? `${step.name} ${slice}` : step.name;
    console.log(`— ${name}`);
    if (report) rmSync(report.file, { force: true });
    const startedMs = performance.now();
    const succeeded = await execute({
      ...step,
      env: { ...step.env, SLICE: isSliced ? `${slice}` : '' },
    });
    const seconds = (performance.now() - startedMs) / 1000;
    const readReport =
      report && (() => report.parse(JSON.parse(readFileSync(report.file, 'utf8'))));
    results.push({ name, seconds, command, outcomes: stepOutcomes(name, succeeded, readReport) });
  }
}

/** @param {string[]} stages */
async function runStages(...stages) {
  for (const stage of stages) await runStage(stage);
}

/** svelte-check keeps checking its copy of a component that has since been moved or deleted. */
function dropStaleTypeCache() {
  const copies = globSync('**/++*.svelte.ts', { cwd: '.svelte-check/svelte' });
  const isStale = copies.some((copy) => !existsSync(copy.replace('++', '').slice(0, -3)));
  if (isStale) rmSync('.svelte-check', { recursive: true });
}

// Builds and static checks use about one core, so they overlap with other stages. Two test runners
// never overlap, because each occupies every core, and real servers and browsers then time out.

async function runDefaultSuite() {
  const built = runStages('build');
  await Promise.all([
    built.then(() => runStages('types', 'lint')),
    Promise.all([built, runStages('node', 'browser')]).then(() => runStages('e2e')),
  ]);
}

/** Returns the long stages that use the built site and belong to the slice. */
function longSiteStages() {
  const root = ['build-root', 'e2e-root'];
  if (slice === undefined) return ['e2e-long', 'e2e-mouse', ...root];
  if (slice === EXTRA_SLICE) return ['e2e-mouse'];
  return slice === SLICES ? ['e2e-long', ...root] : ['e2e-long'];
}

/** @param {string[]} builds the build stages that have not run yet */
async function runExtendedSuite(...builds) {
  await runStages('setup-extended', 'setup-long');
  await Promise.all([runStages(...builds, 'example-types'), runStages('unit-tagged')]);
  await runStages('unit-extended', 'e2e-extended', ...longSiteStages(), 'unit-long');
}

async function runLongStages() {
  await runStages('setup-long');
  await Promise.all([runStages('build'), runStages('unit-long')]);
  await runStages(...longSiteStages());
}

/** @type {Record<string, (() => Promise<void>)[]>} */
const PLANS = {
  '--ci': [runDefaultSuite, runExtendedSuite],
  '--long-only': [runLongStages],
  '--extended': [runDefaultSuite, runExtendedSuite],
  '--extended-only': [() => runExtendedSuite('build')],
};

const plan = args.map((arg) => PLANS[arg]).find(Array.isArray) ?? [runDefaultSuite];
const stages = args.filter(
  (arg) => !/^(--strict$|--slice=|tests\/)/.test(arg) && !Object.hasOwn(PLANS, arg),
);
const unknown = stages.filter((stage) => !Object.hasOwn(STAGES, stage));
if (unknown.length > 0)
  failUsage(`Unknown stage ${unknown.join(', ')}. Use: ${Object.keys(STAGES).join(', ')}.`);
if (files.length > 0 && stages.length === 0)
  failUsage(`Name a stage too, or use: npx vitest run ${files.join(' ')}`);

mkdirSync(REPORTS, { recursive: true });
dropStaleTypeCache();
if (stages.length > 0) await runStages(...stages);
else for (const run of plan) await run();
console.log(`\n${summary(results, process.uptime())}`);
process.exitCode = results.some(({ outcomes }) => count(outcomes, 'failed') > 0) ? 1 : 0;
