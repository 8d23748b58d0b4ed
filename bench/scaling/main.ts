// npm run bench:scaling -- [--json | --full | --real] [--record]
//
//   (no option)   simulated commits per second on 3, 6, 12 and 24 servers
//   --json        the same, as { "puts": { "3": n, ... }, "transfers": { ... } }
//   --full        also each commit path on 24 servers, with its latency and its rate under contention
//   --real        instead, the leader's CPU time per commit on six real servers; needs Linux
//   --baseline D  with --real, also measures the servers of the checkout in directory D
//   --record      saves the full or the real results for the Benchmarks page, which has the method

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArguments } from '../../scripts/arguments.mjs';
import { measureRealServers } from './real.ts';
import { comparePaths, compareSizes, METHOD } from './simulated.ts';

const flag = { type: 'boolean', default: false } as const;
const OPTIONS = {
  json: flag,
  full: flag,
  real: flag,
  record: flag,
  baseline: { type: 'string' },
} as const;

function save(name: string, results: object): void {
  writeFileSync(join(import.meta.dirname, name), `${JSON.stringify(results, null, 2)}\n`);
}

const { json, full, real, record, baseline } = parseArguments({ options: OPTIONS }).values;
if (real) {
  const results = await measureRealServers(baseline);
  if (json) console.log(JSON.stringify(results));
  else console.table(results.rows);
  if (record) save('real.json', results);
} else {
  const sizes = compareSizes();
  const paths = full || record ? comparePaths() : undefined;
  const ratesOf = (workload: string): Record<string, number> =>
    Object.fromEntries(
      sizes.filter((row) => row.workload === workload).map((row) => [row.servers, row.perSecond]),
    );
  if (json) console.log(JSON.stringify({ puts: ratesOf('puts'), transfers: ratesOf('transfers') }));
  else {
    console.log(
      `Simulated commits per second, at a median latency of up to ${METHOD.latencyMs} ms`,
    );
    console.table(sizes);
    if (paths !== undefined) console.table(paths);
  }
  if (record) save('simulated.json', { method: METHOD, sizes, paths });
}
