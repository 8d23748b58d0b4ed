// The chapter's prediction. A run of its figure supplies the answer.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { listText } from '../../../kit/ui/format.ts';
import { pagination, repeatedIds } from './scenario.ts';
import { METHODS } from './world.ts';

const { state, history } = resultOfRun(pagination, [{ do: 'next' }, { do: 'shift' }]);
const [newId = ''] = state.inserted;
const [first, second] = state.pages.offset.map(({ ids }) => listText(ids));
const repeated = listText(repeatedIds(state.pages.offset));
const receivers = METHODS.filter((method) => state.pages[method][1]?.ids.includes(newId));

export const newOrder: PredictionDeclaration = {
  id: 'pagination/new-order',
  question: `Both clients have page 1, with orders ${first}. Order ${newId} then arrives. Which client receives it on page 2?`,
  choices: [
    {
      id: 'both',
      text: 'Both, because neither has received it yet.',
      why: `The database does not remember what a client has received. Order ${newId} sorts before page 2 for both of them.`,
    },
    {
      id: 'offset',
      text: 'Only the OFFSET client, because a cursor keeps reading the table as it was.',
      why: `Both queries read the current table. OFFSET counts order ${newId} among the rows to skip, and returns ${second}.`,
    },
    {
      id: 'cursor',
      text: 'Only the cursor client, because a cursor never misses a row.',
      why: `A cursor returns the rows that sort after it, and order ${newId} sorts before it.`,
    },
    {
      id: 'neither',
      text: 'Neither.',
      why: `Order ${newId} belongs on page 1, which both clients have passed. It also moves the other orders back, so the OFFSET client receives order ${repeated} again.`,
    },
  ],
  answer: receivers.length === METHODS.length ? 'both' : (receivers[0] ?? 'neither'),
  see: linkToRun(pagination.id, history),
};
