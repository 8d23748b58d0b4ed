// The registry of all swarm scenarios, for Raft, the database and SQL, as tools and tests use it.

import { sqlRun } from '../sql/sim/swarm.ts';
import { drawBatches, onLogServers } from './database/batch-plan.ts';
import { changesRun } from './database/change-scenario.ts';
import {
  type DatabasePlan,
  drawDatabase,
  drawSingleServer,
  planReactiveDatabase,
  withTcpSettings,
} from './database/database-plan.ts';
import { type Harness, runDatabase } from './database/database-swarm.ts';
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

export const DATABASE = 'database';
export const REACTIVE_DATABASE = 'database-reactive';
const SQL = 'sql';
const SINGLE = 'database-single';
const BATCHES = 'database-batches';
const CHANGES = 'database-changes';
const DIRECT_NAMES = [DATABASE, REACTIVE_DATABASE, ...OPERATIONS_NAMES, SQL];

/** A scenario of the database with this suffix runs with commit proxies and log servers. */
export const SCALED = '-scaled';

export const SWARM_NAMES: readonly string[] = [
  ...SWARM_SCENARIOS.keys(),
  ...DIRECT_NAMES,
  ...DIRECT_NAMES.map((name) => name + SCALED),
  BATCHES,
  CHANGES,
  SINGLE,
];

/** @param name one of `SWARM_NAMES` */
export function swarmRun(name: string, seed: number): SwarmRun {
  const scenario = SWARM_SCENARIOS.get(name);
  if (scenario !== undefined) {
    const plan = planSwarm(seed, scenario);
    return { whole: wholeOf(plan), run: (options) => runSwarm(scenario, plan, options) };
  }
  const direct = name.replace(SCALED, '');
  const { plan, harness } = databaseRun(direct, seed, (drawn) =>
    withTcpSettings(
      name === direct ? drawn : onLogServers(drawn),
      OPERATIONS_NAMES.includes(direct),
    ),
  );
  return { whole: wholeOf(plan), run: (options) => runDatabase(plan, options, harness) };
}

function databaseRun(
  name: string,
  seed: number,
  adjust: (plan: DatabasePlan) => DatabasePlan,
): { readonly plan: DatabasePlan; readonly harness?: Harness } {
  if (name === BATCHES) return { plan: adjust(drawBatches(seed)) };
  if (name === SINGLE) return { plan: adjust(drawSingleServer(seed)) };
  if (name === DATABASE) return { plan: adjust(drawDatabase(seed)) };
  if (name === REACTIVE_DATABASE)
    return { plan: planReactiveDatabase(seed, adjust(drawDatabase(seed))) };
  const draw = { [SQL]: sqlRun, [CHANGES]: changesRun }[name];
  const { plan, harness } = draw?.(seed) ?? operationsRun(name, seed);
  return { plan: adjust(plan), harness };
}

function wholeOf({
  actions,
  healTicks,
}: { readonly healTicks: number } & Pick<TimedRun, 'actions'>) {
  return { actions, endTicks: healTicks };
}
