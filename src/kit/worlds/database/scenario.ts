// Builds distributed database scenarios, which run real coordinators, storage servers and clients
// in the simulator. To create a figure:
//
//     export const readAsOf = databaseScenario({
//       id: 'read-as-of',                       // in every link
//       seed: 7,
//       coordinators: 3, storage: 3, clients: 2,
//       network: { latency: [[1, 4_000, 9_000]] },     // microseconds: slow enough to be watched
//       script: [...OPENED, { do: 'load', perSecond: 5, forTicks: 500_000 }],
//       opening: ['Four accounts, and a log that everybody follows.'],
//       buttons: [{ do: 'run', ticks: 300_000 }, transfer(0, 2, 5)],
//     });
//
//     player.state                              a DatabaseState: see state.ts
//     player.act({ do: 'crash', node: 11 })     any action in actions.ts
//
// Coordinators are 1, 2, 3 (A, B, C), storage servers 11, 12, ... (S1, S2), clients 100, ... (k, m).
// Test the scenario with `checkRewind(readAsOf)`.

import { DATABASE_BEHAVIOR_VERSION, databaseNodes, FIRST_CLIENT } from '../../engine.ts';
import type { CaptionSource } from '../../play/caption.ts';
import { type ActionButton, defineScenario, type Scenario } from '../../play/scenario.ts';
import { VIOLATED } from '../raft/actions.ts';
import { ms } from '../time.ts';
import {
  type DatabaseAction,
  databaseLabel,
  parseDatabaseAction,
  shortenDatabase,
} from './actions.ts';
import { LOOK_EVENTS } from './look-events.ts';
import { DatabaseMachine, type DatabaseOptions, type DatabaseWorldEvent } from './machine.ts';
import { type DatabaseState, databaseProjection } from './state.ts';
import { narrateDatabase } from './story.ts';

export type DatabaseScenario = Scenario<
  DatabaseMachine,
  DatabaseAction,
  DatabaseState,
  DatabaseWorldEvent
>;

export interface DatabaseScenarioOptions extends DatabaseOptions {
  readonly id: string;
  readonly seed: number;
  readonly script: readonly DatabaseAction[];
  readonly opening: CaptionSource;
  /** The buttons below the figure. The default is a button that runs more time. */
  readonly buttons?: readonly (DatabaseAction | ActionButton<DatabaseAction>)[];
  /** Virtual ticks per millisecond of playback. Defaults to 30. */
  readonly ticksPerMs?: number;
  /** Default: `narrateDatabase`. */
  readonly narrate?: DatabaseScenario['narrate'];
  readonly poster?: DatabaseScenario['poster'];
  readonly prompt?: DatabaseScenario['prompt'];
}

const TICKS_PER_PLAYED_MS = 30;
const WAIT: DatabaseAction = { do: 'run', ticks: ms(300) };

/**
 * Returns the actions that elect a leader, create the first map, and open accounts with 100 each.
 */
export function opened(accounts: number): readonly DatabaseAction[] {
  const command = { run: 'open', accounts, amount: 100 } as const;
  return [
    { do: 'run', ticks: ms(500) },
    { do: 'command', node: FIRST_CLIENT, command, forTicks: ms(100) },
  ];
}

export function databaseScenario(options: DatabaseScenarioOptions): DatabaseScenario {
  const { id, seed, script, opening, poster, prompt, buttons = [WAIT], ...rest } = options;
  const { narrate = narrateDatabase, ...more } = rest;
  const { ticksPerMs = TICKS_PER_PLAYED_MS, ...setup } = more;
  const { initial, project } = databaseProjection(databaseNodes(setup));
  return defineScenario({
    id,
    version: DATABASE_BEHAVIOR_VERSION,
    keeps: () => false, // no run from an earlier version replays identically
    seed,
    script,
    create: (context) => new DatabaseMachine(context, setup),
    shorten: shortenDatabase,
    atOnce: ({ do: verb }) => verb !== 'run' && verb !== 'stage',
    ended: ({ cluster }) => cluster.violation && VIOLATED,
    ticksPerMs,
    initial,
    project,
    opening,
    narrate,
    events: LOOK_EVENTS,
    actions: { parse: parseDatabaseAction, label: databaseLabel },
    buttons: () => buttons.map((one) => ('action' in one ? one : { action: one })),
    ...(poster ? { poster } : {}),
    ...(prompt ? { prompt } : {}),
  });
}
