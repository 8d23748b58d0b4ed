// Finds which concurrent writes conflict with each kind of read, by running every combination.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import { HOURS, READ_NAMES, type ReadName } from './reads.ts';
import { validation } from './scenario.ts';

export interface Conflicts {
  readonly read: ReadName;
  /** The hours at which a concurrent booking aborts this transaction. */
  readonly hours: readonly number[];
}

const conflicts = (): Conflicts[] =>
  READ_NAMES.map((read) => ({
    read,
    hours: HOURS.filter((hour) => {
      const { state } = resultOfRun(validation, [{ do: 'run', read, others: [hour] }]);
      return state.result === 'aborted';
    }),
  }));

export const CONFLICTS = recorded('serializable/conflicts', conflicts);
