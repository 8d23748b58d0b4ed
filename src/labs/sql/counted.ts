// Counts with thousands separators, because the lab's counts are large.

import { grouped } from '../../kit/ui/format.ts';

/** Returns "1 key" or "10,000 keys". */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${grouped(count)} ${count === 1 ? one : many}`;
}

/** Returns a duration such as "1,250 ms". */
export function durationText(ms: number): string {
  return `${grouped(Math.round(ms))} ms`;
}
