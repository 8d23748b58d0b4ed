// Numbers of the page, from the runs that its first figure shows.

import { madeBy } from '../../../exercise/history.ts';
import { twins } from './twins.ts';

/** Of each of the two runs. */
export const TWIN_EVENTS = madeBy(twins, twins.script).state.count;

/** The first event that differs, whatever the clock says. */
export const PARTED = madeBy(twins, [{ do: 'run', number: 1, clocks: [1, 2] }]).state.partedAt;
