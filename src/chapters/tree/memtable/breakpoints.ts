// The code behind the steps of the memtable figure.

import type { Breakpoints } from '../../../kit/play/breakpoint.ts';
import store from '../../../systems/store/common-breakpoints.ts';

export default {
  'memtable.freeze': store['memtable.freeze'],
  slice: {
    path: 'engine/lsm/compaction/rewrite.ts',
    symbol: 'Rewrite.step',
    line: 'this.#add(retention)',
    values: ['entriesMax', 'retention.key'],
  },
  entry: 'One loop copies all of these entries. The step after the last entry shows it.',
  'client.snapshot': {
    path: 'engine/lsm/store.ts',
    symbol: 'Store.snapshot',
    values: ['sequence'],
  },
  'client.release': 'Releasing a snapshot drops nothing yet. Later flushes drop the old versions.',
} satisfies Breakpoints;
