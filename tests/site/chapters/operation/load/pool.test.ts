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
  expect(
    sentencesAfter(pool, (player) => player.actInstead([runPool('leak')])),
  ).toMatchInlineSnapshot(`
    [
      "A request borrows a connection, runs its query, and releases the connection.",
      "A request throws before it releases its connection. The pool has now lost 1 of 4.",
      "A request throws before it releases its connection. The pool has now lost 4 of 4.",
      "The requests that threw never released their connections, so the next request times out waiting for a connection.",
    ]
  `);
});
