// Numbers quoted on the page, computed by running its first figure.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { twins } from './scenario.ts';

/** The number of events in each of the two runs. */
export const TWIN_EVENTS = resultOfRun(twins, twins.script).state.count;

/** The first event at which the runs diverge. It is the same for any clock readings. */
export const DIVERGED_AT = resultOfRun(twins, [{ do: 'run', number: 1, clocks: [1, 2] }]).state
  .divergedAt;
