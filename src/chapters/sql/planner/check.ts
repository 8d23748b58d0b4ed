// Judges a remedy for correlated columns by the number of keys that a join reads.

import type { PlanNode } from '../../../../engine/sql/plan/explain/plan-node.ts';
import type { Verdict } from '../../../kit/exercise/check.ts';
import { keysRead } from '../../../systems/sql/events.ts';
import { firstMisestimate, misestimateText } from '../../../systems/sql/misestimate.ts';
import { Trial } from '../../../systems/sql/trial.ts';

const SIZE = { products: 300, sales: 3000 };
export const KEYS_MAX = 120;
const STATEMENTS_MAX = 3;

const series = (count: number): string =>
  `WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${count})`;

export const SCHEMA = [
  'CREATE TABLE products (id INTEGER PRIMARY KEY, name TEXT, brand_id INTEGER, category_id INTEGER)',
  'CREATE TABLE sales (id INTEGER PRIMARY KEY, product_id INTEGER, day INTEGER)',
  'CREATE INDEX by_brand ON products (brand_id)',
  'CREATE INDEX by_product ON sales (product_id)',
  'CREATE INDEX by_day ON sales (day)',
];

/** Each of 15 brands makes the products of one category. Every day has 25 sales. */
const SETUP = [
  ...SCHEMA,
  `${series(SIZE.products)} INSERT INTO products SELECT i, 'Product ' || i, i % 15, i * 7 % 15 FROM n`,
  `${series(SIZE.sales)} INSERT INTO sales SELECT i, i * 7 % ${SIZE.products} + 1, i / 25 FROM n`,
  'ANALYZE',
];

export const QUERY = `SELECT s.id, p.name FROM sales s
JOIN products p ON p.id = s.product_id
WHERE p.brand_id = 3 AND p.category_id = 6
  AND s.day = 40`;

export const START = 'ANALYZE;';
export const SOLUTION = `CREATE INDEX by_brand_category ON products (brand_id, category_id);
ANALYZE products;`;

export interface RemedyAttempt extends Verdict {
  /** The output of EXPLAIN ANALYZE, if the reader's statements succeeded. */
  readonly plan?: PlanNode;
}

export function tryRemedy(text: string): RemedyAttempt {
  const trial = new Trial(SETUP);
  return trial.judge((): RemedyAttempt => {
    trial.runAnswer(text, ['create-index', 'analyze'], STATEMENTS_MAX);
    const keyCount = keysRead(trial.query(QUERY).reads);
    const plan = trial.analyze(QUERY);
    if (keyCount <= KEYS_MAX)
      return { verdict: 'right', message: `The query reads ${keyCount} keys.`, plan };
    const wrong = firstMisestimate(plan);
    const excess = `The query read ${keyCount} keys, and its limit is ${KEYS_MAX}.`;
    return {
      verdict: 'wrong',
      message: wrong ? `${excess} ${misestimateText(wrong)}` : excess,
      plan,
    };
  });
}
