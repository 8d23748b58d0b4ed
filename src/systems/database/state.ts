// The state of a distributed database figure, folded from its events.
//
//     log            the newest versions, with their record types and writes
//     storage        each storage server's applied version
//     ranges         the range map at the newest version
//     transactions   open transactions, and the outcomes of recent ones
//     accounts       the balances according to the log
//     cluster        machines, roles, terms and messages, as in any cluster figure

import {
  KIND_DELETE,
  KIND_DELETE_RANGE,
  KIND_PUT,
  type Recorded,
  readBatch,
  type Step,
  text,
  type WorldEvent,
} from '../../kit/engine.ts';
import { letterOf } from '../../kit/text/nodes.ts';
import type { NodeView } from '../raft/projection/node.ts';
import { nodeOf, type RaftState, raftProjection } from '../raft/projection/state.ts';
import type { DatabaseWorldEvent, LookEvent, RangeView } from './world.ts';

/** One version: a log entry and its outcome. */
export interface VersionView {
  readonly version: number;
  /** `commit`, `open`, `floor`, `join` and so on, or `no-op` for a version without a record. */
  readonly record: string;
  /** `done`, `conflict`, `too old`, `session expired`, `no effect`, `stale`. */
  readonly outcome: string;
  readonly writes: readonly WriteView[];
  /** The transaction that this entry commits, if its writes identify it. */
  readonly transaction: TransactionName | undefined;
  /** The first coordinator to apply the entry, and the time at which it did. */
  readonly node: number;
  readonly atTicks: number;
}

export interface WriteView {
  readonly key: string;
  /** Undefined for a delete. `…` for an atomic operation or an expiring value. */
  readonly value: string | undefined;
  /** The balance that the write replaced, if the key is an existing account. */
  readonly replaced?: number | undefined;
}

export interface TransactionName {
  readonly client: number;
  readonly id: number;
}

type Ending = Extract<WorldEvent, { type: 'transaction.end' }>['outcome'];

export interface TransactionView extends TransactionName {
  /** The client's command: `transfer`, `sum` and so on. */
  readonly call: string;
  readonly beganAtTicks: number;
  /** Undefined until the first read. */
  readonly readVersion: number | undefined;
  readonly outcome: 'open' | Ending;
  readonly endedAtTicks: number | undefined;
  /** The transaction's version in the log, or 0 if it has none. */
  readonly version: number;
  /** The transaction's result, or the reason that it failed. */
  readonly value: string;
  readonly steps: readonly Step[];
}

/** A server, and the newest version that it has applied. */
interface Progress {
  readonly node: number;
  readonly applied: number;
}

export interface DatabaseState {
  readonly cluster: RaftState;
  readonly coordinators: readonly Progress[];
  readonly storage: readonly Progress[];
  /** Oldest first. */
  readonly log: readonly VersionView[];
  /** The newest version that any coordinator has applied. */
  readonly version: number;
  readonly ranges: readonly RangeView[];
  readonly transactions: readonly TransactionView[];
  /** The number of attempts with each outcome, over the whole run. */
  readonly ended: Readonly<Record<Ending, number>>;
  readonly accounts: Readonly<Record<string, number>>;
}

export interface DatabaseNodes {
  readonly coordinators: readonly number[];
  readonly storage: readonly number[];
  readonly clients: readonly number[];
}

const VERSIONS_MAX = 120;
const TRANSACTIONS_MAX = 120;
const ACCOUNT = 'account/';

/** Returns the initial state and the function that folds events into it. */
export function databaseProjection({ coordinators, storage, clients }: DatabaseNodes) {
  const cluster = raftProjection({ servers: [...coordinators, ...storage], clients });
  const initial: DatabaseState = {
    cluster: cluster.initial,
    coordinators: coordinators.map((node) => ({ node, applied: 0 })),
    storage: storage.map((node) => ({ node, applied: 0 })),
    log: [],
    version: 0,
    ranges: [],
    transactions: [],
    ended: { committed: 0, conflict: 0, unknown: 0, failed: 0 },
    accounts: {},
  };
  const project = (before: DatabaseState, entry: Recorded<DatabaseWorldEvent>): DatabaseState => {
    const { event, node, timeTicks } = entry;
    if (isLook(event)) return look(before, event, node);
    const named = { ...entry, event: withNames(event, before) };
    const after = cluster.project(before.cluster, named);
    const state = after === before.cluster ? before : { ...before, cluster: after };
    return databaseEvent(state, event, node, timeTicks);
  };
  return { initial, project };
}

/** Returns each coordinator's role, term, machine state and applied version. */
export function coordinatorsIn({ cluster, coordinators }: DatabaseState) {
  return coordinators.map((one) => ({ ...machineOf(cluster, one.node), applied: one.applied }));
}

/** Returns the total balance according to the log, or undefined before any account exists. */
export function moneyIn({ accounts }: DatabaseState): number | undefined {
  const balances = Object.values(accounts);
  return balances.length === 0 ? undefined : balances.reduce((sum, balance) => sum + balance, 0);
}

function machineOf(cluster: RaftState, node: number): NodeView {
  return nodeOf(cluster, node) as NodeView;
}

function isLook(event: DatabaseWorldEvent): event is LookEvent {
  return event.type.startsWith('look.');
}

/** Replaces the node IDs in a message's note with names. */
function withNames(event: WorldEvent, { cluster }: DatabaseState): WorldEvent {
  if (event.type !== 'net.send') return event;
  const named = event.note.replace(/(?<=^not leader, ask |^enlist node | on [\d, ]*)\d+/g, (id) =>
    cluster.nodes.some((node) => node.id === Number(id)) ? letterOf(Number(id)) : id,
  );
  return named === event.note ? event : { ...event, note: named };
}

function look(state: DatabaseState, event: LookEvent, node: number): DatabaseState {
  if (event.type === 'look.map') return { ...state, ranges: event.ranges };
  return event.type === 'look.followed' ? withApplied(state, node, event.version) : state;
}

function withApplied(state: DatabaseState, node: number, applied: number): DatabaseState {
  const storage = state.storage.map((one) => (one.node === node ? { node, applied } : one));
  return { ...state, storage };
}

function databaseEvent(
  state: DatabaseState,
  event: WorldEvent,
  node: number,
  nowTicks: number,
): DatabaseState {
  switch (event.type) {
    case 'coordinator.apply': {
      const coordinators = state.coordinators.map((one) =>
        one.node === node ? { node, applied: event.version } : one,
      );
      const after = { ...state, coordinators };
      return event.version > state.version ? withVersion(after, event, node, nowTicks) : after;
    }
    case 'storage.start':
      return withApplied(state, node, event.version);
    case 'storage.apply':
      return withApplied(state, node, event.upTo);
    case 'transaction.begin': {
      const { id, call } = event;
      const begun: TransactionView = {
        client: node,
        id,
        call,
        beganAtTicks: nowTicks,
        readVersion: undefined,
        outcome: 'open',
        endedAtTicks: undefined,
        version: 0,
        value: '',
        steps: [],
      };
      return { ...state, transactions: [...state.transactions.slice(1 - TRANSACTIONS_MAX), begun] };
    }
    case 'transaction.version':
      return changed(state, { client: node, id: event.id }, { readVersion: event.version });
    case 'transaction.end': {
      const { id, outcome, version, value } = event;
      const steps = event.steps as readonly Step[];
      const now = { outcome, version, value, steps, endedAtTicks: nowTicks };
      const ended = { ...state.ended, [outcome]: state.ended[outcome] + 1 };
      return changed({ ...state, ended }, { client: node, id }, now);
    }
    default:
      return state;
  }
}

function changed(
  state: DatabaseState,
  { client, id }: TransactionName,
  now: Partial<TransactionView>,
): DatabaseState {
  const transactions = state.transactions.map((one) =>
    one.client === client && one.id === id ? { ...one, ...now } : one,
  );
  return { ...state, transactions };
}

/**
 * Records a version when a coordinator first applies it. Skipped versions are Raft's own entries.
 */
function withVersion(
  state: DatabaseState,
  { version, record, outcome, writes }: Extract<WorldEvent, { type: 'coordinator.apply' }>,
  node: number,
  atTicks: number,
): DatabaseState {
  const log = [...state.log];
  const nothing = { writes: [], transaction: undefined, node, atTicks };
  for (let empty = state.version + 1; empty < version; empty++)
    log.push({ version: empty, record: 'no-op', outcome: 'done', ...nothing });
  const written = writes === undefined ? [] : writesIn(writes.batch, writes.openEnded, state);
  const shown = written.map(({ key, value }) => ({
    key,
    value: value?.replace(/ #[\d.]+$/, ''),
    replaced: state.accounts[key],
  }));
  const transaction = transactionOf(written);
  log.push({ version, record, outcome, writes: shown, transaction, node, atTicks });
  const accounts = { ...state.accounts };
  for (const { key, value } of shown) {
    if (!key.startsWith(ACCOUNT)) continue;
    if (Number.isNaN(Number(value))) delete accounts[key];
    else accounts[key] = Number(value);
  }
  return { ...state, version, log: log.slice(-VERSIONS_MAX), accounts };
}

/** Matches the transaction ID that clients append to values: `95 #100.7`, `100.3 100.7`. */
const MARK = /(?:^|[ #])(\d+)\.(\d+)$/;

function transactionOf(writes: readonly WriteView[]): TransactionName | undefined {
  for (const { value } of writes) {
    const [, client, id] = MARK.exec(value ?? '') ?? [];
    if (id !== undefined) return { client: Number(client), id: Number(id) };
  }
  return undefined;
}

function writesIn(batch: Uint8Array, open: readonly number[], state: DatabaseState): WriteView[] {
  const writes: WriteView[] = [];
  let index = 0;
  readBatch(batch, (kind, key, value) => {
    const isDeleted = kind === KIND_DELETE || kind === KIND_DELETE_RANGE;
    const shown = kind === KIND_PUT ? text(value) : '…';
    const isOpenEnded = open.includes(index++);
    const isInRange = (one: string) => one > text(key) && (isOpenEnded || one < text(value));
    const covered = kind === KIND_DELETE_RANGE ? Object.keys(state.accounts).filter(isInRange) : [];
    for (const one of [text(key), ...covered])
      writes.push({ key: one, value: isDeleted ? undefined : shown });
  });
  return writes;
}
