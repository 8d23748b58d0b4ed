// What each part of the database says of itself in numbers.
//
//     /system/metrics/storage/11/readsAnswered     4,211        a counter: since its program began
//     /system/metrics/storage/11/readsQueued           3        a gauge: now
//
// A node has one part or several: the coordinator that leads is also the controller, and a storage
// server is a client too, when it follows the log and copies ranges. A transaction is counted by the
// coordinator that answers it, so the sum over all of them is what the database has done.

import type { NodeId } from '../env/program.ts';
import type { Version } from './records.ts';

export interface CoordinatorMetrics {
  readonly electionsWon: number;
  /** Versions to read as of that it gave to clients. */
  readonly readVersionsGiven: number;
  readonly transactionsCommitted: number;
  /** Something that they had read was written since. */
  readonly transactionsConflicted: number;
  readonly transactionsTooOld: number;
  /** Of the log’s records that hold the committed ones. */
  readonly committedBytes: number;
  /** Turned away, because the tail is long or too much is under way. */
  readonly requestsRejected: number;

  readonly role: string;
  readonly term: number;
  readonly version: Version;
  /** Who waits for a version, or for what becomes of a record. */
  readonly requestsQueued: number;
  /** Of the log, kept for storage servers. */
  readonly tailBytes: number;
  readonly sessions: number;
}

/** Of the coordinator that leads. */
export interface ControllerMetrics {
  /** Of the map; the log may have refused some. */
  readonly changesProposed: number;

  readonly ranges: number;
  /** Ranges with fewer replicas on healthy servers than the replication factor. */
  readonly rangesShortOfCopies: number;
  readonly copiesUnderWay: number;
  readonly serversSilent: number;
  /** Of the server that is furthest behind, among those that answer. */
  readonly versionsBehindMax: number;
}

export interface StorageMetrics {
  readonly readsAnswered: number;
  readonly readBytes: number;
  /** Another server had to answer. */
  readonly readsTurnedAway: number;
  readonly versionsApplied: number;
  readonly writtenBytes: number;
  /** How often the store was found damaged. */
  readonly corruptionsDetected: number;

  /** The newest version that it has applied. */
  readonly version: Version;
  /** Versions that it has applied, and that aren’t on its disk. */
  readonly versionsNotDurable: number;
  /** They wait for a version that isn’t here yet. */
  readonly readsQueued: number;
  readonly watches: number;
  /** Clients read as of them for longer than five seconds: what is overwritten meanwhile stays on the disk. */
  readonly versionsHeld: number;
  /** Since when the oldest of them is. */
  readonly versionHeldSeconds: number;
  readonly copies: number;
  readonly copiesUnderWay: number;
  /** About how much it holds in tables; what is still in memory doesn’t count. */
  readonly storedBytes: number;
  /** 1 from the detection of damage until the store has been rebuilt from peers; otherwise 0. */
  readonly damaged: number;
}

export interface ClientMetrics {
  readonly transactionsCommitted: number;
  readonly transactionsConflicted: number;
  readonly transactionsTooOld: number;
  /** They may have been committed. */
  readonly transactionsUnknown: number;
  readonly requestsSent: number;
  /** There was no answer in time, or a refusal. */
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

/** Of one node. */
export type NodeMetrics = Partial<Parts>;

/** Of all nodes that have answered, by what they are. */
export type DatabaseMetrics = {
  readonly [P in keyof Parts]: Readonly<Record<NodeId, Parts[P]>>;
};

export function metricsByPart(
  nodes: Iterable<readonly [NodeId, NodeMetrics | undefined]>,
): DatabaseMetrics {
  const all = { coordinator: {}, controller: {}, storage: {}, client: {} };
  for (const [node, metrics = {}] of nodes)
    for (const [part, told] of Object.entries(metrics))
      (all[part as keyof Parts] as Record<NodeId, unknown>)[node] = told;
  return all;
}
