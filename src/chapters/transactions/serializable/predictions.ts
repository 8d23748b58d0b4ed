// The chapter's prediction. An engine run supplies the answer.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { validation } from './scenario.ts';

const { state, history } = resultOfRun(validation, validation.script);

export const insertIntoGap: PredictionDeclaration = {
  id: 'serializable/a-key-that-was-not-there',
  question:
    'Ann finds no bookings between 9:00 and 12:00. Bob then books 11:00. Can Ann still book 10:00 and commit?',
  choices: [
    {
      id: 'commits',
      text: 'Yes: her scan returned no keys, so none of them changed.',
      why: 'The scan showed that the range was empty, and that result is no longer true.',
    },
    {
      id: 'other',
      text: 'Yes: the two bookings are different keys.',
      why: 'Validation checks what the transaction read, not what it writes, and 11:00 is in the scanned range.',
    },
    {
      id: 'refused',
      text: 'No: 11:00 is in the range that she read.',
      why: 'The read set covers the whole range, including the gaps, and the new key falls in a gap.',
    },
  ],
  answer: state.result === 'aborted' ? 'refused' : 'commits',
  see: linkToRun(validation.id, history),
};
