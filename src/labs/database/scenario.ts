// Free-play scenarios of the distributed database, for the database lab and for console links.

import { DATABASE_CONSOLE_SETUP, FIRST_CLIENT } from '../../kit/engine.ts';
import type { DatabaseMachine } from '../../kit/worlds/database/machine.ts';
import {
  type DatabaseScenario,
  databaseScenario,
  opened,
} from '../../kit/worlds/database/scenario.ts';
import { ms } from '../../kit/worlds/time.ts';

/** The selectable numbers of storage servers. */
export const SIZES = [3, 5, 8] as const;
export const CONSOLE_SIZES = [3, 4, 5, 6, 7, 8] as const;
const ACCOUNTS = 8;
const RANGES = 4;
const COPIES = 3;
export const METRICS_TICKS = ms(50);

export function labOf(storage: number): DatabaseScenario {
  return databaseScenario({
    id: `lab-${storage}`,
    seed: 7,
    storage,
    clients: 3,
    metricsTicks: METRICS_TICKS,
    coordinator: {
      balances: false, // automatic balancing would merge the reader's splits
      silentTicks: ms(600),
      dutyTicks: ms(150),
      windowTicks: ms(1_000),
    },
    server: { windowTicks: ms(1_000), syncTicks: ms(20) },
    stages: { spread },
    script: [
      ...opened(ACCOUNTS),
      { do: 'stage', stage: 'spread' },
      { do: 'load', perSecond: 50, forTicks: ms(300) },
    ],
    opening: [
      'Coordinators, storage servers and clients are running. Select a server to inject a fault.',
    ],
  });
}

/** Returns the scenario that matches `ferrisdb.distributed({ storage })`, for its share links. */
export function consoleOf(storage: number): DatabaseScenario {
  return databaseScenario({
    ...DATABASE_CONSOLE_SETUP,
    id: `database-${storage}`,
    seed: 1,
    storage,
    metricsTicks: METRICS_TICKS,
    script: [{ do: 'run', ticks: ms(500) }],
    opening: ['This database was created in the console.'],
  });
}

/** Creates four ranges, each on three consecutive servers. */
function spread(machine: DatabaseMachine): void {
  const { storage } = machine.nodes;
  const ask = (command: object, forMs: number) => {
    machine.act({ do: 'command', node: FIRST_CLIENT, command });
    machine.run(ms(forMs));
  };
  const keyOf = (range: number) =>
    `account/${String((range * ACCOUNTS) / RANGES).padStart(4, '0')}`;
  for (let range = 1; range < RANGES; range++) ask({ admin: 'split', at: keyOf(range) }, 10);
  for (let range = 0; range < RANGES; range++) {
    const first = Math.floor((range * storage.length) / RANGES);
    const wanted = Array.from({ length: COPIES }, (_, i) => storage[(first + i) % storage.length]);
    const has = machine.serversOf(keyOf(range));
    const leaving = has.filter((node) => !wanted.includes(node));
    for (const to of wanted.filter((node) => !has.includes(node as number)))
      ask({ admin: 'move', key: keyOf(range), from: leaving.shift(), to }, 10);
  }
  machine.run(ms(100));
}
