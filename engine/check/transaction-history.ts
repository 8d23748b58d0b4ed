// A transaction history: the reads, writes and outcomes that the serializability checker examines.
//
//     ann   [read x=0   write x=1 ]ok
//     bob       [read x=0     write x=2 ]ok
//
// 1. A value is written to a key at most once, so each read identifies the write that it saw.
// 2. An `ok` transaction committed, a `failed` one did not, and an `unknown` one may have.
// 3. Steps are listed in execution order. A scan lists the entries that it found, and implies that
//    all other keys in its range were absent.
// 4. Lists are append-only. Reading a list reveals the order of its appends, so the checker needs
//    no version numbers (Kingsbury and Alvaro's Elle, 2020).
//
// The text format is JSON Lines, with one transaction per line and exactly these fields.

import type { Outcome, Value } from './history.ts';

/** One operation of a transaction. */
export type Step =
  | { readonly do: 'read'; readonly key: string; readonly value: Value }
  /** A null value is a delete. */
  | { readonly do: 'write'; readonly key: string; readonly value: Value }
  | { readonly do: 'read list'; readonly key: string; readonly values: readonly string[] }
  | { readonly do: 'append'; readonly key: string; readonly value: string }
  /** Covers the keys from `from` up to but excluding `to`, which is null if unbounded. */
  | {
      readonly do: 'scan';
      readonly from: string;
      readonly to: string | null;
      readonly found: readonly (readonly [key: string, value: string])[];
    };

/** One transaction and its outcome, as plain data. */
export interface TransactionRecord {
  readonly id: number;
  readonly client: string;
  readonly outcome: Outcome;
  readonly steps: readonly Step[];
  /** The position of its begin among all begins and ends in the history. */
  readonly beganOrder: number;
  /** Undefined if the transaction is not known to have ended. */
  readonly endedOrder: number | undefined;
  /** The commit version, if the database reports one. */
  readonly version?: number | undefined;
  /** The read version, if the database reports one. */
  readonly readVersion?: number | undefined;
}

/** Formats a history as JSON Lines. It also accepts the operations of history.ts. */
export function toJsonLines(records: readonly object[]): string {
  return records.map((record) => `${JSON.stringify(record)}\n`).join('');
}
