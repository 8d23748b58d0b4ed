// node bench/retention.ts [--seconds N] [--rounds N]
//
// Measures write throughput through the public API with the change log off and on. Each round
// measures both, in alternating order, and each measurement starts with an empty database.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { connect, type Database, nodeFiles, open } from '../package/node.ts';
import { newKey, startFerrisdb, waitForLeader } from './cluster/peers.ts';
import { VALUE_BYTES } from './data.ts';

const WORKLOADS = [
  { name: 'embedded, unsynced puts', sync: 'none', puts: 1, inFlight: 1 },
  { name: 'embedded, durable puts', sync: 'full', puts: 1, inFlight: 1 },
  { name: 'embedded, unsynced batches of 100', sync: 'none', puts: 100, inFlight: 1 },
  { name: 'embedded, durable batches of 100', sync: 'full', puts: 100, inFlight: 1 },
  { name: 'three servers, 1 put in flight', sync: 'cluster', puts: 1, inFlight: 1 },
  { name: 'three servers, 100 puts in flight', sync: 'cluster', puts: 1, inFlight: 100 },
] as const;
type Workload = (typeof WORKLOADS)[number];

const { seconds = '4', rounds = '5' } = parseArgs({
  options: { seconds: { type: 'string' }, rounds: { type: 'string' } },
}).values;
const value = crypto.getRandomValues(new Uint8Array(VALUE_BYTES));

async function putsPerSecond(db: Database, { puts, inFlight }: Workload, ms: number) {
  const put = () => ({ type: 'put', key: newKey(), value }) as const;
  const startMs = performance.now();
  let count = 0;
  const loop = async () => {
    for (; performance.now() - startMs < ms; count += puts)
      await (puts === 1 ? db.put(newKey(), value) : db.batch(Array.from({ length: puts }, put)));
  };
  await Promise.all(Array.from({ length: inFlight }, loop));
  return Math.round((count * 1000) / (performance.now() - startMs));
}

async function measure(workload: Workload, isRetained: boolean): Promise<number> {
  const directory = mkdtempSync(join(tmpdir(), 'ferrisdb-bench-'));
  const { sync } = workload;
  const cluster = sync === 'cluster' ? await startFerrisdb(directory) : undefined;
  try {
    if (cluster) await waitForLeader(cluster);
    await using db = await (sync === 'cluster'
      ? connect(cluster?.addresses ?? [])
      : open({ files: nodeFiles(directory), sync }));
    if (isRetained) await db.retainChanges();
    await putsPerSecond(db, workload, Number(seconds) * 250); // warms up
    return await putsPerSecond(db, workload, Number(seconds) * 1000);
  } finally {
    await cluster?.servers.close();
    rmSync(directory, { recursive: true, force: true });
  }
}

const median = (values: number[]) => values.toSorted((a, b) => a - b)[values.length >> 1];

for (const workload of WORKLOADS) {
  const off: number[] = [];
  const on: number[] = [];
  for (let round = 0; round < Number(rounds); round++)
    for (const isRetained of round % 2 === 0 ? [false, true] : [true, false])
      (isRetained ? on : off).push(await measure(workload, isRetained));
  const costs = on.map((each, round) => Math.round(100 * (1 - each / (off[round] as number))));
  const rates = `${median(off)} puts/s off, ${median(on)} on`;
  console.log(`${workload.name}: ${rates}, cost ${median(costs)}% (rounds: ${costs.join(', ')})`);
}
