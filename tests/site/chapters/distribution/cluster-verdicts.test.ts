// A passing verdict must describe the reader's own run, which may differ from the model solution.

import { expect, test } from 'vitest';
import { SOLUTION, twoLeaders } from '../../../../src/chapters/distribution/membership/check.ts';
import { byHand, historyOf } from '../../../../src/chapters/distribution/membership/scenario.ts';
import { catchesUpCheaply } from '../../../../src/chapters/distribution/snapshots/check.ts';
import { catchUp } from '../../../../src/chapters/distribution/snapshots/scenario.ts';
import { stage } from '../../../../src/chapters/distribution/snapshots/stages.ts';
import { byRun } from '../answers/table.ts';

test('distribution/membership: both winners of a term are named, even if the first has stepped down', () => {
  const deposeA = historyOf([{ timeout: 2 }, { from: 2, to: 1 }]).slice(byHand.script.length);
  const actions = [...SOLUTION.slice(0, -2), ...deposeA, ...SOLUTION.slice(-2)];
  expect(byRun(byHand, twoLeaders)(actions).message).toContain(
    'A and D were both elected in term 1',
  );
});

test('distribution/snapshots: a cheap catch-up is credited to overwritten values only if there were any', () => {
  const keys = Array.from({ length: 14 }, () => stage('Write eight new keys', 10_000));
  const heal = { do: 'heal', forTicks: 900_000 } as const;
  const { verdict, message } = byRun(catchUp, catchesUpCheaply)([...catchUp.script, ...keys, heal]);
  expect(verdict).toBe('right');
  expect(message).not.toContain('overwritten');
});
