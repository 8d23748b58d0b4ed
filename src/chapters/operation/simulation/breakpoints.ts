// The code behind the steps of the twin runs. Both runs finish before their events are compared,
// so the first hit after `twins.begin` is in the first run, and the last hit is in the second.

import {
  type Breakpoints,
  duration,
  labeled,
  plain,
  server,
} from '../../../kit/play/breakpoint.ts';

const TIMEOUT = {
  path: 'engine/raft/core.ts',
  symbol: 'Core.setElectionTimer',
  line: 'this.#random.between(',
  when: 'this.id === 3 && this.nowTicks === 0',
  values: [
    server('this.id'),
    plain('timeoutTicks in the second run', "Math.round(timeoutTicks / 1000) + ' ms'"),
  ],
};

export default {
  loop: {
    path: 'engine/sim/world.ts',
    symbol: 'World.step',
    line: 'this.#do(',
    note: 'The earliest pending event always runs next, so every run with this seed has the same order.',
    values: [duration('this.nowTicks'), duration('heap.timeTicks')],
  },
  clock: {
    path: 'src/chapters/operation/simulation/twin-run.ts',
    symbol: 'withClock',
    note: 'Server C seeds its random numbers with the time, instead of the run’s seed.',
    values: [labeled('dateNow in the second run', 'dateNow')],
  },
  timeout: TIMEOUT,
  clockTimeout: {
    ...TIMEOUT,
    note: 'Server C seeded this.#random from the real clock, so each run draws a different timeout.',
  },
  election: {
    path: 'engine/raft/candidate.ts',
    symbol: 'onElectionTimeout',
    isNext: true,
    values: [server('core.id in the first run', 'core.id'), duration('core.nowTicks')],
  },
  compare: 'No code runs. The figure compares the messages that the two runs recorded.',
} satisfies Breakpoints;
