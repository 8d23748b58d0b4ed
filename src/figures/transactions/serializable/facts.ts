// How many commits of others stand in the way of each way to read, found by running each of them.

import { madeBy } from '../../../exercise/history.ts';
import { HOURS, READ_NAMES, type ReadName } from './reads.ts';
import { validation } from './scenario.ts';

export interface Refusals {
  readonly read: ReadName;
  /** Hours that, booked by another transaction, have this one refused. */
  readonly hours: readonly number[];
}

export const refusals = (): Refusals[] =>
  READ_NAMES.map((read) => ({
    read,
    hours: HOURS.filter((hour) => {
      const { state } = madeBy(validation, [{ do: 'run', read, others: [hour] }]);
      return state.result === 'refused';
    }),
  }));
