// The chapter's prediction. A run of its figure supplies the answer.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { keysRead } from '../../../systems/sql/events.ts';
import { indexes } from './scenario.ts';
import { CONDITIONS, type QueryAction } from './world.ts';

function queryWith(index: QueryAction['index']) {
  const { state, history } = resultOfRun(indexes, [{ do: 'query', where: 'both', index }]);
  return { keys: keysRead(state.reads), history };
}

const dayFirst = queryWith('day, status');
const statusFirst = queryWith('status, day');
const cheaper = statusFirst.keys < dayFirst.keys ? 'status' : 'day';
const counts = `${statusFirst.keys} keys with status first, and ${dayFirst.keys} with day first`;

export const columnOrder: PredictionDeclaration = {
  id: 'indexes/column-order',
  question: `The orders have more distinct days than statuses. Which index reads fewer keys for WHERE ${CONDITIONS.both}?`,
  choices: [
    {
      id: 'day',
      text: '(day, status), because the column with more distinct values belongs first.',
      why: `After an inequality on day, the status cannot narrow the range. The query reads ${counts}.`,
    },
    {
      id: 'status',
      text: '(status, day), because the column that is compared with = belongs first.',
      why: `The entries of one status are sorted by day, so both conditions narrow the range. The query reads ${counts}.`,
    },
    {
      id: 'same',
      text: 'Neither: the query has a condition on both columns, so their order is irrelevant.',
      why: `That is true only if both conditions use =. This query reads ${counts}.`,
    },
  ],
  answer: statusFirst.keys === dayFirst.keys ? 'same' : cheaper,
  see: linkToRun(indexes.id, dayFirst.history),
};
