// The code that the steps of the opening figure are about.

import { type Breakpoints, labeled, plain } from '../../../kit/play/breakpoint.ts';
import store from '../../../systems/store/common-breakpoints.ts';

const RETENTION = 'engine/lsm/compaction/retention.ts';
const TOMBSTONE = {
  path: RETENTION,
  symbol: 'RetentionPolicy.#takeDelete',
  // The editor shows this breakpoint too, without an event.
  when: '!$event || sequence === ($event.kept ?? $event.dropped[0]).sequence',
  values: ['this.key', 'bottom', 'isNeeded'],
};
const FOUND = {
  path: 'engine/lsm/reader.ts',
  symbol: 'Lookup.#searchEntries',
  line: 'this.#valueOf(found)',
  values: [labeled('table', 'run.record?.number'), 'key', 'found.value'],
};

export default {
  tombstone: { ...TOMBSTONE, note: 'bottom is 0 unless a snapshot is older than the tombstone.' },
  tombstoneOutside: {
    ...TOMBSTONE,
    note: 'isDeeper() is true, because a table outside the compaction may hold the key.',
  },
  newestValue: {
    path: RETENTION,
    symbol: 'RetentionPolicy.#takeValue',
    line: 'this.#keep(entry)',
    when: 'entry.sequence === $event.kept.sequence',
    note: '#keep() copies the entry. An older value gets here too, but only if a snapshot needs it.',
    values: ['this.key', plain('entry.value')],
  },
  foundFirst: {
    ...FOUND,
    note: 'This is the first table checked, and returning true ends the search.',
  },
  foundLater: {
    ...FOUND,
    note: 'This function has already run for every newer table, without finding a value.',
  },
  newestWins: {
    path: RETENTION,
    symbol: 'RetentionPolicy.#takeStripe',
    line: 'settled = this.#take(',
    when: '!settled',
    note: 'The newest entry of a key comes first and settles it, so the loop skips any older ones.',
    values: ['this.key', plain('input.value'), 'settled'],
  },
  'merge.flush': {
    path: 'engine/lsm/flusher.ts',
    symbol: 'Flusher.#install',
    line: 'this.commit(',
    note: 'commit() adds the new table to the store.',
    values: [labeled('added table', 'added[0].number'), labeled('its entries', 'added[0].entries')],
  },
  'merge.end': store['compaction.end'],
  'merge.snapshot': {
    path: 'engine/lsm/store.ts',
    symbol: 'Store.snapshot',
    note: 'The snapshot sees the writes up to this sequence number.',
    values: ['this.lastSequence'],
  },
  'merge.release': 'No compaction runs. The store only removes the snapshot from its list.',
} satisfies Breakpoints;
