// The cluster that all incidents share: three coordinators, six storage servers and three clients.
// The accounts start in two ranges.
//
// Each step of a server (a message, a timer or a completed sync) costs milliseconds of CPU time,
// which is far more than in reality. The servers therefore saturate at request rates
// that a phone can simulate.

import { accountKey, FIRST_CLIENT } from '../../../kit/engine.ts';
import { ms } from '../../../kit/text/time.ts';
import type { Sample } from '../../../systems/database/meter.ts';
import type { DatabaseOptions, DatabaseWorld } from '../../../systems/database/world.ts';
import type { LiveSetup } from '../run/setup.ts';
import { ACCOUNTS, type Policy } from './application.ts';
import {
  ALERT_TICKS,
  driverOf,
  IncidentDriver,
  type Plan,
  type Report,
} from './incident-driver.ts';
import { OPENING_BALANCE } from './judge.ts';
import { INTERVAL_TICKS } from './monitor.ts';

export const COORDINATORS = [1, 2, 3];
/** The seed makes A the first leader. */
export const FIRST_LEADER = 1;
export const RACK_1 = [11, 12, 13];
export const RACK_2 = [14, 15, 16];
/** The first key of the second range. */
export const MIDDLE = accountKey(ACCOUNTS / 2);

export const POLICY: Policy = {
  connections: 16,
  timeoutTicks: ms(800),
  retries: 0,
  hasBackoff: false,
  batch: 1,
  rejectsUntilTicks: 0,
};

export interface Remedy {
  /** Names the remedy on the chart and in share links. */
  readonly id: string;
  readonly label: string;
  /** True if applying it again changes something. */
  readonly isRepeatable?: boolean;
  readonly apply: (driver: IncidentDriver) => void;
  /** Explains why the remedy has not restored the service. The incident's fix needs none. */
  readonly whyNot?: string;
  /** Returns the measurement that supports `whyNot`, as a sentence. */
  readonly reading?: (report: Report) => string;
  /** True if the remedy helps in some states, although it has a `whyNot`. */
  readonly canHelp?: boolean;
}

export interface Scene extends Plan {
  /** The CPU time of one step. */
  readonly stepTicks: { readonly coordinator: number; readonly storage: number };
  /**
   * The client library's timeout. It must exceed the longest queueing delay, or the library would
   * add its own retries and abandon queued reads, and the queues would grow without bound.
   */
  readonly libraryTimeoutTicks?: number;
  /** If true, rack 2 starts switched off and both ranges are in rack 1. */
  readonly hasOneRack?: boolean;
  readonly remedies: readonly Remedy[];
}

const SEED = 7;

const OPTIONS: DatabaseOptions = {
  storage: RACK_1.length + RACK_2.length,
  clients: 3,
  network: { latency: [[1, ms(8), ms(12)]] },
  disk: { latency: [[1, ms(2), ms(4)]] },
  coordinator: {
    balances: false,
    dutyTicks: ms(400),
    windowTicks: ms(3_000),
    // Small limits keep the log, and therefore memory, small.
    snapshotBytesMin: 0,
    snapshotEntries: 200,
    raft: {
      keptEntriesMax: 200,
      heartbeatTicks: ms(100),
      electionTicksMin: ms(300),
      electionTicksMax: ms(600),
    },
  },
  server: {
    windowTicks: ms(3_000),
    syncTicks: ms(400),
    pauseTicks: ms(100),
    store: { memtableBytes: 16 << 10 },
  },
};

export function setupOf(id: string, scene: Scene): LiveSetup {
  const stages: Record<string, (world: DatabaseWorld) => void> = {};
  for (const remedy of scene.remedies) stages[remedy.id] = (world) => applyRemedy(world, remedy);
  stages['prepare'] = (world) => prepare(world, scene);
  const timeoutTicks = scene.libraryTimeoutTicks ?? POLICY.timeoutTicks;
  return {
    id,
    seed: SEED,
    options: {
      ...OPTIONS,
      client: { timeoutTicks, totalTimeoutTicks: timeoutTicks + ms(200) },
      stages,
      driver: (world, random) => new IncidentDriver(world, random, scene),
    },
    spares: scene.hasOneRack ? RACK_2 : [],
    opening: [{ do: 'stage', stage: 'prepare' }],
    hidesFaults: true,
    warmTicks: ALERT_TICKS,
    ticksPerMs: 250,
    sampleTicks: INTERVAL_TICKS,
    sample,
  };
}

function applyRemedy(world: DatabaseWorld, { id, isRepeatable, apply }: Remedy): void {
  const driver = driverOf(world);
  if (!driver.applied.includes(id)) driver.applied = [...driver.applied, id];
  else if (!isRepeatable) return;
  apply(driver);
}

/** Opens the accounts, places their ranges, and starts the traffic. */
function prepare(world: DatabaseWorld, { stepTicks, hasOneRack }: Scene): void {
  const driver = driverOf(world);
  const runWhile = (isPending: () => boolean): void => {
    for (let i = 0; i < 200 && isPending(); i++) world.run(ms(50));
  };
  const isCopying = (key: string) => world.rangeOf(key)?.copies.some(({ serves }) => !serves);
  driver.start();
  runWhile(() => world.rangeOf('') === undefined);
  const command = { run: 'open', accounts: ACCOUNTS, amount: OPENING_BALANCE };
  world.act({ do: 'command', node: FIRST_CLIENT, command });
  driver.mover.add({ move: '', to: RACK_1 });
  driver.mover.add({ split: MIDDLE });
  if (!hasOneRack) driver.mover.add({ move: MIDDLE, to: RACK_2 });
  runWhile(() => !driver.mover.isIdle || ['', MIDDLE].some(isCopying));
  world.run(ms(200));
  for (const node of COORDINATORS)
    world.act({ do: 'slow', node, stepTicks: stepTicks.coordinator });
  for (const node of world.nodes.storage)
    world.act({ do: 'slow', node, stepTicks: stepTicks.storage });
  driver.startTraffic();
}

/** Charts the application's requests. A commit that arrives after its timeout helps no user. */
function sample(world: DatabaseWorld): Sample {
  const { latencies = [], failures = 0 } = driverOf(world).monitor.latest ?? {};
  const sumTicks = latencies.reduce((sum, ticks) => sum + ticks, 0);
  return {
    atTicks: world.simulator.nowTicks,
    committed: latencies.length,
    aborted: failures,
    latencyTicks: latencies.length === 0 ? undefined : sumTicks / latencies.length,
  };
}
