// Histories of the transaction lab, whose operations come from its fields.

import { actionsOf, randomActions } from '../../labs/transaction-runs.ts';

export default () => [
  actionsOf(
    'Bob get a, Bob put a 1, Bob get a, Ann add a 1, Ann commitWithCrash, Bob commitWithCrash',
  ),
  ...[1, 2, 3].map((seed) => randomActions(seed)),
];
