// The actions and buttons of the failure detector figures. An action can be followed by a period of
// virtual time.

import { TICKS_PER_MS, type WorldAction } from '../../../kit/engine.ts';
import { actionParser, integer } from '../../../kit/play/action-schema.ts';
import { letterOf, msText } from '../../../kit/text/nodes.ts';
import {
  parseRaftAction,
  raftLabel,
  type Timed,
  withTiming,
} from '../../../systems/raft/actions.ts';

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

export type MessagesAction = (
  | Extract<WorldAction, { do: Exclude<(typeof VERBS)[number], 'run'> }>
  | { readonly do: 'run'; readonly ticks: number }
  | DetectorAction
) &
  Timed;

type DetectorAction =
  /** Sets the servers' suspicion timeout. */
  | { readonly do: 'timeout'; readonly timeoutTicks: number }
  /** Crashes and restarts server C repeatedly, as a workload for measurements. */
  | { readonly do: 'trial'; readonly crashes: number };

const TIMEOUT_TICKS_MAX = 10_000 * TICKS_PER_MS;
const CRASHES_MAX = 20;

const parseDetectorAction = actionParser<DetectorAction>({
  timeout: { timeoutTicks: integer(1, TIMEOUT_TICKS_MAX) },
  trial: { crashes: integer(1, CRASHES_MAX) },
});

/** Validates untrusted input as an action. */
export function parseMessages(given: unknown): MessagesAction | undefined {
  const action = parseRaftAction(given);
  if (VERBS.some((verb) => verb === action?.do)) return action as MessagesAction;
  return withTiming(parseDetectorAction(given), given);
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
      return raftLabel(action);
  }
}

/** The virtual time that runs after a button press. */
export const FOR_TICKS = 300 * TICKS_PER_MS;
