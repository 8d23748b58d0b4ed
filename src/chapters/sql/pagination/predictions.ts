// The chapter's prediction. A run of its figure supplies the answer.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { listText } from '../../../kit/text/format.ts';
import { pagination } from './scenario.ts';

const { state, history } = resultOfRun(pagination, [{ do: 'next' }, { do: 'delete' }]);
const second = state.pages.offset[1]?.ids ?? [];

export const deletedOrder: PredictionDeclaration = {
  id: 'pagination/new-order',
  question: 'After the delete, with which order does the OFFSET client’s page 2 begin?',
  choices: [
    {
      id: '13',
      text: 'Order 13, which the client already has.',
      why: `That happens after an insert. A delete moves the older orders forward, so page 2 has orders ${listText(second)}.`,
    },
    {
      id: '12',
      text: 'Order 12, because the deleted order was on an earlier page.',
      why: `OFFSET counts the rows that exist now. Order 12 is one of the first three, so page 2 has orders ${listText(second)}.`,
    },
    {
      id: '11',
      text: 'Order 11, so the client never receives order 12.',
      why: 'Order 12 has moved forward to page 1, which the client has already passed.',
    },
  ],
  answer: second[0] as string,
  see: linkToRun(pagination.id, history),
};
