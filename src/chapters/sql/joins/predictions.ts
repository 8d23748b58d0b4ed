// The chapter's prediction. A run of its figure supplies the answer.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { scriptOf } from '../../../kit/play/history.ts';
import { linkToRun } from '../../../kit/play/show-run.ts';
import { recorded } from '../../../kit/recorded.ts';
import { listOrders, roundTrips } from './scenario.ts';

const [FEW, MANY] = [10, 100];
const { before, after, loop } = recorded('joins/longer-list', () => {
  const few = resultOfRun(roundTrips, [listOrders(FEW)]).state.traffic;
  const many = resultOfRun(roundTrips, [listOrders(MANY)]).state.traffic;
  return {
    before: few.join.trips.length,
    after: many.join.trips.length,
    loop: many.loop.trips.length,
  };
});
const proportional = (before * MANY) / FEW;

export const longerList: PredictionDeclaration = {
  id: 'joins/longer-list',
  question: `For ${FEW} orders and their customers, the join takes ${before} round trips. How many does it take for ${MANY} orders?`,
  choices: [
    {
      id: String(before),
      text: `Still ${before}.`,
      why: `The join requests all of the customers together, so only its messages grow. The loop now takes ${loop} round trips.`,
    },
    {
      id: String(proportional),
      text: `About ${proportional}, in proportion to the number of rows.`,
      why: `One response can carry many rows, so the join still takes ${after} round trips.`,
    },
    {
      id: 'per-order',
      text: `More than ${MANY}, because a join also looks up the customer of each order.`,
      why: `It does look them up, but it requests all of the keys together, so it still takes ${after} round trips.`,
    },
  ],
  answer: String(after),
  see: linkToRun(roundTrips.id, { ...scriptOf(roundTrips), actions: [listOrders(MANY)] }),
};
