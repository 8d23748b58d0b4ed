// Moments of the transfer that the page speaks of, found by running it.

import { madeBy } from '../../../exercise/history.ts';
import type { DatabaseAction } from '../../shared/database/actions.ts';
import { killed, MOMENTS, type Moment, SERVERS, transfer, transferIn } from './transfer.ts';

/** One server dies in every run; by then this one has the whole transfer. */
const lastOne = SERVERS.at(-1) as number;
const undisturbed = killed(lastOne, MOMENTS.at(-1) as Moment);

export interface Place {
  readonly actions: readonly DatabaseAction[];
  /** How many events in. */
  readonly cursor: number;
}

/** A coordinator applies the transfer, and no storage server has heard of it. */
export const committed = placeOf('coordinator.apply');
/** The first storage server has it, and the others don’t yet. */
export const firstFollows = placeOf('storage.apply');

function placeOf(type: 'coordinator.apply' | 'storage.apply'): Place {
  const { entries, state } = madeBy(transfer, undisturbed);
  const version = transferIn(state);
  const at = entries.findIndex(({ event }) =>
    event.type === 'coordinator.apply'
      ? type === event.type && event.version === version
      : type === event.type && event.type === 'storage.apply' && event.upTo === version,
  );
  return { actions: undisturbed, cursor: at + 1 };
}
