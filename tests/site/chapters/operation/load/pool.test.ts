// The figure of leaked and closed connections.

import { expect, test } from 'vitest';
import { pool, runPool } from '../../../../../src/chapters/operation/load/pool-scenario.ts';
import { resultOfRun } from '../../../../../src/kit/exercise/history.ts';
import { sentencesAfter } from '../../sentences.ts';

const THROWN = ['threw', 'threw', 'threw', 'threw'];

test.each([
  ['leak', false, ['ok', ...THROWN, 'timed out']],
  ['leak', true, ['ok', ...THROWN, 'ok']],
  ['idle', false, ['ok', 'gone away']],
  ['idle', true, ['ok', 'ok']],
] as const)('%s, fixed: %s', (trouble, isFixed, outcomes) => {
  expect(resultOfRun(pool, [runPool(trouble, isFixed)]).state.outcomes).toEqual(outcomes);
});

test('the leak is narrated from its first connection to the timeout', () => {
  expect(sentencesAfter(pool, (player) => player.actInstead([runPool('leak')]))).toEqual([
    expect.stringContaining('releases the connection'),
    expect.stringContaining('lost 1 of 4'),
    expect.stringContaining('lost 4 of 4'),
    expect.stringContaining('times out'),
  ]);
});
