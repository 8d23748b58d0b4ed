// Three correct implementations of the Raft workshop's last step, and their mutants. A mutant is an
// implementation with one bug. The judge must pass every implementation and fail every mutant.

import { readdirSync, readFileSync } from 'node:fs';
import { type Bug, type BugEdits, type Edit, STEP_OF_BUG } from './bugs.ts';
import { REFERENCE_BUGS } from './reference-bugs.ts';
import { ROLES_BUGS } from './roles-bugs.ts';
import { SIZE_BUGS } from './size-bugs.ts';
import { TICKS_BUGS } from './ticks-bugs.ts';

export interface Implementation {
  readonly name: string;
  readonly code: string;
  readonly bugs: BugEdits;
}

const read = (path: string): string =>
  readFileSync(new URL(path, import.meta.url), 'utf8').replaceAll('\r\n', '\n');

const SOLUTIONS = '../../src/workshop/raft/solutions/';

function solutionOf(step: number): string {
  const names = readdirSync(new URL(SOLUTIONS, import.meta.url));
  return read(SOLUTIONS + names.find((name) => Number.parseInt(name, 10) === step));
}

/** Returns a step's solution with the bugs that the step must reject and whose edits apply to it. */
export function referenceAt(step: number): Implementation {
  const code = solutionOf(step);
  // Step 6 has no clients, so it doesn't run the code of the earlier steps.
  const isTested = (since: number) => since === step || (since < step && step !== 6);
  const bugs = Object.entries(REFERENCE_BUGS).filter(
    ([bug, edits]) =>
      isTested(STEP_OF_BUG[bug as Bug]) && edits.every(([find]) => code.split(find).length === 2),
  );
  return { name: 'reference', code, bugs: Object.fromEntries(bugs) };
}

export const IMPLEMENTATIONS: readonly Implementation[] = [
  {
    name: 'reference',
    code: solutionOf(11),
    bugs: REFERENCE_BUGS,
  },
  { name: 'ticks', code: read('./ticks.ts'), bugs: TICKS_BUGS },
  { name: 'roles', code: read('./roles.ts'), bugs: ROLES_BUGS },
];

export function bugsOf({ bugs }: Implementation): Bug[] {
  return Object.keys(bugs) as Bug[];
}

/** Returns the code with the bug. Throws if an edit does not match exactly once. */
export function mutantOf({ name, code, bugs }: Implementation, bug: Bug): string {
  const edits = bugs[bug];
  if (edits === undefined) throw new Error(`${name} has no mutant "${bug}"`);
  return edited(code, edits, `${name}, "${bug}"`);
}

/** Returns the mutants of size-bugs.ts, one for each bug and each of its steps. */
export function sizeMutants(): { name: string; step: number; code: string }[] {
  return SIZE_BUGS.flatMap(([name, steps, edits]) =>
    steps.map((step) => {
      const code = edited(solutionOf(step), edits, `step ${step}, "${name}"`);
      return { name, step, code };
    }),
  );
}

function edited(code: string, edits: readonly Edit[], label: string): string {
  return edits.reduce((text, [find, replace]) => {
    const parts = text.split(find);
    if (parts.length === 2) return parts.join(replace);
    throw new Error(`${label}: ${parts.length - 1} matches for ${JSON.stringify(find)}`);
  }, code);
}
