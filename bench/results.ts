// The format of the results file, which a run writes and the Benchmarks page reads. The parts of
// the file can be recorded separately, so each part has its own date, command and machine.

import type { LongResult } from './long.ts';
import type { SuiteResult } from './measure.ts';
import type { MicroResult } from './micro/run.ts';
import type { SimSpeeds } from './sim/run.ts';

/** The size of some minified JavaScript. */
export interface BundleResult {
  readonly name: string;
  readonly bytes: number;
  readonly gzippedBytes: number;
}

/** The method and date of a part's measurement. */
export interface Run {
  /** The command that reproduces the part. */
  command: string;
  date: string;
  rounds: number;
  machine: {
    system: string;
    processor: string;
    cores: number;
    memoryGiB: number;
    /** Includes the benchmark itself. A value above `cores` means that there was other load. */
    loadAverage: number;
  };
}

export interface Results {
  /** By part: `micro`, `bundle`, `sim`, `long`, or the `suiteKey` of a suite. */
  runs: Record<string, Run>;
  versions: Record<string, string>;
  suites: SuiteResult[];
  micro: MicroResult[];
  bundles: BundleResult[];
  long: { suite: 'browser' | 'node'; result: LongResult }[];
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

/** Identifies a suite by its environment and size, such as `node 100000`. */
export const suiteKey = ({ suite, sizes }: SuiteResult): string => `${suite} ${sizes.records}`;

const ORDER = ['page', 'worker', 'node'];

/** Adds `suite` to `suites`, replacing an earlier result for the same environment and size. */
export function withSuite(suites: readonly SuiteResult[], suite: SuiteResult): SuiteResult[] {
  return [...suites.filter((each) => suiteKey(each) !== suiteKey(suite)), suite].sort(
    (a, b) => ORDER.indexOf(a.suite) - ORDER.indexOf(b.suite) || a.sizes.records - b.sizes.records,
  );
}
