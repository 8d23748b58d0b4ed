// What does a server know just after a restart? A run supplies the answer.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { RECOVER, realLog } from './scenario.ts';
import { voterIn } from './story.ts';

const { state, history } = resultOfRun(realLog, realLog.script.with(-1, RECOVER));

export const afterARestart: PredictionDeclaration = {
  id: 'real-log/before-a-vote',
  question: 'When B restarts, does it know that A is the leader?',
  choices: [
    {
      id: 'from-vote',
      text: 'Yes, because its vote for A is on disk.',
      why: 'A vote doesn’t tell B whether A won the election, or whether A still leads.',
    },
    {
      id: 'from-heartbeat',
      text: 'No, not until A contacts it.',
      why: 'Forgetting the leader breaks no promise, and the next heartbeat identifies it again.',
    },
  ],
  answer: voterIn(state).leader ? 'from-vote' : 'from-heartbeat',
  see: linkToRun(realLog.id, history),
};
