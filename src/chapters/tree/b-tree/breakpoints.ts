// The code that the steps of the opening figure are about.

import { type Breakpoints, labeled } from '../../../kit/play/breakpoint.ts';

const TREE = 'engine/teaching/btree/tree.ts';
const COMMIT = { path: TREE, symbol: 'BTree.#commit' };
const APPEND = {
  ...COMMIT,
  line: 'pages.append(',
  values: [
    labeled('pages, with the commit page', 'written.length + 1'),
    'pages.pageBytes',
    'bytes.length',
  ],
};

export default {
  insert: {
    path: 'engine/teaching/btree/change.ts',
    symbol: 'Change.#putInto',
    line: 'node instanceof Leaf',
    when: 'node instanceof Leaf',
    values: ['key', labeled('keys already in the leaf', 'node.keys.length')],
  },
  append: {
    path: 'engine/lsm/store.ts',
    symbol: 'Store.#append',
    line: 'this.#logs.append(',
    isNext: true,
    values: [labeled('keys', 'count'), labeled('records', 'payloads.length'), 'sync'],
  },
  'store.flush.end': {
    path: 'engine/lsm/flusher.ts',
    symbol: 'Flusher.#install',
    line: 'this.commit(',
    note: 'commit() adds the new table to the store.',
    values: [labeled('keys in the table', 'added[0].entries')],
  },
  pages: {
    ...COMMIT,
    line: 'change.encode(',
    values: [
      labeled('leaf pages', 'change.written.filter(({ level }) => level === 0).length'),
      labeled('branch pages', 'change.written.filter(({ level }) => level > 0).length'),
    ],
  },
  rootSplit: {
    path: 'engine/teaching/btree/change.ts',
    symbol: 'Change.#rebalanceRoot',
    line: 'if (root.bytes >',
    when: 'root.bytes > this.#roomBytes',
    values: ['root.bytes', 'this.#roomBytes'],
  },
  commit: {
    ...APPEND,
    note: 'The caption compares these bytes with the LSM tree’s log record. The commit page is metadata.',
  },
  lastCommit: {
    ...APPEND,
    note: 'The B-tree writes once for each batch, and never for a lookup. This is the last batch.',
  },
  'btree.vacuum': {
    path: TREE,
    symbol: 'BTree.vacuum',
    line: 'copied = copyTree(',
    note: 'copyTree() packs the entries of the pages in use into new pages.',
    values: [
      labeled('pages in the old file', 'from.nextPage'),
      labeled('pages in use', 'this.#last.commit.livePages'),
    ],
  },
  read: {
    path: 'engine/teaching/btree/pages.ts',
    symbol: 'Pages.node',
    line: 'this.#read(page)',
    note: 'This is the last page that the B-tree did not find in its cache.',
    values: ['page', 'bytes.length'],
  },
  cached: 'No page is read, because the B-tree has all that it needs in its cache.',
  'client.open': 'No code is shown, because neither tree has received a key yet.',
} satisfies Breakpoints;
