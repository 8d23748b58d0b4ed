// The code behind the steps of a lookup.

import { type Breakpoints, labeled } from '../../../kit/play/breakpoint.ts';

const FIND = { path: 'engine/lsm/table/table.ts', symbol: 'Table.find' };
const FILE = 'engine/lsm/table/table-file.ts';
const OPEN = { path: FILE, symbol: 'readMetadata' };

export default {
  index: { ...FIND, line: 'const index', values: ['key', labeled('block', 'index')] },
  search: {
    path: 'engine/lsm/table/block.ts',
    symbol: 'Block.#startAtRestart',
    line: 'entry.startAt(at, 0)',
    // The key follows three one-byte lengths and a tag of one or two bytes.
    values: [
      'key',
      labeled(
        'scan from',
        'bytes.subarray(at + 4 + (bytes[at + 3] >> 7)).subarray(0, bytes[at + 1])',
      ),
    ],
    note: 'The loop is the binary search. The scan starts at the entry that it chose.',
  },
  result: {
    ...FIND,
    line: 'const value',
    values: ['key', 'value', labeled('bytes read', 'this.index.block(index).size')],
  },
  ruledOut: { ...FIND, values: ['key', 'return'] },
  'table.block.read': {
    path: FILE,
    symbol: 'BlockReader.read',
    line: 'fillFrom(',
    values: ['offset', 'size'],
    note: 'The marked line reads the block, and the next line verifies its checksum.',
  },
  footer: { ...OPEN, line: 'const footer', values: ['footer.filterOffset', 'footer.indexOffset'] },
  metadata: { ...OPEN, line: 'const bytes', values: ['footer.filterBytes', 'footer.indexBytes'] },
} satisfies Breakpoints;
