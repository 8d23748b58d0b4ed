// Judges a query that asks whether any order is large: by its result on several tables, and by the
// keys that it reads if a match comes early.

import type { PlanNode } from '../../../../engine/sql/plan/explain/plan-node.ts';
import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct, incorrect } from '../../../kit/exercise/verdicts.ts';
import { plural } from '../../../kit/text/format.ts';
import { keysRead } from '../../../systems/sql/events.ts';
import { GENERATES_ROWS, generatesRows, joinCount } from '../../../systems/sql/plan-cost.ts';
import { planOf } from '../../../systems/sql/recorded-connection.ts';
import { shopStatements } from '../../../systems/sql/shop.ts';
import { statementsOf, Trial, WrongAnswer } from '../../../systems/sql/trial.ts';

export const ORDER_COUNT = 600;
export const KEYS_MAX = 50;

export const START = 'SELECT count(*) > 0 FROM orders\nWHERE total > 90';
export const SOLUTION = 'SELECT EXISTS (\n  SELECT 1 FROM orders WHERE total > 90\n)';

/** Changes to the orders, each applied after those before it, and the result that is then correct. */
const CASES = [
  ['On the sample table', 'SELECT 1', '1'],
  ['On a table whose largest total is 90', 'UPDATE orders SET total = 90 WHERE total > 90', '0'],
  [
    'On a table in which only the first order is over 90',
    'UPDATE orders SET total = 91 WHERE id = 1',
    '1',
  ],
  [
    'On a table in which only the last order is over 90',
    `UPDATE orders SET total = iif(id = ${ORDER_COUNT}, 500, 5)`,
    '1',
  ],
  ['On an empty table', 'DELETE FROM orders', '0'],
] as const;

export interface Attempt extends Verdict {
  /** The output of EXPLAIN ANALYZE for the sample orders, if the query ran. */
  readonly plan?: PlanNode;
}

export function tryQuery(answer: string): Attempt {
  const trial = new Trial(shopStatements({ customers: 20, orders: ORDER_COUNT }));
  return trial.judge((): Attempt => {
    const { text } = statementsOf(answer, 'select', 1)[0]!;
    const planned = planOf(trial.store, text);
    if (generatesRows(planned)) throw new WrongAnswer(GENERATES_ROWS);
    if (joinCount(planned) > 0) throw new WrongAnswer('The query does not need a join.');
    if (scanCount(planned) > 2)
      throw new WrongAnswer('The query needs to read the table only once.');
    const plan = trial.analyze(text);
    const keyCount = keysRead(trial.query(text).reads);
    return { ...(mistakeIn(trial, text) ?? judgeCost(keyCount)), plan };
  });
}

/** Subqueries multiply each other's work, so several could block the page. */
function scanCount({ operator, children }: PlanNode): number {
  return children.reduce((sum, child) => sum + scanCount(child), /Scan/.test(operator) ? 1 : 0);
}

function mistakeIn(trial: Trial, text: string): Verdict | undefined {
  for (const [when, change, expected] of CASES) {
    trial.query(change);
    const { rows, rowCount } = trial.query(text).result;
    const returned = rowCount === 1 ? rows[0]!.join(', ') : plural(rowCount, 'row');
    if (returned !== expected)
      return incorrect(
        `${when}, the query returns ${returned}. It should return one row with the value ${expected}.`,
      );
  }
  return undefined;
}

function judgeCost(keyCount: number): Verdict {
  if (keyCount <= KEYS_MAX)
    return correct(
      `The query stops after ${keyCount} of the ${ORDER_COUNT} orders, with the batch that has the first match.`,
    );
  return incorrect(
    `The query reads ${keyCount} rows, and its limit is ${KEYS_MAX}. One of its operators needs all of its input before it returns a row.`,
  );
}
