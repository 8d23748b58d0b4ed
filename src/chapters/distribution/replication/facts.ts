// Numbers quoted on the page, computed by running its figures.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { figureEight, replication } from './scenario.ts';

/** The number of events at the end of each stage of Figure 8, in script order. */
export const STAGE_ENDS = figureEight.script.map(
  (_, index) => resultOfRun(figureEight, figureEight.script.slice(0, index + 1)).entries.length,
);

const { operations } = resultOfRun(replication, replication.script).state;
const [first] = operations;

/** The latency of the first write, in milliseconds. */
export const ANSWER_MS = Math.round(
  ((first?.returnedAtTicks ?? 0) - (first?.invokedAtTicks ?? 0)) / 1000,
);
