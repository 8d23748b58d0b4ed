// The chapter's prediction. A run of its figure supplies the answer.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { run } from '../../../systems/sql/query/scenario.ts';
import { memory } from './scenario.ts';

const { state, history } = resultOfRun(memory, [run('group')]);

export const groupMemory: PredictionDeclaration = {
  id: 'queries/group-memory',
  question: 'The 8 orders belong to 3 customers. What must this query hold in memory?',
  choices: [
    {
      id: '8',
      text: 'All 8 orders, to bring each customer’s orders together.',
      why: 'The orders need not be together, because each can be added to its customer’s sum as it arrives.',
    },
    {
      id: '3',
      text: 'Three sums, and no orders.',
      why: 'An order is not needed once it has been added, but no sum is complete until the scan ends.',
    },
    {
      id: '1',
      text: 'One sum at a time.',
      why: 'That works only if the rows arrive sorted by customer. Here, customer 2 has both the first order and the seventh.',
    },
  ],
  answer: String(state.heldMax),
  see: linkToRun(memory.id, history),
};
