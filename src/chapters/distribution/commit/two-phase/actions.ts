// The actions of the two-phase commit figure: transfers, crashes and lost messages.

import { letterOf } from '../../../../kit/draw/nodes.ts';
import { accountsOf } from '../../../../kit/engine.ts';
import { actionParser, integer, oneOf } from '../../../../kit/play/action-schema.ts';
import type { ActionButton } from '../../../../kit/play/scenario.ts';
import type { MessageView } from '../../../../kit/worlds/projections/cluster-network.ts';
import type { NodeView } from '../../../../kit/worlds/projections/cluster-node.ts';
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

/** Formats an account ID: 101 becomes `A1`. */
export function accountName(account: number): string {
  return `${letterOf(Math.floor(account / 100))}${account % 100}`;
}

export function paymentText({ from, to, amount }: Payment): string {
  return `${amount} from ${accountName(from)} to ${accountName(to)}`;
}

/** Replaces the account IDs in a message's note with names. */
export function namedNote(note: string): string {
  return note.replace(/\b(from|to) (\d+)/g, (_, way, id) => `${way} ${accountName(Number(id))}`);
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
  if (action.do === 'pay') return `Through ${letterOf(action.coordinator)}: ${paymentText(action)}`;
  return clusterLabel(action);
}

/** The virtual time that runs after a button press: enough for a transfer or two inquiries. */
const FOR_TICKS = ms(160);

export const WAIT: TwoPhaseAction = { do: 'run', ticks: FOR_TICKS };

/** One transfer through each coordinator, both from the same account. */
export const PAYMENTS: readonly TwoPhaseAction[] = COORDINATORS.map((coordinator, i) => ({
  do: 'pay',
  coordinator,
  from: 101,
  to: 201 + i,
  amount: 30 - 20 * i,
  forTicks: FOR_TICKS,
}));

/** Returns the crash or restart action for a server. */
export function switchOf(node: number, isDown: boolean): ActionButton<TwoPhaseAction> {
  const action = { do: isDown ? 'restart' : 'crash', node, forTicks: FOR_TICKS } as const;
  return { action, kind: isDown ? undefined : 'fault' };
}

/** Lists the actions available just after a message was sent. */
export function momentActions(
  { id: message, sentAtTicks }: Pick<MessageView, 'id' | 'sentAtTicks'>,
  { id: node, spans }: Pick<NodeView, 'id' | 'spans'>,
): ActionButton<TwoPhaseAction>[] {
  const then = spans.findLast(({ fromTicks }) => fromTicks <= sentAtTicks);
  const forTicks = 2 * FOR_TICKS;
  return [
    {
      label: `Crash ${letterOf(node)} right after it was sent`,
      action: { do: 'crash', node, forTicks },
      kind: 'fault',
      ...(then?.machine === 'down' && { unavailable: 'This server was already down.' }),
    },
    { label: 'Drop it', action: { do: 'drop', message, forTicks }, kind: 'fault' },
  ];
}
