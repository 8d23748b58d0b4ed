// Numbers of the page, from runs of its own figures.

import { madeBy } from '../../../exercise/history.ts';
import { bloat } from './bloat.ts';

const { rounds } = madeBy(bloat, bloat.script).state;
const held = rounds.filter(({ isHeld }) => isHeld);
const first = held[0];
const last = held.at(-1);
if (first === undefined || last === undefined) throw new Error('the script forgets no reader');

/** Rounds that the forgotten reader stayed for, and what it cost by the end of them. */
export const FORGOTTEN = { rounds: held.length, first, last };
