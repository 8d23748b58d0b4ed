import { describe, expect, test } from 'vitest';
import { text } from '../../../../engine/index.ts';
import type { HashFigureState } from '../../../../src/chapters/memory/key-value-store/projection.ts';
import {
  hashTable,
  hasRoomFor,
  KEYS_MAX,
  nextValue,
} from '../../../../src/chapters/memory/key-value-store/scenario.ts';
import type { HashAction } from '../../../../src/chapters/memory/key-value-store/world.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { hashCount } from '../../../../src/systems/store/projections/hash.ts';
import { eventCaptions, sentencesAfter } from '../sentences.ts';

function replay(actions: readonly HashAction[]): {
  states: readonly HashFigureState[];
  captions: readonly string[];
} {
  const { entries, error } = run(hashTable, { ...scriptOf(hashTable), actions });
  expect(error).toBeUndefined();
  const states = [hashTable.initial];
  for (const entry of entries) {
    const state = hashTable.project(states.at(-1) as HashFigureState, entry);
    states.push(state);
  }
  return { states, captions: eventCaptions(hashTable, actions) };
}

const put = (key: string, value = '1'): HashAction => ({ do: 'put', key, value });
const keysOf = ({ table }: HashFigureState) =>
  table.buckets.flatMap((chain) => chain.map(({ key }) => key));

describe('the figure of a hash table', () => {
  test('a full table rewinds and lists its keys in iteration order', () => {
    const names = Array.from({ length: KEYS_MAX }, (_, i) => `key-${i}`);
    const actions: HashAction[] = [...names.map((name) => put(name)), { do: 'list' }];
    checkRewind(hashTable, { ...scriptOf(hashTable), actions });
    const { states, captions } = replay(actions);
    const last = states.at(-1) as HashFigureState;
    expect(last.table.buckets).toHaveLength(16);
    expect(last.result).toBe(`[${keysOf(last).join(', ')}]`);
    expect(captions.at(-1)).toMatchInlineSnapshot(
      `"The table lists 16 keys in bucket order. This order is arbitrary."`,
    );
    expect(hashTable.buttons(last)[0]?.action.do).toBe('get');
    expect([hasRoomFor(last, 'new'), hasRoomFor(last, 'key-0')]).toEqual([false, true]);
  });

  test('an empty key is shown as a pair of quotation marks', () => {
    const [first] = sentencesAfter(hashTable, (player) => player.act({ do: 'get', key: '' }));
    expect(first).toMatchInlineSnapshot(
      `"The hash of "" ends in 000. These 3 bits select one of the 8 buckets."`,
    );
  });

  test('the highlighted entry is the subject of the event', () => {
    const names = ['ann', 'bob', 'cy', 'dee', 'eve', 'flo', 'gus', 'hal', 'ida'];
    const gets = names.map((key): HashAction => ({ do: 'get', key }));
    const { entries } = run(hashTable, {
      ...scriptOf(hashTable),
      actions: [...names.map((name) => put(name)), ...gets],
    });
    let state = hashTable.initial;
    for (const entry of entries) {
      const { event } = entry;
      state = hashTable.project(state, entry);
      if (!['hash.probe', 'hash.put', 'hash.move'].includes(event.type)) continue;
      const { bucket = -1, position = -1 } = state.table.at ?? {};
      const drawn = state.table.buckets[bucket]?.[position]?.key;
      expect(drawn).toBe('key' in event && text(event.key as Uint8Array));
    }
    expect(hashCount(state.table)).toBe(names.length);
  });

  test('a resize keeps every entry', () => {
    const { states } = replay(['a', 'b', 'c', 'd', 'e'].map((name) => put(name)));
    const last = states.at(-1) as HashFigureState;
    expect(last.table.buckets).toHaveLength(8);
    expect(keysOf(last).toSorted()).toEqual(['a', 'b', 'c', 'd', 'e']);
  });

  test('a resize never changes the order of the entries that stay in a bucket', () => {
    const names = Array.from({ length: KEYS_MAX }, (_, i) => `key-${i}`);
    const { states } = replay(names.map((name) => put(name)));
    for (const chain of states.flatMap(({ table }) => table.buckets)) {
      const order = chain.map(({ key }) => names.indexOf(key));
      expect(order).toEqual(order.toSorted((a, b) => a - b));
    }
  });

  test.for(['', 'a b', '("=\\', '鍵🦀', 'abcdefghijkl'])(
    'the key %j makes the round trip',
    (key) => {
      const { states } = replay([put(key), put(key, '2'), { do: 'get', key }]);
      const get = states.slice(-4);
      expect(get.map(({ keyAt }) => keyAt)).toEqual(['client', 'hash', 'bucket', 'bucket']);
      expect(get.map(({ request }) => request?.key)).toEqual([key, key, key, key]);
      expect(get.map(({ found }) => found?.value)).toEqual([undefined, undefined, undefined, '2']);
    },
  );

  test('a put without a value changes the value of an existing key', () => {
    expect(nextValue(replay([put('ann', '60')]).states.at(-1) as HashFigureState)).toBe('70');
  });

  test('a restart at any moment loses exactly the entries that are drawn', () => {
    const calls = [...hashTable.script.slice(0, -2), { do: 'get', key: 'zoe' } as const];
    const scenario = { ...hashTable, script: calls, poster: () => 0 };
    for (const [cursor, drawn] of replay(calls).states.entries()) {
      if (cursor === 0) continue;
      const count = hashCount(drawn.table);
      const sentences = sentencesAfter(scenario, (player) => {
        player.seek(cursor);
        player.act({ do: 'cut' });
        const after = player.stateAt(player.length);
        expect([keysOf(after), after.request, after.isLost]).toEqual([
          keysOf(drawn),
          undefined,
          true,
        ]);
      });
      expect(sentences.at(-1)).toContain(count === 0 ? 'already empty' : `table’s ${count} entr`);
    }
  });

  test('a reload loses everything, and the next call finds an empty table', () => {
    const { states, captions } = replay([put('ann'), { do: 'cut' }, { do: 'get', key: 'ann' }]);
    const reload = states.findIndex(({ isLost }) => isLost);
    expect(keysOf(states[reload] as HashFigureState)).toEqual(['ann']);
    expect(captions[reload - 1]).toMatchInlineSnapshot(
      `"The program restarts with empty memory. The table’s 1 entry was volatile and is now lost."`,
    );
    expect(hashCount((states.at(-1) as HashFigureState).table)).toBe(0);
    expect(states.at(-1)?.result).toBe('undefined');
  });

  test('actions from a link are validated', () => {
    expect(hashTable.parse({ do: 'put', key: 'a'.repeat(13), value: '' })).toBeUndefined();
    expect(hashTable.parse({ do: 'put', key: 'a' })).toBeUndefined();
    expect(hashTable.parse({ do: 'get', key: 1 })).toBeUndefined();
    expect(hashTable.parse({ do: 'drop' })).toBeUndefined();
    expect(hashTable.parse({ do: 'list', more: 1 })).toEqual({ do: 'list' });
  });
});
