import { expect, test } from 'vitest';
import { BALANCED, LIMIT } from '../../../../../src/chapters/distribution/ranges/moving/check.ts';
import { requestRates } from '../../../../../src/chapters/distribution/ranges/moving/projection.ts';
import {
  choicesIn,
  keyRates,
  ordersIn,
} from '../../../../../src/chapters/distribution/ranges/moving/rebalance.ts';
import { moving } from '../../../../../src/chapters/distribution/ranges/moving/scenario.ts';
import type { MovingAction } from '../../../../../src/chapters/distribution/ranges/moving/world.ts';
import { resultOfRun } from '../../../../../src/kit/exercise/history.ts';
import { run, scriptOf } from '../../../../../src/kit/play/history.ts';
import { behaviorHash } from '../../../../support/behavior-hash.ts';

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

test.each([
  ['orders', [13], /^$/],
  ['hashed orders', [11, 12, 13], /^[a-j]..$/],
] as const)(
  'the latest %s are drawn on the servers %j',
  { tags: 'extended' },
  (load, nodes, prefixPattern) => {
    const { state } = resultOfRun(moving, [...BALANCED, { do: 'load', load }]);
    const drawn = state.ranges.flatMap((range) =>
      ordersIn(state, range).map((order) => ({ ...order, node: range.node })),
    );
    expect(new Set(drawn.map(({ node }) => node))).toEqual(new Set(nodes));
    expect(drawn.map(({ name }) => name).sort()).toEqual(
      [73, 74, 75, 76, 77, 78, 79].map((number) => `order 0${number}`),
    );
    for (const { prefix } of drawn) expect(prefix).toMatch(prefixPattern);
  },
);

test('drawing the orders leaves the hash of a released link unchanged', {
  tags: 'extended',
}, () => {
  const actions: MovingAction[] = [...BALANCED, { do: 'load', load: 'hashed orders' }];
  expect(behaviorHash(run(moving, { ...scriptOf(moving), actions }).entries)).toBe('8583bc5c');
});
