// The results of `npm run bench:scaling` that the chapter's text quotes.

import recorded from '../../../../bench/scaling/simulated.json' with { type: 'json' };

function required<T>(row: T | undefined): T {
  if (row === undefined) throw new Error('bench/scaling/simulated.json lacks a quoted result');
  return row;
}

export const LATENCY_MS = recorded.method.latencyMs;
export const DIRECT = required(recorded.paths.find(({ path }) => path === 'direct'));
export const LOG_SERVERS = required(recorded.paths.find(({ path }) => path === 'log-servers'));

/** Returns the throughput relative to that of three servers with the default settings. */
export const factorOf = (workload: string, servers: number): number =>
  required(recorded.sizes.find((row) => row.workload === workload && row.servers === servers))
    .factor;
