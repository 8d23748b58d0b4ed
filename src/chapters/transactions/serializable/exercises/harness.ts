// The test harness of the room-booking exercise. Meetings last an hour and can start every half
// hour, so bookings with different keys can overlap. The reader's function must read exactly the
// keys at which an overlap is possible. Each request runs a separate instance of the program.

import type { Case, Harness, Program } from '../../../../tools/runner/harness.ts';
import {
  inEveryOrder,
  type OrderResult,
} from '../../../../tools/runner/transactions/every-order.ts';
import {
  type Db,
  firstFailure,
  sequencesOf,
  withDatabase,
} from '../../../../tools/runner/transactions/trial.ts';
import {
  type Calls,
  noCalls,
  watched,
} from '../../../../tools/runner/transactions/watched-transaction.ts';

const HOUR = 60;
const TEN = 10 * HOUR;
/** A start on the hour and one on the half hour. */
const TYPICAL = [TEN, TEN + 30];
/** Adds both ends of the day, and the last start time with three digits. */
const WITH_EXTREMES = [...TYPICAL, 0, 23 * HOUR, 990];
const AROUND_TEN = [TEN, TEN + 30, TEN - 30, TEN + HOUR, TEN - HOUR];

const clock = (minutes: number) =>
  `${Math.floor(minutes / HOUR)}:${String(minutes % HOUR).padStart(2, '0')}`;
const listed = (starts: readonly number[]) => starts.map(clock).join(' and ') || 'none';
const ascending = (starts: readonly number[]) => starts.toSorted((a, b) => a - b);

/** Returns the start time in a booking's key, or NaN for any other key. */
const startOf = (key: string) => Number(/^room\/(\d+)$/.exec(key)?.[1]);

/** Returns pairs of start times that are the given distances apart, in both orders. */
function pairs(firsts: readonly number[], ...distances: number[]): number[][] {
  return firsts.flatMap((first) =>
    [...new Set(distances.flatMap((distance) => [distance, -distance]))]
      .map((distance) => [first, first + distance])
      .filter(([, second = 0]) => second >= 0 && second <= 23 * HOUR),
  );
}

/**
 * Returns the booked start times in order. A time appears once for each request that wrote its key,
 * because overwriting a booking gives the room to two people.
 */
async function booked(db: Db, starts: readonly number[], calls: readonly Calls[]) {
  const entries = await db.scan({ prefix: 'room/' }).all();
  const stored = entries.map(([key]) => startOf(key)).filter(Number.isFinite);
  const written = starts.filter((start, i) =>
    [...(calls[i]?.puts ?? [])].some((key) => startOf(key) === start),
  );
  const again = written.filter((start, i) => written.indexOf(start) < i && stored.includes(start));
  return ascending([...stored, ...again]);
}

function bookedText(found: readonly number[]): string {
  const twice = found.find((start, i) => start === found[i + 1]);
  if (twice === undefined) return `Booked: ${listed(found)}.`;
  return `${clock(twice)} was booked twice: the second booking overwrote the first.`;
}

/** Books the meetings one at a time. Each must succeed unless it overlaps an earlier booking. */
function inTurn(program: Program, starts: readonly number[]): Promise<string | undefined> {
  return withDatabase(async (db) => {
    const calls: Calls[] = [];
    const expected: number[] = [];
    for (const start of starts) {
      const own = noCalls();
      calls.push(own);
      await db.transact((tx) => program.restart()(watched(tx, own), start));
      if (expected.every((other) => Math.abs(other - start) >= HOUR)) expected.push(start);
    }
    const found = await booked(db, starts, calls);
    if (found.join() === ascending(expected).join()) return undefined;
    const requests = starts.map(clock).join(', then ');
    return `Requests: ${requests}. ${bookedText(found)} Expected: ${listed(ascending(expected))}.`;
  });
}

function sequential(title: string, trials: readonly (readonly number[])[]): Case {
  return { title, run: (_, program) => firstFailure(trials, (starts) => inTurn(program, starts)) };
}

type Judge = (found: readonly number[], result: OrderResult) => string | undefined;

/** A test case in which Ann and Bob book each pair of times concurrently, in every order. */
function concurrent(title: string, trials: readonly (readonly number[])[], judge: Judge): Case {
  const trial = (program: Program, starts: readonly number[]) =>
    inEveryOrder({
      program,
      isolation: 'serializable',
      clients: starts.map((argument, i) => ({ name: i === 0 ? 'Ann' : 'Bob', argument })),
      async judge(db, result) {
        const failure = judge(await booked(db, starts, result.committed), result);
        const requests = `Ann requests ${starts.map(clock).join(' and Bob ')}.`;
        return failure && `${requests} ${failure} The order was: ${result.story}.`;
      },
    });
  return { title, run: (_, program) => firstFailure(trials, (starts) => trial(program, starts)) };
}

export const harness: Harness = {
  functionName: 'book',
  cases: [
    sequential('meetings that don’t overlap are booked', pairs(WITH_EXTREMES, HOUR, HOUR + 30)),
    sequential('an overlapping meeting is not booked', [
      ...pairs(WITH_EXTREMES, 30, 0),
      ...sequencesOf(AROUND_TEN, 3),
    ]),
    concurrent(
      'concurrent requests that overlap: only one is booked',
      pairs(TYPICAL, 30, 0),
      (found) => (found.length === 1 ? undefined : bookedText(found)),
    ),
    concurrent(
      'concurrent requests that don’t overlap: neither is retried',
      pairs(TYPICAL, HOUR, HOUR + 30),
      (found, { aborts, committed }) => {
        if (found.length !== 2) return bookedText(found);
        if (aborts === 0) return undefined;
        const [ann, bob] = committed.map(({ puts }) => [...puts].join(' and '));
        return `One transaction aborted, because its reads cover a key that the other wrote (Ann wrote ${ann}, and Bob wrote ${bob}).`;
      },
    ),
  ],
};
