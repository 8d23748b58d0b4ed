// The setups that only a link opens. They replay a run that was made outside this page: by
// `ferrisdb.distributed()` in the console, or by `npm run sim -- --scenario database`.

import { DATABASE_CONSOLE_SETUP, drawDatabase, withTcpSettings } from '../../../kit/engine.ts';
import { ms } from '../../../kit/text/time.ts';
import type { DatabaseWorld, Driver } from '../../../systems/database/world.ts';
import { SWARM_ID } from './live-link.ts';
import type { LiveSetup } from './setup.ts';

type Plan = ReturnType<typeof drawDatabase>;

/** The link lists every action from the start of the run, so these setups have no opening. */
const COMMON = { opening: [], warmTicks: 0, ticksPerMs: 60, sampleTicks: ms(35) };

/** @param id one of `REPLAY_IDS` */
export function replaySetup(id: string, seed: number): LiveSetup {
  return id === SWARM_ID ? swarmSetup(seed) : consoleSetup(id, seed);
}

function consoleSetup(id: string, seed: number): LiveSetup {
  const storage = Number(id.split('-')[1]);
  return {
    ...COMMON,
    id,
    seed,
    options: { ...DATABASE_CONSOLE_SETUP, storage },
    replay: {
      title: 'A run from the console',
      caption:
        'This database was created in the console. Rewind to watch its commands, or select a server to continue the run.',
    },
  };
}

/** The seed determines the servers, their options, the requests and the faults. */
function swarmSetup(seed: number): LiveSetup {
  const plan = withTcpSettings(drawDatabase(seed));
  return {
    ...COMMON,
    id: SWARM_ID,
    seed,
    options: {
      ...plan.setup,
      driver: (world) => new PlanDriver(world, plan),
      stages: { plan: ({ driver }) => (driver as PlanDriver).start() },
    },
    replay: {
      title: `Swarm run ${seed}`,
      caption:
        'This run injects random faults and checks every read against the log. No check has failed so far. Rewind to watch the faults.',
      plan,
    },
  };
}

/** Once started, performs each action of the plan at its time. */
class PlanDriver implements Driver {
  readonly #world: DatabaseWorld;
  readonly #plan: Plan;
  #next: number | undefined;

  constructor(world: DatabaseWorld, plan: Plan) {
    this.#world = world;
    this.#plan = plan;
  }

  get wakeAtTicks(): number {
    const atTicks = this.#plan.actions[this.#next ?? -1]?.atTicks ?? Number.POSITIVE_INFINITY;
    return Math.max(atTicks, this.#world.simulator.nowTicks);
  }

  start(): void {
    this.#next ??= 0;
  }

  wake(): void {
    const index = this.#next ?? 0;
    const planned = this.#plan.actions[index];
    this.#next = index + 1;
    if (planned) this.#world.act(planned.action);
  }

  observe(): void {}
}
