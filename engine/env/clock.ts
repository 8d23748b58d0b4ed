// The wall clock, which the caller injects into the engine. It supplies creation times and
// determines which values have expired, but it never orders writes.

/** A source of milliseconds since the Unix epoch, or of any steady count in a simulation. */
export interface Clock {
  nowMs(): number;
}

/** Returns a clock that never advances, so that two runs with one seed write identical bytes. */
export function fixedClock(nowMs: number): Clock {
  return { nowMs: () => nowMs };
}
