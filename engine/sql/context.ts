// The context of a statement: where the tables are stored, the limits, and the state
// that a connection keeps between statements.

import { Random } from '../base/random.ts';
import { resolveLimits, type SqlLimits } from './limits.ts';
import type { Table } from './storage/schema.ts';
import type { Select } from './syntax/ast.ts';

/** The tuple `('sql')`. */
export const DEFAULT_PREFIX: Uint8Array = Uint8Array.of(0x02, 0x73, 0x71, 0x6c, 0x00);

/** The IDs that a connection has reserved for one table and not yet used (change/ids.ts). */
export interface IdBlock {
  next: bigint;
  /** The first ID after the block. The block is empty if `next` is not below it. */
  end: bigint;
  /** The number of reservations so far, which determines the size of the next one. */
  reservations: number;
}

/** The time and the randomness of a connection, which its driver supplies. */
export interface SqlEnv {
  /** Returns the time in milliseconds since 1970. */
  now(): number;
  /** Returns a random 32-bit unsigned integer. */
  random(): number;
}

export interface SqlContext {
  /** The prefix of every key of the SQL layer. */
  readonly prefix: Uint8Array;
  readonly limits: SqlLimits;
  readonly env: SqlEnv;
  /**
   * True inside BEGIN or `transact`, where CREATE INDEX builds the index in that transaction. Pass
   * `{ ...context, inTransaction: true }`, which shares the caches.
   */
  readonly inTransaction: boolean;
  /** The last descriptor read for each table. It saves decoding, but never the read itself. */
  readonly tables: Map<string, { key: Uint8Array; value: Uint8Array; table: Table }>;
  /**
   * The last plan of each SELECT, which is kept for as long as the syntax tree is. Only
   * query/plan-cache.ts knows the type of a plan.
   */
  readonly plans: WeakMap<Select, unknown>;
  /** Reserved IDs, by table ID. */
  readonly idBlocks: Map<number, IdBlock>;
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
  } = {},
): SqlContext {
  const random = new Random(1);
  return {
    env: options.env ?? { now: () => 0, random: () => random.below(2 ** 32) },
    prefix: options.prefix ?? DEFAULT_PREFIX,
    limits: resolveLimits(options.limits),
    inTransaction: false,
    tables: new Map(),
    plans: new WeakMap(),
    idBlocks: new Map(),
  };
}
