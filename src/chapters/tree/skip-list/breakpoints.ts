// The code that the steps of the opening figure are about.

import { type Breakpoints, labeled, plain, type Watch } from '../../../kit/play/breakpoint.ts';

const LIST = 'engine/lsm/memtable/shared-skip-list.ts';
const SEARCH = { path: LIST, symbol: 'SharedSkipList.#search' };
const SPLICE = {
  path: 'engine/lsm/memtable/shared-insert.ts',
  symbol: 'SharedInsert.#compareAndSwap',
};

/** A node is an address, so it is shown by its key. */
const node = (name: string, nodes = 'entries'): Watch =>
  plain(
    name,
    `${name} === NO_NODE ? 'end' : ${name} === ${nodes}.head ? 'head' : ${nodes}.key(${name})`,
  );

const COMPARE = { ...SEARCH, line: 'after === NO_NODE' };

export default {
  'search.end': {
    ...COMPARE,
    note: 'This test ends the search. Each call of compare() on the way counts as one comparison.',
    values: [node('before'), plain('key'), node('after')],
  },
  start: { ...SEARCH, line: 'let before', values: [plain('key')] },
  'search.compare': {
    ...COMPARE,
    // An event names a node by its key, which may be in quotes.
    when: `level === $event.level && (after === NO_NODE ? $event.order === 'end' : $event.to.replace(/^“(.*)”$/s, '$1') === new TextDecoder().decode(entries.key(after).slice()))`,
    values: ['level', plain('key'), node('after')],
  },
  coins: {
    path: LIST,
    symbol: 'SharedSkipList.#drawHeight',
    line: 'this.#heights !== undefined',
    note: 'An insert draws its height before it changes any link. Here, the figure’s fair coin supplies it.',
    values: [labeled('return (the height)', 'return')],
  },
  'list.link': {
    ...SPLICE,
    line: 'const found =',
    note: 'The link from before now leads to the new node instead of after.',
    when: 'this.#level === $event.level',
    values: ['this.#level', node('before', 'this.#nodes'), node('after', 'this.#nodes')],
  },
  'list.grown': {
    ...SPLICE,
    line: '=== this.#entry.height',
    note: 'The height is 1 plus the number of heads, and the tower has reached it.',
    values: ['this.#level + 1', 'this.#entry.height'],
  },
  'large.build': {
    path: LIST,
    symbol: 'SharedSkipList.#drawHeight',
    line: 'return 1 +',
    when: 'zeros === 2',
    note: 'Each pair of trailing zeros in a random number is one heads, and adds a level.',
    values: ['zeros', labeled('return (the height)', 'return')],
  },
  // In the large lists, a key equals its sequence number.
  jump: {
    ...SEARCH,
    line: 'before = after',
    when: 'before === entries.head',
    values: ['level', node('before'), labeled('after', 'entries.sequence(after)')],
  },
  'list.build': 'No code is shown. The figure builds this list with the heights that it was given.',
  'large.end': 'No code runs. This step compares the two counts.',
  'linked list': 'The engine has no linked list. The figure counts the keys along level 0.',
  full: 'No code runs. The limit is the figure’s, and not the engine’s.',
} satisfies Breakpoints;
