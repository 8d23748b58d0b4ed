// The actions of a cluster figure: all simulator actions, client calls, and preset states that are
// produced on the real servers.
//
// 1. Any action can be followed by a period of virtual time (`forTicks`), so that the reader sees
//    its effect. It still counts as one action, one branch and one entry in a share link.
// 2. Any action can be cut short (`events`), which is how a history is forked in the middle.

import {
  FIRST_CLIENT,
  isLinkWord,
  type LatencyTable,
  parseWorldAction,
  type WorldAction,
} from '../../kit/engine.ts';
import {
  type ActionSet,
  actionParser,
  boolean,
  integer,
  oneOf,
  optional,
} from '../../kit/play/action-schema.ts';
import type { ActionButton, AnyAction } from '../../kit/play/scenario.ts';
import { capitalize } from '../../kit/text/format.ts';
import { letterOf } from '../../kit/text/nodes.ts';

export type ClientCall =
  | {
      readonly do: 'put';
      readonly client: number;
      readonly key: string;
      readonly value: string;
      /** The only server to contact. By default, the client searches for the leader and retries. */
      readonly via?: number;
      /** Ends the action as soon as a client has its response, even before `forTicks`. */
      readonly stopsAtResponse?: boolean;
    }
  | { readonly do: 'get'; readonly client: number; readonly key: string; readonly via?: number };

/** The preset states. See presets.ts. */
export const PRESET_STATES = ['split vote', 'stale leader', 'divergent logs'] as const;
export type PresetState = (typeof PRESET_STATES)[number];

export type RaftAction = (Exclude<WorldAction, { do: 'run' }> | FigureAction) & Timed;

/** The actions that a figure adds to those of the simulator. */
type FigureAction =
  | { readonly do: 'run'; readonly ticks: number }
  /** Partitions a server from all other servers. Clients can still reach it. */
  | { readonly do: 'isolate'; readonly node: number }
  /** Advances a server's clock until its election timer expires. */
  | { readonly do: 'timeout'; readonly node: number }
  /** Turns pre-vote and check-quorum off or on, on every server. */
  | { readonly do: 'basic'; readonly isOn: boolean }
  | ClientCall
  | { readonly do: 'tell'; readonly state: PresetState }
  /** Runs a figure's custom action by name. See `stages` in world.ts. */
  | { readonly do: 'stage'; readonly stage: string };

/**
 * The conditions that can end an action early:
 *
 *     started   every server that has power has loaded its log
 *     settled   one leader can commit, and the servers that it reaches have committed its log
 *     answered  no client is waiting for a response
 */
const CONDITIONS = ['started', 'settled', 'answered'] as const;

export interface Timed {
  /** The virtual time to run after the action. */
  readonly forTicks?: number;
  readonly until?: (typeof CONDITIONS)[number];
  /** Stops after the step that reaches this many events. */
  readonly events?: number;
}

/** One minute, which is enough for any figure. */
const TICKS_MAX = 60_000_000;

const count = integer(0, TICKS_MAX);
const server = integer(1, FIRST_CLIENT - 1);
const via = optional(server);
const word = (value: unknown): value is string => typeof value === 'string' && isLinkWord(value);

const parseFigureAction = actionParser<FigureAction>({
  run: { ticks: count },
  isolate: { node: count },
  timeout: { node: server },
  basic: { isOn: boolean },
  put: { client: count, key: word, value: word, via, stopsAtResponse: optional(boolean) },
  get: { client: count, key: word, via },
  tell: { state: oneOf(PRESET_STATES) },
  stage: { stage: word },
});

/** Validates untrusted input as an action. */
export function parseRaftAction(given: unknown): RaftAction | undefined {
  // The simulator has a `run` action too, with other limits.
  const isRun = (given as AnyAction | undefined)?.do === 'run';
  const action = parseFigureAction(given) ?? (isRun ? undefined : parseWorldAction(given));
  return withTiming(action as RaftAction | undefined, given);
}

/** Adds the `Timed` fields of untrusted input to its action. Returns undefined if one is invalid. */
export function withTiming<A>(action: A | undefined, given: unknown): (A & Timed) | undefined {
  if (!action) return undefined;
  const { forTicks, until, events } = given as Record<string, unknown>;
  if (!optional(count)(forTicks) || !optional(count)(events)) return undefined;
  if (!optional(oneOf(CONDITIONS))(until)) return undefined;
  return {
    ...action,
    ...(forTicks !== undefined && { forTicks }),
    ...(until !== undefined && { until }),
    ...(events !== undefined && { events }),
  };
}

/** Returns the action, cut short after the given number of events. */
export function shortenRaft<A extends Timed>(action: A, events: number): A {
  return { ...action, events };
}

/**
 * Reports whether an action interrupts one that is still playing, as crashes, partitions and client
 * calls do. Running time and multistep actions wait for it to finish.
 */
export function isAtOnce({ do: verb }: RaftAction): boolean {
  return verb !== 'run' && verb !== 'tell' && verb !== 'stage';
}

const HARMLESS = ['run', 'put', 'get', 'heal', 'restart', 'resume', 'mend', 'stage'];

/** Returns an action's button, which is marked if the action injects a fault. */
export function buttonOf(action: RaftAction): ActionButton<RaftAction> {
  return HARMLESS.includes(action.do) ? { action } : { action, kind: 'fault' };
}

/** The message shown when an invariant violation has stopped the simulation. */
export const VIOLATED = 'The simulator has stopped because an invariant was violated.';

export const RAFT_ACTIONS: ActionSet<RaftAction> = {
  parse: parseRaftAction,
  label: raftLabel,
};

/** Returns a short label for an action's button and branch. */
export function raftLabel(action: RaftAction): string {
  switch (action.do) {
    case 'run':
      if (action.until) return 'Wait';
      return `Run ${action.ticks / 1000} ms`;
    case 'put':
      return `Put ${action.key} = ${action.value}`;
    case 'get':
      return `Get ${action.key}`;
    case 'tell':
      return capitalize(action.state);
    case 'stage':
      return action.stage;
    case 'heal':
      return 'Heal the network';
    case 'partition':
      return `Partition ${action.groups.map((group) => group.map(letterOf).join('')).join(' | ')}`;
    case 'isolate':
      return `Isolate ${letterOf(action.node)}`;
    case 'timeout':
      return `Time out ${letterOf(action.node)}`;
    case 'basic':
      return `Turn basic Raft ${action.isOn ? 'on' : 'off'}`;
    case 'disconnect':
      return `Disconnect ${letterOf(action.node)} from ${letterOf(action.peer)}`;
    case 'clock':
      return clockLabel(letterOf(action.node), action);
    case 'disk':
      if (action.fault === 'lie') return `${letterOf(action.node)}’s disk lies`;
      return `${letterOf(action.node)}’s disk ${action.fault === 'well' ? 'healthy' : action.fault}`;
    case 'drop':
    case 'delay':
    case 'duplicate':
    case 'corrupt':
      return `${capitalize(action.do)} message ${action.message}`;
    case 'sever':
    case 'mend':
      return `${action.do === 'sever' ? 'Cut' : 'Restore'} ${letterOf(action.from)} to ${letterOf(action.to)}`;
    case 'network':
      return networkLabel(action.options);
    case 'command':
      return `Command ${letterOf(action.node)}`;
    default:
      return `${capitalize(action.do)} ${letterOf(action.node)}`;
  }
}

/** Spells out a single latency range, and uses a generic label for anything else. */
function networkLabel({ latency }: { latency?: LatencyTable }): string {
  const [row, ...more] = latency ?? [];
  if (row === undefined || more.length > 0) return 'Change the network';
  return `Messages take ${row[1] / 1000} to ${row[2] / 1000} ms`;
}

function clockLabel(
  letter: string,
  { ratePpm, jumpTicks }: { ratePpm?: number; jumpTicks?: number },
) {
  if (jumpTicks) return `${letter}’s clock jumps`;
  return ratePpm
    ? `${letter}’s clock ${ratePpm > 0 ? 'fast' : 'slow'}`
    : `${letter}’s clock normal`;
}
