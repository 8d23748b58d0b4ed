// The metrics that each component of the distributed database reports.
//
//     /system/metrics/storage/11/readsAnswered     4,211        a counter, since the node started
//     /system/metrics/storage/11/readsQueued           3        a gauge
//
// A node can have several components. The leading coordinator is also the controller, and a storage
// server acts as a client when it follows the log and copies ranges. A transaction is counted only
// by the coordinator that responds to it, so the sum over all coordinators is the cluster's total.

import type { NodeId } from '../env/program.ts';
import type { Version } from './records.ts';

export interface CoordinatorMetrics {
  readonly electionsWon: number;
  /** Read versions issued to clients. */
  readonly readVersionsGiven: number;
  readonly transactionsCommitted: number;
  /** Transactions that aborted because a key that they read had been written since. */
  readonly transactionsConflicted: number;
  readonly transactionsTooOld: number;
  /** The total size of the log records of committed transactions. */
  readonly committedBytes: number;
  /** Requests rejected because the tail was too long or too much was in flight. */
  readonly requestsRejected: number;

  readonly role: string;
  readonly term: number;
  readonly version: Version;
  /** Requests that are waiting for a read version or for the decision on a record. */
  readonly requestsQueued: number;
  /** The size of the log that is retained for storage servers. */
  readonly tailBytes: number;
  readonly sessions: number;
}

/** Reported only by the leader. */
export interface ControllerMetrics {
  /** Proposed range map changes, including those that had no effect. */
  readonly changesProposed: number;

  readonly ranges: number;
  /** Ranges with fewer replicas on healthy servers than the replication factor. */
  readonly rangesShortOfCopies: number;
  readonly copiesUnderWay: number;
  readonly serversSilent: number;
  /** The lag of the slowest storage server that is responding. */
  readonly versionsBehindMax: number;
}

export interface StorageMetrics {
  readonly readsAnswered: number;
  readonly readBytes: number;
  /** Reads that were left to another replica. */
  readonly readsTurnedAway: number;
  readonly versionsApplied: number;
  readonly writtenBytes: number;
  /** How often the store was found damaged. */
  readonly corruptionsDetected: number;

  /** The newest version that it has applied. */
  readonly version: Version;
  /** Versions that are applied but not yet persisted. */
  readonly versionsNotDurable: number;
  /** Reads that are waiting for their version to be applied. */
  readonly readsQueued: number;
  readonly watches: number;
  /** Versions held past the five-second window. Data overwritten since then stays on disk. */
  readonly versionsHeld: number;
  /** The age of the oldest hold. */
  readonly versionHeldSeconds: number;
  /** The replicas on this server, including the incomplete ones in `copiesUnderWay`. */
  readonly copies: number;
  readonly copiesUnderWay: number;
  /** The approximate size of the data in tables, excluding memtables. */
  readonly storedBytes: number;
  /** 1 from the detection of damage until the store has been rebuilt from peers; otherwise 0. */
  readonly damaged: number;
}

export interface ClientMetrics {
  readonly transactionsCommitted: number;
  readonly transactionsConflicted: number;
  readonly transactionsTooOld: number;
  /** Transactions that may or may not have committed. */
  readonly transactionsUnknown: number;
  readonly requestsSent: number;
  /** Requests retried after a timeout or a refusal. */
  readonly requestsRepeated: number;

  readonly requestsUnderWay: number;
  readonly commitsUnderWay: number;
}

interface Parts {
  readonly coordinator: CoordinatorMetrics;
  readonly controller: ControllerMetrics;
  readonly storage: StorageMetrics;
  readonly client: ClientMetrics;
}

/** The metrics of one node. */
export type NodeMetrics = Partial<Parts>;

/** The metrics of all nodes that responded, grouped by component. */
export type DatabaseMetrics = {
  readonly [P in keyof Parts]: Readonly<Record<NodeId, Parts[P]>>;
};

export function metricsByPart(
  nodes: Iterable<readonly [NodeId, NodeMetrics | undefined]>,
): DatabaseMetrics {
  const all = { coordinator: {}, controller: {}, storage: {}, client: {} };
  for (const [node, metrics = {}] of nodes)
    for (const [part, values] of Object.entries(metrics))
      (all[part as keyof Parts] as Record<NodeId, unknown>)[node] = values;
  return all;
}
