// The code that the steps of the opening figure are about, by the verb that describes a statement.

import { type Breakpoints, labeled, plain } from '../../../kit/play/breakpoint.ts';

const nameOf = (id: string) => `['Ann', 'Bob'][${id}]`;
const owners = (locks: string) =>
  plain(locks, `${locks}.map((one) => ${nameOf('one.transaction')})`);

const READ = {
  path: 'engine/sql/query/index.ts',
  symbol: 'sendBatch',
  line: 'yield',
  when: "columns[0] === 'credit'", // excludes the drawing's SELECT *
  values: ['columns', 'rows[0]'],
};
const WRITE = {
  path: 'engine/sql/modify/table-writer.ts',
  symbol: 'TableWriter.change',
  line: 'pending.put(',
  values: [labeled('stored credit', 'before.row[1]'), labeled('new credit', 'after.row[1]')],
};

export default {
  writes: {
    ...WRITE,
    note: 'The application computed the total, which replaces whatever is stored.',
  },
  adds: WRITE,
  reads: READ,
  locks: {
    ...READ,
    note: 'The SELECT also locks the row, so no other request can change this value.',
  },
  waits: {
    path: 'engine/teaching/locks/lock-manager.ts',
    symbol: 'grantFromQueue',
    line: 'locks.holders.some(',
    values: [plain('request', nameOf('request.transaction')), owners('locks.holders')],
  },
  updates: {
    path: 'engine/sql/modify/update-delete.ts',
    symbol: 'changeMatches',
    line: 'const matches',
    values: ['matches.length'],
    note: 'The WHERE clause requires the version that the request read.',
  },
  commits: {
    path: 'engine/txn/store-transaction.ts',
    symbol: 'StoreTransaction.commit',
    line: 'conflict === undefined',
    values: ['this.state.isolation', 'conflict'],
  },
} satisfies Breakpoints;
