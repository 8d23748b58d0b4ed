// Builds distributed database scenarios, which run real coordinators, storage servers and clients
// in the simulator. To create a figure:
//
//     export const readAsOf = databaseScenario({
//       id: 'read-as-of',                       // in every link
//       coordinators: 3, storage: 3, clients: 2,
//       network: { latency: [[1, 4_000, 9_000]] },     // microseconds: slow enough to be watched
//       script: [{ do: 'run', ticks: 500_000 }],          // until a leader is elected
//       opening: 'Every storage server follows the log.',
//     });
//
//     player.state                              a DatabaseState: see state.ts
//     player.act({ do: 'crash', node: 11 })     any action in actions.ts
//
// Coordinators are 1, 2, 3 (A, B, C), storage servers 11, 12, ... (S1, S2), clients 100, ... (k, m).

import { DATABASE_BEHAVIOR_VERSION, databaseNodes } from '../../kit/engine.ts';
import { defineScenario, type Scenario } from '../../kit/play/scenario.ts';
import { ms } from '../../kit/text/time.ts';
import { shortenRaft, VIOLATED } from '../raft/actions.ts';
import { type DatabaseAction, databaseLabel, parseDatabaseAction } from './actions.ts';
import { LOOK_EVENTS } from './look-events.ts';
import { type DatabaseState, databaseProjection } from './state.ts';
import { narrateDatabase } from './story.ts';
import { type DatabaseOptions, DatabaseWorld, type DatabaseWorldEvent } from './world.ts';

export type DatabaseScenario = Scenario<
  DatabaseWorld,
  DatabaseAction,
  DatabaseState,
  DatabaseWorldEvent
>;

type Overrides =
  | 'seed'
  | 'script'
  | 'setupCount'
  | 'opening'
  | 'buttons'
  | 'label'
  | 'narrate'
  | 'poster'
  | 'prompt';

export interface DatabaseScenarioOptions
  extends DatabaseOptions,
    Partial<Pick<DatabaseScenario, Overrides>> {
  readonly id: string;
}

const WAIT: DatabaseAction = { do: 'run', ticks: ms(300) };

/** By default, the only button runs more time, and `narrateDatabase` narrates every action. */
export function databaseScenario(options: DatabaseScenarioOptions): DatabaseScenario {
  const { id, seed = 1, script = [], opening, poster, prompt } = options;
  return defineScenario({
    id,
    version: DATABASE_BEHAVIOR_VERSION + 1,
    seed,
    script,
    setupCount: options.setupCount,
    create: (context) => new DatabaseWorld(context, options),
    actions: { parse: parseDatabaseAction, label: options.label ?? databaseLabel },
    shorten: shortenRaft,
    atOnce: ({ do: verb }) => verb !== 'run' && verb !== 'stage',
    ended: ({ cluster }) => cluster.violation && VIOLATED,
    isInVirtualTime: true,
    ...databaseProjection(databaseNodes(options)),
    narrate: options.narrate ?? narrateDatabase,
    events: LOOK_EVENTS,
    buttons: options.buttons ?? (() => [{ action: WAIT }]),
    ...(opening && { opening }),
    ...(poster && { poster }),
    ...(prompt && { prompt }),
  });
}
