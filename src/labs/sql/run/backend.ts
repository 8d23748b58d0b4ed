// The interface of the two places in which the lab keeps a database: one store (store.ts), or a
// simulated cluster (servers.ts).

import { SqlError } from '../../../../engine/sql/errors.ts';
import type { SqlValue } from '../../../../engine/sql/values/value.ts';
import { FerrisError } from '../../../kit/engine.ts';
import type { Connection } from '../actions.ts';
import type { EventLog } from './event-log.ts';
import { type Result, withoutCode } from './outcome.ts';

/** Work that yields wherever it can be stopped. It is resumed with true if it must stop. */
export type Work<T> = Generator<void, T, boolean>;

export interface Call {
  readonly text: string;
  readonly parameters?: readonly SqlValue[];
}

export interface WatchOptions {
  /** Crashes the leader in the middle of the statement, if there is a leader. */
  readonly crashes: boolean;
  /** Receives the number of keys that have been read so far. */
  readonly onRead: (keysRead: number) => void;
}

/** The result of a statement, and the work that it took. */
export interface Watched {
  readonly result: Result;
  readonly keysRead: number;
  readonly indexesRead: ReadonlySet<string>;
  /** The keys read from each table, including its indexes. */
  readonly keysByTable: ReadonlyMap<string, number>;
  /** Only a cluster has a network and a simulated clock. */
  readonly network?: { readonly roundTrips: number; readonly elapsedMs: number };
}

export interface Backend {
  readonly log: EventLog;
  /** The time that SQL's date functions see, in milliseconds since 1970. */
  timeMs: number;
  start(): void;
  /** Runs one statement to its end, without reporting what it does. */
  call(connection: string, call: Call): Result;
  /** Runs one statement, and emits its reads to `log`. */
  watch(connection: Connection, text: string, options: WatchOptions): Work<Watched>;
}

/** Files load on their own connection, so they stay out of the reader's transactions. */
const LOADER = 'loader';

/** Runs a statement on the loader's connection, and throws its error. */
export function load(backend: Backend, call: Call): Result {
  const result = backend.call(LOADER, call);
  if (result.error === undefined) return result;
  const { code, position } = result.error;
  const message = withoutCode(result.error).replace(/ \(line \d+, column \d+\)$/, '');
  throw position
    ? new SqlError(code as SqlError['code'], message, position)
    : new FerrisError(code as FerrisError['code'], message);
}

/** Runs work that cannot be stopped. */
export function finish<T>(work: Work<T>): T {
  for (;;) {
    const step = work.next(false);
    if (step.done) return step.value;
  }
}
