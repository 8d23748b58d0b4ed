// npm test -- [OPTION ...] [PATH ...]
//
// Installs what is missing, builds the site, runs Vitest and Playwright, and counts their results.
//
//   PATH          a test file, a source file, a directory, or a chapter such as tree/compaction;
//                 for a source file without tests, those of the nearest directory run
//   --tier=TIER   default, extended or long; each includes those before it
//   --shard=N/M   only one of M equal parts of the tests
//   --unit        only Vitest, which needs no build
//   --strict      fail, instead of skipping tests, if a browser or a server cannot be installed
//   --ci          what .ci/run runs: the default tier, and the shards that the commit chooses
//
// To watch a file, or to select tests by name, use: npx vitest FILE [-t NAME]
// To update recorded results, use: npm run record

import { parseArguments, usageError } from './arguments.mjs';
import { checkStatically } from './check.ts';
import { hasChromium } from './chromium.mjs';
import { chromiumRemedy } from './install/system.mjs';
import { limitNativeHeaps, memoryPlan } from './memory.ts';
import { addFailure, check, finish, runTests } from './test/commands.ts';
import { rotation } from './test/rotation.ts';
import { filesOf, type Selection, select } from './test/select.ts';
import { type Tier, tiersAfter } from './test/tiers.ts';

const [flag, text] = [{ type: 'boolean' }, { type: 'string' }] as const;
const { values, positionals: paths } = parseArguments({
  options: { tier: text, shard: text, unit: flag, strict: flag, ci: flag },
  allowPositionals: true,
});
/** The tests of some selected files may all be in a later tier, or have other titles. */
const mayBeEmpty = paths.length > 0;

function readSelections(): Selection[] {
  const { ci, shard } = values;
  const tier = values.tier as Tier | undefined;
  try {
    tiersAfter(tier); // refuses an unknown tier
    const [, index, count] = /^([1-9]\d*)\/(\d+)$/.exec(shard ?? '1/1') ?? [];
    if (!(Number(index) <= Number(count)))
      throw new Error(`There is no shard "${shard}". Write the third of 13 as 3/13.`);
    if ([ci, shard, paths[0]].filter(Boolean).length > 1 || (ci && tier))
      throw new Error('A shard takes no PATH, and --ci selects its own tests.');
    if (ci) return rotation();
    if (paths.length === 0) return [{ tier: tier ?? 'default', shard }];
    return select(paths, tier);
  } catch (error) {
    return usageError((error as Error).message);
  }
}

const isSpec = (path: string): boolean => path.endsWith('.spec.ts');
const specsOf = (selection: Selection): string[] =>
  values.unit ? [] : filesOf(selection).filter(isSpec);

/** Reports whether the tests can run in a browser. A run of some paths installs only Chromium. */
async function install(selections: readonly Selection[]): Promise<boolean> {
  const isDefault = selections.every(({ tier }) => tier === 'default');
  const usesBrowser = (path: string): boolean => /\.(spec|browser)\./.test(path);
  if (isDefault && !selections.flatMap(filesOf).some(usesBrowser)) return true;
  const options = ['--browser'];
  const isStrict = values.strict || values.ci;
  if (!isDefault && (paths.length === 0 || isStrict))
    options.push('--firefox', '--webkit', '--postgres', '--sqlite');
  if (isStrict) options.push('--strict');
  if ((await check(`node scripts/setup.mjs ${options.join(' ')}`)) || (await hasChromium()))
    return true;
  addFailure(`The tests in a browser did not run. ${await chromiumRemedy()}`, 0);
  return false;
}

/** Builds the site for the specs, and again under `/` if one of them needs that. */
async function build(selections: readonly Selection[]): Promise<boolean> {
  const command = 'node scripts/site.mjs build';
  if (selections.flatMap(specsOf).length === 0 || !(await check(command))) return false;
  const first = selections.filter(({ shard = '1/1' }) => shard.startsWith('1/'));
  const env = { BASE_PATH: '/', OUT_DIR: 'dist-root', REPOSITORY_URL: 'https://example.org/db' };
  return !first.flatMap(specsOf).some((path) => path.includes('.root.')) || check(command, env);
}

function optionsOf({ shard, title }: Selection, titleOption: string): string[] {
  return [...(shard ? [`--shard=${shard}`] : []), ...(title ? [`${titleOption}=${title}`] : [])];
}

async function vitest(selection: Selection, hasBrowser: boolean, env = {}): Promise<number> {
  if (mayBeEmpty && filesOf(selection).every(isSpec)) return 0;
  const args = ['run', ...optionsOf(selection, '-t'), ...(selection.prefixes ?? [])];
  if (!hasBrowser) args.push('--project=!browser*');
  return runTests('vitest', args, { tier: selection.tier, mayBeEmpty, env });
}

async function playwright(selection: Selection): Promise<number> {
  if (specsOf(selection).length === 0) return 0;
  const args = ['test', ...optionsOf(selection, '--grep')];
  if (selection.prefixes) args.push('--pass-with-no-tests', ...specsOf(selection));
  return runTests('playwright', args, { tier: selection.tier, mayBeEmpty });
}

const selections = readSelections();
const memory = memoryPlan();
limitNativeHeaps();
const hasBrowser = await install(selections);

// The build and the static checks use about one core, so they overlap with the default tier.
// Nothing overlaps with a later tier, whose real servers and browsers would time out.
const [first, ...rest] = selections as [Selection];
const overlaps = first.tier === 'default' && specsOf(first).length > 0 && !memory.isShort;
const prepare = async (): Promise<boolean> => {
  const isBuilt = await build(selections);
  if (values.ci) await checkStatically();
  return isBuilt;
};
const preparing = overlaps ? prepare() : undefined;
const workers = overlaps ? { VITEST_MAX_WORKERS: `${memory.workersBesideBuild}` } : {};
let count = await vitest(first, hasBrowser, workers);
await preparing;
for (const selection of rest) count += await vitest(selection, hasBrowser);
if ((await (preparing ?? prepare())) && hasBrowser)
  for (const selection of selections) count += await playwright(selection);
if (mayBeEmpty && count === 0)
  addFailure('No test ran. Pass a later --tier, or for a spec, omit --unit.');
finish();
