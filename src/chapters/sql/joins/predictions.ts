// The chapter's prediction. A run on a simulated cluster supplies the answer.

import type { PredictionDeclaration } from '../../../kit/exercise/prediction.ts';
import { recorded } from '../../../kit/recorded.ts';
import { joinQuery } from './methods.ts';
import { ShopCluster } from './shop-cluster.ts';

const [FEW, MANY] = [10, 100];
const { before, after } = recorded('joins/longer-list', () => {
  const cluster = new ShopCluster({ customers: MANY, orders: MANY });
  const tripsFor = (orderCount: number): number => {
    const traffic = cluster.measure();
    cluster.query(joinQuery(orderCount));
    return traffic.tripCount;
  };
  return { before: tripsFor(FEW), after: tripsFor(MANY) };
});
const proportional = (before * MANY) / FEW;

export const longerList: PredictionDeclaration = {
  id: 'joins/longer-list',
  question: `For ${FEW} orders and their customers, the join takes ${before} round trips to the cluster. How many does it take for ${MANY} orders?`,
  choices: [
    {
      id: String(before),
      text: `Still ${before}.`,
      why: 'The join requests all of the customers together, so only its messages grow.',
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
};
