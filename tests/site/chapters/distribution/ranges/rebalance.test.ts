import { expect, test } from 'vitest';
import { LIMIT } from '../../../../../src/chapters/distribution/ranges/moving/check.ts';
import { requestRates } from '../../../../../src/chapters/distribution/ranges/moving/projection.ts';
import {
  choicesIn,
  keyRates,
} from '../../../../../src/chapters/distribution/ranges/moving/rebalance.ts';
import { moving } from '../../../../../src/chapters/distribution/ranges/moving/scenario.ts';
import type { MovingAction } from '../../../../../src/chapters/distribution/ranges/moving/world.ts';
import { resultOfRun } from '../../../../../src/kit/exercise/history.ts';

test('alternating between the two buttons evens out the load', { tags: 'extended' }, () => {
  const actions = [...moving.script];
  for (let press = 0; press < 6; press++) {
    const choice = choicesIn(resultOfRun(moving, actions).state)[press % 2];
    expect(choice?.unavailable).toBeUndefined();
    actions.push(choice?.action as MovingAction);
  }
  expect(Math.max(...requestRates(resultOfRun(moving, actions).state))).toBeLessThanOrEqual(LIMIT);
});

test('the bars follow the workload', () => {
  expect(keyRates('products')).toEqual([1, 6, 1, 12, 6, 8, 4, 1, 1]);
  expect(keyRates('one key')).toEqual([0, 0, 0, 40, 0, 0, 0, 0, 0]);
});
