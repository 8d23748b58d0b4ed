// The limits on the time that progress adds to a request, and the cost of waiting requests.

import { expect, test } from 'vitest';
import { type Call, Calls } from '../../../engine/distributed/client/calls.ts';

const NODE = 1;
const DEADLINE_TICKS = 1_000;

/** Starts one request, and records when it times out and when it gives up. */
function started() {
  const calls = new Calls({ send: () => {} }, { timeoutTicks: 100, pauseTicks: 10 }, 0);
  const events: string[] = [];
  let nowTicks = 0;
  const start = (handlers = {}): number => {
    const request = calls.start(nowTicks, DEADLINE_TICKS, {
      message: (request) => ({ type: 'begin', request }),
      to: () => NODE,
      responded: () => true,
      giveUp: () => {},
      ...handlers,
    });
    calls.work(nowTicks);
    return request;
  };
  const request = start({
    timedOut: () => events.push(`timeout at ${nowTicks}`),
    giveUp: () => events.push(`deadline at ${nowTicks}`),
  });
  return {
    calls,
    events,
    /** Advances the time, with progress from `node` at every tick. */
    run(ticks: number, node: number): void {
      for (const endTicks = nowTicks + ticks; nowTicks < endTicks; calls.work(nowTicks))
        calls.progress(++nowTicks, node);
    },
    answerAnother(isUrgent: boolean): void {
      const response = { type: 'begun', version: 1, timeMs: 0 } as const;
      calls.receive(nowTicks, NODE, { ...response, request: start({ isUrgent }) });
    },
    refuse(reason: 'busy' | 'not leader'): void {
      calls.receive(nowTicks, NODE, { type: 'refused', request, reason, leader: 0 });
    },
  };
}

test('the timeout and the deadline count from the last progress of the destination', () => {
  const { events, run } = started();
  run(3_000, NODE);
  run(DEADLINE_TICKS, NODE + 1);
  expect([events[0], events.at(-1)]).toEqual(['timeout at 3100', 'deadline at 4000']);
});

test.each([
  { afterTicks: 200, isUrgent: false, expected: ['timeout at 300'] },
  { afterTicks: 200, isUrgent: true, expected: [] },
  { afterTicks: 50, isUrgent: false, expected: [] },
])('a later response ends the extension only of an overdue request: %j', (given) => {
  const { events, run, answerAnother } = started();
  run(given.afterTicks, NODE);
  answerAnother(given.isUrgent);
  run(500, NODE);
  expect(events).toEqual(given.expected);
});

test('a request on a closed connection is not extended', () => {
  const { calls, events, run } = started();
  calls.unreachable(NODE);
  run(100, NODE);
  expect(events).toEqual(['timeout at 100']);
});

test.each([
  ['busy', ['deadline at 2001']],
  ['not leader', []],
] as const)('only a rejection cancels the time that an upload has gained: %s', (why, expected) => {
  const { events, run, refuse } = started();
  run(2_000, NODE);
  refuse(why);
  run(50, NODE);
  expect(events).toEqual(expected);
});

test('a request costs the same however many watches and timers are waiting', () => {
  let comparisons = 0;
  /** Returns a time that counts how often it is compared. */
  function counted(ticks: number): number {
    const read = (): number => {
      comparisons++;
      return ticks;
    };
    return { valueOf: read } as unknown as number;
  }
  const calls = new Calls({ send: () => {} }, { timeoutTicks: 100, pauseTicks: 10 }, 0);
  const call: Call = {
    message: (request) => ({ type: 'begin', request }),
    to: () => NODE,
    responded: () => true,
    giveUp: () => {},
  };
  function costOfRequest(): number {
    comparisons = 0;
    const request = calls.start(1, DEADLINE_TICKS, call);
    calls.work(counted(1));
    calls.receive(counted(2), NODE, { type: 'begun', version: 1, timeMs: 0, request });
    calls.work(counted(2));
    return comparisons;
  }
  const costs = [10, 1000].map((count) => {
    for (let n = 0; n < count; n++) {
      calls.start(0, Number.POSITIVE_INFINITY, call, { timeoutTicks: 2000 });
      calls.later(0, () => {}, 2000);
    }
    calls.work(0);
    return costOfRequest();
  });
  expect(costs[1]).toBeLessThanOrEqual(3 * (costs[0] as number));
});
