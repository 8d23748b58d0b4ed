// The test harness of the room-booking exercise. Meetings last an hour and can start every half
// hour, so bookings with different keys can overlap. The reader's function must scan exactly the
// range in which an overlap is possible.

import { type Database, memoryFiles, open } from '../../../../engine/index.ts';
import type { Answer, Case, Harness } from '../../../runner/harness.ts';
import { type InterleavingResult, inEveryOrder } from './every-order.ts';

const PREFIX = 'room/';
const HOUR = 60;
const clock = (minutes: number) =>
  `${Math.floor(minutes / HOUR)}:${String(minutes % HOUR).padStart(2, '0')}`;

/** Returns the start times of the booked meetings, in minutes. */
async function booked(db: Database<'utf8'>): Promise<number[]> {
  const entries = await db.scan({ prefix: PREFIX }).all();
  return entries.map(([key]) => Number(key.slice(PREFIX.length)));
}

async function withDatabase(
  use: (db: Database<'utf8'>) => Promise<string | undefined>,
): Promise<string | undefined> {
  const db = await open({ files: memoryFiles(), encoding: 'utf8' });
  try {
    return await use(db);
  } finally {
    await db.close();
  }
}

/** A test case with sequential bookings. */
function inTurn(title: string, starts: readonly number[], right: readonly number[]): Case {
  const run = (book: Answer) =>
    withDatabase(async (db) => {
      for (const start of starts) await db.transact((tx) => book(tx, start) as Promise<void>);
      const found = await booked(db);
      if (found.join() === right.join()) return undefined;
      return `After requests for ${starts.map(clock).join(', ')}, these are booked: ${found.map(clock).join(', ') || 'none'}.`;
    });
  return { title, run };
}

/**
 * A test case with two concurrent bookings, in every interleaving.
 * @param judge receives the resulting bookings
 */
function atOnce(
  title: string,
  starts: readonly [number, number],
  judge: (found: readonly number[], ran: InterleavingResult) => string | undefined,
): Case {
  const run = (book: Answer) =>
    withDatabase((db) =>
      inEveryOrder(
        {
          db,
          isolation: 'serializable',
          names: starts.map(clock),
          run: (tx, name) =>
            book(
              tx,
              starts.find((start) => clock(start) === name),
            ),
        },
        () => db.deleteRange({ prefix: PREFIX }).then(() => {}),
        async (ran) => judge(await booked(db), ran),
      ),
    );
  return { title, run };
}

const oneOfThem = (found: readonly number[], { told }: InterleavingResult) =>
  found.length === 1
    ? undefined
    : `Booked: ${found.map(clock).join(' and ') || 'none'}. The order was: ${told}.`;

const TEN = 10 * HOUR;

export const harness: Harness = {
  functionName: 'book',
  cases: [
    inTurn(
      'meetings that don’t overlap are booked',
      [TEN, TEN + HOUR, TEN - HOUR],
      [TEN - HOUR, TEN, TEN + HOUR],
    ),
    inTurn('an overlapping meeting is not booked', [TEN, TEN + 30, TEN - 30, TEN], [TEN]),
    atOnce(
      'concurrent requests for 10:00 and 10:30: only one is booked',
      [TEN, TEN + 30],
      oneOfThem,
    ),
    atOnce(
      'concurrent requests for 9:00 and 15:00: neither is retried',
      [9 * HOUR, 15 * HOUR],
      (found, { runs, told }) => {
        if (found.length < 2) return `Booked: ${found.map(clock).join(', ') || 'none'}.`;
        if (runs === 2) return undefined;
        return `One transaction aborted and was retried, because the other wrote to its read set. The order was: ${told}.`;
      },
    ),
  ],
};
