// Measures the cost of catching a server up: the bytes of all messages that carry entries or
// snapshot chunks to it.

import type { Recorded, WorldEvent } from '../../../kit/engine.ts';

type Entries = readonly Recorded<WorldEvent>[];

export interface Cost {
  readonly messages: number;
  readonly bytes: number;
}

/**
 * Returns the events from the last time the network healed until the server has stored everything
 * that it had missed. Later writes are ordinary replication.
 */
export function catchUpEvents(entries: Entries, server: number): Entries {
  const from = entries.findLastIndex(
    ({ event }) => event.type === 'net.links' && event.severed.length === 0,
  );
  if (from < 0) return [];
  const storedBy = ({ event }: Entries[number]) =>
    event.type === 'raft.persisted' ? event.lastIndex : 0;
  const missed = entries.slice(0, from).reduce((most, one) => Math.max(most, storedBy(one)), 0);
  const to = entries.findIndex((one) => one.node === server && storedBy(one) >= missed);
  return entries.slice(from, to < 0 ? undefined : to);
}

/** Ignores messages without entries or chunks. */
export function costFor(entries: Entries, server: number): Cost {
  let bytes = 0;
  let messages = 0;
  for (const { event } of catchUpEvents(entries, server)) {
    if (event.type !== 'net.send' || event.to !== server) continue;
    if (event.name !== 'append' && event.name !== 'snapshot') continue;
    messages++;
    bytes += event.sizeBytes;
  }
  return { messages, bytes };
}
