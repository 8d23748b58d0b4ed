// The lab's durations, with thousands separators.

import { grouped } from '../../kit/text/format.ts';

/** Returns a duration such as "1,250 ms". */
export function durationText(ms: number): string {
  return `${grouped(Math.round(ms))} ms`;
}
