// The stages of a test run, and the commands that each one needs for the selected tests.

import { type Outcome, playwrightOutcomes, vitestOutcomes } from './results.mjs';
import { type Selection, TEST_FILES } from './select.ts';
import { assignSlices, type Coverage, limitOf } from './slices.ts';
import { includes, TIERS, type Tier, tierOf } from './tiers.ts';

export interface Run extends Selection, Coverage {
  readonly isStrict: boolean;
}

export interface Step {
  readonly name: string;
  /** A shell command. */
  readonly command: string;
  readonly env?: Record<string, string>;
  /** Output that fails the step. */
  readonly forbids?: RegExp;
  /** Present if the command is a test runner. */
  readonly tests?: {
    /** The runner's configuration reads this from the file that TEST_RUN names. */
    readonly run: Run;
    /** Whether any of the tests may launch Chromium. */
    readonly needsChromium: boolean;
    /** Whether all of them do. */
    readonly isInBrowser: boolean;
    /** Parses the report, which the runner writes to the file that TEST_REPORT names. */
    readonly parse: (json: string) => Outcome[];
  };
}

type Stage = (run: Run) => Step[];

/** Matches a warning from Astro, Vite or TypeDoc. */
const WARNING = /\[WARN\]|\(!\)|\[warning\]/;
const BUILD: Step = { name: 'build', command: 'node scripts/site.mjs build', forbids: WARNING };
/** The second build differs from the first in its base path, and links to a repository. */
const ROOT_BUILD: Step = {
  ...BUILD,
  name: 'build under /',
  env: { BASE_PATH: '/', OUT_DIR: 'dist-root', REPOSITORY_URL: 'https://example.org/ferrisdb' },
};

const CUE_TESTS = 'tests/site/chapters/cues.long.test.ts';

const isSpec = (path: string): boolean => path.endsWith('.spec.ts');
const isRootSpec = (path: string): boolean => path.endsWith('.root.spec.ts');
const slices = assignSlices(TEST_FILES.filter((path) => !isSpec(path) || isRootSpec(path)));

/** Returns the last tier in which a file runs. spec-filter.ts slices other specs test by test. */
function limitOfFile(run: Run, path: string): Tier | undefined {
  const limit = slices.has(path) ? limitOf(run, path, slices.get(path)!) : run.tier;
  return includes(limit, tierOf(path)) ? limit : undefined;
}

function filter(run: Run, keeps: (path: string) => boolean): Run {
  return { ...run, own: run.own.filter(keeps), shared: run.shared.filter(keeps) };
}

/** Each file runs once, together with the others that run up to the same tier. */
function vitest(place: 'node' | 'browser', whole: Run): Step[] {
  const isInBrowser = place === 'browser';
  const isHere = (path: string): boolean =>
    !isSpec(path) && path.endsWith('.browser.test.ts') === isInBrowser;
  const step = (name: string, run: Run): Step => ({
    name,
    command: `vitest run${run.tier === 'default' ? ' --tags-filter=!extended' : ''}`,
    env: { TEST_TIER: run.tier, SLICE: `${run.slice ?? ''}` },
    tests: {
      run,
      isInBrowser,
      needsChromium: isInBrowser || run.own.some((path) => tierOf(path) !== 'default'),
      parse: (json) => vitestOutcomes(JSON.parse(json), run),
    },
  });
  return TIERS.flatMap((tier) => {
    const run = filter(whole, (path) => isHere(path) && limitOfFile(whole, path) === tier);
    const name = tier === 'default' ? place : `${place} ${tier}`;
    return [
      step(name, { ...run, tier, title: '' }),
      step(`${name} shared`, { ...run, tier, own: run.shared }),
    ].filter(({ tests }) => tests!.run.own.length > 0);
  });
}

function specsOf(run: Run): string[] {
  return [...run.own, ...run.shared].filter((path) => isSpec(path) && limitOfFile(run, path));
}

/** A chapter's cues have the first step, so that a wrong cue is reported within seconds. */
const node: Stage = (run) => {
  const cues = filter({ ...run, own: [] }, (path) => path === CUE_TESTS);
  const shared = run.shared.filter((path) => path !== CUE_TESTS);
  const first = vitest('node', cues).map((step) => ({ ...step, name: 'cues' }));
  return [...first, ...vitest('node', { ...run, shared })];
};
const browser: Stage = (run) => vitest('browser', run);
const unit: Stage = (run) => [...node(run), ...browser(run)];

const e2e: Stage = (run) => {
  const specs = specsOf(run);
  if (specs.length === 0) return [];
  const parse = (json: string): Outcome[] => playwrightOutcomes(JSON.parse(json));
  const command = `playwright test ${specs.join(' ')}`;
  return [{ name: 'e2e', command, tests: { run, isInBrowser: true, needsChromium: true, parse } }];
};

const build: Stage = (run) => {
  const specs = specsOf(run);
  if (specs.length === 0) return [];
  return specs.some(isRootSpec) ? [BUILD, ROOT_BUILD] : [BUILD];
};

function commands(table: Record<string, string>): Stage {
  return () => Object.entries(table).map(([name, command]) => ({ name, command }));
}

/** Installs the browsers and servers that the run's tier needs. */
export const setup: Stage = ({ tier, isStrict }) => {
  const options = ['--browser'];
  if (tier !== 'default') options.push('--firefox', '--webkit', '--postgres', '--sqlite');
  if (isStrict) options.push('--strict');
  return [{ name: 'setup', command: `node scripts/setup.mjs ${options.join(' ')}` }];
};

/** Returns the stages of static checks in a whole run. The default tier has none. */
export function staticChecksOf({ tier }: Run): string[] {
  return tier === 'default' ? [] : ['types', 'lint', 'example-types'];
}

/** Returns a stage that has a tier of its own, and omits some files. */
function preset(stage: Stage, tier: Tier, omitted: RegExp): Stage {
  return (run) => stage(filter({ ...run, tier, slice: undefined }, (path) => !omitted.test(path)));
}

/** These tests are in the extended tier, but they need no browser. */
const conventions: Stage = (run) => {
  const [step] = preset(node, 'extended', /^(?!tests\/conventions\/)/)(run);
  if (!step) return [];
  return [{ ...step, name: 'conventions', tests: { ...step.tests!, needsChromium: false } }];
};

export const STAGES: Record<string, Stage> = {
  // Writes .astro/types.d.ts, which the type checks need. A build also writes it.
  sync: commands({ 'astro sync': 'astro sync' }),
  types: commands({
    'svelte-check':
      'svelte-check --tsconfig ./tsconfig.json --tsgo --fail-on-warnings --output human',
    'astro check':
      'astro check --noSync --tsconfig tsconfig.astro.json --minimumFailingSeverity warning',
    'package types':
      'node node_modules/@typescript/native/bin/tsc -p tsconfig.package.json --noEmit',
    'library types':
      'node src/build/prebuild.mjs types && tsc -p tests/package/consumer/tsconfig.json',
  }),
  'example-types': commands({
    'example types':
      'svelte-check --workspace examples/todo --tsconfig ../../tests/examples/tsconfig.todo.json --fail-on-warnings',
  }),
  lint: commands({
    biome: 'biome check --error-on-warnings',
    prettier: 'prettier --check --cache src',
  }),
  build,
  node,
  browser,
  e2e,
  // The unit tests of `npm run check`.
  conventions,
  quick: preset(node, 'default', /\/(cli|crash|damage|examples|fuzz|model|stress|swarm)[/.]/),
  // The extended tier of the files in `npm test`, which need no other program.
  'unit-tagged': preset(unit, 'extended', /\.extended\./),
};
