// The actions of the failure detector figure. Each can be followed by a period of virtual time.

import { letterOf, msText } from '../../../kit/draw/nodes.ts';
import { TICKS_PER_MS, type WorldAction } from '../../../kit/engine.ts';
import {
  clusterLabel,
  parseClusterAction,
  shortenCluster,
} from '../../../kit/worlds/raft/actions.ts';

/** The simulator actions that apply to a world without disks or clients. */
const VERBS = [
  'run',
  'pause',
  'resume',
  'slow',
  'crash',
  'restart',
  'clock',
  'drop',
  'delay',
  'duplicate',
  'corrupt',
  'sever',
  'mend',
  'partition',
  'heal',
  'network',
] as const;

interface Timed {
  /** The virtual time to run after the action. */
  readonly forTicks?: number;
  /** Stops after the step that reaches this many events. */
  readonly events?: number;
}

export type MessagesAction = (
  | Extract<WorldAction, { do: Exclude<(typeof VERBS)[number], 'run'> }>
  | { readonly do: 'run'; readonly ticks: number }
  /** Sets the servers' suspicion timeout. */
  | { readonly do: 'timeout'; readonly timeoutTicks: number }
  /** Crashes and restarts server C repeatedly, as a workload for measurements. */
  | { readonly do: 'trial'; readonly crashes: number }
) &
  Timed;

const TIMEOUT_TICKS_MAX = 10_000 * TICKS_PER_MS;
const CRASHES_MAX = 20;

/** Validates untrusted input as an action. */
export function parseMessages(given: unknown): MessagesAction | undefined {
  if (typeof given !== 'object' || given === null) return undefined;
  const { do: verb, timeoutTicks, crashes, ...rest } = given as Record<string, unknown>;
  if (verb === 'timeout') {
    const timed = timedOf(rest);
    return timed && isWithin(timeoutTicks, TIMEOUT_TICKS_MAX)
      ? { do: verb, timeoutTicks, ...timed }
      : undefined;
  }
  if (verb === 'trial') {
    const timed = timedOf(rest);
    return timed && isWithin(crashes, CRASHES_MAX) ? { do: verb, crashes, ...timed } : undefined;
  }
  const isKnown = VERBS.some((known) => known === verb);
  return isKnown ? (parseClusterAction(given) as MessagesAction | undefined) : undefined;
}

/** Parses `forTicks` and `events`, which every action can have. */
function timedOf(fields: Record<string, unknown>): Timed | undefined {
  const { forTicks, events } = fields;
  const parsed = parseClusterAction({ do: 'heal', forTicks, events });
  if (parsed === undefined) return undefined;
  const { do: _, ...timed } = parsed;
  return timed as Timed;
}

function isWithin(value: unknown, max: number): value is number {
  return Number.isSafeInteger(value) && (value as number) > 0 && (value as number) <= max;
}

export function shortenMessages(action: MessagesAction, events: number): MessagesAction {
  return shortenCluster(action as Parameters<typeof shortenCluster>[0], events) as MessagesAction;
}

export function labelMessages(action: MessagesAction): string {
  switch (action.do) {
    case 'timeout':
      return `Suspect after ${msText(action.timeoutTicks)}`;
    case 'trial':
      return `Crash C ${action.crashes} times`;
    case 'slow':
      return action.stepTicks > 0
        ? `Slow ${letterOf(action.node)}`
        : `Speed up ${letterOf(action.node)}`;
    default:
      return clusterLabel(action);
  }
}
