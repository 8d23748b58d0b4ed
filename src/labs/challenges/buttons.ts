// The buttons of a challenge: the customers' requests, three faults, and the controls.

import type { ActionButton } from '../../kit/play/scenario.ts';
import {
  ANN,
  ANN_PAYS,
  BOB,
  CHECK,
  CY_PAYS,
  laptopOf,
  type Move,
  NODES,
  REPAIR,
  SERVERS,
  WAIT,
} from './moves.ts';
import {
  type BankState,
  isClockStopped,
  isCut,
  isDown,
  isIsolated,
  leaderFor,
  leadersIn,
  needsRepair,
  pendingRequest,
} from './state.ts';

type Button = ActionButton<Move>;

const [A = 0] = NODES.coordinators;
const [S1 = 0] = NODES.storage;
const NO_LEADER = 'There is no leader.';

const reasonIf = (isTrue: boolean, reason: string): string | undefined =>
  isTrue ? reason : undefined;

/** Returns a button that applies a fault to the newest leader. */
const onLeader =
  (label: string, button: (node: number, state: BankState) => Button) =>
  (state: BankState): Button => {
    const [leader] = leadersIn(state);
    return { label, ...button(leader ?? A, state), ...(!leader && { unavailable: NO_LEADER }) };
  };

const FAULTS = {
  kill: onLeader('Kill the leader', (node) => ({ action: { do: 'kill', node } })),
  unplug: onLeader('Unplug the leader', (node) => ({ action: { do: 'unplug', node } })),
  isolate: onLeader('Isolate the leader', (node, state) => ({
    action: { do: 'isolate', node },
    unavailable: reasonIf(isIsolated(state, node), 'The leader is already isolated.'),
  })),
  clock: onLeader('Stop the leader’s clock', (node, state) => ({
    action: { do: 'clock', node, isStopped: true },
    unavailable: reasonIf(isClockStopped(state, node), 'Its clock is already stopped.'),
  })),
  /** Cuts the cable that the map emphasizes. */
  cable(state: BankState): Button {
    const to = laptopOf(ANN);
    const from = leaderFor(state, to) ?? state.contacts[to] ?? A;
    return {
      action: { do: 'cable', from, to, isCut: true },
      label: 'Cut Ann’s cable',
      unavailable: reasonIf(isCut(state, from, to), 'That cable is already cut.'),
    };
  },
  blackout: (state: BankState): Button => ({
    action: { do: 'blackout' },
    unavailable: reasonIf(
      SERVERS.every((node) => isDown(state, node)),
      'The power is off.',
    ),
  }),
  flip: (state: BankState): Button => ({
    action: { do: 'flip', node: S1, account: BOB },
    label: 'Flip a bit on S1’s disk',
    unavailable: isDown(state, S1)
      ? 'S1 is off.'
      : reasonIf(state.stores[S1]?.[BOB]?.isFlipped === true, 'That bit is already flipped.'),
  }),
  unplugStorage: (state: BankState): Button => ({
    action: { do: 'unplug', node: S1 },
    unavailable: reasonIf(isDown(state, S1), 'S1 is off.'),
  }),
} as const;

export type FaultButton = keyof typeof FAULTS;

/** Returns the buttons in rows of three. The page decides which one to suggest (routine.ts). */
export function buttonsOf(
  { faults }: { readonly faults: readonly FaultButton[] },
  state: BankState,
): Button[] {
  const request = (action: Move): Button => ({
    action,
    unavailable:
      pendingRequest(state, action.do === 'pay' ? action.account : BOB) &&
      'This customer’s request is still in progress.',
  });
  return [
    ...[request(ANN_PAYS), request(CY_PAYS), { action: WAIT }],
    ...faults.map((name): Button => ({ kind: 'fault', ...FAULTS[name](state) })),
    request(CHECK),
    { action: REPAIR, unavailable: reasonIf(!needsRepair(state), 'Nothing is broken.') },
  ];
}

/** The clock is `paused` if the reader has interrupted a move, and `stopped` between moves. */
export type Clock = 'running' | 'paused' | 'stopped';

/** Tells a reader who has not read the rules what the buttons do at this point. */
export function instructionFor({ requests, moves }: BankState, clock: Clock): string {
  if (clock === 'running')
    return 'Time is running. Wait for it to stop, or press Step to skip ahead.';
  if (clock === 'paused') return 'This move is not over. Press Play or Step to see the rest of it.';
  if (requests.some(({ outcome }) => outcome === 'pending'))
    return 'Time has stopped. Make another move now, or press Continue to run to the next stage.';
  return moves.length === 0
    ? 'Time stands still between moves. For more faults, select a server or a cable.'
    : 'You win when Bob checks the balances and finds the error.';
}
