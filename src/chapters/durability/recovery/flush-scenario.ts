// The scenario of the flush figure: the storage lab's store, with three writes and one flush.

import { type LsmScenario, storageLab } from '../../../systems/store/lsm/scenario.ts';

export const flushCrash: LsmScenario = {
  ...storageLab,
  id: 'flush-crash',
  script: [
    { do: 'put', key: 'fox', value: 'rust' },
    { do: 'put', key: 'ant', value: 'black' },
    { do: 'put', key: 'owl', value: 'gray' },
    { do: 'flush' },
  ],
  poster: (entries) => entries.findLastIndex(({ event }) => event.type === 'client.request'),
  narrate(passage) {
    const steps = storageLab.narrate(passage);
    if (passage.action.do !== 'flush' || passage.after.manifest.isSynced) return steps;
    const caption = 'The store appends an edit to the manifest, but has not synced it yet.';
    return [...steps, { caption, focus: 'manifest', motionMs: 0 }];
  },
  prompt:
    'Three writes are in memory and in the log. Start the flush, and cut the power at any of its steps.',
};
