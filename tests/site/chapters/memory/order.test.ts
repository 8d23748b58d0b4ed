import { describe, expect, test } from 'vitest';
import { NAMES } from '../../../../src/chapters/memory/order/keys.ts';
import type { OrderState } from '../../../../src/chapters/memory/order/projection.ts';
import { order } from '../../../../src/chapters/memory/order/scenario.ts';
import type { OrderAction } from '../../../../src/chapters/memory/order/world.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { eventCaptions, sentencesAfter } from '../sentences.ts';

const PUTS = NAMES.map((key): OrderAction => ({ do: 'put', key }));

function stateAfter(...actions: readonly OrderAction[]): OrderState {
  const { entries, error } = run(order, { ...scriptOf(order), actions });
  expect(error).toBeUndefined();
  return entries.reduce(order.project, order.initial);
}

describe('a hash table compared with a sorted list', () => {
  test('rewinds after any further action', () => {
    const actions: OrderAction[] = [
      { do: 'put', key: 'fay' },
      { do: 'scale', size: 1000 },
      { do: 'get', key: 'gus' },
      { do: 'scan', from: 'd', to: 'h' },
      { do: 'back', from: 'd', to: 'h' },
    ];
    checkRewind(order, { ...scriptOf(order), actions: [...PUTS, ...actions, ...actions] });
  });

  test('a range scan visits every bucket and entry of the hash table, but stops one entry past the range in the list', () => {
    const { costs } = stateAfter(...PUTS, { do: 'scan', from: 'd', to: 'h' });
    expect(costs.hash.buckets.size).toBe(16);
    expect(costs.hash.checked.size).toBe(NAMES.length);
    expect(costs.hash.answer).toEqual(['dee', 'eve', 'flo', 'gus']);
    expect(costs.sorted.answer).toEqual(costs.hash.answer);
    expect([...costs.sorted.checked].at(-1)).toBe('hal');
  });

  test('a reverse scan returns the same range and also needs one search', () => {
    const { costs } = stateAfter(...PUTS, { do: 'back', from: 'd', to: 'h' });
    expect(costs.sorted.answer).toEqual(['gus', 'flo', 'eve', 'dee']);
    expect(costs.hash.answer).toEqual(costs.sorted.answer);
    expect(costs.sorted.checked.size).toBeLessThan(NAMES.length);
  });

  test.each([
    ['', '~', 12],
    ['x', 'z', 0],
    ['h', 'd', 0],
    ['dee', 'deer', 1],
    ['ann', 'ann', 0],
  ])(
    'the range from %j to %j has %d keys, in both directions and both structures',
    (from, to, count) => {
      for (const name of ['scan', 'back'] as const) {
        const { costs } = stateAfter(...PUTS, { do: name, from, to });
        expect(costs.hash.answer).toHaveLength(count);
        expect(costs.sorted.answer).toEqual(costs.hash.answer);
      }
    },
  );

  test('a key put twice is found once', () => {
    const twice: OrderAction[] = [...PUTS, { do: 'put', key: 'eve' }];
    for (const name of ['scan', 'back'] as const) {
      const state = stateAfter(...twice, { do: name, from: 'd', to: 'f' });
      expect(state.sorted).toHaveLength(NAMES.length);
      expect(state.costs.sorted.answer?.toSorted()).toEqual(['dee', 'eve']);
    }
  });

  test('a get takes one entry on each side, or none', () => {
    const found = stateAfter(...PUTS, { do: 'get', key: 'jon' });
    expect([found.costs.hash.answer, found.costs.sorted.answer]).toEqual([['jon'], ['jon']]);
    const none = stateAfter(...PUTS, { do: 'get', key: 'zoe' });
    expect([none.costs.hash.answer, none.costs.sorted.answer]).toEqual([[], []]);
  });

  test('opens on the scan request', () => {
    const { entries } = run(order, scriptOf(order));
    const cursor = order.poster?.(entries) ?? 0;
    const asked = entries.slice(0, cursor).reduce(order.project, order.initial);
    expect(asked.range).toEqual({ from: 'd', to: 'h' });
    expect(eventCaptions(order)[cursor - 1]).toMatchInlineSnapshot(
      `"The client requests every key from d up to h, in order: scan("d", "h")."`,
    );
  });

  test('actions from a link are validated', () => {
    expect(order.parse({ do: 'scale', size: 1e9 })).toBeUndefined();
    expect(order.parse({ do: 'scan', from: 'a' })).toBeUndefined();
    expect(order.parse({ do: 'put', key: 'a'.repeat(9) })).toBeUndefined();
    expect(order.parse({ do: 'back', from: '', to: 'z', x: 1 })).toEqual({
      do: 'back',
      from: '',
      to: 'z',
    });
  });
});

test('a get that costs the same in both structures reports no difference', () => {
  const sentences = sentencesAfter(order, (player) => player.act({ do: 'get', key: 'ann' }));
  expect(sentences.at(-1)).toMatchInlineSnapshot(
    `"The sorted list has to search for ann, and checks 1 entry too."`,
  );
});

test.for([
  ['b', 'l'],
  ['x', 'z'],
  ['z', 'a'],
] as const)('a scan from %s to %s claims no saving that it did not make', ([from, to]) => {
  const sentences = sentencesAfter(order, (player) => player.act({ do: 'scan', from, to }));
  expect(sentences.at(-1)).not.toContain('The difference');
});
