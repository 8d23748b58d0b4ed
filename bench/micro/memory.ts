// How long the processor waits for memory when it can't know the place before: what each step of a
// search costs that leaves its caches.

import { Random } from '../../engine/base/random.ts';

const LINE_WORDS = 16;
const STEPS = 2_000_000;

/** Nanoseconds for each step of a walk through so many mebibytes. */
export function memoryWaitNs(mebibytes: number): number {
  const next = new Int32Array(mebibytes << 18);
  const random = new Random(1);
  // Each line goes in after a random one of those before: one round through all of them.
  for (let line = LINE_WORDS; line < next.length; line += LINE_WORDS) {
    const before = random.below(line / LINE_WORDS) * LINE_WORDS;
    next[line] = next[before] as number;
    next[before] = line;
  }
  let at = 0;
  const startMs = performance.now();
  for (let step = 0; step < STEPS; step++) at = next[at] as number;
  const tookMs = performance.now() - startMs;
  if (at % LINE_WORDS !== 0) throw new Error('the walk has left its round');
  return (tookMs * 1e6) / STEPS;
}
