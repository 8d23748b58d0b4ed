// The data that the workbench's worker sends to its page. `Host.calls` lists the requests.

import type { LogReport, Properties, Tuning, TuningOptions } from '../../kit/engine.ts';
import type { OperationName } from './load.ts';
import type { Interval, MeterReading } from './meters.ts';

/** Options that are read only when a database is opened. */
export interface OpeningOptions {
  readonly blockCacheBytes: number;
  readonly openTablesMax: number;
}

/** The properties of a newly opened database. */
export interface Opened {
  readonly kind: string;
  readonly name: string;
  readonly records: number;
  readonly openMs: number;
  /** The resolution of the browser's clock. */
  readonly clockStepUs: number;
  readonly tuning: Tuning;
}

/** The result of a crash and recovery. `written` and `recovered` count puts and deletes. */
export interface Crashed extends Opened {
  readonly written: number;
  readonly recovered: number;
  readonly logs: readonly LogReport[];
}

export type LoadState = 'none' | 'running' | 'paused';

/** A sample of all metrics. Counters are cumulative since the database was opened. */
export interface Reading {
  readonly atMs: number;
  readonly intervalMs: number;
  readonly state: LoadState;
  readonly interval: Interval;
  readonly totals: Readonly<Record<OperationName, MeterReading>>;
  readonly properties: Properties;
  /** The number of operations that are due at the target rate but have not started. */
  readonly behind: number;
  readonly found: number;
  readonly missing: number;
  readonly wrongAnswers: number;
  readonly heldScans: number;
}

export interface OpenRequest {
  readonly name: string;
  readonly opening: OpeningOptions;
  readonly tuning: TuningOptions;
  readonly readingMs: number;
}

/** A message that the worker sends without a request. */
export type Message =
  | { readonly reading: Reading }
  /** The reason that the workload stopped by itself. */
  | { readonly loadEnded: string };
