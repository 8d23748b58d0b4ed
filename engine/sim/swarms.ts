// The registry of all swarm scenarios, for Raft, the database and SQL, as tools and tests use it.

import { sqlRun } from '../sql/sim/swarm.ts';
import { drawDatabase, planReactiveDatabase } from './database/database-plan.ts';
import { runDatabase } from './database/database-swarm.ts';
import { OPERATIONS_NAMES, operationsRun } from './database/operations-scenarios.ts';
import { type RunSwarmOptions, runSwarm, type SwarmOutcome } from './run-swarm.ts';
import { SWARM_SCENARIOS } from './scenarios.ts';
import type { TimedRun } from './shrink.ts';
import { planSwarm } from './swarm-world.ts';

/** The run of one seed. */
export interface SwarmRun {
  /** The run's actions, up to the end of the faults. */
  readonly whole: TimedRun;
  run(options?: RunSwarmOptions): SwarmOutcome;
}

const DATABASE = 'database';
export const REACTIVE_DATABASE = 'database-reactive';
const SQL = 'sql';

export const SWARM_NAMES: readonly string[] = [
  ...SWARM_SCENARIOS.keys(),
  DATABASE,
  REACTIVE_DATABASE,
  ...OPERATIONS_NAMES,
  SQL,
];

/** @param name one of `SWARM_NAMES` */
export function swarmRun(name: string, seed: number): SwarmRun {
  if (name === DATABASE || name === REACTIVE_DATABASE) {
    const plan = name === DATABASE ? drawDatabase(seed) : planReactiveDatabase(seed);
    return { whole: wholeOf(plan), run: (options) => runDatabase(plan, options) };
  }
  if (name === SQL || OPERATIONS_NAMES.includes(name)) {
    const { plan, harness } = name === SQL ? sqlRun(seed) : operationsRun(name, seed);
    return { whole: wholeOf(plan), run: (options) => runDatabase(plan, options, harness) };
  }
  const scenario = SWARM_SCENARIOS.get(name)!;
  const plan = planSwarm(seed, scenario);
  return { whole: wholeOf(plan), run: (options) => runSwarm(scenario, plan, options) };
}

function wholeOf({
  actions,
  healTicks,
}: { readonly healTicks: number } & Pick<TimedRun, 'actions'>) {
  return { actions, endTicks: healTicks };
}
