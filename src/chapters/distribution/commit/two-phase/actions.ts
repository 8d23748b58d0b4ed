// The actions of the two-phase commit figures: transfers and crashes.

import { accountsOf } from '../../../../kit/engine.ts';
import { actionParser, integer, oneOf } from '../../../../kit/play/action-schema.ts';
import type { ActionButton } from '../../../../kit/play/scenario.ts';
import { letterOf } from '../../../../kit/worlds/nodes.ts';
import {
  clusterLabel,
  parseClusterAction,
  withTiming,
} from '../../../../kit/worlds/raft/actions.ts';
import { ms } from '../../../../kit/worlds/time.ts';
import {
  COORDINATORS,
  PARTICIPANTS,
  type Payment,
  SETUP,
  type TwoPhaseAction,
  VERBS,
} from './world.ts';

const AMOUNT_MAX = 1000;
const ACCOUNTS: readonly number[] = PARTICIPANTS.flatMap((id) =>
  accountsOf(id, SETUP).map(([account]) => account),
);

export const [ANN, BOB] = [101, 201];
const NAMES: Readonly<Record<number, string>> = {
  [ANN]: 'Ann',
  [BOB]: 'Bob',
  102: 'Cy',
  202: 'Dee',
};
export const accountName = (account: number): string => NAMES[account] as string;

export function paymentText({ from, to, amount }: Payment): string {
  return `$${amount} from ${accountName(from)} to ${accountName(to)}`;
}

const parsePayment = actionParser<{ do: 'pay'; coordinator: number } & Payment>({
  pay: {
    coordinator: oneOf(COORDINATORS),
    from: oneOf(ACCOUNTS),
    to: oneOf(ACCOUNTS),
    amount: integer(1, AMOUNT_MAX),
  },
});

/** Validates untrusted input as an action. */
export function parseTwoPhase(given: unknown): TwoPhaseAction | undefined {
  const payment = parsePayment(given);
  if (payment === undefined) {
    const action = parseClusterAction(given);
    return oneOf(VERBS)(action?.do) ? (action as TwoPhaseAction) : undefined;
  }
  return payment.from === payment.to ? undefined : withTiming(payment, given);
}

export function labelTwoPhase(action: TwoPhaseAction): string {
  if (action.do !== 'pay') return clusterLabel(action);
  return `Send $${action.amount} through ${letterOf(action.coordinator)}`;
}

/** The virtual time that runs after a button press: enough for a transfer or two inquiries. */
const FOR_TICKS = ms(160);

export const WAIT: TwoPhaseAction = { do: 'run', ticks: FOR_TICKS };

/** The coordinator that the reader can crash, and one that takes transfers while it is down. */
export const [COORDINATOR, OTHER_COORDINATOR] = COORDINATORS as [number, number];

function annPaysBob(coordinator: number, amount: number): TwoPhaseAction {
  return { do: 'pay', coordinator, from: ANN, to: BOB, amount, forTicks: FOR_TICKS };
}

export const PAYMENT = annPaysBob(COORDINATOR, 30);
export const OTHER_PAYMENT = annPaysBob(OTHER_COORDINATOR, 10);

/** Returns the crash or restart action for a server. */
export function switchOf(node: number, isDown: boolean): ActionButton<TwoPhaseAction> {
  const action = { do: isDown ? 'restart' : 'crash', node, forTicks: FOR_TICKS } as const;
  return { action, kind: isDown ? undefined : 'fault' };
}
