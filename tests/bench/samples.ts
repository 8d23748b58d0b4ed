// A handwritten benchmark run, small enough to check by hand.

import { emptyResults, type Results } from '../../bench/results.ts';
import type { SuiteResult, WorkloadResult } from '../../src/labs/benchmarks/results.ts';

/** A workload with the rounds of each store. */
export function workload(
  name: string,
  rounds: Record<string, number[]>,
  unit: WorkloadResult['unit'] = 'ops/s',
): WorkloadResult {
  const peers = Object.fromEntries(
    Object.entries(rounds).map(([peer, values]) => {
      const value = values.toSorted((a, b) => a - b)[values.length >> 1] as number;
      return [peer, { value, rounds: values, ops: 100 }];
    }),
  );
  return { name, doc: `what ${name} does`, unit, peers };
}

export function suite(
  where: SuiteResult['suite'],
  records: number,
  ...workloads: WorkloadResult[]
): SuiteResult {
  const sizes = { records, syncs: 1, gets: 1, seeks: 1, timeLimitMs: 1 };
  return { suite: where, sizes, settings: {}, workloads };
}

export function results(...suites: SuiteResult[]): Results {
  return { ...emptyResults(), suites };
}
