// The messages between the workbench page and its worker. Each request has an ID and gets one
// response with that ID. The worker also pushes readings several times a second.

import type {
  LogReport,
  Properties,
  Tuning,
  TuningOptions,
  VerifyReport,
} from '../../kit/engine.ts';
import type { LoadSettings, OperationName } from './load.ts';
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
  /** Explains why a different storage backend is used than the one requested. */
  readonly notice: string | undefined;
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
  readonly heldSnapshots: number;
  readonly heldScans: number;
}

/** The request and response types of each call. */
export interface Calls {
  open: {
    request: {
      name: string;
      opening: OpeningOptions;
      tuning: TuningOptions;
      readingMs: number;
    };
    answer: Opened;
  };
  close: { request: undefined; answer: undefined };
  /** Closes the database and deletes its files. */
  destroy: { request: undefined; answer: undefined };
  crash: { request: undefined; answer: Crashed };
  reopen: { request: OpeningOptions; answer: Opened };
  startLoad: { request: LoadSettings; answer: undefined };
  changeLoad: { request: LoadSettings; answer: undefined };
  pauseLoad: { request: undefined; answer: undefined };
  resumeLoad: { request: undefined; answer: undefined };
  endLoad: { request: undefined; answer: undefined };
  /** Suspends the workload and the readings while the page is hidden. */
  hide: { request: boolean; answer: undefined };
  setOptions: { request: TuningOptions; answer: Tuning };
  flush: { request: undefined; answer: undefined };
  compact: { request: undefined; answer: undefined };
  verify: { request: undefined; answer: VerifyReport };
  backup: { request: undefined; answer: Blob };
  export: { request: undefined; answer: Blob };
  takeSnapshot: { request: undefined; answer: undefined };
  releaseSnapshots: { request: undefined; answer: undefined };
  holdScan: { request: undefined; answer: undefined };
  releaseScans: { request: undefined; answer: undefined };
}

export type CallName = keyof Calls;

/** A message from the page to the worker. */
export type Request = {
  [N in CallName]: { readonly id: number; readonly call: N; readonly body: Calls[N]['request'] };
}[CallName];

/** A message from the worker to the page. */
export type Message =
  | { readonly id: number; readonly ok: true; readonly body: unknown }
  | { readonly id: number; readonly ok: false; readonly error: string }
  | { readonly reading: Reading }
  /** The reason that the workload stopped by itself. */
  | { readonly loadEnded: string };
