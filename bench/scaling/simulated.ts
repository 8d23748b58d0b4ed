// The throughput of simulated clusters (engine/sim/database/load-test.ts). The results depend only on
// the code and the prices, so they are the same on every machine.

import { COMMIT_PATHS, type CommitPath } from '../../engine/distributed/records.ts';
import {
  type LoadResult,
  LoadTest,
  type LoadTestOptions,
} from '../../engine/sim/database/load-test.ts';

export const METHOD = { latencyMs: 40, warmUpMs: 120, measureMs: 300, steps: 5, contenders: 32 };

type Cluster = Omit<LoadTestOptions, 'workload'>;
type Workload = LoadTestOptions['workload'];

const SIZES = [3, 6, 12, 24];
const FIRST_IN_FLIGHT = 96;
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

/** Adjusts the load toward the latency limit, and returns the best result within it. */
function saturate(cluster: Cluster, workload: Workload): LoadResult {
  const test = new LoadTest({ ...cluster, workload });
  let best: LoadResult | undefined;
  let inFlight = FIRST_IN_FLIGHT;
  for (let step = 0; step < METHOD.steps || best === undefined; step++) {
    const result = run(test, inFlight, METHOD.measureMs);
    if (result.medianMs <= METHOD.latencyMs && result.perSecond > (best?.perSecond ?? 0))
      best = result;
    // Latency grows more slowly than the load until a processor is saturated.
    const isSaturated = result.servers.some(({ busy }) => busy > 0.95);
    const headroom = (0.98 * METHOD.latencyMs) / result.medianMs;
    inFlight = Math.ceil(inFlight * headroom ** (isSaturated ? 1 : 1.5));
  }
  return best;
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
