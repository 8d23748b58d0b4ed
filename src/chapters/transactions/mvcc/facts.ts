// Numbers quoted on the page, computed by running its figures.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { bloat } from './bloat-scenario.ts';

const { rounds } = resultOfRun(bloat, bloat.script).state;
const held = rounds.filter(({ isHeld }) => isHeld);
const first = held[0];
const last = held.at(-1);
if (first === undefined || last === undefined) throw new Error('no round has an open reader');

/** The number of rounds with the forgotten reader open, and the first and last of them. */
export const FORGOTTEN = { rounds: held.length, first, last };
