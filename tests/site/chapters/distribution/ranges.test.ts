import { describe, expect, test } from 'vitest';
import { SOLUTION } from '../../../../src/chapters/distribution/ranges/check.ts';
import { MOVED_BY_MODULO, READ } from '../../../../src/chapters/distribution/ranges/facts.ts';
import { holderIn } from '../../../../src/chapters/distribution/ranges/projection.ts';
import { ranges, unchecked } from '../../../../src/chapters/distribution/ranges/scenario.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { eventCaptions } from '../sentences.ts';

const CORRECTED = [...ranges.script, READ];

test('rewinds', () => {
  checkRewind(ranges, { ...scriptOf(ranges), actions: CORRECTED });
  checkRewind(unchecked, { ...scriptOf(unchecked), actions: SOLUTION });
});

test.for([
  ['eel', [undefined, 12], 5],
  ['jay', [undefined, 13], 9],
  ['zz', [undefined, 13], null],
  ['ant', [11, undefined, 12], 1],
  ['a b', [11, undefined, 12], null],
] as const)('a read of %s finds the server of its range', ([key, nodes, value]) => {
  const { state } = resultOfRun(ranges, [...ranges.script, { do: 'read', key }]);
  expect(state.requests.map(({ node }) => node)).toEqual(nodes);
  expect(state.read).toEqual({ value, isOld: false });
});

describe('a client with a stale range map', () => {
  test('is redirected and caches the new location', () => {
    const { state } = resultOfRun(ranges, CORRECTED);
    expect(state.requests).toEqual([
      { node: 11, response: 'moved' },
      { node: undefined, response: 'map' },
      { node: 12, response: 'value' },
    ]);
    expect(state.read).toEqual({ value: 10, isOld: false });
    expect(holderIn(state.cached)).toBe(holderIn(state.ranges));
    expect(
      eventCaptions(ranges, CORRECTED).filter((caption) => caption.includes('S1')),
    ).toMatchInlineSnapshot(`
      [
        "Each server has one range. cod is on S1, and its value is 10.",
        "Client k asks the coordinator which server has cod, and caches the result: S1 has the keys before dab.",
        "Client k follows its cached map, and asks S1 for cod.",
        "S1 returns 10, the latest value.",
        "S2 copies the range of cod. Meanwhile, S1 still serves reads.",
        "Client k follows its cached map, and asks S1 for cod.",
        "Client k follows its cache to S1, which no longer owns the range and responds with “moved”.",
      ]
    `);
    expect(resultOfRun(ranges, [...CORRECTED, READ]).state.requests).toHaveLength(1);
  });

  test('does not show its earlier read once the range has moved', () => {
    expect(resultOfRun(ranges, ranges.script).state).toMatchObject({
      requests: [],
      read: undefined,
    });
  });

  test('reads a stale value if servers don’t check range ownership', () => {
    const { state } = resultOfRun(unchecked, SOLUTION);
    expect(state.read).toEqual({ value: 11, isOld: true });
    expect(resultOfRun(ranges, SOLUTION).state.read).toEqual({ value: 12, isOld: false });
  });
});

test('modulo hashing moves most keys when a server is added', () => {
  expect(MOVED_BY_MODULO).toBeGreaterThan(70);
});

test.each([{}, { do: 'move' }, { do: 'move', to: 99 }, { do: 'put' }])('refuses %j', (given) => {
  expect(ranges.parse(given)).toBeUndefined();
});
