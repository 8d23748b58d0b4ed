// Scenarios: one join by three methods, and a join that repeats the values of a sum.

import { queryScenario } from '../../../systems/sql/query/scenario.ts';

export const joinMethods = queryScenario({
  id: 'join-methods',
  labels: { loop: 'Nested loop', hash: 'Hash join', lookup: 'Lookup join' },
  prompt: 'Each order needs the name of its customer. Start with a nested loop.',
});

export const joinSums = queryScenario({
  id: 'join-sums',
  labels: { credits: 'Sum the credit', totals: 'Sum the totals' },
  prompt: 'Ann has a credit of 100. Run the query, and see what it reports for her.',
});
