// The code that the steps of the opening figure are about.

import { type Breakpoints, labeled } from '../../../kit/play/breakpoint.ts';

const TRANSACTION = 'engine/txn/store-transaction.ts';
/** Shows the keys and values in an encoded read set or batch. */
const strings = (label: string, bytes = label) =>
  labeled(label, `String.fromCharCode(...${bytes}).match(/[ -~]+/g) ?? []`);

export default {
  'conflict set': {
    path: 'engine/txn/transaction-state.ts',
    symbol: 'TransactionState.#conflictSet',
    values: [
      'this.isolation',
      strings('this.#reads', 'this.#reads.bytes'),
      strings('this.#overwritten()', 'this.#overwritten().bytes'),
    ],
  },
  'client.step': {
    path: TRANSACTION,
    symbol: 'StoreTransaction.getMany',
    // Selects the read of the other doctor's key.
    when: "String.fromCharCode(...keys[0]) === ['bob', 'ann'][$event.at.client]",
    values: ['keys', 'return'],
  },
  'client.end': {
    path: TRANSACTION,
    symbol: 'StoreTransaction.commit',
    line: 'conflict === undefined',
    values: ['conflict', strings('commit.writes')],
  },
} satisfies Breakpoints;
