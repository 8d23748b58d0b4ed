// Swarm runs of every scenario: SWARM_SEEDS seeds in total, starting at 1, on all cores. The long
// stage repeats half of the database's seeds with commit proxies and log servers.
//
// A run checks invariants at every event, progress after the faults, and the clients' history at
// the end. A failure is printed with its seed and the command that reproduces it. Each bug that is
// found becomes a named test in tests/unit, with its seed.

import { availableParallelism } from 'node:os';
import { expect, test } from 'vitest';
import { OPERATIONS_NAMES } from '../../engine/sim/database/operations-scenarios.ts';
import { SWARM_SCENARIOS } from '../../engine/sim/scenarios.ts';
import { BATCHES, SCALED, SWARM_NAMES, swarmRun } from '../../engine/sim/swarms.ts';
import type { WorldEvent } from '../../engine/trace/events.ts';
import { Recorder } from '../../engine/trace/recorder.ts';
import { failureText, sweep } from '../../scripts/sim/pool.ts';
import { sampleSize } from '../suite.ts';

const SEEDS = sampleSize(100, 7_500, 'SWARM_SEEDS');
/** A slow, shared machine runs fewer, and says so. */
const SECONDS_MAX = Number(process.env['SWARM_SECONDS'] ?? 240);
const TIMEOUT_MS = 600_000;

function traceHash(name: string, seed: number): string {
  const recorder = new Recorder<WorldEvent>();
  swarmRun(name, seed).run({
    onEntry({ node, timeTicks, event }) {
      recorder.node = node;
      recorder.timeTicks = timeTicks;
      recorder.trace(event);
    },
  });
  return recorder.hash;
}

/** A scenario's share of the seeds and of the time. */
function shareOf(name: string): number {
  if (name.endsWith(SCALED)) return shareOf(name.slice(0, -SCALED.length)) / 2;
  if (name === 'database') return 3 / 12;
  if (name === BATCHES) return 1 / 12;
  if (name === 'database-reactive' || name === 'sql') return 1 / 12;
  return OPERATIONS_NAMES.includes(name)
    ? 1 / 6 / OPERATIONS_NAMES.length
    : 1 / 3 / SWARM_SCENARIOS.size;
}

/** In a small sample, `BATCHES` stands for all the scenarios with log servers. */
const SCENARIOS = SWARM_NAMES.filter((name) => SEEDS > 100 || !name.endsWith(SCALED));

/** The operations scenarios share one harness, so a small sample repeats only the first of them. */
const REPEATED = SCENARIOS.filter((name) => SEEDS > 100 || OPERATIONS_NAMES.indexOf(name) < 1);

test.each(REPEATED)('%s: the same seed gives the same run', (scenario) => {
  const hash = traceHash(scenario, 7);
  expect(traceHash(scenario, 7)).toBe(hash);
  expect(traceHash(scenario, 8)).not.toBe(hash);
});

for (const scenario of SCENARIOS) {
  const seedsEach = Math.ceil(SEEDS * shareOf(scenario));
  test(`${scenario}: ${seedsEach} seeds`, { timeout: TIMEOUT_MS }, async () => {
    const deadlineMs = Date.now() + SECONDS_MAX * 1000 * shareOf(scenario);
    // Starting a thread costs more than running a few seeds.
    const threads = seedsEach < 100 ? 1 : availableParallelism();
    const reports = await sweep({ scenario, from: 1, seeds: seedsEach, threads, deadlineMs });
    const failures = reports.filter(({ failed }) => failed).map(failureText);
    expect(failures, `\n${failures.join('\n')}\n`).toHaveLength(0);
    expect(reports.length).toBeGreaterThan(0);
    if (reports.length < seedsEach)
      console.log(`${scenario}: ${reports.length} of ${seedsEach} seeds in the time given`);
    // A run in which nothing happens proves nothing.
    expect(reports.every(({ operations }) => operations > 0)).toBe(true);
    expect(reports.filter(({ kind }) => kind === 'unknown').length).toBeLessThan(
      1 + reports.length / 20,
    );
  });
}
