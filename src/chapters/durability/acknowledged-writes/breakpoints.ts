// The code that the steps of the opening figure are about.

import { type Breakpoints, labeled } from '../../../kit/play/breakpoint.ts';

const APPEND = { path: 'engine/lsm/logs.ts', symbol: 'Logs.append' };
const HEALTH = 'engine/env/health.ts';
const MODE = {
  ...APPEND,
  line: "if (sync === 'full')",
  values: ['sync', 'endBytes', 'log.durableBytes'],
};
const replay = (note: string) => ({
  path: 'engine/lsm/recover-store.ts',
  symbol: 'recoverEntries',
  line: '= replay(',
  // The first record is from the figure's setup, and is not drawn.
  values: [labeled('orders found in the log', 'replayed.records - 1')],
  note: `Recovery restores only the orders that it finds in the log. ${note}`,
});

export default {
  mode: MODE,
  lied: {
    ...MODE,
    note: 'The store syncs as usual. It cannot tell that the disk confirms from its cache.',
  },
  limit: {
    ...APPEND,
    line: 'if (unsyncedBytes',
    values: ['unsyncedBytes', labeled('syncEveryBytes', 'this.#settings.current.syncEveryBytes')],
  },
  syncFailed: {
    path: HEALTH,
    symbol: 'Health.guard',
    line: '??=',
    values: ['error.code'],
    note: 'The store remembers the failure, and rejects every later write.',
  },
  readOnly: { path: HEALTH, symbol: 'Health.assertMayWrite', values: ['this.#failure.code'] },
  replayed: replay('Any later order is lost.'),
  unacknowledged: replay('The log does not record acknowledgments.'),
  unsynced: replay('Without a sync, an acknowledged order may be missing.'),
  unstored: replay('A false sync leaves a “durable” order missing.'),
  refused: 'Recovery has thrown an error, so no store is running.',
  sent: 'No code is shown, because the order has not reached the log.',
  'client.pause': 'No code runs until the timer fires. Another write would restart the timer.',
  'disk.habit': 'No code runs. The disk changes its behavior, and the store is not told.',
  'disk.plan': 'No code runs. The store learns of the fault at its next sync.',
} satisfies Breakpoints;
