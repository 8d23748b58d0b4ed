// The code that the steps of the opening figure are about.

import { type Breakpoints, labeled } from '../../../kit/play/breakpoint.ts';

const WALK = { path: 'engine/lsm/runs.ts', symbol: 'RunSet.walk', values: ['key'] };
const READER = 'engine/lsm/reader.ts';

export default {
  walk: WALK,
  memtables: { ...WALK, line: 'visitor.visit(this.frozen)' },
  operand: {
    path: READER,
    symbol: 'Lookup.#searchEntries',
    line: 'this.#mergeCache.collect(',
    values: ['key', labeled('level', 'run.record.level'), labeled('operand', 'found.value.at(-2)')],
  },
  found: {
    path: READER,
    symbol: 'Lookup.#searchEntries',
    line: 'this.#base =',
    values: ['key', labeled('level', 'run.record?.level'), labeled('value', 'found.value')],
    note: 'The first value ends the search, so the next line returns true.',
  },
  missing: { ...WALK, note: 'The last run does not have the key either, so the search ends.' },
  merged: {
    path: READER,
    symbol: 'Reader.get',
    line: 'const value',
    values: ['key', labeled('value', 'value?.[0]')],
    note: 'The lookup returns the base value with all operands applied.',
  },
  seek: {
    path: 'engine/lsm/merge.ts',
    symbol: 'MergeCursor.seek',
    line: 'for (const run',
    values: ['key', 'this.#runs.length'],
  },
  setup: 'No read has run yet. Ordinary writes, flushes and compactions have built this store.',
} satisfies Breakpoints;
