// The chapter's prediction. An engine run supplies the answer.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { BOTH_LEAVE, isolation } from './scenario.ts';

const { state, history } = resultOfRun(isolation, [BOTH_LEAVE]);
const hasAbort = Object.values(state.ends).includes('refused');

export const bothLookFirst: PredictionDeclaration = {
  id: 'isolation/both-look-first',
  question: 'Both transactions read before either commits. What happens under snapshot isolation?',
  choices: [
    {
      id: 'waits',
      text: 'Bob’s transaction waits until Ann’s has ended.',
      why: 'No locks are taken. Each transaction reads from its own snapshot, in which both doctors are on call.',
    },
    {
      id: 'refused',
      text: 'The second transaction aborts.',
      why: 'Snapshot isolation aborts a transaction only if a concurrent one wrote the same key. Ann writes ann, and Bob writes bob.',
    },
    {
      id: 'broken',
      text: 'Both commit, and no doctor is on call.',
      why: 'Each transaction saw two doctors on call. They wrote different keys, so there was no conflict.',
    },
  ],
  answer: state.finding?.holds === false ? 'broken' : hasAbort ? 'refused' : 'waits',
  see: linkToRun(isolation.id, history),
};
