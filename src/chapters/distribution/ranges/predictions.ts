// The prediction of the ranges page. An engine run supplies the answer.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { CORRECTED } from './facts.ts';
import { ranges } from './scenario.ts';

const { history, state } = resultOfRun(ranges, CORRECTED);

function answer(): string {
  if (state.read === undefined) return 'error';
  if (state.read.isOld) return 'old';
  return state.requests.some((one) => one.response === 'moved') ? 'corrected' : 'told';
}

export const oldMap: PredictionDeclaration = {
  id: 'ranges/old-map',
  question:
    'The range has moved from S1 to S2. Client k still has S1 cached. What happens when it reads?',
  choices: [
    {
      id: 'old',
      text: 'It reads from S1, which still has the data.',
      why: 'S1 keeps the data for a while, but it knows that it no longer owns the range and rejects the read.',
    },
    {
      id: 'corrected',
      text: 'S1 rejects the read, and the client finds the right server.',
      why: 'S1 responds with “moved”. The client then asks the coordinator and caches the new location.',
    },
    {
      id: 'told',
      text: 'Nothing special: all clients were notified when the range moved.',
      why: 'Clients are not notified. There may be thousands of them, and some may be disconnected.',
    },
    {
      id: 'error',
      text: 'The program gets an error.',
      why: 'The client library handles the redirect. The program sees only slightly higher latency.',
    },
  ],
  answer: answer(),
  see: linkToRun(ranges.id, history),
};
