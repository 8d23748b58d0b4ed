// Judges a pair of indexes by the number of keys that three queries read.

import type { PlanNode } from '../../../../engine/sql/plan/explain/plan-node.ts';
import type { Verdict } from '../../../kit/exercise/check.ts';
import { plural } from '../../../kit/text/format.ts';
import { extraKeyCauses } from '../../../systems/sql/cost-causes.ts';
import { keysRead } from '../../../systems/sql/events.ts';
import { planOf } from '../../../systems/sql/recorded-connection.ts';
import { REJECTS_REPEAT, repeatedOrders } from '../../../systems/sql/repeated-orders.ts';
import { insertStatements, shopStatements } from '../../../systems/sql/shop.ts';
import { Trial } from '../../../systems/sql/trial.ts';

const SIZE = { customers: 20, orders: 600 };
const INDEXES_MAX = 2;
/** One index entry and one row. */
const KEYS_PER_ROW_MAX = 2;

export const QUERIES = [
  'SELECT * FROM orders WHERE customer_id = 7',
  'SELECT * FROM orders WHERE day > 180 AND customer_id = 7',
  "SELECT * FROM orders WHERE status = 'new' ORDER BY day LIMIT 5",
];

export const START = `CREATE INDEX a ON orders (customer_id);
CREATE INDEX b ON orders (day);`;
export const SOLUTION = `CREATE INDEX a ON orders (customer_id, day);
CREATE INDEX b ON orders (status, day);`;

export interface QueryCost {
  readonly plan: PlanNode;
  readonly keyCount: number;
  readonly rowCount: number;
  readonly isServed: boolean;
}

export interface IndexAttempt extends Verdict {
  /** The cost of each query, if the indexes could be created. */
  readonly costs?: readonly QueryCost[];
}

export function tryIndexes(text: string): IndexAttempt {
  const trial = new Trial(shopStatements(SIZE));
  return trial.judge((): IndexAttempt => {
    trial.runAnswer(text, 'create-index', INDEXES_MAX);
    const costs = QUERIES.map((query) => costOf(trial, query));
    const slow = costs.find(({ isServed }) => !isServed);
    if (slow === undefined) {
      const [insert] = insertStatements('orders', repeatedOrders(SIZE, 7)) as [string];
      if (trial.run(insert).outcome.type === 'sql.error')
        return { verdict: 'wrong', message: REJECTS_REPEAT, costs };
      const counts = costs.map(({ keyCount }) => keyCount);
      const message = `The queries read ${counts[0]}, ${counts[1]} and ${counts[2]} keys, and none reads a row that it does not return.`;
      return { verdict: 'right', message, costs };
    }
    const position = costs.indexOf(slow);
    const causes = extraKeyCauses(trial.analyze(QUERIES[position] as string));
    const excess = `Query ${position + 1} read ${slow.keyCount} keys to return ${plural(slow.rowCount, 'row')}, and its limit is ${KEYS_PER_ROW_MAX * slow.rowCount}.`;
    return { verdict: 'wrong', message: [excess, ...causes].join(' '), costs };
  });
}

function costOf(trial: Trial, query: string): QueryCost {
  const { result, reads } = trial.query(query);
  const keyCount = keysRead(reads);
  const isServed = keyCount <= KEYS_PER_ROW_MAX * result.rowCount;
  return { plan: planOf(trial.store, query), keyCount, rowCount: result.rowCount, isServed };
}
