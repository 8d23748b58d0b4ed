// Measures the numbers and plans that the chapter quotes.

import type { PlanNode } from '../../../../engine/sql/plan/explain/plan-node.ts';
import { recorded } from '../../../kit/recorded.ts';
import { Trial } from '../../../systems/sql/trial.ts';
import { StaleWorld } from './world.ts';

/** Returns the plan of the figure's query after the import. */
function stalePlan(): PlanNode {
  const world = new StaleWorld({ trace: () => {} });
  Array.from(world.apply({ do: 'import' }));
  return world.explain();
}

/** Returns the estimates for a city and its country. Each of 20 countries has two cities. */
function correlated() {
  const trial = new Trial([
    'CREATE TABLE customers (id INTEGER PRIMARY KEY, city TEXT, country TEXT)',
    `WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 8000)
     INSERT INTO customers SELECT i,
       iif(i % 40 = 0, 'Lima', 'City ' || (i % 40)), iif(i % 20 = 0, 'Peru', 'Country ' || (i % 20))
     FROM n`,
    'ANALYZE',
  ]);
  const measure = (condition: string) => {
    const plan: PlanNode = trial.analyze(`SELECT * FROM customers WHERE ${condition}`);
    return { condition, estimated: plan.estimatedRows, actual: plan.actual?.rows };
  };
  const [all, city, country] = ['true', "city = 'Lima'", "country = 'Peru'"].map(measure);
  const both = measure("city = 'Lima' AND country = 'Peru'");
  trial.query('CREATE INDEX by_place ON customers (country, city)');
  trial.query('ANALYZE customers');
  const facts = { rows: all?.actual, city, country, both, fixed: measure(both.condition) };
  trial.store.close();
  return facts;
}

export const STALE_PLAN = recorded('planner/stale', stalePlan);
export const CORRELATED = recorded('planner/correlated', correlated);
