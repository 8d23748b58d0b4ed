// Eviction: dropping a failed server's replicas when no other server can take them over.
//
//     tail    0 ─────────────────── half of the limit ─────────────── limit
//             a returning server    failed servers are evicted,       commits are refused
//             catches up from it    which lets the tail be trimmed    (back-pressure)
//
// The tail cannot be trimmed past any server in the range map, so one failed server would
// eventually stop all writes. An evicted server that returns copies its ranges from its peers.
//
// A complete replica is evicted only if two live replicas remain. With one live replica, the failed
// server's disk and the tail together are the only other copy of the data, so both are kept.

import type { LogRecord, ServerId } from '../records.ts';
import { currentServers, hasFailed, liveReplicas, type Observation } from './health.ts';
import { SPARED_SERVING_MIN } from './range-map.ts';

export interface EvictionOptions {
  /** Commits are refused while the tail is larger; eviction starts at half. Default 64 MiB. */
  readonly tailBytesMax: number;
  readonly silentTicks: number;
}

export type Eviction = Extract<LogRecord, { type: 'leave' }>;

/** Returns the evictions for all ranges at once, because a single remaining range pins the tail. */
export function evictions(seen: Observation, options: EvictionOptions): readonly Eviction[] {
  const { silentTicks, tailBytesMax } = options;
  const { map, servers, tail } = seen.state;
  const failed = [...map.concerned].filter((id) => hasFailed(seen, id, silentTicks));
  if (failed.length === 0) return [];
  const current = currentServers(seen);
  const isRetired = (id: ServerId): boolean =>
    !current.has(id) || servers.get(id)?.isDraining === true;
  const evicted = tail.bytes > tailBytesMax / 2 ? failed : failed.filter(isRetired);
  return map.ranges.flatMap((range): Eviction[] => {
    const replica = range.replicas.find(({ server }) => evicted.includes(server));
    if (replica === undefined) return [];
    if (liveReplicas(seen, range, silentTicks) < SPARED_SERVING_MIN) return [];
    return [{ type: 'leave', start: range.start, basedOn: range.changed, server: replica.server }];
  });
}
