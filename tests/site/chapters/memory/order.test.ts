import { describe, expect, test } from 'vitest';
import { COST } from '../../../../src/chapters/memory/order/facts.ts';
import type { OrderState } from '../../../../src/chapters/memory/order/projection.ts';
import { NAMES, order } from '../../../../src/chapters/memory/order/scenario.ts';
import { KEYS_MAX, type OrderAction } from '../../../../src/chapters/memory/order/world.ts';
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

  test('a range scan visits every bucket and entry of the hash table, but only the range and one more entry of the list', () => {
    const { efforts } = stateAfter(...PUTS, { do: 'scan', from: 'd', to: 'h' });
    expect(efforts.hash.buckets.size).toBe(16);
    expect(efforts.hash.checked.size).toBe(NAMES.length);
    expect(efforts.hash.answer).toEqual(['dee', 'eve', 'flo', 'gus']);
    expect(efforts.sorted.answer).toEqual(efforts.hash.answer);
    expect(COST.looked).toBe(5);
    expect(COST.compared).toBeLessThan(8);
  });

  test('a reverse scan returns the same range and also needs one search', () => {
    const { efforts } = stateAfter(...PUTS, { do: 'back', from: 'd', to: 'h' });
    expect(efforts.sorted.answer).toEqual(['gus', 'flo', 'eve', 'dee']);
    expect(efforts.hash.answer).toEqual(efforts.sorted.answer);
    expect(efforts.sorted.checked.size).toBeLessThan(NAMES.length);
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
        const { efforts } = stateAfter(...PUTS, { do: name, from, to });
        expect(efforts.hash.answer).toHaveLength(count);
        expect(efforts.sorted.answer).toEqual(efforts.hash.answer);
      }
    },
  );

  test('a key put twice is found once', () => {
    const twice: OrderAction[] = [...PUTS, { do: 'put', key: 'eve' }];
    for (const name of ['scan', 'back'] as const) {
      const state = stateAfter(...twice, { do: name, from: 'd', to: 'f' });
      expect(state.sorted).toHaveLength(NAMES.length);
      expect(state.efforts.sorted.answer?.toSorted()).toEqual(['dee', 'eve']);
    }
  });

  test('a get takes one entry on each side, or none', () => {
    const found = stateAfter(...PUTS, { do: 'get', key: 'jon' });
    expect([found.efforts.hash.answer, found.efforts.sorted.answer]).toEqual([['jon'], ['jon']]);
    const none = stateAfter(...PUTS, { do: 'get', key: 'zoe' });
    expect([none.efforts.hash.answer, none.efforts.sorted.answer]).toEqual([[], []]);
  });

  test('opens on the scan request, and holds its most keys without a resize', () => {
    const { entries } = run(order, scriptOf(order));
    const cursor = order.poster?.(entries) ?? 0;
    const asked = entries.slice(0, cursor).reduce(order.project, order.initial);
    expect(asked.range).toEqual({ from: 'd', to: 'h' });
    expect(eventCaptions(order)[cursor - 1]).toBe(
      'The client requests every key from d up to h, in order: scan("d", "h").',
    );
    const full = stateAfter(
      ...Array.from({ length: KEYS_MAX }, (_, i): OrderAction => ({ do: 'put', key: `k${i}` })),
    );
    expect(full.hash.buckets).toHaveLength(16);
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

test('a scan is narrated in both structures, and the difference grows with their size', () => {
  expect(sentencesAfter(order, (player) => player.act({ do: 'scan', from: 'd', to: 'h' }))).toEqual(
    [
      'A hash table scatters adjacent keys, so the scan has to check every bucket.',
      'The sorted list searches for d, and then reads adjacent keys until it leaves the range.',
      'To find 4 keys, the list checked 8 entries and the hash table all 12. Add more keys to see the difference grow.',
    ],
  );
  expect(sentencesAfter(order, (player) => player.act({ do: 'scale', size: 10_000 })).at(-1)).toBe(
    'To find 4 keys, the list checked 70 entries and the hash table all 10,000. The hash table did 143 times the work.',
  );
});
