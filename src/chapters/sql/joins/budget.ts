// The check of the round-trip exercise. It runs the reader's statements on a new simulated cluster.

import type { PlanNode } from '../../../../engine/sql/index.ts';
import type { Statement } from '../../../../engine/sql/syntax/ast.ts';
import { parseScript } from '../../../../engine/sql/syntax/parse.ts';
import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct, incorrect } from '../../../kit/exercise/verdicts.ts';
import { plural } from '../../../kit/text/format.ts';
import { extraKeyCauses, extraTripCauses } from '../../../systems/sql/cost-causes.ts';
import { GENERATES_ROWS, generatesRows, joinCount } from '../../../systems/sql/plan-cost.ts';
import { REJECTS_REPEAT, repeatedOrders } from '../../../systems/sql/repeated-orders.ts';
import {
  customerRows,
  insertStatements,
  type Order,
  orderRows,
} from '../../../systems/sql/shop.ts';
import { type QueryResult, ShopCluster, type Traffic } from './shop-cluster.ts';

const SHOP = { customers: 200, orders: 600 };
const BUDGET = { roundTrips: 10, keys: 200 };
const [FIRST_CUSTOMER, LAST_CUSTOMER] = [41, 50];
const INDEXES_MAX = 3;

const CONDITION = `WHERE o.customer_id BETWEEN ${FIRST_CUSTOMER} AND ${LAST_CUSTOMER}`;

export const START = `SELECT o.id,
  (SELECT name FROM customers c
   WHERE c.id = o.customer_id)
FROM orders o
${CONDITION};`;

export const SOLUTION = `CREATE INDEX by_customer ON orders (customer_id);

SELECT o.id, c.name
FROM orders o JOIN customers c ON c.id = o.customer_id
${CONDITION};`;

export interface Attempt {
  readonly verdict: Verdict;
  /** Absent if the query did not run. */
  readonly plan?: PlanNode;
}

export function attempt(script: string): Attempt {
  try {
    return measure(script);
  } catch (error) {
    // The position is relative to one statement, and the editor marks it.
    const problem = (error as Error).message.replace(/ \(line [^)]*\)$/, '');
    return { verdict: incorrect(`The SQL failed: ${problem}`) };
  }
}

function measure(script: string): Attempt {
  const indexes = parseScript(script);
  const select = indexes.pop();
  if (select?.kind !== 'select' || indexes.some(({ kind }) => kind !== 'create-index'))
    return { verdict: incorrect('Write one SELECT, with only CREATE INDEX statements before it.') };
  if (indexes.length > INDEXES_MAX)
    return { verdict: incorrect(`Create at most ${INDEXES_MAX} indexes.`) };

  const textOf = ({ span }: Statement) => script.slice(span.offset, span.end);
  const cluster = new ShopCluster(SHOP);
  for (const index of indexes) cluster.query(textOf(index));
  const plan = cluster.query(`EXPLAIN ${textOf(select)}`).plan as PlanNode;
  if (generatesRows(plan)) return { verdict: incorrect(GENERATES_ROWS), plan };
  // Joins multiply rows in memory, so several could block the page for minutes.
  if (joinCount(plan) > 1) return { verdict: incorrect('The query needs only one join.'), plan };
  return { verdict: judgeQuery(cluster, textOf(select)), plan };
}

function judgeQuery(cluster: ShopCluster, query: string): Verdict {
  const traffic = cluster.measure();
  const mistake = mistakeIn(cluster.query(query).rows, orderRows(SHOP));
  if (mistake !== undefined) return incorrect(mistake);
  const verdict = checkBudget(
    traffic,
    () => cluster.query(`EXPLAIN ANALYZE ${query}`).plan as PlanNode,
  );
  return checkNewOrders(cluster, query) ?? verdict;
}

function checkNewOrders(cluster: ShopCluster, query: string): Verdict | undefined {
  const added = repeatedOrders(SHOP, FIRST_CUSTOMER);
  try {
    cluster.query(insertStatements('orders', added)[0] as string);
  } catch (error) {
    if ((error as Error).message.includes('UNIQUE')) return incorrect(REJECTS_REPEAT);
    throw error;
  }
  if (mistakeIn(cluster.query(query).rows, [...orderRows(SHOP), ...added]) === undefined)
    return undefined;
  return incorrect(
    `The query is correct only for the current orders. It returns the wrong rows after customer ${FIRST_CUSTOMER} places ${added.length} more.`,
  );
}

function mistakeIn(rows: QueryResult['rows'], orders: readonly Order[]): string | undefined {
  const names = new Map(customerRows(SHOP.customers).map(([id, name]) => [id, name]));
  const expected = orders
    .filter(([, customerId]) => customerId >= FIRST_CUSTOMER && customerId <= LAST_CUSTOMER)
    .map(([id, customerId]) => `${id}, ${names.get(customerId)}`);
  if (rows.length !== expected.length)
    return `The query returns ${plural(rows.length, 'row')} instead of ${expected.length}.`;
  const returned = new Set(rows.map((row) => row.join(', ')));
  const missing = expected.find((row) => !returned.has(row));
  if (missing === undefined) return undefined;
  return `The row (${missing}) is missing. Return the order’s ID and the customer’s name.`;
}

function checkBudget({ tripCount, keyCount }: Traffic, analyze: () => PlanNode): Verdict {
  const cost = `The query reads ${keyCount} keys in ${tripCount} round trips`;
  const exceeded = [
    { used: keyCount, limit: BUDGET.keys, unit: 'keys', causesIn: extraKeyCauses },
    { used: tripCount, limit: BUDGET.roundTrips, unit: 'round trips', causesIn: extraTripCauses },
  ].filter(({ used, limit }) => used > limit);
  if (exceeded.length === 0) return correct(`${cost}, which is within the budget.`);
  const limits = exceeded.map(({ limit, unit }) => `${limit} ${unit}`).join(' and ');
  const plan = analyze();
  const causes = new Set(exceeded.flatMap(({ causesIn }) => causesIn(plan)));
  return incorrect([`${cost}, but the budget is ${limits}.`, ...causes].join(' '));
}
