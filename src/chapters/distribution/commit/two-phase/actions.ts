// The actions of the two-phase commit figures: transfers and crashes.

import {
  actionParser,
  boolean,
  integer,
  oneOf,
  optional,
} from '../../../../kit/play/action-schema.ts';
import type { ActionButton } from '../../../../kit/play/scenario.ts';
import { letterOf } from '../../../../kit/text/nodes.ts';
import { ms } from '../../../../kit/text/time.ts';
import { parseRaftAction, raftLabel, withTiming } from '../../../../systems/raft/actions.ts';
import { COORDINATORS, type Payment, type TwoPhaseAction, VERBS } from './world.ts';

const AMOUNT_MAX = 1000;

const parsePayment = actionParser<Payment>({
  pay: {
    coordinator: oneOf(COORDINATORS),
    crashes: optional(boolean),
    amount: integer(1, AMOUNT_MAX),
  },
});

/** Validates untrusted input as an action. */
export function parseTwoPhase(given: unknown): TwoPhaseAction | undefined {
  const payment = parsePayment(given);
  if (payment) return withTiming(payment, given);
  const action = parseRaftAction(given);
  return oneOf(VERBS)(action?.do) ? (action as TwoPhaseAction) : undefined;
}

export function labelTwoPhase(action: TwoPhaseAction): string {
  if (action.do === 'run') return 'Wait';
  if (action.do !== 'pay') return raftLabel(action);
  const name = letterOf(action.coordinator);
  if (action.crashes) return `Send, then crash ${name}`;
  return `Send $${action.amount}${action.coordinator === COORDINATOR ? '' : ` through ${name}`}`;
}

/** The virtual time that runs after a button press: enough for a transfer or two inquiries. */
export const FOR_TICKS = ms(230);

export const WAIT: TwoPhaseAction = { do: 'run', ticks: FOR_TICKS };

/** The usual coordinator, and one that takes transfers while it is down. */
export const [COORDINATOR, OTHER_COORDINATOR] = COORDINATORS as [number, number];

function annPaysBob(coordinator: number, amount: number): TwoPhaseAction {
  return { do: 'pay', coordinator, amount, forTicks: FOR_TICKS };
}

export const PAYMENT = annPaysBob(COORDINATOR, 30);
export const CRASHING_PAYMENT = { ...PAYMENT, crashes: true };
export const OTHER_PAYMENT = annPaysBob(OTHER_COORDINATOR, 10);

/** Returns the crash or restart action for a server. */
export function switchOf(node: number, isDown: boolean): ActionButton<TwoPhaseAction> {
  const action = { do: isDown ? 'restart' : 'crash', node, forTicks: FOR_TICKS } as const;
  return { action, kind: isDown ? undefined : 'fault' };
}
