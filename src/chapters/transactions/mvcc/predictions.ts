// The chapter's prediction. An engine run supplies the answer.

import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { BEFORE, withoutTransactions } from './lost-update.ts';

const both = BEFORE + 2;
const one = BEFORE + 1;

export const lostUpdate: PredictionDeclaration = {
  id: 'mvcc/lost-update',
  question: `A counter is ${BEFORE}. Two clients each read it from a snapshot, add one, and write the result. What is the final value?`,
  choices: [
    {
      id: 'both',
      text: `${both}: each write adds its own version.`,
      why: `There are two new versions, but both contain ${one}, because the second client computed its result from a stale value.`,
    },
    {
      id: 'one',
      text: `${one}: one of the two updates is lost.`,
      why: `Both clients read ${BEFORE} and wrote ${one}. Neither waited or got an error.`,
    },
    {
      id: 'refused',
      text: `${one}, and the second client gets an error.`,
      why: `The counter is ${one}, but there is no error. Outside a transaction, the database doesn’t know which reads a write depends on.`,
    },
  ],
  answer: withoutTransactions() === both ? 'both' : 'one',
  see: { figure: 'as-of', cursor: 4 },
};
