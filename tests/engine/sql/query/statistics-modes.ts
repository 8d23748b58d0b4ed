// The states of the statistics in which the differential tests run. A result never depends on them.

const MODES = ['missing', 'fresh', 'stale'] as const;
export type StatisticsMode = (typeof MODES)[number];

/** Returns the mode of a seed, so that covering all modes takes no further runs. */
export function statisticsMode(seed: number): StatisticsMode {
  return MODES[seed % MODES.length]!;
}

/** Reports whether a test that changes its tables in steps runs ANALYZE before this step. */
export function analyzesBefore(seed: number, step: number, stepCount: number): boolean {
  const mode = statisticsMode(seed);
  return mode === 'stale' ? step === Math.floor(stepCount / 5) : mode === 'fresh' && step % 4 === 0;
}
