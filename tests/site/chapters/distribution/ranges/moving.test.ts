import { describe, expect, test } from 'vitest';
import { AFTER_SPLIT, switchTo } from '../../../../../src/chapters/distribution/ranges/facts.ts';
import { BALANCED, LIMIT } from '../../../../../src/chapters/distribution/ranges/moving/check.ts';
import {
  type LoadName,
  PER_SECOND,
  VALUE,
} from '../../../../../src/chapters/distribution/ranges/moving/load.ts';
import { requestRates } from '../../../../../src/chapters/distribution/ranges/moving/projection.ts';
import {
  balance,
  moving,
} from '../../../../../src/chapters/distribution/ranges/moving/scenario.ts';
import { resultOfRun } from '../../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../../src/kit/play/history.ts';
import { eventCaptions } from '../../sentences.ts';

const SPLIT_AND_MOVE = [...AFTER_SPLIT, { do: 'move', key: 'eel', to: 12 } as const];

function busiestWith(load: LoadName): number {
  const { state, error } = resultOfRun(moving, [...BALANCED, switchTo(load).play]);
  expect(error).toBeUndefined();
  return Math.max(...requestRates(state));
}

test('rewinds', { tags: 'extended' }, () => {
  checkRewind(moving, { ...scriptOf(moving), actions: SPLIT_AND_MOVE });
});

test('a split transfers no data, and a move transfers the moved half', { tags: 'extended' }, () => {
  const [splitBytes, moveBytes] = resultOfRun(moving, SPLIT_AND_MOVE).entries.flatMap(
    ({ event }) => ('bytes' in event ? [event.bytes] : []),
  );
  expect(splitBytes).toBe(0);
  // eel, fly, gnu, hen and jay
  expect(moveBytes).toBeGreaterThan(5 * VALUE.length);
  expect(moveBytes).toBeLessThan(7 * VALUE.length);
  expect(
    eventCaptions(moving, SPLIT_AND_MOVE).filter((caption) => caption.includes('eel')),
  ).toMatchInlineSnapshot(`
    [
      "The range is split before eel, which takes one log entry and copies 0 bytes.",
      "The range of eel moves from S1 to S2, which copies 5,224 bytes.",
    ]
  `);
});

describe('the load that servers report', () => {
  test('adds up to the client requests, before and after', { tags: 'extended' }, () => {
    const total = (actions: typeof BALANCED) =>
      requestRates(resultOfRun(balance, actions).state).reduce((sum, one) => sum + one, 0);
    for (const actions of [balance.script, BALANCED])
      expect(Math.abs(total(actions) - PER_SECOND)).toBeLessThanOrEqual(2);
  });

  test('splits help with adjacent hot keys, but not with increasing keys or a single hot key', {
    tags: 'extended',
  }, () => {
    expect(busiestWith('products')).toBeLessThanOrEqual(LIMIT);
    expect(busiestWith('hashed orders')).toBeLessThan(0.6 * PER_SECOND);
    for (const load of ['orders', 'one key'] as const)
      expect(busiestWith(load)).toBeGreaterThan(0.9 * PER_SECOND);
  });
});

test.each([
  {},
  { do: 'split' },
  { do: 'split', key: 'cow' },
  { do: 'move', key: 'eel' },
  { do: 'move', key: 'eel', to: 1 },
  { do: 'load', load: 'all' },
])('refuses %j', (given) => {
  expect(moving.parse(given)).toBeUndefined();
});
