import { expect, test } from 'vitest';
import { MUTANTS } from '../../../../mutants/engine/mutants.ts';
import { problemOf } from '../../../../mutants/engine/run.ts';
import { STORAGE_MUTANTS } from '../../../../mutants/engine/storage.ts';
import { TRANSACTION_MUTANTS } from '../../../../mutants/engine/transactions.ts';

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
