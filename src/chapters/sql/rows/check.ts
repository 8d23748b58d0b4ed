// Judges a table definition: it must accept every order and store each customer's orders together.

import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct, incorrect } from '../../../kit/exercise/verdicts.ts';
import { plural } from '../../../kit/text/format.ts';
import {
  type KeyRange,
  keysRead,
  rangesIn,
  readsIn,
  type ShownKey,
} from '../../../systems/sql/events.ts';
import { insertStatements, type Order, orderRows } from '../../../systems/sql/shop.ts';
import { storedKeys, storedTable } from '../../../systems/sql/stored.ts';
import { Trial } from '../../../systems/sql/trial.ts';

export const START = `CREATE TABLE orders (
  id INTEGER,
  customer_id INTEGER,
  status TEXT,
  day INTEGER,
  total INTEGER,
  PRIMARY KEY (id)
)`;
export const SOLUTION = START.replace('KEY (id)', 'KEY (customer_id, id)');

const QUERY = 'SELECT id, customer_id FROM orders WHERE customer_id = 2';
const COLUMNS = 'orders (id, customer_id, status, day, total)';

const EARLIER = orderRows({ customers: 4, orders: 17 });
/** The last customer repeats an order, so only `id` tells the two apart. */
const [LAST_ID, ...REPEATED] = EARLIER.at(-1) as Order;
const ORDERS: readonly Order[] = [...EARLIER, [LAST_ID + 1, ...REPEATED]];

export interface KeyAttempt extends Verdict {
  /** The table's keys and the ranges that the query read, if the query ran. */
  readonly strip?: {
    readonly keys: readonly ShownKey[];
    readonly reads: readonly KeyRange[];
    /** The customer of each key, by the key's `hex`. */
    readonly customers: ReadonlyMap<string, string>;
  };
}

export function tryTable(text: string): KeyAttempt {
  const trial = new Trial([]);
  return trial.judge((): KeyAttempt => {
    trial.runAnswer(text, 'create-table', 1);
    const table = storedTable(trial.store, 'orders');
    if (table === undefined) return incorrect('The table must be named orders.');
    if (table.indexes.some(({ origin }) => origin === 'primary key'))
      return incorrect(
        'FerrisDB stores this primary key as a separate index. Declare its columns as INTEGER or TEXT, without a collation.',
      );
    if (table.indexes.length > 0)
      return incorrect('A UNIQUE constraint creates an index. Use only the primary key.');
    const customers = insertOrders(trial);
    if (typeof customers === 'string') return incorrect(customers);

    const { result, reads } = trial.query(QUERY);
    const keyCount = keysRead(readsIn(reads, table.name));
    const keys = storedKeys(trial.store, 'orders');
    if (keys.length < ORDERS.length)
      return incorrect(
        `The table keeps only ${keys.length} of the ${ORDERS.length} orders, because several have the same key.`,
      );
    const strip = { keys, reads: rangesIn(reads, table.name), customers };
    const cost = `The query read ${plural(keyCount, 'key')} to find customer 2’s ${plural(result.rowCount, 'order')}`;
    return keyCount === result.rowCount
      ? { ...correct(`${cost}, because their keys are adjacent.`), strip }
      : { ...incorrect(`${cost}, because the keys are not sorted by customer first.`), strip };
  });
}

/** Returns the customer of each key, or the reason that an order was rejected. */
function insertOrders(trial: Trial): Map<string, string> | string {
  const customers = new Map<string, string>();
  for (const order of ORDERS) {
    const [statement] = insertStatements(COLUMNS, [order]) as [string];
    const { outcome, writes } = trial.run(statement);
    if (outcome.type === 'sql.error')
      return `Order ${order[0]}, from customer ${order[1]}, was rejected: ${outcome.message}.`;
    for (const { key } of writes) customers.set(key.hex, String(order[1]));
  }
  return customers;
}
