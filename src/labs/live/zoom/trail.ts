// Finds the traces that one transaction has left so far: its reads, its entry in each coordinator's
// log, the decision, and its writes in each store. journey.ts puts them into words.

import { text } from '../../../kit/engine.ts';
import type {
  TransactionName,
  TransactionView,
  VersionView,
} from '../../../systems/database/state.ts';
import { leaderOf } from '../../../systems/raft/projection/terms.ts';
import type { Instant } from './instant.ts';
import { type RaftEntry, raftLogOf } from './raft-log.ts';
import { storeOf, type Whereabouts, whereaboutsOf } from './store.ts';
import { isWrittenBy, putsIn, type Write, writeOf } from './writes.ts';

export interface ServedRead {
  readonly node: number;
  readonly key: string;
  readonly found: readonly Write[];
  readonly atTicks: number;
}

export interface StoredTrail extends Whereabouts {
  readonly node: number;
  readonly hasApplied: boolean;
  readonly isDown: boolean;
}

export interface Trail {
  readonly transaction: TransactionView;
  /** Empty once the reads have left the window of recent events. */
  readonly reads: readonly ServedRead[];
  readonly writes: readonly Write[];
  /** Undefined before the entry is appended, and after a snapshot has replaced it. */
  readonly entry: RaftEntry | undefined;
  /** The coordinator that appended the entry, or 0 if it is unknown. */
  readonly leader: number;
  readonly replicas: readonly { readonly node: number; readonly entry: RaftEntry | undefined }[];
  readonly decision: VersionView | undefined;
  /** The version at which the transaction committed, or 0. */
  readonly version: number;
  readonly stores: readonly StoredTrail[];
}

/** Returns the newest transaction that a storage server has applied, or else the newest of all. */
export function newestStored({ state }: Instant): TransactionName {
  const applied = Math.max(...state.storage.map((server) => server.applied));
  const stored = state.log.findLast((one) => one.transaction && one.version <= applied);
  return stored?.transaction ?? state.transactions.at(-1) ?? { client: 0, id: 0 };
}

export function trailOf(instant: Instant, transaction: TransactionView): Trail {
  const { state, world } = instant;
  const logs = world.nodes.coordinators.map((node) => ({ node, ...raftLogOf(instant, node) }));
  const own = logs.flatMap(({ status, entries }) =>
    entries
      .filter(({ writes }) => isWrittenBy(writes, transaction))
      .map((entry) => ({ entry, isCommitted: entry.index <= (status?.commitIndex ?? 0) })),
  );
  // A request that is resent can be logged twice. The first committed entry decides.
  const committed = own.filter(({ isCommitted }) => isCommitted).map(({ entry }) => entry);
  const entry =
    committed.sort((a, b) => a.index - b.index)[0] ??
    own.map(({ entry }) => entry).sort((a, b) => b.term - a.term)[0];
  const decision = committed[0] && state.log.find(({ version }) => version === entry?.index);
  const writes = entry?.writes ?? writesOf(transaction);
  const decided = decision?.outcome === 'done' ? decision.version : 0;
  const version = writes.length === 0 ? 0 : decided || transaction.version;
  return {
    transaction,
    reads: readsOf(instant, transaction),
    writes,
    entry,
    leader: entry ? leaderOf(state.cluster.terms, entry.term) : 0,
    replicas: logs.map(({ node, entries }) => ({
      node,
      entry: entries.find(({ index, term }) => index === entry?.index && term === entry.term),
    })),
    decision,
    version,
    stores: version === 0 ? [] : storesOf(instant, transaction, writes, version),
  };
}

function writesOf({ steps }: TransactionView): Write[] {
  return steps.flatMap((step) => (step.do === 'write' ? writeOf(step.key, step.value ?? '') : []));
}

/** A read belongs to the transaction if it has its version and the response goes to its client. */
function readsOf({ entries, state }: Instant, transaction: TransactionView): ServedRead[] {
  const {
    client,
    readVersion,
    beganAtTicks,
    endedAtTicks = Number.POSITIVE_INFINITY,
  } = transaction;
  const keys = transaction.steps.flatMap((step) => (step.do === 'read' ? step.key : []));
  // Concurrent transactions of one client can share a version. Only their keys tell them apart.
  const peers = state.transactions.filter(
    (one) =>
      one.client === client &&
      one.readVersion === readVersion &&
      one.beganAtTicks < endedAtTicks &&
      (one.endedAtTicks ?? endedAtTicks) > beganAtTicks,
  );
  if (peers.length > 1 && keys.length === 0) return [];
  const reads = new Map<string, ServedRead>();
  /** Each server's reads, in order, whose responses have not been sent yet. */
  const unsent = new Map<number, (ServedRead & { readonly version: number })[]>();
  for (const { node, timeTicks, event } of entries) {
    if (timeTicks < beganAtTicks || timeTicks > endedAtTicks) continue;
    if (event.type === 'storage.read') {
      const read = { node, key: text(event.start), found: putsIn(event.entries) };
      const queue = unsent.get(node) ?? [];
      unsent.set(node, [...queue, { ...read, version: event.version, atTicks: timeTicks }]);
    } else if (event.type === 'net.send' && event.name === 'page' && event.note === 'ok') {
      const read = unsent.get(event.from)?.shift();
      if (read === undefined || event.to !== client || read.version !== readVersion) continue;
      if (keys.length === 0 || keys.includes(read.key)) reads.set(read.key, read);
    }
  }
  return [...reads.values()];
}

function storesOf(
  instant: Instant,
  transaction: TransactionView,
  writes: readonly Write[],
  version: number,
): StoredTrail[] {
  const { world, state } = instant;
  const holders = new Set(writes.flatMap(({ key }) => world.serversOf(key)));
  return state.storage
    .filter(({ node }) => holders.has(node))
    .map(({ node, applied }) => ({
      ...whereaboutsOf(instant, node, storeOf(instant, node), transaction),
      node,
      hasApplied: applied >= version,
      isDown: world.simulator.node(node).program === undefined,
    }));
}
