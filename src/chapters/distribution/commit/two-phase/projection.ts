// The state of the two-phase commit figures: the accounts and their locks, the logs, the participants
// that are in doubt, and what the clients know.

import {
  accountsOf,
  type Balance,
  type Recorded,
  type TwoPhaseEvent,
} from '../../../../kit/engine.ts';
import {
  nodeOf,
  type RaftState,
  raftProjection,
} from '../../../../systems/raft/projection/state.ts';
import { COORDINATORS, type FigureEvent, PARTICIPANTS, SETUP } from './world.ts';

interface AccountView {
  readonly id: number;
  readonly node: number;
  readonly balance: number;
  readonly isLocked: boolean;
}

interface LogRecord {
  readonly node: number;
  readonly transaction: number;
  readonly label: 'prepare' | 'commit' | 'abort';
  readonly concept: 'volatile' | 'durable' | 'lost';
}

/** A client's request, and the outcome as far as the client knows it. */
interface RequestView {
  readonly client: number;
  readonly request: number;
  readonly outcome: 'pending' | Extract<TwoPhaseEvent, { type: 'two-phase.answer' }>['outcome'];
}

export interface TwoPhaseState {
  readonly cluster: RaftState;
  readonly accounts: readonly AccountView[];
  /** A log keeps one transaction, and a new transfer clears those that have finished. */
  readonly records: readonly LogRecord[];
  /** The yes votes for which the participant has not learned the decision. */
  readonly doubts: readonly { readonly node: number; readonly transaction: number }[];
  readonly requests: readonly RequestView[];
  /** The coordinator of the latest transaction, and the index of its first event. */
  readonly latest: { readonly node: number; readonly index: number } | undefined;
}

const cluster = raftProjection({ servers: [...PARTICIPANTS, ...COORDINATORS] });

export const INITIAL: TwoPhaseState = {
  cluster: cluster.initial,
  accounts: PARTICIPANTS.flatMap((node) =>
    accountsOf(node, SETUP).map(([id, balance]) => ({ id, node, balance, isLocked: false })),
  ),
  records: [],
  doubts: [],
  requests: [],
  latest: undefined,
};

/** An abort needs no sync. */
const isSyncing = ({ label, concept }: LogRecord) => label !== 'abort' && concept === 'volatile';

/** Reports whether nothing is pending, so that running longer would change nothing. */
export function isQuiet({ cluster, doubts, records, requests }: TwoPhaseState): boolean {
  return (
    cluster.network.messages.every(({ fate }) => fate !== 'flying') &&
    doubts.length === 0 &&
    !records.some(isSyncing) &&
    requests.every(({ outcome }) => outcome !== 'pending')
  );
}

export function isDown({ cluster }: TwoPhaseState, node: number): boolean {
  return nodeOf(cluster, node)?.machine === 'down';
}

/** Returns the participants that have voted yes and are waiting for a decision. */
export function inDoubt({ doubts }: TwoPhaseState): number[] {
  return PARTICIPANTS.filter((id) => doubts.some(({ node }) => node === id));
}

export function project(before: TwoPhaseState, entry: Recorded<FigureEvent>): TwoPhaseState {
  const { event, node, index } = entry;
  if (event.type === 'flight') return before;
  const state = { ...before, cluster: cluster.project(before.cluster, { ...entry, event }) };
  switch (event.type) {
    case 'two-phase.ask': {
      const asked = { client: node, request: event.request, outcome: 'pending' } as const;
      return { ...state, requests: [...state.requests, asked] };
    }
    case 'two-phase.answer': {
      const { request, outcome } = event;
      const requests = state.requests.map((one) =>
        one.client === node && one.request === request ? { ...one, outcome } : one,
      );
      return { ...state, requests };
    }
    case 'two-phase.begin': {
      const open = state.doubts.map(({ transaction }) => transaction);
      const records = state.records.filter(({ transaction }) => open.includes(transaction));
      return { ...state, records, latest: { node, index } };
    }
    case 'two-phase.prepare':
      return withAccounts(withRecord(state, node, event, 'prepare'), node, event);
    case 'two-phase.vote': {
      if (event.refusal !== undefined) return state;
      const doubts = [...state.doubts, { node, transaction: event.transaction }];
      return synced({ ...state, doubts }, node);
    }
    case 'two-phase.decide':
      return event.commit ? withRecord(state, node, event, 'commit') : state;
    case 'two-phase.commit':
    case 'two-phase.coordinate':
      return synced(state, node);
    case 'node.crash': {
      const isTorn = (one: LogRecord) => one.node === node && isSyncing(one);
      const tear = (one: LogRecord): LogRecord => (isTorn(one) ? { ...one, concept: 'lost' } : one);
      return { ...state, records: state.records.map(tear) };
    }
    case 'net.send':
      return event.name === 'acknowledge' ? synced(state, node) : state;
    case 'two-phase.apply': {
      const doubts = state.doubts.filter(
        (one) => one.node !== node || one.transaction !== event.transaction,
      );
      const logged = withRecord(state, node, event, event.commit ? 'commit' : 'abort');
      return withAccounts({ ...logged, doubts }, node, event);
    }
    case 'two-phase.recover': {
      const others = state.doubts.filter((one) => one.node !== node);
      const own = event.inDoubt.map((transaction) => ({ node, transaction }));
      return withAccounts(synced({ ...state, doubts: [...others, ...own] }, node), node, event);
    }
    default:
      return state;
  }
}

function withRecord(
  state: TwoPhaseState,
  node: number,
  { transaction }: { readonly transaction: number },
  label: LogRecord['label'],
): TwoPhaseState {
  const kept = state.records.filter((one) => one.node !== node || one.transaction === transaction);
  return { ...state, records: [...kept, { node, transaction, label, concept: 'volatile' }] };
}

function synced(state: TwoPhaseState, node: number): TwoPhaseState {
  const sync = (one: LogRecord): LogRecord => ({ ...one, concept: 'durable' });
  const kept = state.records.filter((one) => one.node !== node || one.concept !== 'lost');
  return { ...state, records: kept.map((one) => (one.node === node ? sync(one) : one)) };
}

/** Updates the locks and balances of one participant. */
function withAccounts(
  state: TwoPhaseState,
  node: number,
  change: { readonly locked: readonly number[]; readonly balances?: readonly Balance[] },
): TwoPhaseState {
  const balances = new Map(change.balances);
  const accounts = state.accounts.map((one) => ({
    ...one,
    balance: balances.get(one.id) ?? one.balance,
    isLocked: one.node === node ? change.locked.includes(one.id) : one.isLocked,
  }));
  return { ...state, accounts };
}
