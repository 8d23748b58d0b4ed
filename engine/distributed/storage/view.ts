// A storage server from outside: what it is told, and what can be seen of it.

import type { Files } from '../../env/files.ts';
import type { RunningProgram } from '../../env/program.ts';
import type { TuningOptions } from '../../lsm/options.ts';
import type { Stoppable } from '../../replication/full-disk.ts';
import type { DatabaseClientOptions } from '../client/database-client.ts';
import type { RangeLoad } from '../messages.ts';
import type { NodeMetrics, StorageMetrics } from '../metrics.ts';
import type { ServerId, Version } from '../records.ts';
import type { StoredCopy } from './range-replicas.ts';

export interface StorageOptions extends DatabaseClientOptions {
  /** For so long versions can be read as of. Default 5 s. */
  readonly windowTicks?: number;
  /** A version that a client holds is forgotten when it hasn't asked again for so long. Default 2 minutes. */
  readonly holdTicks?: number;
  /** Between two syncs of its log. Default 100 ms. */
  readonly syncTicks?: number;
  /** Of its store. */
  readonly store?: TuningOptions & { readonly blockCacheBytes?: number };
  /**
   * False: it answers from copies that it no longer has to keep up to date. Only there to show what
   * comes of that: clients with an old map read old values. Default true.
   */
  readonly checksMap?: boolean;
}

/** A storage server, to look at. */
export interface StorageView extends RunningProgram {
  /** Undefined until it is enlisted. */
  readonly id: ServerId | undefined;
  readonly copies: readonly StoredCopy[];
  /** The newest version that it can answer for, and the oldest. */
  readonly applied: Version;
  readonly oldest: Version;
  /** What it has last told the coordinators of its copies. */
  readonly loads: readonly RangeLoad[];
  /** The number of pulls that a coordinator has answered since the store was last opened. */
  readonly pullsAnswered: number;
  readonly metrics: NodeMetrics;
}

/** A storage server on one open store. */
export interface SupervisedServer extends StorageView, Stoppable {}

/** What the supervisor provides to the server that it runs. */
export interface Supervision {
  readonly files: Files;
  readonly metrics: Pick<StorageMetrics, 'corruptionsDetected' | 'damaged'>;
  /** Reports corruption that left the server able to continue. Rethrows any other error. */
  report(error: unknown): void;
}
