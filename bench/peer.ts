// The Peer interface, which every benchmarked store implements, including FerrisDB.
//
// The same loops (runner.ts) drive and verify every store. A method may return a value or a
// promise: synchronous stores are never awaited, and asynchronous ones are awaited before the next
// operation. Each adapter in peers/ uses the fastest approach in its store's documentation.

import type { Mode, Stalls } from '../src/labs/benchmarks/results.ts';
import type { Data } from './data.ts';

export type Maybe<T> = T | Promise<T>;

/** Reports whether a get returned a promise. Dexie's promises are not instances of `Promise`. */
export const isPending = (
  got: Maybe<Uint8Array | undefined>,
): got is Promise<Uint8Array | undefined> => got !== undefined && !(got instanceof Uint8Array);

/** Called for each entry of a scan. The views are valid only during the call. */
export type Visit = (key: Uint8Array, value: Uint8Array) => void;

export interface Peer {
  /** A description of the settings for each mode, for the report. */
  readonly settings: Record<Mode, string>;
  /** Workload names or modes that do not apply to this store, with the reason. */
  readonly skips?: Readonly<Record<string, string>>;
  /**
   * Opens the store, creating it if necessary.
   * @param compress whether to compress blocks; ignored by stores without compression
   */
  open(mode: Mode, compress?: boolean): Promise<void>;
  /** Writes one record in its own transaction. */
  put(key: Uint8Array, value: Uint8Array): Maybe<void>;
  /** Writes the records of `data` numbered `order[from, to)` in one transaction. */
  batch(data: Data, order: Uint32Array, from: number, to: number): Maybe<void>;
  /**
   * Atomically replaces the value of `key` with `change(value)`, isolated from concurrent
   * transactions. Absent if the store has no such transactions.
   */
  transact?(key: Uint8Array, change: (value: Uint8Array) => Uint8Array): Maybe<void>;
  /** Whether transactions may run concurrently. Otherwise they are issued one at a time. */
  readonly overlaps?: boolean;
  /** Runs a read loop in one transaction, for a store whose transactions are callbacks. */
  inReadTransaction?<T>(loop: () => Promise<T>): Promise<T>;
  /** Starts a read-only phase that lasts until `endReads`. May begin a read transaction. */
  beginReads(): void;
  get(key: Uint8Array): Maybe<Uint8Array | undefined>;
  /** A get between writes, outside `beginReads`. Defaults to `get`. */
  getAlone?(key: Uint8Array): Maybe<Uint8Array | undefined>;
  /** Visits up to `limit` entries in key order from `start`, or from the first one. */
  scan(start: Uint8Array | undefined, limit: number, visit: Visit): Maybe<void>;
  endReads(): Maybe<void>;
  /** Visits every entry with the store's public iterator. Absent if that is the same as `scan`. */
  iterate?(visit: Visit): Promise<void>;
  /** Whether gets and puts return promises, so that many can be in flight. */
  readonly hasPromises?: boolean;
  /** The asynchronous get, if `get` is synchronous. */
  getAsync?(key: Uint8Array): Promise<Uint8Array | undefined>;
  /** The asynchronous put, if `put` is synchronous. */
  putAsync?(key: Uint8Array, value: Uint8Array): Promise<void>;
  /** Flushes buffered data, from memory to files and from the log to tables. */
  settle(): Maybe<void>;
  close(): Promise<void>;
  /** Removes a closed store and all that it wrote. */
  destroy(): Promise<void>;
  /** Returns the size of a closed store's files, or undefined if it cannot be measured. */
  footprint(): Promise<Footprint | undefined>;
  /** Returns the write stalls since the store was opened. */
  stalls?(): Stalls;
  /** Describes the effective configuration, such as the actual journal mode. */
  facts?(): string;
}

export interface Footprint {
  readonly files: number;
  readonly bytes: number;
}
