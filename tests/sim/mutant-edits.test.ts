import { expect, test } from 'vitest';
import { MUTANTS } from '../../scripts/mutants/mutants.ts';
import { problemOf } from '../../scripts/mutants/run.ts';
import { STORAGE_MUTANTS } from '../../scripts/mutants/storage.ts';
import { TRANSACTION_MUTANTS } from '../../scripts/mutants/transactions.ts';

test('each edit of a mutant matches the engine exactly once', () => {
  expect(MUTANTS.length).toBeGreaterThanOrEqual(15);
  const problems = [...MUTANTS, ...STORAGE_MUTANTS, ...TRANSACTION_MUTANTS].flatMap(
    ({ name, edits }) =>
      edits.flatMap((edit) => {
        const problem = problemOf(edit);
        return problem === undefined ? [] : [`${name}: ${problem}`];
      }),
  );
  expect(problems, problems.join('\n')).toHaveLength(0);
});
