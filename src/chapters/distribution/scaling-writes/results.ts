// Caches the results of load tests. A page fills the cache from content/recorded/, because the
// tests take seconds. Tests and the Code panel run the engine.

import { isWatched } from '../../../tools/code/watch.ts';
import { PATHS, SIZES } from './series.ts';
import { type Measurement, measure, type Trial } from './trial.ts';

export const TRIALS: readonly Trial[] = PATHS.flatMap(({ trial }) =>
  SIZES.map((servers) => ({ ...trial, servers })),
);

const results = new Map<string, Measurement>();

/** Takes one result for each of `TRIALS`, in the same order. */
export function cacheResults(recording: readonly Measurement[]): void {
  for (const [index, result] of recording.entries())
    results.set(JSON.stringify(TRIALS[index]), result);
}

export function resultOf(trial: Trial): Measurement {
  const key = JSON.stringify(trial);
  const result = (isWatched() ? undefined : results.get(key)) ?? measure(trial);
  results.set(key, result);
  return result;
}
