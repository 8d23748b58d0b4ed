// The code that the steps of the opening figure are about.

import { type Breakpoints, plain } from '../../../kit/play/breakpoint.ts';

const path = 'engine/teaching/order/range-scan.ts';
const BOUNDS = [plain('start'), plain('end')];
const stopAt = (bound: string) => ({
  line: 'compareBytes(',
  values: [plain('cursor.key'), plain(bound), plain('keys')],
});

export default {
  'sorted scan': { path, symbol: 'scanSorted', ...stopAt('end') },
  'reverse scan': { path, symbol: 'scanSortedBack', ...stopAt('start') },
  'empty scan': 'The seek runs off the list, so the scan’s loop never runs.',
  'hash scan': { path, symbol: 'scanHashed', line: 'for (', values: [...BOUNDS, 'table.count'] },
  'hash get': {
    path: 'engine/teaching/hash/hash-table.ts',
    symbol: 'HashTable.#find',
    line: 'const bucket =',
    values: [plain('key'), 'bucket'],
  },
  'sorted get': {
    path: 'engine/lsm/memtable/memtable.ts',
    symbol: 'Memtable.find',
    line: 'this.list.seek',
    values: [plain('key')],
    note: 'The seek compares the key with each entry on its path. The figure marks those entries.',
  },
  'memtable.insert': {
    path: 'engine/lsm/memtable/memtable.ts',
    symbol: 'Memtable.insertFrom',
    line: 'this.list.insertFrom(',
    values: [plain('key', 'bytes.subarray(keyAt, keyEnd)')],
    note: 'The list searches for the key’s position, and adds a new entry there.',
  },
  'scale.begin': 'No code is shown. The figure fills both structures with more keys.',
} satisfies Breakpoints;
