// Points in the transfer that the page links to, found by running it.

import { madeBy } from '../../../kit/exercise/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import type { DatabaseAction } from '../../../kit/worlds/database/actions.ts';
import {
  killed,
  MOMENTS,
  type Moment,
  SERVERS,
  transfer,
  transferIn,
} from './transfer-scenario.ts';

/** Every run crashes one server. This one crashes only after it has applied the transfer. */
const lastOne = SERVERS.at(-1) as number;
const undisturbed = killed(lastOne, MOMENTS.at(-1) as Moment);

export interface Place {
  readonly actions: readonly DatabaseAction[];
  /** The number of events played. */
  readonly cursor: number;
}

/** A coordinator applies the transfer before any storage server has received it. */
export const committed = recorded('commit/committed', () => placeOf('coordinator.apply'));
/** The first storage server has applied the transfer, and the others have not. */
export const firstFollows = recorded('commit/first-follows', () => placeOf('storage.apply'));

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
