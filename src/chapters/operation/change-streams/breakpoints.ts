// The code behind the steps of the dual write figure.

import { type Breakpoints, labeled, plain } from '../../../kit/play/breakpoint.ts';

const path = 'src/chapters/operation/change-streams/world.ts';
const PRICE = plain('price', 'priceText(price)');
const WRITE = { path, symbol: 'SyncWorld.#deliver', line: 'store.write(', values: [PRICE] };

export default {
  read: {
    path: 'engine/lsm/changes/reader.ts',
    symbol: 'ChangeReader.read',
    line: 'return { commits',
    // The drawing reads the log too, just before each event. The consumer reads it after one.
    isNext: true,
    note: 'The consumer receives every commit after its saved position.',
    values: [labeled('commits', 'commits.length')],
  },
  'sync.commit': WRITE,
  'sync.cache': WRITE,
  'sync.apply': {
    path,
    symbol: 'SyncWorld.consume',
    line: 'this.#cache.write(',
    values: [labeled('commit', 'number'), PRICE],
  },
  'sync.crash': 'No code runs. The application stops, and neither store is told.',
  'sync.restart': 'No code runs. The application starts with an empty memory.',
  'sync.stream': 'No code runs. This step changes the design of the application.',
} satisfies Breakpoints;
