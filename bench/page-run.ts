// A short benchmark for the reader's browser, with the same loops, rounds and checks as the full
// benchmark. It compares FerrisDB's public API with IndexedDB, both called from the page.
// astro.config.mjs gives this module to the site as `virtual:page-benchmark`.

import { opfsFiles } from '../src/kit/engine.ts';
import { comparisons } from '../src/labs/benchmarks/compare.ts';
import type { PageBenchmarkRow as Row } from '../src/labs/benchmarks/results.ts';
import { opfsFootprint } from './footprint.ts';
import { type Handler, handlerFor } from './handler.ts';
import { type Host, measure, type Step } from './measure.ts';
import { Ferris } from './peers/ferris.ts';
import { Idb } from './peers/idb.ts';
import { type Plan, WORKLOADS } from './workloads.ts';

export const ROUNDS = 3;

const NAMES = [
  'fillrandom',
  'fillrandom-100',
  'fillsync',
  'readcold',
  'readrandom',
  'readmissing',
  'readseq',
  'seek',
  'ycsb-a',
];

const PLAN: Plan = {
  suite: 'page',
  sizes: { records: 5000, syncs: 50, gets: 5000, seeks: 1000, timeLimitMs: 250 },
  workloads: WORKLOADS.filter(({ name }) => NAMES.includes(name)),
};

export const RECORDS = PLAN.sizes.records;

const STORES = ['ferrisdb', 'idb'];
const DATABASE = 'benchmarks-page';

/** The number of progress steps: one per store, workload and round. */
export const STEPS = PLAN.workloads.length * ROUNDS * STORES.length;

/**
 * Runs all workloads, and calls `onStep` before each step.
 * @throws the reason of `signal` if it is aborted, and any error from a store
 */
export async function run(onStep: (step: Step) => void, signal: AbortSignal): Promise<Row[]> {
  const host = pageHost(signal);
  try {
    const { workloads } = await measure(host, PLAN, ROUNDS, onStep);
    return workloads.map((workload) => ({
      name: workload.name,
      ours: workload.peers.ferrisdb?.value ?? 0,
      theirs: workload.peers.idb?.value ?? 0,
      ratio: comparisons(workload)[0]?.ratio ?? 0,
    }));
  } finally {
    await host.close();
  }
}

/** Runs both stores on the page. An abort takes effect when the current step has finished. */
function pageHost(signal: AbortSignal): Host {
  const footprint = () => opfsFootprint(['ferrisdb', DATABASE]);
  const ferris = new Ferris({ files: opfsFiles(DATABASE), footprint });
  const handlers: Record<string, Handler> = {
    ferrisdb: handlerFor(ferris, () => ({})),
    idb: handlerFor(new Idb(`ferrisdb-${DATABASE}`), () => ({})),
  };
  return {
    peers: STORES,
    versions: {},
    async call(store, request) {
      signal.throwIfAborted();
      const response = await (handlers[store] as Handler)(request);
      if (response.error) throw new Error(`${store} failed at ${request.name}: ${response.error}`);
      return response;
    },
    /** Deletes the data that an interrupted run has left. */
    async close() {
      for (const handle of Object.values(handlers))
        await handle({ name: 'finish', sizes: PLAN.sizes });
    },
  };
}
