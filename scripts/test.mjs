// `npm test`: runs the stages, continues after a failure, and ends with one summary.
// `npm test -- --help` lists the options, and docs/testing.md explains the tiers.

import { existsSync } from 'node:fs';
import { hasChromium } from './chromium.mjs';
import { chromiumRemedy } from './install/system.mjs';
import { limitNativeHeaps, memoryPlan } from './memory.ts';
import { parseArguments, USAGE } from './test/arguments.ts';
import { execute } from './test/execute.ts';
import { count, summary } from './test/results.mjs';
import { STAGES, setup, staticChecksOf } from './test/stages.ts';

/** @typedef {import('./test/stages.ts').Step & { stage: string }} Step */

/** @param {string} message @returns {never} */
function failUsage(message) {
  console.error(`${message}\n\n${USAGE}`);
  process.exit(2);
}

/** @param {string[]} args */
function readArguments(args) {
  if (args.includes('--help') || args.includes('-h')) {
    console.log(USAGE);
    process.exit(0);
  }
  try {
    return parseArguments(args);
  } catch (error) {
    failUsage(error.message.replace(/ To specify a positional.*/, ''));
  }
}

const { run, stages, hasPaths } = readArguments(process.argv.slice(2));
/** @type {import('./test/results.mjs').StepResult[]} */
const results = [];
const memory = memoryPlan();
/** The instructions for getting a browser, if the setup has found none. @type {string | undefined} */
let browserRemedy;

/** @param {string[]} names @returns {Step[]} */
function stepsOf(...names) {
  return names.flatMap((stage) => STAGES[stage](run).map((step) => ({ ...step, stage })));
}

/** Returns the command that repeats a step. A test file's path can be appended. @param {Step} step */
function repeatCommand({ stage, tests }) {
  const { tier, slice, isRotation } = tests?.run ?? run;
  const words = ['npm test --', isRotation && tier === 'long' ? '--ci' : `--tier=${tier}`];
  if (tier === 'long' && slice) words.push(`--slice=${slice}`);
  if (slice && process.env.TEST_SLICES) words.unshift(`TEST_SLICES=${process.env.TEST_SLICES}`);
  if (!tests) words.push(stage);
  return words.join(' ');
}

/** @param {Step[]} steps */
async function runSteps(steps) {
  for (const step of steps) {
    if (browserRemedy && step.tests?.isInBrowser) {
      const outcomes = [
        { name: `${step.name}: all tests, which need Chromium`, status: 'skipped' },
      ];
      results.push({ name: step.name, seconds: 0, outcomes });
      continue;
    }
    // A spec takes a second to open its page, so only unit tests have a limit.
    const hasTimeLimit = step.tests?.run.tier === 'default' && step.stage !== 'e2e';
    results.push({ ...(await execute(step)), command: repeatCommand(step), hasTimeLimit });
  }
}

/** A run of a few files installs only Chromium, and skips the tests that need another program. */
async function install(/** @type {Step[]} */ steps) {
  if (!steps.some(({ tests }) => tests?.needsChromium)) return;
  const [step] = setup(hasPaths && !run.isStrict ? { ...run, tier: 'default' } : run);
  const result = await execute(step);
  results.push(result);
  if (count(result.outcomes, 'failed') > 0 && !(await hasChromium()))
    browserRemedy = await chromiumRemedy();
}

/** @param {Step} step */
function besideBuild(step) {
  return { ...step, env: { ...step.env, VITEST_MAX_WORKERS: `${memory.workersBesideBuild}` } };
}

/**
 * The build and the static checks use about one core, so they overlap with the default tier. Nothing
 * overlaps with a later tier, whose real servers and browsers would time out.
 */
async function runAllStages() {
  const tests = stepsOf('node', 'browser', 'e2e');
  const quick = tests.filter((step) => step.tests.run.tier === 'default');
  const checks = stepsOf(...staticChecksOf(run));
  await install(tests);
  if (memory.isShort) {
    console.log('Memory is short, so the stages run in turn.');
    return runSteps([...stepsOf('build'), ...checks, ...tests]);
  }
  const built = runSteps(stepsOf('build'));
  const unitsDone = runSteps(quick.filter(({ stage }) => stage !== 'e2e').map(besideBuild));
  await Promise.all([
    built.then(() => runSteps(checks)),
    Promise.all([built, unitsDone]).then(() =>
      runSteps(quick.filter(({ stage }) => stage === 'e2e')),
    ),
  ]);
  await runSteps(tests.filter((step) => !quick.includes(step)));
}

async function runNamedStages() {
  const needsSync = stages.includes('types') && !existsSync('.astro/types.d.ts');
  const steps = stepsOf(...new Set(needsSync ? ['sync', ...stages] : stages));
  if (steps.length === 0) failUsage('No test is in this tier and stage. Try --tier=long.');
  await install(steps);
  await runSteps(steps);
}

const scope = run.isRotation ? 'The rotation' : `The ${run.tier} tier`;
const slice = run.slice ? `, slice ${run.slice}` : '';
console.log(`${scope}${slice}. Each step writes its output to .reports/.\n`);
limitNativeHeaps();
await (stages.length > 0 ? runNamedStages() : runAllStages());
console.log(summary(results, process.uptime(), browserRemedy));
process.exitCode = results.some(({ outcomes }) => count(outcomes, 'failed') > 0) ? 1 : 0;
