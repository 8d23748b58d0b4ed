// The code that the steps of the opening figure are about.

import { type Breakpoints, labeled } from '../../../kit/play/breakpoint.ts';

export default {
  pauses: {
    path: 'engine/txn/retries.ts',
    symbol: 'pauseAfter',
    line: 'return aborts',
    isNext: true,
    values: ['aborts', 'backoffMs', 'return'],
  },
  'at-once': 'No engine code decides this. These clients ignore the pause that the engine returns.',
  read: {
    path: 'engine/txn/store-transaction.ts',
    symbol: 'StoreTransaction.get',
    values: ['key', 'return'],
  },
  'client.try': {
    path: 'engine/txn/committer.ts',
    symbol: 'Committer.decide',
    line: 'if (conflict !== undefined)',
    values: [labeled('commits during this attempt', 'version - 1 - since'), 'conflict'],
  },
} satisfies Breakpoints;
