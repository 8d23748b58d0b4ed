// Checks that every edit in mutants/ still applies. Slower tests check that the mutants are caught.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { MUTANTS } from '../../mutants/engine/mutants.ts';
import { problemOf } from '../../mutants/engine/run.ts';
import { STORAGE_MUTANTS } from '../../mutants/engine/storage.ts';
import { STRESS_MUTANTS } from '../../mutants/engine/stress.ts';
import { TRANSACTION_MUTANTS } from '../../mutants/engine/transactions.ts';
import { TWO_PHASE_MUTANTS } from '../../mutants/engine/two-phase.ts';
import { EARLY_RESPONSES } from '../../mutants/raft-workshop/early-responses.ts';
import {
  bugsOf,
  IMPLEMENTATIONS,
  mutantOf,
  sizeMutants,
} from '../../mutants/raft-workshop/mutants.ts';
import { CONSISTENCY_TRIALS } from '../../mutants/trials/consistency.ts';
import { STORAGE_TRIALS } from '../../mutants/trials/storage.ts';
import { STORAGE_BUGS } from '../../mutants/trials/storage-bugs.ts';
import { findDeclaration, textOf } from '../../src/tools/code/symbols.ts';

function expectApplicable(directory: string, problems: readonly string[]): void {
  if (problems.length > 0)
    expect.fail(`Update these edits in mutants/${directory}/ by hand:\n${problems.join('\n')}`);
}

test('each edit of a mutant matches the engine exactly once', () => {
  const mutants = [
    ...MUTANTS,
    ...STORAGE_MUTANTS,
    ...STRESS_MUTANTS,
    ...TRANSACTION_MUTANTS,
    ...TWO_PHASE_MUTANTS,
  ];
  const problems = mutants.flatMap(({ name, edits }) =>
    edits.map(problemOf).flatMap((problem) => (problem ? `"${name}": ${problem}` : [])),
  );
  expectApplicable('engine', problems);
});

test.each(Object.entries({ ...STORAGE_TRIALS, ...CONSISTENCY_TRIALS }))(
  '%s: each edit matches the editable function',
  (page, { trial: { editable }, harmful, harmless }) => {
    const source = readFileSync(editable.path, 'utf8');
    const text = textOf(source, findDeclaration(source, editable));
    const problems = [
      ...Object.values(harmful),
      ...harmless,
      ...Object.values(STORAGE_BUGS[page] ?? {}),
    ]
      .filter(([find, replace]) => text.replace(find, replace) === text)
      .map(([find]) => `${editable.symbol} in ${editable.path} has no match for: ${find}`);
    expectApplicable('trials', problems);
  },
);

test.each(IMPLEMENTATIONS)('every Raft bug makes a distinct change to $name', (implementation) => {
  const { name, code } = implementation;
  const mutants = bugsOf(implementation).map((bug) => mutantOf(implementation, bug));
  expect(new Set([code, ...mutants]).size).toBe(mutants.length + 1);
  const problems = EARLY_RESPONSES.filter((one) => one.implementation === name)
    .filter(({ find }) => !code.includes(find))
    .map(({ title, find }) => `"${title}": no match for: ${find}`);
  expectApplicable('raft-workshop', problems);
});

test('every size bug makes a distinct change to a Raft solution', () => {
  const mutants = sizeMutants();
  expect(new Set(mutants.map(({ code }) => code)).size).toBe(mutants.length);
});
