// The lab's events, and the state that they add up to: the coordinators' log, the versions on the
// storage servers, and the clients' transactions.

import type { Isolation, KeySpan, Recorded } from '../../kit/engine.ts';
import { type Client, contains, isRead, type Read, type Write } from './operations.ts';

export type Row = readonly [key: string, value: string];

/** A read or a buffered write that a client has completed. */
export interface Access {
  /** The operations of both clients are numbered in one sequence. */
  readonly number: number;
  readonly operation: Read | Write;
  readonly found: readonly Row[];
  /** The storage servers that it read, and the transaction's read version afterward. */
  readonly servers: readonly number[];
  readonly readVersion: number | undefined;
}

export interface Transaction {
  readonly client: Client;
  /** `Ann`, then `Ann #2`. */
  readonly name: string;
  /** A round ends when neither client has an open transaction. */
  readonly round: number;
  readonly accesses: readonly Access[];
  readonly readVersion: number | undefined;
  /** The keys and ranges that its commit validates. */
  readonly validated: readonly KeySpan[];
  readonly status: 'open' | 'committed' | 'aborted' | 'rolled back';
  /** The number of its commit or rollback. */
  readonly endNumber?: number;
}

export interface LogEntry {
  readonly version: number;
  readonly kind: 'initial' | 'cleanup' | 'no-op' | 'pending' | 'commit' | 'abort' | 'duplicate';
  /** The name of its transaction. */
  readonly name?: string | undefined;
  /** The first conflict that the coordinators found. */
  readonly conflictKey?: string | undefined;
}

export interface Version {
  readonly key: string;
  /** Undefined for a delete. */
  readonly value: string | undefined;
  readonly version: number;
}

export interface LabState {
  readonly isolation: Isolation;
  readonly preset: string | undefined;
  readonly log: readonly LogEntry[];
  /** Oldest first. */
  readonly versions: readonly Version[];
  readonly transactions: readonly Transaction[];
  readonly operationCount: number;
  readonly leader: number | undefined;
  readonly crashed: number | undefined;
}

type Settings = Pick<LabState, 'isolation' | 'preset' | 'log' | 'versions' | 'leader' | 'crashed'>;

export type LabEvent = Readonly<
  | { type: 'lab.start'; settings: Settings }
  | { type: 'lab.access'; access: Omit<Access, 'number'>; validated: readonly KeySpan[] }
  | { type: 'lab.append'; version: number; client: Client }
  | ({ type: 'lab.decide' } & Omit<LogEntry, 'name'>)
  | { type: 'lab.store'; server: number; versions: readonly Version[] }
  | { type: 'lab.end'; client: Client; status: Transaction['status'] }
  | { type: 'lab.crash' }
  /** A new leader has appended its no-op. */
  | { type: 'lab.elect'; version: number; leader: number }
  | { type: 'lab.restart' }
>;

export const INITIAL: LabState = {
  isolation: 'serializable',
  preset: undefined,
  log: [],
  versions: [],
  transactions: [],
  operationCount: 0,
  leader: undefined,
  crashed: undefined,
};

export function project(state: LabState, { event }: Recorded<LabEvent>): LabState {
  const number = state.operationCount + 1;
  switch (event.type) {
    case 'lab.start':
      return { ...INITIAL, ...event.settings };
    case 'lab.access': {
      const { access, validated } = event;
      const tx = openOrNext(state, access.operation.client);
      const accesses = [...tx.accesses, { ...access, number }];
      const { readVersion } = access;
      const log = logUpTo(state, readVersion);
      return afterOperation({ ...state, log }, { ...tx, accesses, validated, readVersion });
    }
    case 'lab.end': {
      const tx = openOrNext(state, event.client);
      return afterOperation(state, { ...tx, status: event.status, endNumber: number });
    }
    case 'lab.append': {
      const name = latestOf(state, event.client)?.name;
      const entry: LogEntry = { version: event.version, kind: 'pending', name };
      return { ...state, log: [...state.log, entry] };
    }
    case 'lab.decide': {
      const { version, kind, conflictKey } = event;
      const log = state.log.map((one) =>
        one.version === version ? { ...one, kind, conflictKey } : one,
      );
      return { ...state, log };
    }
    case 'lab.store':
      return { ...state, versions: [...state.versions, ...event.versions] };
    case 'lab.crash':
      return { ...state, leader: undefined, crashed: state.leader };
    case 'lab.elect':
      return {
        ...state,
        leader: event.leader,
        log: [...state.log, { version: event.version, kind: 'no-op' }],
      };
    case 'lab.restart':
      return { ...state, crashed: undefined };
  }
}

/** The leader's housekeeping takes versions too. Such an entry is listed only as a read version. */
function logUpTo({ log }: LabState, version = 0): readonly LogEntry[] {
  return log.every((entry) => entry.version < version)
    ? [...log, { version, kind: 'cleanup' }]
    : log;
}

/** Returns the client's open transaction, or the one that its next operation begins. */
function openOrNext({ transactions }: LabState, client: Client): Transaction {
  const own = transactions.filter((tx) => tx.client === client);
  return (
    own.find(isOpen) ?? {
      client,
      name: own.length === 0 ? client : `${client} #${own.length + 1}`,
      round: (transactions.at(-1)?.round ?? 0) + (transactions.some(isOpen) ? 0 : 1),
      accesses: [],
      readVersion: undefined,
      validated: [],
      status: 'open',
    }
  );
}

function afterOperation(state: LabState, tx: Transaction): LabState {
  const index = state.transactions.findIndex(({ name }) => name === tx.name);
  const transactions = index < 0 ? [...state.transactions, tx] : state.transactions.with(index, tx);
  return { ...state, transactions, operationCount: state.operationCount + 1 };
}

export function isOpen({ status }: Transaction): boolean {
  return status === 'open';
}

export function hasWrites({ accesses }: Transaction): boolean {
  return accesses.some(({ operation }) => !isRead(operation));
}

export function latestOf({ transactions }: LabState, client: Client): Transaction | undefined {
  return transactions.findLast((tx) => tx.client === client);
}

/** Returns the entry that decides a transaction, once its commit is in the log. */
export function entryOf({ log }: LabState, { name }: Transaction): LogEntry | undefined {
  return log.find((entry) => entry.name === name);
}

export function writerOf({ log }: LabState, { version }: Version): string | undefined {
  return log.find((entry) => entry.version === version)?.name;
}

/** Returns the data that these versions leave. */
export function dataOf(versions: readonly Version[]): Map<string, string> {
  const newest = new Map(versions.map(({ key, value }) => [key, value]));
  return new Map([...newest].filter((row): row is [string, string] => row[1] !== undefined));
}

/** Returns the versions in `spans` that follow `readVersion` and precede the transaction's entry. */
export function changesSince(
  state: LabState,
  tx: Transaction,
  spans = tx.validated,
  readVersion = tx.readVersion ?? Infinity,
): Version[] {
  const end = entryOf(state, tx)?.version ?? Infinity;
  return state.versions.filter(
    ({ key, version }) =>
      readVersion < version && version < end && spans.some((span) => contains(span, key)),
  );
}

/** Returns the keys and ranges that the run has used, with repeats. */
export function keysOf({ versions, transactions }: LabState): string[] {
  const operations = transactions.flatMap(({ accesses }) => accesses.map((one) => one.operation));
  return [...versions, ...operations].map(({ key }) => key);
}
