// The cast of the challenges, and the moves that a reader can make in any of them.
//
// A fault takes no simulated time, so faults can be combined without hurry. Only a customer's
// request and `wait` run the clock, and they stop it again at the next stage of a request (bank.ts).

import { databaseNodes, FIRST_CLIENT } from '../../kit/engine.ts';
import { actionSetOf, boolean, oneOf, optional } from '../../kit/play/action-schema.ts';
import { machineName } from '../../kit/text/names.ts';

export const CLUSTER = { coordinators: 3, storage: 2, clients: 3 } as const;
export const NODES = databaseNodes(CLUSTER);
export const SERVERS: readonly number[] = [...NODES.coordinators, ...NODES.storage];

/** The owners of accounts 0, 1 and 2. Each has a laptop: client 100, 101 or 102. */
export const OWNERS = ['Ann', 'Bob', 'Cy'] as const;
export const OPENING_BALANCE = 100;
export const ANN = 0;
/** Bob receives every payment, and checks the balances. */
export const BOB = 1;
/** The amount that each payer sends to Bob, by account. */
export const AMOUNTS: ReadonlyMap<number, number> = new Map([
  [0, 30],
  [2, 20],
]);

export type Move =
  | { readonly do: 'pay'; readonly account: number }
  /** With `repeats`, Bob checks again while his laptop happens to miss a damaged replica. */
  | { readonly do: 'check'; readonly repeats?: boolean }
  | { readonly do: 'wait' }
  /** Ends a server's process. Its machine keeps running. */
  | { readonly do: 'kill'; readonly node: number }
  | { readonly do: 'unplug'; readonly node: number }
  | { readonly do: 'start'; readonly node: number }
  /** Cuts the power to every server. */
  | { readonly do: 'blackout' }
  | { readonly do: 'cable'; readonly from: number; readonly to: number; readonly isCut: boolean }
  /** Cuts a server's cables to the other servers, but not those to the laptops. */
  | { readonly do: 'isolate'; readonly node: number }
  | { readonly do: 'clock'; readonly node: number; readonly isStopped: boolean }
  /** Flips one bit of a balance on a storage server's disk. */
  | { readonly do: 'flip'; readonly node: number; readonly account: number }
  /** Starts every server and clock, and reconnects every cable. */
  | { readonly do: 'repair' };

export type Fault = Exclude<Move, { do: 'pay' | 'check' | 'wait' }>;

export const ANN_PAYS: Move = { do: 'pay', account: ANN };
export const CY_PAYS: Move = { do: 'pay', account: 2 };
export const CHECK: Move = { do: 'check', repeats: true };
export const WAIT: Move = { do: 'wait' };
export const REPAIR: Move = { do: 'repair' };

/** True for the moves that inject or repair a fault, which take no simulated time. */
export function isFault(move: Move): move is Fault {
  return move.do !== 'pay' && move.do !== 'check' && move.do !== 'wait';
}

export const laptopOf = (account: number): number => FIRST_CLIENT + account;
export const accountOf = (laptop: number): number => laptop - FIRST_CLIENT;
export const ownerOf = (account: number): string => OWNERS[account] ?? '';

/** Returns `A`, `S1` or `Ann’s laptop`. */
export function nameOf(node: number): string {
  return node < FIRST_CLIENT ? machineName(node) : `${ownerOf(accountOf(node))}’s laptop`;
}

/** Returns `Ann’s $30`. */
export const transferOf = (payer: number): string => `${ownerOf(payer)}’s $${AMOUNTS.get(payer)}`;

/** Returns the name by which a step highlights a machine. */
export const partOf = (node: number): string => `node-${node}`;

/** Returns the moves that count toward a result. Letting the clock run is free. */
export function counted(moves: readonly Move[]): Move[] {
  return moves.filter((move) => move.do !== 'wait');
}

const SERVER = { node: oneOf(SERVERS) };

export const MOVES = actionSetOf<Move>({
  pay: {
    label: ({ account }) => `${ownerOf(account)} pays Bob $${AMOUNTS.get(account)}`,
    fields: { account: oneOf([...AMOUNTS.keys()]) },
  },
  check: { label: 'Check the balances', fields: { repeats: optional(boolean) } },
  wait: 'Continue',
  kill: { label: ({ node }) => `Kill ${nameOf(node)}`, fields: SERVER },
  unplug: { label: ({ node }) => `Pull ${nameOf(node)}’s plug`, fields: SERVER },
  start: { label: ({ node }) => `Start ${nameOf(node)}`, fields: SERVER },
  blackout: 'Cut all power',
  cable: {
    label: ({ from, to, isCut }) =>
      isCut
        ? `Cut ${nameOf(from)} from ${nameOf(to)}`
        : `Reconnect ${nameOf(from)} to ${nameOf(to)}`,
    fields: { from: oneOf(SERVERS), to: oneOf([...SERVERS, ...NODES.clients]), isCut: boolean },
  },
  isolate: { label: ({ node }) => `Isolate ${nameOf(node)}`, fields: SERVER },
  clock: {
    label: ({ node, isStopped }) => `${isStopped ? 'Stop' : 'Restart'} ${nameOf(node)}’s clock`,
    fields: { node: oneOf(NODES.coordinators), isStopped: boolean },
  },
  flip: {
    label: ({ node, account }) => `Flip a bit of ${ownerOf(account)}’s balance on ${nameOf(node)}`,
    fields: { node: oneOf(NODES.storage), account: oneOf([...OWNERS.keys()]) },
  },
  repair: 'Repair all',
});
