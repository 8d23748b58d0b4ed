// The context of a statement: where the tables are stored, the limits, and the state
// that a connection keeps between statements.

import { Random } from '../base/random.ts';
import type { OwnWrites } from '../txn/own-writes.ts';
import { Counters } from './counters.ts';
import { resolveLimits, type SqlLimits } from './limits.ts';
import type { QueryObserver } from './query/observer.ts';
import { RaceHistory } from './query/race-history.ts';
import type { Descriptor, ForeignKey, LoadMark, Table } from './storage/schema.ts';
import type { Delete, Insert, Select, Update } from './syntax/ast.ts';
import type { Row } from './values/value.ts';

/** The tuple `('sql')`. */
export const DEFAULT_PREFIX: Uint8Array = Uint8Array.of(0x02, 0x73, 0x71, 0x6c, 0x00);

/** The IDs that a connection has reserved for one table and not yet used (modify/ids.ts). */
export interface IdBlock {
  next: bigint;
  /** The first ID after the block. The block is empty if `next` is not below it. */
  end: bigint;
  /** The number of reservations so far, which determines the size of the next one. */
  reservations: number;
  /** The number of IDs that statements are waiting for. */
  wanted: number;
  /** True if it was reserved by the transaction that created the table, and so may be undone. */
  isTentative: boolean;
}

/** The time and the randomness of a connection, which its driver supplies. */
export interface SqlEnv {
  /** Returns the time in milliseconds since 1970. */
  now(): number;
  /** Returns a random 32-bit unsigned integer. */
  random(): number;
  /** Returns how far local time is ahead of UTC at a time. If omitted, local time is UTC. */
  utcOffsetMs?(timeMs: number): number;
}

/** The settings of a connection. */
export interface Session {
  /** PRAGMA foreign_keys. If false, foreign keys are not checked and their actions do not run. */
  foreignKeys: boolean;
  /** PRAGMA defer_foreign_keys outside a transaction, which applies to the next transaction. */
  defersForeignKeys: boolean;
  /** In a load or an import, the mark for new tables and views (storage/load-marks.ts). */
  load?: LoadMark;
}

/** The values of a deferred foreign key that COMMIT must check (modify/deferred-keys.ts). */
export interface DeferredCheck {
  readonly child: Table;
  readonly foreignKey: ForeignKey;
  /** The values by their hash keys. */
  readonly values: Map<string, Row>;
}

/** The state of a transaction of several statements. */
export interface SqlTransactionState {
  /** PRAGMA defer_foreign_keys, which defers every foreign key until COMMIT. */
  defersForeignKeys: boolean;
  /** COMMIT checks these against the rows as they are then, so ROLLBACK TO can leave them here. */
  readonly deferred: DeferredCheck[];
  /** Reports whether the transaction has written anything that it has not rolled back. */
  readonly hasWrites: () => boolean;
  /** The time at which ANALYZE stops, to leave most of the time limit to other statements. */
  readonly spareUntilMs: number;
  /** The IDs of the tables that the transaction has created. */
  readonly newTables: number[];
  /** Set once the transaction has created a temporary table (schema/temporary.ts). */
  hasTemporaryTables?: true;
}

export interface SqlContext {
  /** The prefix of every key of the SQL layer. */
  readonly prefix: Uint8Array;
  readonly limits: SqlLimits;
  readonly env: SqlEnv;
  readonly session: Session;
  readonly counters: Counters;
  /** True inside BEGIN or `transact`, where CREATE INDEX builds the index in that transaction. */
  readonly inTransaction: boolean;
  /** Whether operators yield `PAUSE` (requests.ts) while they compute without reading. */
  readonly isInterruptible: boolean;
  /** The number of rows between the pauses of an operator that works row by row. Default 1. */
  readonly rowsPerPause?: number;
  /** Whether every SELECT also returns the plan that EXPLAIN ANALYZE would. */
  readonly measuresQueries: boolean;
  /** Follows each SELECT row by row. It requires `measuresQueries`. */
  observer?: QueryObserver;
  /** Whether `db.import` can have rewound the catalog's counters (schema/unused-ids.ts). */
  readonly mayHaveImports: boolean;
  /** Set by `transactionContext`. Without it, each statement checks its deferred foreign keys. */
  readonly transaction?: SqlTransactionState | undefined;
  /** The functions that `reportConflict` calls. Each attempt at a transaction has its own. */
  readonly conflictListeners: ((key: Uint8Array) => void)[] | undefined;
  readonly races: RaceHistory;
  /** The last descriptor read for each table. It saves decoding, but never the read itself. */
  readonly tables: Map<string, { key: Uint8Array; value: Uint8Array; descriptor: Descriptor }>;
  /** The idle plan of each statement, for as long as its syntax tree lives (query/plan-cache.ts). */
  readonly plans: WeakMap<Select | Insert | Update | Delete, unknown>;
  /** The number of times that this client has stored statistics. Older cached plans are replaced. */
  readonly analyses: { count: number };
  /** Reserved IDs, by table ID. */
  readonly idBlocks: Map<number, IdBlock>;
  /** The IDs of the loads that are running in any session of this client. */
  readonly runningLoads: Set<string>;
}

/**
 * Creates the context of a connection.
 * @throws FERRIS_INVALID_ARGUMENT for an invalid limit
 */
export function createContext(
  options: {
    prefix?: Uint8Array | undefined;
    limits?: Partial<SqlLimits> | undefined;
    env?: SqlEnv | undefined;
    isInterruptible?: boolean | undefined;
    measuresQueries?: boolean | undefined;
    mayHaveImports?: boolean | undefined;
    races?: RaceHistory | undefined;
  } = {},
): SqlContext {
  const random = new Random(1);
  return {
    env: options.env ?? { now: () => 0, random: () => random.below(2 ** 32) },
    prefix: options.prefix ?? DEFAULT_PREFIX,
    limits: resolveLimits(options.limits),
    session: createSession(),
    counters: new Counters(),
    inTransaction: false,
    isInterruptible: options.isInterruptible ?? false,
    measuresQueries: options.measuresQueries ?? false,
    mayHaveImports: options.mayHaveImports ?? false,
    conflictListeners: undefined,
    races: options.races ?? new RaceHistory(),
    tables: new Map(),
    plans: new WeakMap(),
    analyses: { count: 0 },
    idBlocks: new Map(),
    runningLoads: new Set(),
  };
}

/** Returns the state of a new connection. Unlike in SQLite, foreign keys are enforced by default. */
export function createSession(): Session {
  return { foreignKeys: true, defersForeignKeys: false };
}

/**
 * Returns the context for all statements of one attempt at a transaction. It shares the session and
 * the caches. The driver must run `checkDeferredKeys` (modify/deferred-keys.ts) before it commits.
 * @param ageMsMax the transaction's time limit
 */
export function transactionContext(
  context: SqlContext,
  hasWrites: () => boolean,
  ageMsMax = Infinity,
  counters = context.counters,
): SqlContext {
  const { defersForeignKeys } = context.session;
  const spareUntilMs = context.env.now() + ageMsMax / 4;
  const transaction = { defersForeignKeys, deferred: [], newTables: [], hasWrites, spareUntilMs };
  return { ...context, inTransaction: true, transaction, counters, conflictListeners: [] };
}

/** Returns the context for one attempt at a statement that is its own transaction. */
export function autocommitContext(context: SqlContext, counters = context.counters): SqlContext {
  return { ...context, counters, conflictListeners: [] };
}

/** Tells the statements of an attempt that its commit has conflicted on `key`. */
export function reportConflict(
  { conflictListeners = [] }: SqlContext,
  key: Uint8Array,
  writes: OwnWrites,
): void {
  if (conflictListeners.length === 0) return;
  // Two writers of one row, such as workers that claim the same job, conflict under any plan.
  if (writes.has(key)) return;
  for (const listener of conflictListeners) listener(key);
}
