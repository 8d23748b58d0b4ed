// Measures memory latency for unpredictable addresses, which is the cost of each search step that
// misses the CPU caches.

import { Random } from '../../engine/base/random.ts';

const LINE_WORDS = 16;
const STEPS = 2_000_000;

/** Returns the nanoseconds per step of a pointer chase through `mebibytes` of memory. */
export function memoryWaitNs(mebibytes: number): number {
  const next = new Int32Array(mebibytes << 18);
  const random = new Random(1);
  // Insert each cache line after a random earlier one, forming a single cycle through all lines.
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
