// npm run raft-workshop:mutants -- [--in IMPLEMENTATION] [--case TITLE] [--replay] [BUG ...]
// npm run raft-workshop:mutants -- --correct [--seeds N] [--in IMPLEMENTATION] [--case TITLE]
//
// Measures the judge of the Raft workshop's last step. The first form judges the mutants in
// tests/unit/workshop/raft/implementations. The second runs each correct implementation on N seeds
// (default: 10,000), which are divided evenly among the cases. Filters match any part of a name.
// `--replay` prints each counterexample. Exits with code 1 if a mutant survives unexpectedly, or if
// a correct implementation fails.

import { parseArgs } from 'node:util';
import type { Harness } from '../src/kit/runner/harness.ts';
import { raftHarnessOf } from '../src/workshop/raft/checks.ts';
import { describeReplay } from '../src/workshop/raft/figure/describe.ts';
import {
  bugsOf,
  IMPLEMENTATIONS,
  type Implementation,
  mutantOf,
} from '../tests/unit/workshop/raft/implementations/mutants.ts';
import {
  type FailedCase,
  firstFailure,
  messageCountOf,
} from '../tests/unit/workshop/raft/implementations/verdict.ts';

const LAST_STEP = 11;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    in: { type: 'string', default: '' },
    case: { type: 'string', default: '' },
    replay: { type: 'boolean', default: false },
    correct: { type: 'boolean', default: false },
    seeds: { type: 'string', default: '10000' },
  },
});

/** Runs the selected cases, and measures the CPU time that they take. */
async function judge(
  harness: Harness,
  code: string,
): Promise<{ failed: FailedCase | undefined; seconds: string }> {
  const cases = harness.cases.filter(({ title }) => title.includes(values.case));
  if (cases.length === 0) throw new Error(`no case matches "${values.case}"`);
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
  const bugs = bugsOf(implementation).filter(
    (bug) => positionals.length === 0 || positionals.some((part) => bug.includes(part)),
  );
  let caught = 0;
  for (const bug of bugs) {
    const code = mutantOf(implementation, bug);
    const { failed, seconds } = await judge(raftHarnessOf(LAST_STEP), code);
    const isKnown = implementation.survivors.includes(bug);
    const survival = isKnown ? 'survived, as expected' : 'SURVIVED';
    const outcome = failed ? describeFailure(failed, code) : survival;
    console.log(`${implementation.name.padEnd(9)}  ${bug.padEnd(45)} ${seconds}  ${outcome}`);
    if (failed) caught++;
    else if (!isKnown) process.exitCode = 1;
  }
  console.log(`${implementation.name}: ${caught} of ${bugs.length} mutants caught\n`);
}

async function judgeCorrect({ name, code }: Implementation): Promise<void> {
  const { cases } = raftHarnessOf(LAST_STEP);
  const seeds = Math.ceil(Number(values.seeds) / cases.length);
  const { failed, seconds } = await judge(raftHarnessOf(LAST_STEP, { seeds }), code);
  const outcome = failed
    ? `FALSE ALARM ${describeFailure(failed, code)}\n${failed.message}`
    : `passed ${seeds} seeds of each case`;
  console.log(`${name.padEnd(9)} ${seconds}  ${outcome}`);
  if (failed) process.exitCode = 1;
}

const chosen = IMPLEMENTATIONS.filter(({ name }) => name.includes(values.in));
if (chosen.length === 0) throw new Error(`no implementation matches "${values.in}"`);
if (!(Number(values.seeds) >= 1)) throw new Error('--seeds must be a positive number');
for (const implementation of chosen)
  await (values.correct ? judgeCorrect : judgeMutants)(implementation);
