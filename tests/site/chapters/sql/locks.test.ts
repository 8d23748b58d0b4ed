import { expect, test } from 'vitest';
import { searchDeadlocks } from '../../../../engine/teaching/locks/schedule.ts';
import { deadlock, step, TRANSFERS } from '../../../../src/chapters/sql/locks/scenario.ts';
import { SOLUTION, threeTransfers } from '../../../../src/chapters/sql/locks/three-scenario.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { sentencesOf } from './sentences.ts';

test('the suggested press causes the deadlock', () => {
  expect(sentencesOf(deadlock, 'act', step(1))).toMatchInlineSnapshot(`
    [
      "T2 waits, because Ann’s row is locked by T1.",
      "Deadlock: T2 waits for T1, which waits for T2. Aborting one victim, here T2, breaks the cycle.",
    ]
  `);
});

test('both figures rewind', () => {
  checkRewind(threeTransfers, { ...scriptOf(threeTransfers), actions: SOLUTION });
});

test('the statement after the poster closes the cycle, and both transfers commit in the end', () => {
  const { entries, state } = resultOfRun(deadlock, deadlock.script);
  expect(entries[deadlock.poster!(entries)]?.event.view.deadlock?.victim).toBe(1);
  expect(state.progress.map(({ status }) => status)).toEqual(['committed', 'committed']);
});

test('transfers that lock in the same order never deadlock', () => {
  expect(searchDeadlocks(TRANSFERS.same).deadlocks).toBe(0);
});

test('a link cannot step a waiting transaction or move a statement that does not exist', () => {
  expect(resultOfRun(deadlock, [0, 1, 0, 0, 0].map(step)).entries).toHaveLength(3);
  for (const position of [-1, 0.5, 1, 'length'])
    expect(threeTransfers.parse({ do: 'swap', transaction: 1, position })).toBeUndefined();
});
