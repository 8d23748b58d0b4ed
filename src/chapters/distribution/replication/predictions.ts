// Can an entry that three of five servers have be lost? Stage (d) of Figure 8 supplies the answer.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { holdersOf } from './logs.ts';
import { A_CRASHES, figureEight, ON_A_MAJORITY } from './scenario.ts';

const { state, history } = resultOfRun(figureEight, [...ON_A_MAJORITY, A_CRASHES]);

export const onAMajority: PredictionDeclaration = {
  id: 'replication/on-a-majority',
  question:
    'The last entry is from term 3 on B, term 1 on C and D, and term 2 on E. A crashes, E restarts, and the network heals. Can E be elected?',
  choices: [
    {
      id: 'refused',
      text: 'No: B and C have x=old, so they refuse to vote for E.',
      why: 'A voter compares only the last entries. B refuses, but C’s x=old is from term 1, and E’s no-op is from term 2.',
    },
    {
      id: 'elected',
      text: 'Yes, although E doesn’t have x=old.',
      why: 'E’s last entry is from a later term than those of C and D. With their votes, E wins, and overwrites x=old.',
    },
  ],
  answer: holdersOf(state).length < 3 ? 'elected' : 'refused',
  see: linkToRun(figureEight.id, history),
};
