// The chapter's prediction. A run of its figure supplies the answer.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { rows } from './scenario.ts';

const { state, history } = resultOfRun(rows, [
  { do: 'create', indexCount: 2 },
  { do: 'interrupt' },
  { do: 'restart' },
]);

export const tornInsert: PredictionDeclaration = {
  id: 'rows/torn-insert',
  question: `The power fails during an INSERT. Of the ${state.record?.length} bytes that it logs, the first ${state.tornAtBytes} reach the disk: the whole row, but only part of its index entries. What does the database contain after a restart?`,
  choices: [
    {
      id: 'row',
      text: 'The row, but the indexes lack its entries until you rebuild them.',
      why: 'The row and its entries share one log record, and recovery never applies part of a record.',
    },
    {
      id: 'durable',
      text: 'The row and both entries, because recovery derives the entries from the row.',
      why: 'Recovery knows nothing about indexes. It sees only a record that fails its checksum, and discards it.',
    },
    {
      id: 'lost',
      text: 'Neither the row nor its entries.',
      why: `One checksum covers all ${state.added.length} keys, so recovery discards them together. The INSERT never returned, so no committed order is lost.`,
    },
  ],
  answer: state.fate,
  see: linkToRun(rows.id, history),
};
