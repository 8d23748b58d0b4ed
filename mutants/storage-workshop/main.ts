// npm run workshop:mutants -- [--match TEXT] [STEP ...]
//
// Measures the storage workshop's judge with generated mutants: all those of the last solution, and
// those of the lines that each earlier solution adds. It also judges the mistakes in size-bugs.ts,
// which `--match size:` selects. A mutant stops at its first failing case. Exits with code 1 unless
// the survivors are exactly those in survivors.txt.

import { globSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parseArguments, usageError } from '../../scripts/arguments.mjs';
import type { Case } from '../../src/tools/runner/harness.ts';
import { programOf } from '../../src/tools/runner/program-in-node.ts';
import { harnessOf, STEPS } from '../../src/workshop/checks/harness.ts';
import { type Mutant, mutantsOf } from './mutate.ts';
import { sizeBugsOf } from './size-bugs.ts';
import { readSurvivors } from './survivors.ts';

const SOLUTIONS = new URL('../../src/workshop/solutions/', import.meta.url);
const sources = globSync('*.ts', { cwd: fileURLToPath(SOLUTIONS) })
  .sort()
  .map((name) => readFileSync(new URL(name, SOLUTIONS), 'utf8'));

const explained = new Set(readSurvivors(new URL('survivors.txt', import.meta.url)));

function mutantsOfStep(step: number): Pick<Mutant, 'name' | 'code'>[] {
  const source = sources[step - 1] as string;
  const lines = source.split('\n');
  const old = new Set(step === STEPS ? [] : sources[step - 2]?.split('\n'));
  const generated = mutantsOf(source).filter(({ line }) => !old.has(lines[line - 1] as string));
  const all = [...generated, ...sizeBugsOf(step, source)];
  return all.map(({ name, code }) => ({ name: `${step} ${name}`, code }));
}

/** Moves the case that rejects the code to the front, because it is likely to reject the next. */
async function isRejected(code: string, cases: Case[]): Promise<boolean> {
  const program = await programOf(code, 'open');
  if ('message' in program) throw new Error(`${program.message} in line ${program.line}:\n${code}`);
  for (const [at, one] of cases.entries()) {
    if ((await one.run(program.restart(), program)) === undefined) continue;
    cases.unshift(...cases.splice(at, 1));
    return true;
  }
  return false;
}

const { values, positionals } = parseArguments({
  allowPositionals: true,
  options: { match: { type: 'string', multiple: true, default: [''] } },
});
const isChosen = (name: string) => values.match.some((text) => name.includes(text));
const steps = positionals.length > 0 ? positionals.map(Number) : sources.map((_, at) => at + 1);
if (!steps.every((step) => sources[step - 1])) usageError(`STEP must be from 1 to ${STEPS}`);

const total = { mutants: 0, survivors: 0 };
for (const step of steps) {
  const cases = [...harnessOf(step).cases];
  if (await isRejected(sources[step - 1] as string, cases))
    throw new Error(`Solution ${step} fails its own step.`);
  const mutants = mutantsOfStep(step).filter(({ name }) => isChosen(name));
  const survivors = new Set<string>();
  for (const { name, code } of mutants) {
    if (await isRejected(code, cases)) continue;
    survivors.add(name);
    if (!explained.has(name)) report(`UNEXPLAINED  ${name}`);
  }
  for (const name of explained)
    if (name.startsWith(`${step} `) && isChosen(name) && !survivors.has(name))
      report(`NO LONGER SURVIVES  ${name}`);
  console.log(`step ${step}: ${mutants.length - survivors.size} of ${mutants.length} rejected`);
  total.mutants += mutants.length;
  total.survivors += survivors.size;
}
console.log(`${total.mutants - total.survivors} of ${total.mutants} mutants rejected`);

function report(problem: string): void {
  console.log(problem);
  process.exitCode = 1;
}
