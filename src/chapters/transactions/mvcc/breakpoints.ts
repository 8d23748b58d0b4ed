// The code that the steps of the opening figure are about.

import { type Breakpoints, labeled, plain } from '../../../kit/play/breakpoint.ts';

const VISIBILITY = {
  path: 'engine/lsm/scan.ts',
  symbol: 'Scan.#forward',
  line: 'entries.sequence > this.#view.sequence',
  values: ['key', 'entries.sequence', 'this.#view.sequence'],
};

export default {
  skip: {
    ...VISIBILITY,
    when: 'this.#view.sequence === $event.reader && entries.sequence === $event.version.sequence',
  },
  'reader.scan': {
    ...VISIBILITY,
    when: 'entries.sequence <= this.#view.sequence',
    note: 'This version is not newer than the snapshot, so the reader sees it.',
  },
  'client.version': {
    path: 'engine/lsm/memtable/memtable.ts',
    symbol: 'Memtable.insertFrom',
    line: 'this.list.insertFrom(',
    values: [
      labeled('key', 'bytes.subarray(keyAt, keyEnd)'),
      plain('value', "valueAt === valueEnd ? 'deleted' : bytes.subarray(valueAt, valueEnd)"),
      'sequence',
    ],
  },
  conflict: {
    path: 'engine/txn/committer.ts',
    symbol: 'Committer.decide',
    line: 'if (conflict !== undefined)',
    values: [
      labeled('snapshot', 'since'),
      labeled('latest write', 'this.#store.lastSequence'),
      'conflict',
    ],
  },
} satisfies Breakpoints;
