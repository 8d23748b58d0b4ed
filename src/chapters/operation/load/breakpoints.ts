// The code behind the steps of the load figure.

import { type Breakpoints, labeled, plain } from '../../../kit/play/breakpoint.ts';

const ARRIVE = { path: 'src/chapters/operation/load/requests.ts', symbol: 'Requests.#arrive' };
const ADMIT = { ...ARRIVE, symbol: 'Requests.#admit' };
const POOL = [
  labeled('free connections', 'this.#free.length'),
  labeled('queued requests', 'this.#waiting.length'),
];
const QUEUE = [...POOL, plain('queueMax', "queueMax ?? 'no limit'")];

export default {
  queue: { ...ADMIT, line: 'this.#waiting.push(', values: QUEUE },
  reject: { ...ADMIT, line: 'this.#rejected++', values: QUEUE },
  arrive: {
    ...ARRIVE,
    line: 'this.#drawNext(',
    note: '#drawNext() picks the time of the next arrival, however busy the servers are.',
    values: [labeled('requests per second', 'this.#setup.perSecond'), ...POOL],
  },
} satisfies Breakpoints;
