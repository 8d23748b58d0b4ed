// The figure of the chapter on backups, and the statements that its page makes.

import { expect, test } from 'vitest';
import {
  badDelete,
  COPY,
  MISTAKE,
  restore,
} from '../../../../src/chapters/operation/backups/scenario.ts';
import { tripsBetween } from '../../../../src/chapters/operation/backups/trips.ts';
import type { ShopAction } from '../../../../src/chapters/operation/backups/world.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { sentencesAfter } from '../sentences.ts';

const stateAfter = (...actions: ShopAction[]) => resultOfRun(badDelete, actions).state;
const idsOf = (orders: readonly { id: number }[] = []) => orders.map(({ id }) => id).join('');

test('every replica applies the DELETE, and the backup alone has three orders', () => {
  const { replicas, copy, log } = stateAfter(MISTAKE);
  expect(replicas.map(idsOf)).toEqual(['78', '78', '78']);
  expect(idsOf(copy?.orders)).toBe('123');
  expect(log.map(({ time }) => time).join(' ')).toBe('02:00 08:10 09:25 09:50 10:00 10:05 10:20');
});

test('each position of the marker restores the table of that moment', { tags: 'extended' }, () => {
  const copies = [0, 1, 2, 3, 4, 5, 6].map((until) => stateAfter(MISTAKE, restore(until)).copy);
  expect(copies.map((copy) => idsOf(copy?.orders))).toEqual([
    '123',
    '1234',
    '12345',
    '123456',
    '',
    '7',
    '78',
  ]);
});

test('copying the rows back keeps the orders from before and after the mistake', () => {
  expect(stateAfter(MISTAKE, restore(3), COPY).replicas.map(idsOf)).toEqual(
    Array(3).fill('12345678'),
  );
});

test('the captions name the orders that each remedy lacks', { tags: 'extended' }, () => {
  const last = (...actions: ShopAction[]) =>
    sentencesAfter(badDelete, (player) => player.actInstead([MISTAKE, ...actions])).at(-1);
  expect(last(restore(3))).toMatchInlineSnapshot(
    `"At the last good moment, the copy has every deleted order, but lacks orders 7 and 8. Copy its rows back into the cluster."`,
  );
  expect(last(restore(4))).toMatchInlineSnapshot(
    `"The restore goes too far and replays the DELETE too, so the copy has 0 of the 8 orders."`,
  );
  expect(last(COPY)).toMatchInlineSnapshot(
    `"The cluster still lacks orders 4, 5 and 6. Drag the marker to a later commit, and try again."`,
  );
});

test('the suggested presses lead from the mistake to a complete repair', () => {
  const suggestedAfter = (...actions: ShopAction[]) =>
    badDelete.buttons(stateAfter(...actions)).find(({ unavailable }) => !unavailable)?.action;
  expect(suggestedAfter(MISTAKE)).toEqual(restore(3));
  expect(suggestedAfter(MISTAKE, restore(3))).toEqual(COPY);
});

test('actions in any order give a valid run', { tags: 'extended' }, () => {
  const actions = [COPY, restore(6), MISTAKE, MISTAKE, COPY, restore(3), COPY, restore(6)];
  checkRewind(badDelete, { ...scriptOf(badDelete), actions });
});

test('a second DELETE leaves the advice of the first on display', () => {
  const last = (...actions: ShopAction[]) =>
    sentencesAfter(badDelete, (player) => player.actInstead(actions)).at(-1);
  expect(last(MISTAKE, MISTAKE)).toBe(last(MISTAKE));
});

test('a row travels from the commit that wrote it to the copy, and from there to each replica', () => {
  const [damaged, restored] = [stateAfter(MISTAKE), stateAfter(MISTAKE, restore(3))];
  expect(tripsBetween(damaged, restored).map(({ from }) => from)).toEqual(
    [0, 0, 0, 1, 2, 3].map((index) => `entry-${index}`),
  );
  const repaired = { ...stateAfter(MISTAKE, restore(3), COPY), copy: restored.copy };
  expect(tripsBetween(restored, repaired)).toEqual(
    [0, 1, 2].flatMap((replica) =>
      [1, 2, 3, 4, 5, 6].map((id) => ({ part: `${replica}-${id}`, from: `copy-${id}` })),
    ),
  );
});
