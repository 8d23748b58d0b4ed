// The code behind the steps of the storage lab.

import { type Breakpoints, labeled } from '../../../kit/play/breakpoint.ts';
import store from '../common-breakpoints.ts';

export default {
  'store.write.acknowledge': store['store.write.acknowledge'],
  oldValueHidden: {
    ...store['store.write.acknowledge'],
    note: 'The write has only added a log record and a memtable entry. It never looked for the old value.',
  },
  oldTablesDeleted: {
    ...store['file.delete'],
    note: 'Whatever the merge kept is in the new tables, so its inputs are no longer needed.',
  },
  logged: {
    path: 'engine/lsm/store.ts',
    symbol: 'Store.#append',
    line: 'this.#logs.append(',
    note: 'append() writes the record and syncs it. The loop below then inserts the entry.',
    values: ['sequence', 'sync'],
  },
  tower: {
    path: 'engine/lsm/memtable/skip-list.ts',
    symbol: 'SkipList.insertFrom',
    line: 'const height',
    note: '#heights() draws the random height. The lines below find the position and link the tower.',
    values: [
      labeled('key', 'bytes.subarray(keyAt, keyEnd)'),
      labeled('kind', "kind === 0 ? 'delete' : 'put'"),
      'height',
    ],
  },
  outOfRange: {
    path: 'engine/lsm/levels.ts',
    symbol: 'SortedTables.visitCovering',
    note: 'The key is compared with the bounds of the tables, and no table is visited.',
    values: [
      'key',
      labeled('smallestKey', 'tables.map((table) => table.smallestKey)'),
      labeled('largestKey', 'tables.map((table) => table.largestKey)'),
    ],
  },
  scanStart: {
    path: 'engine/lsm/scan-runs.ts',
    symbol: 'scanRuns',
    line: 'new MergeCursor',
    note: 'Each sorted run gets a cursor, and MergeCursor always takes the smallest key.',
    values: ['set.tables.length', 'cursors.length'],
  },
  scanLimit: {
    path: 'engine/lsm/scan.ts',
    symbol: 'Scan.next',
    line: 'if (this.#left > 0',
    note: 'Each earlier call returned one key. This call finds that the scan has reached its limit.',
    values: [labeled('this.#left (keys until the limit)', 'this.#left')],
  },
  scanEnd: {
    path: 'engine/lsm/scan.ts',
    symbol: 'Scan.next',
    line: 'if (this.#advance())',
    note: 'Each earlier call returned one key. This time, #advance() finds no more.',
    values: [],
  },
  newestFirst: {
    path: 'engine/lsm/runs.ts',
    symbol: 'RunSet.walk',
    line: 'if (visitor.visit(this.memtable))',
    note: 'visit() returns true if the memtable has an entry for the key, which ends the get.',
    values: ['key'],
  },
  replayed: {
    path: 'engine/lsm/recover-store.ts',
    symbol: 'replay',
    line: 'memtable.insertBatch(',
    values: ['place.log', labeled('writes replayed before this one', 'memtable.count')],
  },
  off: 'No code runs while the power is off.',
} satisfies Breakpoints;
