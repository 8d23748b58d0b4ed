// The real clock and randomness, for statements that run on a `Database`.

import { SYSTEM_CLOCK } from '../../api/scheduling.ts';
import type { SqlEnv } from '../context.ts';

/** Random numbers are drawn in bulk, because a call costs far more than a number. */
const pool = /* @__PURE__ */ new Uint32Array(256);
let unused = 0;

/** The randomness is cryptographic, because applications make tokens with `randomblob`. */
export const SYSTEM_ENV: SqlEnv = {
  now: () => SYSTEM_CLOCK.nowMs(),
  utcOffsetMs: (timeMs) => -60_000 * new Date(timeMs).getTimezoneOffset(),
  random() {
    if (unused === 0) unused = crypto.getRandomValues(pool).length;
    return pool[--unused] as number;
  },
};
