// Is the entry committed in stage (c) of Figure 8, where three of five servers have it? The
// leader's commit index supplies the answer.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { scriptOf } from '../../../kit/play/history.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { figureEight } from './scenario.ts';

const actions = figureEight.script.slice(0, 3);
const [leader] = resultOfRun(figureEight, actions).state.nodes;

export const onAMajority: PredictionDeclaration = {
  id: 'replication/on-a-majority',
  question:
    'A is the leader in term 3. The entry at index 2, from term 1, is now durable on three of the five servers: A, B and C. Is it committed?',
  choices: [
    {
      id: 'committed',
      text: 'Yes: it is on a majority.',
      why: 'E has an entry from term 2 at the same index. It can still be elected with votes from B, C and D, and then overwrite the entry.',
    },
    {
      id: 'waits',
      text: 'No: the leader waits until an entry from its own term is on a majority.',
      why: 'Once an entry from term 3 is on a majority, E can’t win an election, because its last entry is from term 2. Until then, E could overwrite the entry.',
    },
  ],
  answer: (leader?.log.commitIndex ?? 0) >= 2 ? 'committed' : 'waits',
  see: linkToRun(figureEight.id, { ...scriptOf(figureEight), actions }),
};
