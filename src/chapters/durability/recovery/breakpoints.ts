// The code behind the steps of the crash figure.

import { type Breakpoints, labeled } from '../../../kit/play/breakpoint.ts';
import store from '../../../systems/store/common-breakpoints.ts';

export default {
  replay: {
    path: 'engine/lsm/wal/replay.ts',
    symbol: 'replayRecords',
    note: 'Each earlier round applied one record. This round finds no valid one, and ends the replay.',
    values: [
      'records',
      labeled('found', "found ? 'invalid: ' + found.reason : 'the end of the log'"),
    ],
  },
  synced: {
    ...store['store.write.acknowledge'],
    note: 'The log was just synced. Mode full syncs every write, and mode normal syncs once enough bytes accumulate.',
  },
  falselySynced: {
    ...store['store.write.acknowledge'],
    note: 'The disk reported a sync that it did not perform, so the store takes the write to be durable.',
  },
  badManifest: {
    path: 'engine/lsm/manifest/manifest.ts',
    symbol: 'Manifest.open',
    note: 'The directory holds data, so a manifest is needed, but none can be read.',
    values: ['needed', 'unusableSlots'],
  },
  missingTable: {
    path: 'engine/lsm/recover-store.ts',
    symbol: 'checkTables',
    line: 'throw new',
    values: ['name'],
  },
} satisfies Breakpoints;
