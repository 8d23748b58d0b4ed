// The state of a challenge, folded from its events.

import type { Recorded, Step } from '../../kit/engine.ts';
import { type DatabaseState, databaseProjection } from '../../systems/database/state.ts';
import type { DatabaseWorldEvent } from '../../systems/database/world.ts';
import type { NodeView } from '../../systems/raft/projection/node.ts';
import { leadersOf, nodeOf } from '../../systems/raft/projection/state.ts';
import { type Anomaly, audit, expectedBalances, type Request } from './audit.ts';
import { type BankEvent, isPageForBob, peersOf } from './bank.ts';
import type { LoggedTransfer, StoredBalance } from './holdings.ts';
import { accountOf, BOB, laptopOf, type Move, NODES, SERVERS } from './moves.ts';

/** A wrong result that a customer has seen, and the moves that led to it. */
export interface Finding {
  readonly anomaly: Anomaly;
  readonly balances: readonly number[];
  readonly expected: readonly number[];
  /** Set if the missing money is safe, but a deposed leader chose a version without it. */
  readonly isStale: boolean;
  readonly moves: readonly Move[];
}

export interface BankState {
  readonly database: DatabaseState;
  readonly moves: readonly Move[];
  /** The holdings of the coordinators and of the storage servers, by node ID. */
  readonly logs: Readonly<Record<number, readonly LoggedTransfer[]>>;
  readonly stores: Readonly<Record<number, readonly StoredBalance[]>>;
  readonly requests: readonly Request[];
  /** The stage of each customer's pending request, by account. */
  readonly stages: Readonly<Record<number, 'reading' | 'committing' | 'retrying'>>;
  readonly findings: readonly Finding[];
  /** Set if the last move ran the clock for a whole turn, and no request reached a new stage. */
  readonly isStalled: boolean;
  /** The storage server that last sent Bob the balances. */
  readonly replica: number;
  /** The coordinator from which each laptop last got a version, or to which it last sent a commit, by node ID. */
  readonly contacts: Readonly<Record<number, number>>;
  /** The servers whose process was killed, and whose machine still has power. */
  readonly killed: readonly number[];
  /** The events from which a result is explained (survival.ts), oldest first. */
  readonly journal: readonly Recorded<BankEvent>[];
}

const database = databaseProjection(NODES);

export const UNOPENED: BankState = {
  database: database.initial,
  moves: [],
  logs: {},
  stores: {},
  requests: [],
  stages: {},
  findings: [],
  isStalled: false,
  replica: 0,
  contacts: {},
  killed: [],
  journal: [],
};

export function projectBank(before: BankState, entry: Recorded<BankEvent>): BankState {
  const state = projectEvent(before, entry);
  return isNotable(entry, before) ? { ...state, journal: [...state.journal, entry] } : state;
}

/** The journal has the challenge's own events, and those in which a leader's term of office ends. */
function isNotable({ event, node }: Recorded<BankEvent>, before: BankState): boolean {
  if (event.type === 'raft.role' || event.type === 'node.crash')
    return leadersIn(before).includes(node);
  return event.type.startsWith('bank.') && event.type !== 'bank.pause';
}

function projectEvent(before: BankState, entry: Recorded<BankEvent>): BankState {
  const { event, node, index } = entry;
  switch (event.type) {
    case 'bank.open':
      return { ...before, requests: [], findings: [], journal: [] };
    case 'bank.move':
      return withMove(before, event.move);
    case 'bank.log':
      return { ...before, logs: { ...before.logs, [node]: event.transfers } };
    case 'bank.balances':
      return { ...before, stores: { ...before.stores, [node]: event.balances } };
    case 'bank.commit': {
      const stage = event.isRetry ? 'retrying' : 'committing';
      return withStage(withContact(before, node, event.to), event.payer, stage);
    }
    case 'bank.pause':
      return { ...before, isStalled: !event.isAtStage };
    case 'bank.decision':
    case 'bank.drop':
      return before;
  }
  const state = { ...before, database: database.project(before.database, { ...entry, event }) };
  if (event.type === 'net.send' && isPageForBob(event)) return { ...state, replica: event.from };
  if (event.type === 'transaction.version') {
    const begun = state.database.cluster.network.messages.findLast(
      ({ name, to, fate }) => name === 'begun' && to === node && fate === 'delivered',
    );
    return begun ? withContact(state, node, begun.from) : state;
  }
  if (event.type === 'node.start')
    return { ...state, killed: state.killed.filter((one) => one !== node) };
  if (event.type === 'transaction.begin') return withRequest(state, accountOf(node), index);
  return event.type === 'transaction.end'
    ? withResult(state, accountOf(node), index, event)
    : state;
}

export function pendingRequest({ requests }: BankState, account: number): Request | undefined {
  return requests.find((one) => one.account === account && one.outcome === 'pending');
}

export function serverIn({ database }: BankState, node: number): NodeView {
  return nodeOf(database.cluster, node) as NodeView;
}

export function isDown(state: BankState, node: number): boolean {
  return serverIn(state, node).machine === 'down';
}

export function isCut({ database }: BankState, a: number, b: number): boolean {
  return database.cluster.network.severed.some(([from, to]) => from === a && to === b);
}

export function isClockStopped(state: BankState, node: number): boolean {
  return serverIn(state, node).ratePpm !== 0;
}

export function needsRepair(state: BankState): boolean {
  const isFaulty = (node: number): boolean => isDown(state, node) || isClockStopped(state, node);
  return state.database.cluster.network.severed.length > 0 || SERVERS.some(isFaulty);
}

/** Returns the coordinators that act as leaders. All but the first have been deposed. */
export function leadersIn({ database }: BankState): number[] {
  return leadersOf(database.cluster).map(({ id }) => id);
}

/** Returns the coordinator that a laptop uses or, if that one no longer leads, will find. */
export function leaderFor(state: BankState, laptop: number): number | undefined {
  const leaders = leadersIn(state);
  return leaders.find((node) => node === state.contacts[laptop]) ?? leaders[0];
}

export function reaches(state: BankState, from: number, to: number): boolean {
  return !isDown(state, to) && !isCut(state, from, to);
}

export function hasMajority(state: BankState, node: number): boolean {
  return NODES.coordinators.some((peer) => peer !== node && reaches(state, node, peer));
}

export function isIsolated(state: BankState, node: number): boolean {
  return peersOf(node).every((peer) => isCut(state, node, peer));
}

/** True if a coordinator acts as the leader although a newer election has been held. */
export function isDeposed(state: BankState, node: number): boolean {
  const { role, term } = serverIn(state, node);
  return role === 'leader' && NODES.coordinators.some((peer) => serverIn(state, peer).term > term);
}

/** Returns the coordinators whose logs have an attempt, once for each copy. */
export function holdersOf({ logs }: BankState, attempt: number): number[] {
  return NODES.coordinators.flatMap((node) =>
    (logs[node] ?? [])
      .filter((one) => one.attempt === attempt && one.storage !== 'lost')
      .map(() => node),
  );
}

/** True if Bob asked a deposed leader, and a newer log has every confirmed payment of `payer`. */
function isStaleRead(state: BankState, payer: number): boolean {
  const asked = state.contacts[laptopOf(BOB)];
  if (asked === undefined) return false;
  const { term } = serverIn(state, asked);
  const paid = state.requests.filter((one) => one.account === payer && one.outcome === 'confirmed');
  const loggedBy = (node: number): number =>
    (state.logs[node] ?? []).filter((one) => one.payer === payer && !one.isVoid).length;
  return NODES.coordinators.some(
    (node) => serverIn(state, node).term > term && loggedBy(node) >= paid.length,
  );
}

/** Returns the first error that a check found, if any. */
export function findingOf({ findings }: BankState, check: Request): Finding | undefined {
  return findings.find(({ balances }) => balances === check.balances);
}

function withMove(before: BankState, move: Move): BankState {
  const state = { ...before, moves: [...before.moves, move], isStalled: false };
  if (move.do === 'blackout') return { ...state, killed: [] };
  if (move.do === 'unplug')
    return { ...state, killed: state.killed.filter((node) => node !== move.node) };
  if (move.do !== 'kill' || isDown(state, move.node)) return state;
  // The machine of a killed process writes its cache back, so every entry reaches the disk.
  const log = state.logs[move.node]?.map((one) => ({ ...one, storage: 'durable' as const }));
  const logs = log ? { ...state.logs, [move.node]: log } : state.logs;
  return { ...state, logs, killed: [...state.killed, move.node] };
}

function withContact(state: BankState, laptop: number, coordinator: number): BankState {
  return { ...state, contacts: { ...state.contacts, [laptop]: coordinator } };
}

function withStage(state: BankState, account: number, stage: BankState['stages'][0]): BankState {
  return { ...state, stages: { ...state.stages, [account]: stage } };
}

/** An attempt that follows a conflict belongs to the pending request. */
function withRequest(state: BankState, account: number, beganAt: number): BankState {
  if (pendingRequest(state, account)) return withStage(state, account, 'retrying');
  const request: Request = { account, beganAt, endedAt: undefined, outcome: 'pending' };
  return withStage({ ...state, requests: [...state.requests, request] }, account, 'reading');
}

function withResult(
  state: BankState,
  account: number,
  endedAt: number,
  { outcome, value, steps }: Extract<DatabaseWorldEvent, { type: 'transaction.end' }>,
): BankState {
  const pending = pendingRequest(state, account);
  if (pending === undefined || outcome === 'conflict') return state;
  const [scan] = steps as readonly Step[];
  const isCheck = account === BOB && outcome === 'committed' && scan?.do === 'scan';
  const balances = isCheck ? scan.found.map(([, stored]) => Number.parseInt(stored, 10)) : [];
  const success = value === 'refused' ? 'declined' : 'confirmed';
  const ended: Request = {
    ...pending,
    endedAt,
    outcome: outcome === 'committed' ? success : outcome,
    ...(isCheck && { balances }),
  };
  const requests = state.requests.map((one) => (one === pending ? ended : one));
  const found = audit(ended, requests).map((anomaly) => ({
    anomaly,
    balances,
    isStale: anomaly.kind === 'missing' && isStaleRead(state, anomaly.payer),
    expected: expectedBalances(ended, requests),
    moves: state.moves,
  }));
  return { ...state, requests, findings: [...state.findings, ...found] };
}
