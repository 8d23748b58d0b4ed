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

import { letterOf } from '../../draw/nodes.ts';
import {
  DATABASE_BEHAVIOR_VERSION,
  databaseNodes,
  FIRST_CLIENT,
  type Recorded,
  type WorldEvent,
} from '../../engine.ts';
import type { Caption } from '../../play/caption.ts';
import type { ActionButton, Mark, Scenario } from '../../play/scenario.ts';
import { VIOLATED } from '../raft/actions.ts';
import { clusterMark } from '../raft/world.ts';
import { ms } from '../time.ts';
import {
  type DatabaseAction,
  databaseLabel,
  parseDatabaseAction,
  shortenDatabase,
} from './actions.ts';
import { databaseCaption } from './captions.ts';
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
  readonly opening: Caption;
  /** The buttons below the figure. The default is a button that runs more time. */
  readonly buttons?: readonly (DatabaseAction | ActionButton<DatabaseAction>)[];
  /** Virtual ticks per millisecond of playback. Defaults to 30. */
  readonly ticksPerMs?: number;
  /** Default: `databaseMark`. */
  readonly mark?: (entry: Recorded<DatabaseWorldEvent>) => Mark | undefined;
  /** Default: `narrateDatabase`. */
  readonly narrate?: DatabaseScenario['narrate'];
  readonly poster?: DatabaseScenario['poster'];
  readonly posed?: DatabaseScenario['posed'];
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
  const { id, seed, script, opening, poster, posed, buttons = [WAIT], ...rest } = options;
  const { narrate = narrateDatabase, mark = databaseMark, ...more } = rest;
  const { ticksPerMs = TICKS_PER_PLAYED_MS, ...setup } = more;
  const { initial, project } = databaseProjection(databaseNodes(setup));
  return {
    id,
    version: DATABASE_BEHAVIOR_VERSION,
    keeps: () => false, // no run from an earlier version replays identically
    seed,
    script,
    create: (context) => new DatabaseMachine(context, setup),
    apply: (machine, action) => machine.apply(action),
    shorten: shortenDatabase,
    atOnce: ({ do: verb }) => verb !== 'run' && verb !== 'stage',
    ended: ({ cluster }) => cluster.violation && VIOLATED,
    ticksPerMs,
    initial,
    project,
    opening,
    narrate,
    caption: databaseCaption,
    mark,
    label: databaseLabel,
    buttons: () => buttons.map((one) => ('action' in one ? one : { action: one })),
    parse: parseDatabaseAction,
    ...(poster ? { poster } : {}),
    ...(posed ? { posed } : {}),
  };
}

export function databaseMark(entry: Recorded<DatabaseWorldEvent>): Mark | undefined {
  const { event, node } = entry;
  switch (event.type) {
    case 'transaction.end':
      if (event.outcome === 'committed') return { kind: 'write', label: `${event.call} commits` };
      return { kind: 'error', label: `${event.call}: ${event.outcome}` };
    case 'storage.trimmed':
      return { kind: 'error', label: `${letterOf(node)} starts over` };
    case 'storage.corrupt':
      return { kind: 'error', label: `${letterOf(node)} finds corruption` };
    case 'coordinator.evict':
      return { kind: 'error', label: `${letterOf(event.node)} is evicted` };
    case 'look.map':
      return { kind: 'fork', label: `range map at version ${event.version}` };
    default:
      return clusterMark(entry as Recorded<WorldEvent>);
  }
}
