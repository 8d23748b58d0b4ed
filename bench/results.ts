// The format of the results file, which a run writes and the Benchmarks page reads.

import type { BundleResult } from './bundle.ts';
import type { LongResult } from './long.ts';
import type { Mark } from './marks.ts';
import type { SuiteResult } from './measure.ts';
import type { MicroResult } from './micro/run.ts';
import type { SimResult } from './sim/marks.ts';

export interface Results {
  /** The command that reproduces the run. */
  command: string;
  date: string;
  machine: {
    system: string;
    processor: string;
    cores: number;
    memoryGiB: number;
    loadAverage: number;
  };
  versions: Record<string, string>;
  rounds: number;
  suites: SuiteResult[];
  micro: MicroResult[];
  bundles: BundleResult[];
  long: { suite: 'browser' | 'node'; result: LongResult }[];
  marks: Mark[];
  /** Simulator results, which have their own targets. Absent if that part was not run. */
  sim?: SimResult;
}
