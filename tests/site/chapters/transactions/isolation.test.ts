import { describe, expect, test } from 'vitest';
import {
  EXAMPLE_NAMES,
  EXAMPLES,
  type ExampleName,
} from '../../../../src/chapters/transactions/isolation/examples.ts';
import { BROKEN_ORDERS } from '../../../../src/chapters/transactions/isolation/facts.ts';
import {
  calendarOf,
  checkedKeys,
  doctorsOf,
} from '../../../../src/chapters/transactions/isolation/projection.ts';
import {
  anomalies,
  BOTH_LEAVE,
  isolation,
  LEVELS,
} from '../../../../src/chapters/transactions/isolation/scenario.ts';
import {
  isOrderOf,
  moved,
  placed,
} from '../../../../src/chapters/transactions/isolation/schedule.ts';
import {
  Committer,
  MemoryFiles,
  Store,
  StoreTransaction,
  someRead,
  text,
  utf8,
} from '../../../../src/kit/engine.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { playWith } from '../../../../src/kit/play/settings.ts';
import { sentencesAfter } from '../sentences.ts';

const stateOf = (story: ExampleName, level: (typeof LEVELS)[number], order: string) =>
  resultOfRun(anomalies, [{ do: 'run', story, isolation: level, order }]).state;

test('rewinds, with every story at every level', { tags: 'extended' }, () => {
  const orders = ['aaabbb', 'bbbaaa', 'abbbaa', 'ababab'];
  const doctors = LEVELS.flatMap((level) =>
    orders.map((order) => ({ ...BOTH_LEAVE, isolation: level, order })),
  );
  checkRewind(isolation, { ...scriptOf(isolation), actions: doctors });
  const actions = EXAMPLE_NAMES.flatMap((story) =>
    LEVELS.map((level) => {
      const { order } = EXAMPLES[story];
      return { do: 'run', story, isolation: level, order } as const;
    }),
  );
  checkRewind(anomalies, { ...scriptOf(anomalies), actions });
});

test('the doctors: the script preserves the invariant, and one move breaks it', () => {
  const { state } = resultOfRun(isolation, isolation.script);
  expect(state.finding?.holds).toBe(true);
  const order = moved(state.plan.order, 3, 2);
  expect(stateOf('Write skew', 'snapshot', order).finding?.holds).toBe(false);
  expect(resultOfRun(isolation, [BOTH_LEAVE]).state.verdict?.anomaly?.name).toBe('write skew');
});

describe('each story, in every order at every level', () => {
  /** The weakest level that prevents it. */
  const prevented: Record<ExampleName, number> = {
    'Dirty read': 0,
    'Lost update': 1,
    'Read skew': 1,
    'Write skew': 2,
    Phantom: 2,
    'Read-only anomaly': 2,
  };
  const all = BROKEN_ORDERS;

  test.each(EXAMPLE_NAMES)('%s', (story) => {
    const { broken, orders } = all.find((one) => one.story === story) ?? {};
    for (const [i, level] of LEVELS.entries()) {
      expect((broken?.[level] ?? 0) > 0, level).toBe(i < prevented[story]);
      expect(broken?.[level]).toBeLessThan(orders ?? 0);
    }
  });

  test.each(EXAMPLE_NAMES)('%s: the initial order shows the anomaly', (story) => {
    for (const [i, level] of LEVELS.entries()) {
      const { finding, verdict } = stateOf(story, level, EXAMPLES[story].order);
      const isBroken = i < prevented[story];
      expect(finding?.holds).toBe(!isBroken);
      expect(verdict?.verdict === 'not serializable').toBe(isBroken);
      if (isBroken) expect(verdict?.anomaly?.name).toBe(story.toLowerCase());
    }
  });
});

test('moving a step pushes other steps of its transaction, so every order stays valid', () => {
  expect(moved('aaabbb', 3, 2)).toBe('aababb');
  expect(moved('aaabbb', 0, 5)).toBe('aabbba');
  expect(moved('aaabbb', 5, -3)).toBe('baaabb');
  expect(placed('abab').map(({ client, step }) => `${client}${step}`)).toEqual([
    '00',
    '10',
    '01',
    '11',
  ]);
  expect(isOrderOf(EXAMPLES['Write skew'], 'ababab')).toBe(true);
  for (const order of ['ababa', 'abcabc', '', 7, null])
    expect(isOrderOf(EXAMPLES['Write skew'], order)).toBe(false);
});

test('invalid actions in a link are rejected', () => {
  const { story, order } = BOTH_LEAVE;
  for (const bad of [
    null,
    { ...BOTH_LEAVE, do: 'walk' },
    { ...BOTH_LEAVE, story: 'constructor' },
    { ...BOTH_LEAVE, isolation: 'none' },
    { do: 'run', story, isolation: 'snapshot', order: `${order}a` },
  ])
    expect(isolation.parse(bad)).toBeUndefined();
  expect(isolation.parse({ ...BOTH_LEAVE, more: 1 })).toEqual(BOTH_LEAVE);
});

test('the isolation level determines which transaction aborts, and why', () => {
  const said = (level: 'snapshot' | 'serializable') => {
    const action = { ...BOTH_LEAVE, story: 'Lost update', isolation: level } as const;
    return sentencesAfter(isolation, (player) => player.actInstead([action])).join('\n');
  };
  expect(said('snapshot')).toMatchInlineSnapshot(`
    "Ann runs “get balance” (100) and “put balance + 20” (balance = 120), and then commits.
    Bob’s transaction aborts, because another has written balance, which Bob also writes.
    The rule holds: the balance is 120, and should be 120. A serial order gives the same result."
  `);
  expect(said('serializable')).toMatchInlineSnapshot(`
    "Ann runs “get balance” (100) and “put balance + 20” (balance = 120), and then commits.
    Bob’s transaction aborts, because another has written balance, which Bob read.
    The rule holds: the balance is 120, and should be 120. A serial order gives the same result."
  `);
});

test('the doctors are drawn where the store has them, in every order and at every level', () => {
  const orders = ['aaabbb', 'bbbaaa', 'aababb', 'ababab', 'babbaa'];
  for (const level of ['read committed', 'snapshot', 'serializable'] as const)
    for (const order of orders) {
      const state = stateOf('Write skew', level, order);
      const drawn = doctorsOf(state).map(
        ({ name, isHome }) => `${name} is ${isHome ? 'at home' : 'on call'}`,
      );
      expect(drawn.join(', ')).toBe(state.finding?.found);
    }
});

test.each(LEVELS)('a commit is labeled with the keys that the engine checks: %s', (level) => {
  const store = Store.open({ files: new MemoryFiles() });
  const bob = new StoreTransaction(store, new Committer(store), level);
  bob.getMany([utf8('ann'), utf8('bob')]);
  bob.writes.put(utf8('bob'), utf8('at home'));
  const keys: string[] = [];
  someRead(bob.state.commit.reads, (key) => keys.push(text(key)) < 0);
  expect(checkedKeys(stateOf('Write skew', level, 'ababab'), 1)).toEqual(keys);
  expect(checkedKeys(stateOf('Write skew', level, 'aaabbb'), 1)).toBeUndefined();
});

test('serializable isolation aborts whichever doctor commits second', () => {
  const changed = { order: 'bababa', isolation: 'serializable' } as const;
  expect(
    sentencesAfter(isolation, (player) => playWith(player, changed)).at(-1),
  ).toMatchInlineSnapshot(
    `"Ann read Bob’s key, which has changed, so serializable isolation aborts Ann’s transaction. Ann stays on call."`,
  );
});

test.each(LEVELS)('a doctor who counts one is the only doctor on call: %s', (level) => {
  const state = stateOf('Write skew', level, 'bbbaaa');
  expect(state.results[3]).toBe('1 of 2');
  expect(doctorsOf(state).map(({ isHome }) => isHome)).toEqual([false, true]);
});

test('the calendar shows each scan, and the status of each booking', () => {
  const shown = (state: ReturnType<typeof stateOf>) => {
    const { scans, bookings } = calendarOf(state);
    const added = bookings.slice(1).map(({ key, status }) => `${key} ${status}`);
    return [...scans.map(({ found }) => found), ...added].join(', ');
  };
  const phantom = stateOf('Phantom', 'snapshot', 'ababab');
  expect(shown(phantom)).toBe('free, free, room 10:00 committed, room 10:30 committed');
  expect(shown({ ...phantom, results: phantom.results.slice(0, 3), ends: {} })).toBe(
    'free, free, room 10:00 pending',
  );
  expect(shown(stateOf('Phantom', 'serializable', 'ababab'))).toContain('10:30 refused');
  expect(shown(stateOf('Phantom', 'snapshot', 'bbbaaa'))).toBe('taken, free, room 10:30 committed');
});
