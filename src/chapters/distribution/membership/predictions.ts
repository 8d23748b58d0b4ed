// How many leaders can one term have? A run supplies the answer.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { scriptOf } from '../../../kit/play/history.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { leadersOf } from '../../../systems/raft/projection/state.ts';
import { directSwitch } from './scenario.ts';

export const howManyLeaders: PredictionDeclaration = {
  id: 'membership/how-many-leaders',
  question:
    'A, B and C still use the three-server configuration, while D and E use the five-server one. Each server votes once per term. How many leaders can one term have?',
  choices: [
    {
      id: '1',
      text: 'One, because each server has only one vote.',
      why: 'Election safety also requires any two majorities to overlap, but A and B are a majority of three, and C, D and E are a majority of five.',
    },
    {
      id: '2',
      text: 'Two.',
      why: 'A and B are a majority of three, and C, D and E are a majority of five. The two groups are disjoint, so no server has to vote twice.',
    },
    {
      id: '3',
      text: 'Three.',
      why: 'Two leaders use up all five votes, so none is left for a third.',
    },
  ],
  answer: String(leadersOf(resultOfRun(directSwitch, directSwitch.script).state).length),
  see: linkToRun(directSwitch.id, scriptOf(directSwitch)),
};
