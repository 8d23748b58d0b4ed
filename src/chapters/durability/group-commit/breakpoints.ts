// The code that the steps of the opening figure are about.

import { type Breakpoints, labeled } from '../../../kit/play/breakpoint.ts';

const path = 'engine/api/local/write-queue.ts';

export default {
  group: {
    path,
    symbol: 'WriteQueue.takeGroup',
    line: 'return end',
    values: ['queue.length', 'end'],
    note: 'An end of −1 means that the group is the whole queue.',
  },
  acknowledge: {
    path,
    symbol: 'WriteQueue.durable',
    line: 'of this.#waiting.splice',
    values: [labeled('writes waiting for this sync', 'this.#waiting.length')],
  },
  rotate: {
    path: 'engine/lsm/logs.ts',
    symbol: 'Logs.rotate',
    line: 'this.#create(',
    values: [labeled('bytes in the old log', 'old.size')],
    note: 'The log has reached its limit. Creating the next one syncs its header and its name.',
  },
  waiting: 'The store takes no group until the disk completes the sync in flight.',
  'client.rules': 'No code runs. The settings take effect when the clients arrive.',
} satisfies Breakpoints;
