// The state of the two-phase commit figure: balances, in-doubt participants and transfer outcomes.
//
// The total is constant if it includes money in transit, because a committed transfer may have been
// applied by only one of its participants.
//
//     A1 70   A2 100   B1 100   B2 100     370, and 30 in transit: 400

import {
  accountsOf,
  type Balance,
  type Recorded,
  type TwoPhaseEvent,
  type WorldEvent,
} from '../../../../kit/engine.ts';
import {
  type ClusterState,
  clusterProjection,
} from '../../../../kit/worlds/projections/cluster.ts';
import { COORDINATORS, PARTICIPANTS, type Payment, SETUP } from './world.ts';

export interface AccountView {
  readonly id: number;
  readonly balance: number;
  readonly isLocked: boolean;
}

/** The interval from a participant's yes vote until it learns the decision. */
export interface Doubt {
  readonly node: number;
  readonly transaction: number;
  readonly fromTicks: number;
  readonly toTicks: number | undefined;
}

export interface TransactionView extends Payment {
  readonly id: number;
  readonly isCommitted: boolean;
  /** The participants that have updated their balances. */
  readonly applied: readonly number[];
}

/** A client's request, and the outcome as far as the client knows it. */
export interface RequestView extends Payment {
  readonly client: number;
  readonly request: number;
  readonly outcome:
    | 'no answer yet'
    | Extract<TwoPhaseEvent, { type: 'two-phase.answer' }>['outcome'];
}

export interface TwoPhaseState {
  readonly cluster: ClusterState;
  readonly accounts: readonly AccountView[];
  readonly doubts: readonly Doubt[];
  readonly transactions: readonly TransactionView[];
  readonly requests: readonly RequestView[];
}

const KEPT_MAX = 24;
const REQUESTS_MAX = 3;

const { initial: cluster, project: projectCluster } = clusterProjection({
  servers: [...PARTICIPANTS, ...COORDINATORS],
});

export const NOTHING_PAID: TwoPhaseState = {
  cluster,
  accounts: PARTICIPANTS.flatMap((id) =>
    accountsOf(id, SETUP).map(([account, balance]) => ({ id: account, balance, isLocked: false })),
  ),
  doubts: [],
  transactions: [],
  requests: [],
};

/** Reports whether nothing is pending, so that running longer would change nothing. */
export function isQuiet({ cluster, doubts, requests }: TwoPhaseState): boolean {
  return (
    cluster.network.messages.every(({ fate }) => fate !== 'flying') &&
    doubts.every(({ toTicks }) => toTicks !== undefined) &&
    requests.every(({ outcome }) => outcome !== 'no answer yet')
  );
}

/** Returns the participants that have voted yes and are waiting for a decision. */
export function inDoubt({ doubts }: TwoPhaseState): number[] {
  return PARTICIPANTS.filter((id) =>
    doubts.some(({ node, toTicks }) => node === id && toTicks === undefined),
  );
}

/** Returns the in-doubt intervals that no other interval on the same node encloses. */
export function outerDoubts({ doubts }: TwoPhaseState): Doubt[] {
  const encloses = (outer: Doubt, inner: Doubt) =>
    outer.node === inner.node &&
    outer.fromTicks < inner.fromTicks &&
    (outer.toTicks ?? Infinity) >= (inner.toTicks ?? Infinity);
  return doubts.filter((doubt) => !doubts.some((other) => encloses(other, doubt)));
}

/** Returns the sum of all balances and the amount in transit. */
export function moneyOf({ accounts, transactions }: TwoPhaseState) {
  const onAccounts = accounts.reduce((sum, { balance }) => sum + balance, 0);
  let inTransit = 0;
  for (const { isCommitted, applied, from, to, amount } of transactions) {
    if (!isCommitted) continue;
    if (applied.includes(holderOf(from))) inTransit += amount;
    if (applied.includes(holderOf(to))) inTransit -= amount;
  }
  return { onAccounts, inTransit, sum: onAccounts + inTransit };
}

export function projectTwoPhase(before: TwoPhaseState, entry: Recorded<WorldEvent>): TwoPhaseState {
  const { event, node, timeTicks } = entry;
  const after = projectCluster(before.cluster, entry);
  const state = after === before.cluster ? before : { ...before, cluster: after };
  switch (event.type) {
    case 'two-phase.ask': {
      const { request, from, to, amount } = event;
      const asked = { client: node, request, from, to, amount, outcome: 'no answer yet' } as const;
      return { ...state, requests: [...state.requests.slice(1 - REQUESTS_MAX), asked] };
    }
    case 'two-phase.answer': {
      const isIt = (one: RequestView) => one.client === node && one.request === event.request;
      const { outcome } = event;
      const requests = state.requests.map((one) => (isIt(one) ? { ...one, outcome } : one));
      return { ...state, requests };
    }
    case 'two-phase.begin': {
      const { transaction: id, from, to, amount } = event;
      const begun = { id, from, to, amount, isCommitted: false, applied: [] };
      return { ...state, transactions: [...state.transactions.slice(1 - KEPT_MAX), begun] };
    }
    case 'two-phase.commit':
      return committed(state, [event.transaction]);
    case 'two-phase.coordinate':
      return committed(state, event.committed);
    default:
      return ofParticipant(state, event, node, timeTicks);
  }
}

/** Applies a participant's event to the balances and in-doubt intervals. */
function ofParticipant(
  state: TwoPhaseState,
  event: WorldEvent,
  node: number,
  nowTicks: number,
): TwoPhaseState {
  switch (event.type) {
    case 'two-phase.prepare':
      return { ...state, accounts: locked(state.accounts, node, event.locked) };
    case 'two-phase.vote': {
      if (event.refusal !== undefined) return state;
      return doubting(state, node, event.transaction, nowTicks);
    }
    case 'two-phase.apply': {
      const { transaction, commit, balances } = event;
      const isIt = (one: Doubt) => one.node === node && one.transaction === transaction;
      const doubts = state.doubts.map((one) =>
        isIt(one) ? { ...one, toTicks: one.toTicks ?? nowTicks } : one,
      );
      const accounts = locked(changed(state.accounts, balances), node, event.locked);
      const transactions = state.transactions.map((one) =>
        commit && one.id === transaction ? { ...one, applied: [...one.applied, node] } : one,
      );
      return { ...state, doubts, accounts, transactions };
    }
    case 'two-phase.recover': {
      const { balances, inDoubt: prepared } = event;
      const accounts = locked(changed(state.accounts, balances), node, event.locked);
      const transactions = state.transactions.map((one) =>
        prepared.includes(one.id)
          ? { ...one, applied: one.applied.filter((id) => id !== node) }
          : one,
      );
      const after = { ...state, accounts, transactions };
      return prepared.reduce<TwoPhaseState>((now, id) => doubting(now, node, id, nowTicks), after);
    }
    default:
      return state;
  }
}

function committed(state: TwoPhaseState, ids: readonly number[]): TwoPhaseState {
  if (ids.length === 0) return state;
  const transactions = state.transactions.map((one) =>
    ids.includes(one.id) ? { ...one, isCommitted: true } : one,
  );
  return { ...state, transactions };
}

/** Opens an in-doubt interval unless one is already open. */
function doubting(
  state: TwoPhaseState,
  node: number,
  transaction: number,
  fromTicks: number,
): TwoPhaseState {
  const isOpen = (one: Doubt) =>
    one.node === node && one.transaction === transaction && one.toTicks === undefined;
  if (state.doubts.some(isOpen)) return state;
  const doubt = { node, transaction, fromTicks, toTicks: undefined };
  return { ...state, doubts: [...state.doubts.slice(1 - KEPT_MAX), doubt] };
}

function changed(
  accounts: readonly AccountView[],
  balances: readonly Balance[],
): readonly AccountView[] {
  const now = new Map(balances);
  return accounts.map((one) => ({ ...one, balance: now.get(one.id) ?? one.balance }));
}

function locked(
  accounts: readonly AccountView[],
  node: number,
  ids: readonly number[],
): readonly AccountView[] {
  return accounts.map((one) =>
    holderOf(one.id) === node ? { ...one, isLocked: ids.includes(one.id) } : one,
  );
}

export function holderOf(account: number): number {
  return Math.floor(account / 100);
}
