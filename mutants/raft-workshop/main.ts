// npm run raft-workshop:mutants -- [--in IMPLEMENTATION] [--case TITLE] [--replay] [BUG ...]
// npm run raft-workshop:mutants -- --correct [--seeds N] [--in IMPLEMENTATION] [--case TITLE]
// npm run raft-workshop:mutants -- --steps [BUG ...]
// npm run raft-workshop:mutants -- --sizes [BUG ...]
// npm run raft-workshop:mutants -- --generated [--in IMPLEMENTATION | --file PATH] [CHANGE ...]
//
// Measures the judge of the Raft workshop, at the last step unless `--steps` or `--sizes` is given.
//
//     (default)     judges the mutants in mutants/raft-workshop
//     --replay      also prints each counterexample
//     --correct     runs each correct implementation on N seeds (default: 10,000), which are divided
//                   evenly among the cases
//     --steps       puts each bug in the solution of the step that teaches it, and of every later step
//     --sizes       judges the solutions that are correct only up to some size, each at its own step
//     --generated   judges mutants that are generated from the syntax tree, and lists the survivors.
//                   Many are still correct, so the list is for review and doesn't set the exit code.
//
// Filters match any part of a name. Exits with code 1 if a mutant survives, or if a correct
// implementation fails.

import { existsSync, readFileSync } from 'node:fs';
import { parseArguments, positiveInteger, usageError } from '../../scripts/arguments.mjs';
import type { Harness } from '../../src/tools/runner/harness.ts';
import { raftHarnessOf } from '../../src/workshop/raft/checks.ts';
import { describeReplay } from '../../src/workshop/raft/figure/describe.ts';
import { mutantsOf } from '../storage-workshop/mutate.ts';
import {
  bugsOf,
  IMPLEMENTATIONS,
  type Implementation,
  mutantOf,
  referenceAt,
  sizeMutants,
} from './mutants.ts';
import { type FailedCase, firstFailure, messageCountOf, quickJudgeOf } from './verdict.ts';

const LAST_STEP = 11;

const { values, positionals } = parseArguments({
  allowPositionals: true,
  options: {
    in: { type: 'string', default: '' },
    case: { type: 'string', default: '' },
    replay: { type: 'boolean', default: false },
    correct: { type: 'boolean', default: false },
    steps: { type: 'boolean', default: false },
    sizes: { type: 'boolean', default: false },
    generated: { type: 'boolean', default: false },
    file: { type: 'string' },
    seeds: { type: 'string', default: '10000' },
  },
});
const seedCount = positiveInteger('seeds', values.seeds);
if (values.file && !existsSync(values.file)) usageError(`${values.file} does not exist`);

const isChosen = (name: string): boolean =>
  positionals.length === 0 || positionals.some((part) => name.includes(part));

/** Runs the selected cases, and measures the CPU time that they take. */
async function judge(
  harness: Harness,
  code: string,
): Promise<{ failed: FailedCase | undefined; seconds: string }> {
  const cases = harness.cases.filter(({ title }) => title.includes(values.case));
  if (cases.length === 0) usageError(`No case matches "${values.case}"`);
  const began = process.cpuUsage();
  const failed = await firstFailure({ ...harness, cases }, code);
  const { user, system } = process.cpuUsage(began);
  return { failed, seconds: `${((user + system) / 1e6).toFixed(1).padStart(5)} s` };
}

function describeFailure({ title, message, replay }: FailedCase, code: string): string {
  if (replay === undefined) return `${title}: ${message}`;
  const messages = `${messageCountOf(replay)}`.padStart(3);
  const summary = `${messages} messages  ${replay.property.padEnd(20)}  ${title}`;
  return values.replay ? `${summary}\n${describeReplay(replay, code)}\n` : summary;
}

async function judgeMutants(implementation: Implementation): Promise<void> {
  const bugs = bugsOf(implementation).filter(isChosen);
  let caught = 0;
  for (const bug of bugs) {
    const code = mutantOf(implementation, bug);
    const { failed, seconds } = await judge(raftHarnessOf(LAST_STEP), code);
    const outcome = failed ? describeFailure(failed, code) : 'SURVIVED';
    console.log(`${implementation.name.padEnd(9)}  ${bug.padEnd(45)} ${seconds}  ${outcome}`);
    if (failed) caught++;
    else process.exitCode = 1;
  }
  console.log(`${implementation.name}: ${caught} of ${bugs.length} mutants caught\n`);
}

async function judgeCorrect({ name, code }: Implementation): Promise<void> {
  const { cases } = raftHarnessOf(LAST_STEP);
  const seeds = Math.ceil(seedCount / cases.length);
  const { failed, seconds } = await judge(raftHarnessOf(LAST_STEP, { seeds }), code);
  const outcome = failed
    ? `FALSE ALARM ${describeFailure(failed, code)}\n${failed.message}`
    : `passed ${seeds} seeds of each case`;
  console.log(`${name.padEnd(9)} ${seconds}  ${outcome}`);
  if (failed) process.exitCode = 1;
}

async function judgeStep(step: number): Promise<void> {
  const rejects = quickJudgeOf(step);
  const reference = referenceAt(step);
  const bugs = bugsOf(reference).filter(isChosen);
  let caught = 0;
  for (const bug of bugs) {
    if (await rejects(mutantOf(reference, bug))) caught++;
    else console.log(`SURVIVED  step ${step}: ${bug}`);
  }
  console.log(`step ${step}: ${caught} of ${bugs.length} mutants caught`);
  if (caught < bugs.length) process.exitCode = 1;
}

async function judgeSizes(): Promise<void> {
  const mutants = sizeMutants().filter(({ name }) => isChosen(name));
  let caught = 0;
  for (const { name, step, code } of mutants) {
    if (await quickJudgeOf(step)(code)) caught++;
    else console.log(`SURVIVED  step ${step}: ${name}`);
  }
  console.log(`sizes: ${caught} of ${mutants.length} mutants caught`);
  if (caught < mutants.length) process.exitCode = 1;
}

async function judgeGenerated({ name, code }: Implementation): Promise<void> {
  const rejects = quickJudgeOf(LAST_STEP);
  if (await rejects(code)) throw new Error(`${name} fails without any change`);
  const mutants = mutantsOf(code).filter((mutant) => isChosen(mutant.name));
  let caught = 0;
  for (const mutant of mutants) {
    if (await rejects(mutant.code)) caught++;
    else console.log(`survived  line ${mutant.line}  ${mutant.name}`);
  }
  console.log(`${name}: ${caught} of ${mutants.length} generated mutants caught\n`);
}

const chosen = values.file
  ? [{ name: values.file, code: readFileSync(values.file, 'utf8'), bugs: {} }]
  : IMPLEMENTATIONS.filter(({ name }) => name.includes(values.in));
if (chosen.length === 0) usageError(`No implementation matches "${values.in}"`);
if (values.steps) for (let step = 1; step <= LAST_STEP; step++) await judgeStep(step);
else if (values.sizes) await judgeSizes();
else if (values.generated) for (const one of chosen) await judgeGenerated(one);
else for (const one of chosen) await (values.correct ? judgeCorrect : judgeMutants)(one);
