// The interfaces of a storage server: its options, its observable state, and its supervision.

import type { Files } from '../../env/files.ts';
import type { RunningProgram } from '../../env/program.ts';
import type { TuningOptions } from '../../lsm/options.ts';
import type { Store } from '../../lsm/store.ts';
import type { Stoppable } from '../../replication/full-disk.ts';
import type { DatabaseClientOptions } from '../client/database-client.ts';
import type { RangeLoad } from '../messages.ts';
import type { NodeMetrics, StorageMetrics } from '../metrics.ts';
import type { ServerId, Version } from '../records.ts';
import type { StoredReplica } from './range-replicas.ts';

export interface StorageOptions extends DatabaseClientOptions {
  /** The read window: the time for which a version stays readable. Default 5 s. */
  readonly windowTicks?: number;
  /** The time after which a hold expires unless its client renews it. Default 2 minutes. */
  readonly holdTicks?: number;
  /** The interval between syncs of the write-ahead log. Default 100 ms. */
  readonly syncTicks?: number;
  /** Tuning options for the store. */
  readonly store?: TuningOptions & { readonly blockCacheBytes?: number };
  /**
   * If false, the server keeps serving replicas that no longer receive writes. The option exists
   * only to demonstrate the result: clients with an old range map read stale values. Default true.
   */
  readonly checksMap?: boolean;
  /**
   * True if the cluster has no other storage server. A store that was repaired or changed offline is
   * then served, because there is no other replica to contradict or replace it. Default false.
   */
  readonly isOnlyServer?: boolean;
}

/** A read-only view of a storage server. */
export interface StorageView extends RunningProgram {
  /** Undefined until the server has registered. */
  readonly id: ServerId | undefined;
  readonly replicas: readonly StoredReplica[];
  /** The newest and the oldest version that the server can serve. */
  readonly applied: Version;
  readonly oldest: Version;
  /** The most recent load report sent to the coordinators. */
  readonly loads: readonly RangeLoad[];
  /** The responses to pulls since the store was last opened. Each fragment of a large one counts. */
  readonly pullsAnswered: number;
  readonly metrics: NodeMetrics;
  /** The server's store, for inspection only. Undefined while it is not open. */
  readonly store: Pick<Store, 'get' | 'options' | 'parts'> | undefined;
}

/** A storage server on one open store. */
export interface SupervisedServer extends StorageView, Stoppable {}

/** The services that the supervisor provides to the server that it runs. */
export interface Supervision {
  readonly files: Files;
  readonly metrics: Pick<StorageMetrics, 'corruptionsDetected' | 'damaged'>;
  /** Reports corruption that left the server able to continue. Rethrows any other error. */
  report(error: unknown): void;
}
