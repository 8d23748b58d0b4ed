// The throughput of simulated clusters (engine/sim/database/load-test.ts). The results depend only on
// the code and the prices, so they are the same on every machine.

import { COMMIT_PATHS, type CommitPath } from '../../engine/distributed/records.ts';
import {
  type LoadResult,
  LoadTest,
  type LoadTestOptions,
} from '../../engine/sim/database/load-test.ts';

export const METHOD = {
  latencyMs: 40,
  warmUpMs: 120,
  measureMs: 300,
  bisections: 4,
  contenders: 32,
};

type Cluster = Omit<LoadTestOptions, 'workload'>;
type Workload = LoadTestOptions['workload'];

const SIZES = [3, 6, 12, 24];
const FIRST_IN_FLIGHT = 128;
/** A light load needs a longer run for a stable result. */
const LIGHT_MS = 3_000;

/** A cluster on which no path has been set uses the direct one. */
function clusterOf(servers: number, path: CommitPath): Cluster {
  return { servers, coordinator: path === 'direct' ? {} : { commitPath: path } };
}

function run(test: LoadTest, inFlight: number, ms: number): LoadResult {
  test.setInFlight(inFlight);
  test.measure(METHOD.warmUpMs);
  return test.measure(ms);
}

/** Doubles the load until it is too slow, bisects, and returns the best result within the limit. */
function saturate(cluster: Cluster, workload: Workload): LoadResult {
  const test = new LoadTest({ ...cluster, workload });
  const results: LoadResult[] = [];
  const isFastEnough = (inFlight: number): boolean => {
    const result = run(test, inFlight, METHOD.measureMs);
    if (result.medianMs > METHOD.latencyMs) return false;
    results.push(result);
    return true;
  };
  let [low, high] = [0, FIRST_IN_FLIGHT];
  while (isFastEnough(high)) [low, high] = [high, 2 * high];
  for (let step = 0; step < METHOD.bisections; step++) {
    const middle = (low + high) / 2;
    if (isFastEnough(middle)) low = middle;
    else high = middle;
  }
  return results.reduce((best, result) => (result.perSecond > best.perSecond ? result : best));
}

const tenths = (value: number): number => Math.round(value * 10) / 10;

/** Three servers have their default settings, and the others use log servers. */
export function compareSizes() {
  return (['puts', 'transfers'] as const).flatMap((workload) => {
    let baseline: number | undefined;
    return SIZES.map((servers) => {
      const path = servers === 3 ? 'direct' : 'log-servers';
      const { perSecond, medianMs, p99Ms } = saturate(clusterOf(servers, path), workload);
      baseline ??= perSecond;
      const factor = tenths(perSecond / baseline);
      return {
        workload,
        servers,
        path,
        perSecond,
        factor,
        medianMs: tenths(medianMs),
        p99Ms: tenths(p99Ms),
      };
    });
  });
}

export function comparePaths() {
  return COMMIT_PATHS.map((path) => {
    const cluster = clusterOf(24, path);
    const light = (workload: Workload, inFlight: number): LoadResult =>
      run(new LoadTest({ ...cluster, workload }), inFlight, LIGHT_MS);
    return {
      path,
      puts: saturate(cluster, 'puts').perSecond,
      transfers: saturate(cluster, 'transfers').perSecond,
      sequential: saturate(cluster, 'sequential').perSecond,
      contended: light('contended', METHOD.contenders).perSecond,
      hotKey: light('hot key', METHOD.contenders).perSecond,
      lonePutMs: tenths(light('puts', 1).medianMs),
      loneTransferMs: tenths(light('transfers', 1).medianMs),
    };
  });
}
