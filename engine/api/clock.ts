// The system clock, which a database uses unless it is given another one.

import type { Clock } from '../env/clock.ts';

export type { Clock } from '../env/clock.ts';

/** Reports milliseconds since the Unix epoch. */
export const SYSTEM_CLOCK: Clock = { nowMs: () => Date.now() };
