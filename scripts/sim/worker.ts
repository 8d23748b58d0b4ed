// A worker thread that receives ranges of seeds and responds with a report for each.

import { parentPort } from 'node:worker_threads';
import { isFailure } from '../../engine/sim/run-swarm.ts';
import { swarmRun } from '../../engine/sim/swarms.ts';
import type { SeedReport } from './pool.ts';

/** Runs one seed. An exception in the simulator itself also counts as a failure. */
function reportOf(name: string, seed: number): SeedReport {
  try {
    const outcome = swarmRun(name, seed).run();
    const { verdict, ticks, events, operations } = outcome;
    const { kind } = verdict;
    const invariant = kind === 'violation' ? verdict.violation.invariant : '';
    const message = kind === 'ok' ? '' : verdict.message;
    const failed = isFailure(verdict);
    return { scenario: name, seed, kind, failed, invariant, message, ticks, events, operations };
  } catch (error) {
    const message = (error as Error).stack ?? String(error);
    const nothing = { invariant: '', ticks: 0, events: 0, operations: 0 };
    return { scenario: name, seed, kind: 'threw', failed: true, message, ...nothing };
  }
}

parentPort?.on('message', ([name, from, count]: [string, number, number]) => {
  const reports: SeedReport[] = [];
  for (let seed = from; seed < from + count; seed++) reports.push(reportOf(name, seed));
  parentPort?.postMessage(reports);
});
