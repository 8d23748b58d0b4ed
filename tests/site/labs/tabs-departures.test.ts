import { expect, test } from 'vitest';
import { Departures } from '../../../src/labs/tabs/departures.ts';

test('the pause is the slowest response around the time that a tab was closed', () => {
  const departures = new Departures();
  departures.asked(0)(900); // long before
  const blocked = departures.asked(1_000);
  departures.left(2, true, 1_100);
  expect(departures.at(1_500)).toEqual([{ slot: 2, led: true, longestMs: 500, isOver: false }]);
  blocked(2_300);
  departures.asked(2_400)(2_420);
  departures.asked(9_000)(9_999); // long after
  expect(departures.at(10_000)).toEqual([{ slot: 2, led: true, longestMs: 1_300, isOver: true }]);
  expect(departures.usualMs).toBe(999);
});

test('a pause lasts until a response arrives, however long that takes', () => {
  const departures = new Departures();
  departures.left(1, false, 0);
  const answered = departures.asked(100);
  expect(departures.at(60_000)).toMatchObject([{ longestMs: 59_900, isOver: false }]);
  answered(60_100);
  expect(departures.at(60_200)).toMatchObject([{ longestMs: 60_000, isOver: true }]);
});
