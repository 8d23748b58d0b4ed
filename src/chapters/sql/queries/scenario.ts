// Scenarios: the rows that a query reads under a limit, and the rows that its operators hold.

import { queryScenario } from '../../../systems/sql/query/scenario.ts';

export const limits = queryScenario({
  id: 'query-limits',
  labels: { limit: 'Any 2 over 50', top: 'Largest 2', filter: 'All over 50' },
  prompt: 'This query asks for any two orders over 50. Run it, and watch how many orders it reads.',
});

export const memory = queryScenario({
  id: 'query-memory',
  labels: { sort: 'Sort all', top: 'Largest 2', group: 'Sum by customer' },
  prompt: 'This query sorts all of the orders. Run it, and watch when the first row is returned.',
});
