// Tests the transaction lab's presets, its suggested presses, its bands and its values.

import { expect, test } from 'vitest';
import { ISOLATIONS } from '../../../src/kit/engine.ts';
import { checkRewind } from '../../../src/kit/play/check-scenario.ts';
import { Narration } from '../../../src/kit/play/narration.ts';
import { captionText } from '../../../src/kit/text/caption.ts';
import { layoutOf } from '../../../src/labs/transactions/layout.ts';
import { PRESETS } from '../../../src/labs/transactions/presets.ts';
import { atLevel, startOf, transactionLab } from '../../../src/labs/transactions/scenario.ts';
import { verdictOf } from '../../../src/labs/transactions/serial-order.ts';
import { anomalyOf } from '../../../src/labs/transactions/stale-reads.ts';
import { dataOf } from '../../../src/labs/transactions/state.ts';
import { suggest } from '../../../src/labs/transactions/suggestion.ts';
import { decode, encode } from '../../../src/labs/transactions/values.ts';
import { type LabAction, START } from '../../../src/labs/transactions/world.ts';
import { shortKey } from '../../../src/systems/store/lsm/words.ts';
import { actionsOf, played } from './transaction-runs.ts';

const BROKEN_AT: Record<string, string[]> = {
  'Lost update': ['read committed'],
  'Read skew': ['read committed'],
  'Write skew': ['snapshot', 'read committed'],
  Phantom: ['snapshot', 'read committed'],
};

test.for(PRESETS)('$name breaks its rule exactly where no serial order exists', (preset) => {
  for (const isolation of ISOLATIONS) {
    const { state, result } = played([
      { ...startOf(preset.name), isolation },
      ...preset.operations,
    ]);
    const isBroken = BROKEN_AT[preset.name]?.includes(isolation) ?? false;
    expect(preset.check(dataOf(state.versions), state.transactions)?.holds).toBe(!isBroken);
    expect(verdictOf(state)?.kind).toBe(isBroken ? 'anomaly' : 'serial');
    expect(anomalyOf(state)?.isLost).toBe(isBroken ? preset.name === 'Lost update' : undefined);
    if (isolation === preset.isolation) checkRewind(transactionLab, result.history);
  }
});

test.for([
  [['account:', 'balance:'], ['alice', 'alina', 'bobby'], ['@example.com']],
  [['tenant/0001/'], ['1', '2', '12'], ['/orders/'], ['1', '2', '12'], ['/shipping-address']],
  [['a'.repeat(18)], ['', 'a', 'a'.repeat(6), '🦀', '🦞'], ['a'.repeat(18)]],
])('different keys have different short forms: %j', (parts) => {
  const keys = parts.reduce((all, ends) => all.flatMap((start) => ends.map((end) => start + end)));
  expect(new Set(keys.map((key) => shortKey(key, keys))).size).toBe(keys.length);
});

test('a short form keeps the ends of a key, unless another key has the same ends', () => {
  const keys = ['account:alice@example.com', 'account:bobby@example.com', 'the-only-long-key-here'];
  expect(keys.map((key) => shortKey(key, keys))).toEqual([
    '…alice…',
    '…bobby…',
    'the-only…ey-here',
  ]);
});

test('the suggested presses lead through a conflict, its retry and a lost update', () => {
  let actions: LabAction[] = [{ ...START, key: 'crab', value: 'red' }];
  const labels = [];
  for (let count = 0; count < 12; count++) {
    const { state, result } = played(actions);
    const next = suggest(state, 'crab');
    if (!next) break;
    labels.push(typeof next === 'string' ? next : transactionLab.label(next));
    actions = typeof next === 'string' ? atLevel(result.history, next) : [...actions, next];
  }
  expect(labels).toEqual([
    ...['Ann: get crab', 'Bob: get crab', 'Ann: put crab = red+Ann', 'Bob: put crab = red+Bob'],
    ...['Ann: commit', 'Bob: commit'],
    ...['Bob: get crab', 'Bob: put crab = red+Ann+Bob', 'Bob: commit', 'read committed'],
  ]);
  expect(actions).toHaveLength(7);
  expect(verdictOf(played(actions).state)).toEqual({
    kind: 'anomaly',
    failures: [
      { order: ['Ann', 'Bob'], reason: 'Bob would read crab = red+Ann instead of red' },
      { order: ['Bob', 'Ann'], reason: 'Ann would read crab = red+Bob instead of red' },
    ],
  });
});

test('the Lost update preset retries until Bob has his mug', () => {
  const actions: LabAction[] = [
    { ...startOf('Lost update'), isolation: 'snapshot' },
    ...PRESETS[0]!.operations,
  ];
  for (let count = 0; count < 4; count++)
    actions.push(suggest(played(actions).state, '') as LabAction);
  const { state } = played(actions);
  expect(Object.fromEntries(dataOf(state.versions))).toMatchObject({ stock: '8', 'cart/bob': '1' });
  expect(suggest(state, '')).toBeUndefined();
});

test('a retry repeats every operation, and bases its put on the new read', () => {
  const actions = actionsOf(
    'Ann get stock, Ann put stock 3, Ann delete likes, Bob put stock 9, Bob commit, Ann commit',
  );
  for (let count = 0; count < 4; count++)
    actions.push(suggest(played(actions).state, '') as LabAction);
  expect(Object.fromEntries(dataOf(played(actions).state.versions))).toEqual({ stock: '7' });
});

test.for(['Ann scan a..z', 'Ann scan a..z, Ann commit'])('“%s” suggests no such key', (script) => {
  expect(suggest(played(actionsOf(script)).state, 'a..z')).toBeUndefined();
});

test.for([
  ['serializable', 'Ann get likes, Ann put stock 1', ['likes']],
  ['serializable', 'Ann put likes 1, Ann get likes', []],
  ['serializable', 'Ann scan x', ['x']],
  ['snapshot', 'Ann put stock 1', []],
  ['snapshot', 'Ann put stock 1, Ann add a 1, Ann get likes', ['stock']],
  ['read committed', 'Ann get likes, Ann put likes 1', []],
] as const)('%s: “%s” has bands on %j', ([isolation, script, keys]) => {
  const { rows, overlays } = layoutOf(played(actionsOf(script, isolation)).state);
  expect(overlays.flatMap(({ bands }) => bands.map(({ row }) => rows[row]?.key))).toEqual(keys);
});

test('a commit with a crash is logged twice, and applied once on both servers', () => {
  const { log, versions } = played(
    actionsOf('Ann add likes 1, Ann add stock 1, Ann commitWithCrash'),
  ).state;
  expect(log.map(({ kind }) => kind)).toEqual(['initial', 'commit', 'no-op', 'duplicate']);
  expect(versions.slice(2).map(({ version }) => version)).toEqual([
    log[1]?.version,
    log[1]?.version,
  ]);
  expect(Object.fromEntries(dataOf(versions))).toEqual({ likes: '101', stock: '6' });
});

test('a transaction outlasts crashes that take longer than the default read window', () => {
  const crashes = 'Ann add likes 1, Ann commitWithCrash, '.repeat(10);
  const { state } = played(
    actionsOf(`Bob get stock, ${crashes}Bob get a, Bob put stock 1, Bob commit`),
  );
  expect(state.transactions[0]?.status).toBe('committed');
});

test('an overwrite is called a lost update, unless the key was read again', () => {
  const captionAfter = (reread: string) => {
    const script = `Ann get a, Bob put a 1, Bob commit, ${reread}Ann put a 2, Ann commit`;
    const { result, fold } = played(actionsOf(script, 'read committed'));
    const narration = new Narration(transactionLab, result, (cursor) => fold.at(cursor));
    return captionText(narration.captionAt(result.entries.length));
  };
  expect(captionAfter('')).toMatchInlineSnapshot(
    `"Ann commits at version 14, and overwrites a, which changed after Ann’s read. Bob’s write is a lost update."`,
  );
  expect(captionAfter('Ann get a, ')).not.toContain('lost update');
});

test('every value reads back as it was typed', () => {
  const integers = ['0', '-1', '12345678', '9223372036854775807', '7017280452245743464'];
  for (const value of [...integers, '', '-0', '007', '1.5', 'on leave', '🦀🦀', '9'.repeat(40)])
    expect(decode(encode(value))).toBe(value);
});

test.for(['Ann get', 'Ann add a red', 'Ann scan z..a', `Ann put a ${'x'.repeat(65)}`, 'Cy get a'])(
  '“%s” is rejected',
  (script) => expect(transactionLab.parse(actionsOf(script)[1])).toBeUndefined(),
);
