// The actions of a cluster figure: all simulator actions, client calls, and preset states that are
// produced on the real servers.
//
// 1. Any action can be followed by a period of virtual time (`forTicks`), so that the reader sees
//    its effect. It still counts as one action, one branch and one entry in a share link.
// 2. Any action can be cut short (`events`), which is how a history is forked in the middle.

import { letterOf } from '../../draw/nodes.ts';
import { isLinkWord, type LatencyTable, parseWorldAction, type WorldAction } from '../../engine.ts';

export type ClientCall =
  | { readonly do: 'put'; readonly client: number; readonly key: string; readonly value: string }
  | { readonly do: 'get'; readonly client: number; readonly key: string };

/** The preset states. See presets.ts. */
export const PRESET_STATES = ['split vote', 'stale leader', 'divergent logs'] as const;
export type PresetState = (typeof PRESET_STATES)[number];

export type ClusterAction = (
  | Exclude<WorldAction, { do: 'run' }>
  | { readonly do: 'run'; readonly ticks: number }
  /** Partitions a server from all other servers. Clients can still reach it. */
  | { readonly do: 'isolate'; readonly node: number }
  | ClientCall
  | { readonly do: 'tell'; readonly state: PresetState }
  /** Runs a figure's custom action by name. See `stages` in machine.ts. */
  | { readonly do: 'stage'; readonly stage: string }
) &
  Timed;

interface Timed {
  /** The virtual time to run after the action. */
  readonly forTicks?: number;
  /** Stops after the step that reaches this many events. */
  readonly events?: number;
}

/** One minute, which is enough for any figure. */
const TICKS_MAX = 60_000_000;

type Fields = Readonly<Record<string, unknown>>;

/** Validates untrusted input as an action. */
export function parseClusterAction(given: unknown): ClusterAction | undefined {
  if (typeof given !== 'object' || given === null) return undefined;
  const fields = given as Fields;
  const timed = parseTimed(fields);
  const action = timed && parseVerb(fields);
  return action && ({ ...action, ...timed } as ClusterAction);
}

function parseTimed({ forTicks, events }: Fields): Timed | undefined {
  if (forTicks !== undefined && !isCount(forTicks)) return undefined;
  if (events !== undefined && !isCount(events)) return undefined;
  return {
    ...(forTicks === undefined ? {} : { forTicks }),
    ...(events === undefined ? {} : { events }),
  };
}

function parseVerb(fields: Fields): ClusterAction | undefined {
  const { do: verb, node, client, key, value, ticks, state, stage } = fields;
  switch (verb) {
    case 'run':
      return isCount(ticks) ? { do: verb, ticks } : undefined;
    case 'isolate':
      return isCount(node) ? { do: verb, node } : undefined;
    case 'put':
      if (!isCount(client) || !isWord(key) || !isWord(value)) return undefined;
      return { do: verb, client, key, value };
    case 'get':
      return isCount(client) && isWord(key) ? { do: verb, client, key } : undefined;
    case 'stage':
      return isWord(stage) ? { do: verb, stage } : undefined;
    case 'tell': {
      const known = PRESET_STATES.find((one) => one === state);
      return known && { do: verb, state: known };
    }
    default:
      return parseWorldAction(fields) as ClusterAction | undefined;
  }
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0 && (value as number) <= TICKS_MAX;
}

function isWord(value: unknown): value is string {
  return typeof value === 'string' && isLinkWord(value);
}

/** Returns the action, cut short after the given number of events. */
export function shortenCluster(action: ClusterAction, events: number): ClusterAction {
  return { ...action, events };
}

/**
 * Reports whether an action interrupts one that is still playing, as crashes, partitions and client
 * calls do. Running time and multistep actions wait for it to finish.
 */
export function isAtOnce({ do: verb }: ClusterAction): boolean {
  return verb !== 'run' && verb !== 'tell' && verb !== 'stage';
}

/** The message shown when an invariant violation has stopped the simulation. */
export const VIOLATED = 'The simulator has stopped because an invariant was violated.';

/** Returns a short label for an action's button and branch. */
export function clusterLabel(action: ClusterAction): string {
  switch (action.do) {
    case 'run':
      return `Run ${action.ticks / 1000} ms`;
    case 'put':
      return `Put ${action.key} = ${action.value}`;
    case 'get':
      return `Get ${action.key}`;
    case 'tell':
      return (action.state[0] as string).toUpperCase() + action.state.slice(1);
    case 'stage':
      return action.stage;
    case 'heal':
      return 'Heal the network';
    case 'partition':
      return `Partition ${action.groups.map((group) => group.map(letterOf).join('')).join(' | ')}`;
    case 'isolate':
      return `Isolate ${letterOf(action.node)}`;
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
      return `${action.do[0]?.toUpperCase()}${action.do.slice(1)} message ${action.message}`;
    case 'sever':
    case 'mend':
      return `${action.do === 'sever' ? 'Cut' : 'Restore'} ${letterOf(action.from)} to ${letterOf(action.to)}`;
    case 'network':
      return networkLabel(action.options);
    case 'command':
      return `Command ${letterOf(action.node)}`;
    default:
      return `${action.do[0]?.toUpperCase()}${action.do.slice(1)} ${letterOf(action.node)}`;
  }
}

/** Spells out a single latency range, and uses a generic label for anything else. */
function networkLabel({ latency }: { latency?: LatencyTable }): string {
  const [row, ...more] = latency ?? [];
  if (row === undefined || more.length > 0) return 'Change the network';
  return `Messages take ${row[1] / 1000} to ${row[2] / 1000} ms`;
}

function clockLabel(who: string, { ratePpm, jumpTicks }: { ratePpm?: number; jumpTicks?: number }) {
  if (jumpTicks) return `${who}’s clock jumps`;
  return ratePpm ? `${who}’s clock ${ratePpm > 0 ? 'fast' : 'slow'}` : `${who}’s clock normal`;
}
