// The two checks that a storage server with a damaged store runs against the cluster's status:
//
//     may the store be set aside?   each range that it serves has an undamaged replica elsewhere
//     may the store be deleted?     each range is in the new store, or fully replicated elsewhere
//
// A server reports itself as damaged before it surveys its peers. Two damaged servers therefore
// cannot both step aside in reliance on each other.

import type { NodeId } from '../../env/program.ts';
import type { DatabaseClient } from '../client/database-client.ts';
import { type DatabaseStatus, statusOf } from '../client/status.ts';
import { type Steps, waitFor } from '../client/steps.ts';
import type { RangeView } from '../coordinator/view.ts';
import type { ReadPoint } from '../messages.ts';
import type { ServerId } from '../records.ts';

/** Returns the cluster's status, or undefined if no leader provides a current range map. */
export function* survey(client: DatabaseClient, self: NodeId): Steps<DatabaseStatus | undefined> {
  // A deposed leader, or one that is still replaying its log, would report an outdated map.
  const now = yield* waitFor<ReadPoint | undefined>((resume) => client.begin(resume));
  if (now === undefined) return undefined;
  const status = yield* statusOf(client, self);
  const isCurrent = status !== undefined && status.version >= now.version;
  return isCurrent && status.ranges.length > 0 ? status : undefined;
}

/** Counts the ranges that node `self` serves and that no running, undamaged peer could supply. */
export function countIrreplaceable(status: DatabaseStatus, self: NodeId): number {
  const isUndamaged = (node: NodeId): boolean => {
    const metrics = status.metrics.storage[node];
    return metrics !== undefined && !metrics.damaged;
  };
  const isOnSelf = ({ serves, node }: RangeView['copies'][number]): boolean =>
    serves && node === self;
  return status.ranges.filter(
    (range) => range.copies.some(isOnSelf) && !livePeers(status, range, self).some(isUndamaged),
  ).length;
}

/** Reports whether the earlier stores of node `self`, which now has the ID `id`, are redundant. */
export function isRebuilt(status: DatabaseStatus, self: NodeId, id: ServerId): boolean {
  const { ranges, replicationFactor } = status;
  return ranges.every(
    (range) => isServedBy(range, id) || livePeers(status, range, self).length >= replicationFactor,
  );
}

function livePeers({ servers }: DatabaseStatus, range: RangeView, self: NodeId): NodeId[] {
  return servers
    .filter(({ node, state }) => node !== self && state !== 'silent')
    .filter(({ server }) => isServedBy(range, server))
    .map(({ node }) => node);
}

function isServedBy({ copies }: RangeView, id: ServerId): boolean {
  return copies.some(({ server, serves }) => server === id && serves);
}
