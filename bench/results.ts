// Assembles the results file, whose format is in src/labs/benchmarks/results.ts.

import {
  type RecordedResults,
  type SuiteResult,
  suiteKey,
} from '../src/labs/benchmarks/results.ts';
import type { SimSpeeds } from './sim/run.ts';

/** The file also has the simulator's speed, which the site does not show. */
export interface Results extends RecordedResults {
  sim?: SimSpeeds;
}

export const emptyResults = (): Results => ({
  runs: {},
  versions: {},
  suites: [],
  micro: [],
  bundles: [],
  long: [],
});

const ORDER = ['page', 'worker', 'node'];

/** Adds `suite` to `suites`, replacing an earlier result for the same environment and size. */
export function withSuite(suites: readonly SuiteResult[], suite: SuiteResult): SuiteResult[] {
  return [...suites.filter((each) => suiteKey(each) !== suiteKey(suite)), suite].sort(
    (a, b) => ORDER.indexOf(a.suite) - ORDER.indexOf(b.suite) || a.sizes.records - b.sizes.records,
  );
}
