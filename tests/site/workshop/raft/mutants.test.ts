// Checks that the mutants still apply. `npm run raft-workshop:mutants` judges them.

import { expect, test } from 'vitest';
import { bugsOf, IMPLEMENTATIONS, mutantOf } from '../../../../mutants/raft-workshop/mutants.ts';

test.each(IMPLEMENTATIONS)('every bug makes a distinct change to $name', (implementation) => {
  const mutants = bugsOf(implementation).map((bug) => mutantOf(implementation, bug));
  expect(new Set([implementation.code, ...mutants]).size).toBe(mutants.length + 1);
});
