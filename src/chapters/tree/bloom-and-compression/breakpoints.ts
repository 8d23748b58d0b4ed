// The code behind the steps of the Bloom filter figure.

import { type Breakpoints, labeled } from '../../../kit/play/breakpoint.ts';

const QUERY = { path: 'engine/lsm/table/bloom.ts', symbol: 'Bloom.mayContain' };
const BUILD = { path: QUERY.path, symbol: 'BloomBuilder.finish' };
const ONES =
  "[...contents.subarray(0, bitCount / 8)].map((byte) => byte.toString(2)).join('').split('1').length - 1";
const SET_BIT = {
  ...BUILD,
  line: '| (1 <<',
  note: 'The marked line sets one bit to 1. It runs once for each probe of each key.',
  values: [labeled('key number', 'i + 1'), labeled('probe number', 'probe + 1'), 'position'],
};

export default {
  hash: { ...QUERY, line: 'hasher.hash(key)', values: ['key', 'this.probes', 'this.bitCount'] },
  no: {
    ...QUERY,
    line: 'return false',
    values: ['key', 'position', 'return'],
    note: 'The condition tests whether the bit at this position is 0.',
  },
  maybe: {
    ...QUERY,
    line: 'return true',
    values: ['key', 'this.probes', 'return'],
    note: 'Every probe found a 1, so the filter cannot rule the key out.',
  },
  places: { path: QUERY.path, symbol: 'bitPlacesOf', values: ['key', 'probes', 'bitCount'] },
  added: 'The store never adds to a finished filter, so the figure sets these bits itself.',
  firstKey: { ...SET_BIT, when: 'i === 0' },
  lastKey: SET_BIT,
  built: { ...BUILD, values: [labeled('bits set', ONES), 'probes', 'bitCount'] },
  unfiltered: 'No code performs these reads. The figure counts one for each query.',
} satisfies Breakpoints;
