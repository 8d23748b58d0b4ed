// The code that the steps of the opening figure are about.

import { type Breakpoints, labeled, plain } from '../../../kit/play/breakpoint.ts';

const STATE = 'engine/txn/transaction-state.ts';
const VALIDATE = { path: 'engine/txn/committer.ts', symbol: 'Committer.#conflictOf' };

/** A scan that stops early ends at its last key followed by a zero byte. */
const textOf = (key: string) => String.raw`String.fromCharCode(...${key}).replace('\0', '\\0')`;
const RANGE = `${textOf('key')} + (span?.end ? ' to ' + ${textOf('span.end')} : span ? ' onward' : '')`;
const ranges = (reads: string) =>
  plain(reads, `((all) => (someRead(${reads}, (key, span) => void all.push(${RANGE})), all))([])`);

export default {
  validate: { ...VALIDATE, values: [ranges('reads'), 'return'] },
  'transaction.check': [
    { for: { end: 'alone' }, ...VALIDATE, line: 'hasChanged(key)', values: ['key', 'return'] },
    { ...VALIDATE, line: 'changeIn(span)', values: [plain('span', RANGE), 'return'] },
  ],
  get: { path: STATE, symbol: 'TransactionState.addReadKeys', values: ['key'] },
  scan: { path: STATE, symbol: 'ScanState.merge', values: ['this.#span.start', 'this.#span.end'] },
  'partial scan': {
    path: STATE,
    symbol: 'ScanState.extendTo',
    values: ['key'],
    note: 'The scan stops at this booking, so the read set ends just after its key.',
  },
  'client.other': {
    path: 'engine/txn/store-transaction.ts',
    symbol: 'StoreTransaction.commit',
    line: 'conflict === undefined',
    note: 'Bob commits each booking separately. This is his latest one.',
    values: [
      'conflict',
      labeled('key written', `${textOf('commit.writes')}.match(/room .{5}/)[0]`),
    ],
  },
  'client.leave': {
    path: 'engine/txn/store-transaction.ts',
    symbol: 'StoreTransaction.commit',
    line: 'writes.count === 0',
    values: ['writes.count'],
  },
  'client.ask': { ...VALIDATE, line: 'someRead(', isNext: true, values: [ranges('reads')] },
} satisfies Breakpoints;
