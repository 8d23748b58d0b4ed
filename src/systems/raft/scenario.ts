// Builds cluster scenarios, which run real servers and clients in the simulator. To create a
// figure:
//
//     // scenario.ts
//     export const election = raftScenario({
//       id: 'election',                          // in every link
//       seed: 7,
//       script: [{ do: 'run', ticks: 900_000 }], // microseconds of virtual time
//       opening: 'Five servers are about to be switched on.',
//       servers: 5, clients: 0,
//       raft: { preVote: false },                // any Raft option
//       buttons: ['run', 'split vote', 'heal'],  // buttons below the figure; server and message
//     });                                        //   actions appear with the selection
//
//     // Election.svelte
//     <RaftFigure scenario={election} question="Who leads, and who says so?" />
//
// Facts and exercises run a scenario without rendering it. `run(election, { ...scriptOf(election),
// actions })` returns the events, and `entries.reduce(election.project, election.initial)` returns
// the final state.
//
// 1. The state is always a `RaftState`, whichever part of it the figure shows.
// 2. Playback follows virtual time.
// 3. An action in the middle of a run forks the run at that exact step.
// 4. Custom buttons are actions (`buttons: [{ do: 'crash', node: 1, forTicks: 300_000 }]`).
//    `forTicks` is the virtual time that runs afterward, so that the effect is visible.

import {
  BEHAVIOR_VERSION,
  clientsOf,
  serversOf,
  TICKS_PER_MS,
  type WorldEvent,
} from '../../kit/engine.ts';
import type { HistoryResult } from '../../kit/exercise/history.ts';
import { type ActionButton, defineScenario, type Scenario } from '../../kit/play/scenario.ts';
import type { CaptionSource } from '../../kit/text/caption.ts';
import {
  buttonOf,
  isAtOnce,
  type PresetState,
  RAFT_ACTIONS,
  type RaftAction,
  shortenRaft,
  VIOLATED,
} from './actions.ts';
import { remainder } from './idle.ts';
import { narrateRaft } from './narrate.ts';
import { type RaftState, raftProjection } from './projection/state.ts';
import { restartButton } from './scene.ts';
import { type RaftSetup, RaftWorld } from './world.ts';

export type RaftScenario = Scenario<RaftWorld, RaftAction, RaftState, WorldEvent>;

/** The run that an exercise's check receives. */
export type RaftResult = HistoryResult<RaftAction, RaftState, WorldEvent>;

/** The name of a standard button. A figure can also offer its own actions. */
export type ButtonName = (typeof BUTTONS)[number] | 'crash leader' | 'restart' | PresetState;

export interface RaftScenarioOptions extends RaftSetup {
  readonly id: string;
  readonly seed?: number;
  readonly script?: readonly RaftAction[];
  readonly setupCount?: number;
  readonly opening?: CaptionSource;
  /** Default: run, put, get, isolate leader, heal. */
  readonly buttons?: readonly (ButtonName | RaftAction)[];
  /** The virtual time that runs after each button press. Defaults to 400 ms. */
  readonly forTicks?: number;
  /** Set if a clock (clock.svelte.ts) lengthens the run, which then grows without a replay. */
  readonly hasClock?: boolean;
  /** Replaces the default narration, whose parts it can reuse (narrate.ts). */
  readonly narrate?: RaftScenario['narrate'];
  readonly poster?: RaftScenario['poster'];
  readonly prompt?: RaftScenario['prompt'];
}

const FOR_TICKS = 400 * TICKS_PER_MS;
const BUTTONS = ['run', 'put', 'get', 'isolate leader', 'heal'] as const;

export function raftScenario(options: RaftScenarioOptions): RaftScenario {
  const { id, seed = 1, script = [], opening, poster, prompt } = options;
  const members = { servers: serversOf(options), clients: clientsOf(options) };
  const { initial, project } = raftProjection(members);
  return defineScenario({
    id,
    version: BEHAVIOR_VERSION,
    seed,
    script,
    setupCount: options.setupCount,
    create: (context) => new RaftWorld(context, options),
    shorten: shortenRaft,
    atOnce: isAtOnce,
    ended: ({ violation }) => violation && VIOLATED,
    isInVirtualTime: true,
    initial,
    project,
    ...(opening && { opening }),
    actions: RAFT_ACTIONS,
    buttons: (state) => (options.buttons ?? BUTTONS).map((one) => namedButton(one, state, options)),
    narrate: options.narrate ?? narrateRaft,
    ...(options.hasClock && { remainder }),
    ...(poster && { poster }),
    ...(prompt && { prompt }),
  });
}

function namedButton(
  button: ButtonName | RaftAction,
  state: RaftState,
  options: RaftScenarioOptions,
): ActionButton<RaftAction> {
  if (typeof button !== 'string') return buttonOf(button);
  const { forTicks = FOR_TICKS } = options;
  const [client = 0] = state.clients;
  switch (button) {
    case 'run':
      return { action: { do: 'run', ticks: forTicks } };
    case 'put': {
      const value = String(state.operations.length + 1);
      return { action: { do: 'put', client, key: 'x', value, forTicks } };
    }
    case 'get':
      return { action: { do: 'get', client, key: 'x', forTicks } };
    case 'heal': {
      const unavailable = state.network.severed.length === 0 ? 'No link is cut.' : undefined;
      return { action: { do: 'heal', forTicks }, unavailable };
    }
    case 'isolate leader':
      return leaderButton('isolate', state, forTicks);
    case 'crash leader':
      return leaderButton('crash', state, forTicks);
    case 'restart':
      return restartButton(state, forTicks);
    default:
      return buttonOf({ do: 'tell', state: button, forTicks });
  }
}

function leaderButton(
  fault: 'isolate' | 'crash',
  state: RaftState,
  forTicks: number,
): ActionButton<RaftAction> {
  const leaders = state.nodes.filter(({ role, machine }) => role === 'leader' && machine === 'up');
  const newest = leaders.sort((a, b) => b.term - a.term)[0];
  return {
    ...buttonOf({ do: fault, node: newest?.id ?? 1, forTicks }),
    unavailable: newest ? undefined : 'There is currently no leader.',
  };
}
