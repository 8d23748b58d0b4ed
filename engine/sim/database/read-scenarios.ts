// Swarm scenarios for reads of much data.
//
//     database-slow-reads   the links have limited bandwidth; one kind of read is then measured
//     database-verify       replicas are compared while they change, and must never seem to differ
//
// The first scenario also reads large values during the faults, where the usual invariants apply.

import type { Random } from '../../base/random.ts';
import { TICKS_PER_MS } from '../../env/program.ts';
import { FIRST_CLIENT } from '../cluster-world.ts';
import type { TimedAction } from '../nemesis.ts';
import type { DatabasePlan } from './database-plan.ts';
import { at, drawFaultTimeMs, type Scenario, type Scenarios } from './operations-plan.ts';
import { checkComparison, SLOW_READ_CHECKS, type SlowReadCheck } from './read-checks.ts';

export const READ_SCENARIOS: Scenarios = [
  ['database-slow-reads', slowReads],
  ['database-verify', verify],
];

/** 1 and 10 Mbit/s. */
const BANDWIDTHS_BYTES_PER_MS = [125, 1_250];

function slowReads(random: Random): Scenario {
  const check = random.pick(Object.values<SlowReadCheck>(SLOW_READ_CHECKS));
  const bandwidthBytesPerMs = random.pick(BANDWIDTHS_BYTES_PER_MS);
  const drawCall = (): TimedAction[] => {
    const key = `large/${random.below(2)}`;
    const command = random.pick<object>([
      { run: 'put', key, value: `${random.u32()}`.padEnd(random.pick([20_000, 70_000])) },
      { run: 'get', key },
      { watch: key },
    ]);
    const node = FIRST_CLIENT + random.below(2);
    return at(drawFaultTimeMs(random), [{ do: 'command', node, command }]);
  };
  return {
    actions: Array.from({ length: random.below(10) }, drawCall).flat(),
    adjust: (plan) => withSlowLinks(plan, bandwidthBytesPerMs, check),
    check: (cluster) => check.run(cluster, random),
  };
}

/** Raises the size limits above the data of the checks, and shortens the deadlines instead. */
function withSlowLinks(
  plan: DatabasePlan,
  bandwidthBytesPerMs: number,
  { holdMs = 2_000 }: SlowReadCheck,
): DatabasePlan {
  const { setup } = plan;
  const totalTimeoutTicks = 2_000 * TICKS_PER_MS;
  const limits = { tailBytesMax: 8 << 20, logBytesMax: 8 << 20, rangeBytesMax: 8 << 20 };
  const silentTicks = 1_000 * TICKS_PER_MS;
  const store = { memtableBytes: 1 << 18 };
  return {
    ...plan,
    setup: {
      ...setup,
      network: { bandwidthBytesPerMs, queueBytesMax: 64 << 20 },
      client: { totalTimeoutTicks },
      coordinator: { ...setup.coordinator, ...limits, silentTicks, balances: false, raft: {} },
      server: { ...setup.server, totalTimeoutTicks, store, holdTicks: holdMs * TICKS_PER_MS },
    },
  };
}

function verify(random: Random): Scenario {
  return { actions: [], check: (cluster) => checkComparison(cluster, random) };
}
