// Completes the `coordinator.apply` events of batches whose values are on log servers. A coordinator
// never sees those values, but checkers and figures need the writes of every version.

import { resolveContents } from '../../distributed/commit-batch.ts';
import type { WorldTrace } from '../../trace/events.ts';

/** Takes the values from the proxies' events, so it depends on no log server. */
export function withStoredWrites(trace: WorldTrace): WorldTrace {
  const batches = new Map<string, Uint8Array>();
  return (event) => {
    if (event.type === 'proxy.store') batches.set(event.batch, event.contents);
    if (event.type !== 'coordinator.apply' || event.stored === undefined) return trace(event);
    const contents = batches.get(event.stored.batch);
    trace({ ...event, writes: contents && resolveContents(contents, event.version, event.stored) });
  };
}
