// Measures the cost of catching a server up: the bytes of all messages that carry entries or
// snapshot chunks to it.

import type { Recorded, WorldEvent } from '../../../../engine/index.ts';

type Entries = readonly Recorded<WorldEvent>[];

export interface Cost {
  readonly messages: number;
  readonly bytes: number;
}

/** Counts from the last time the network healed. Ignores messages without entries or chunks. */
export function costFor(entries: Entries, server: number): Cost {
  const from = entries.findLastIndex(
    ({ event }) => event.type === 'net.links' && event.severed.length === 0,
  );
  let bytes = 0;
  let messages = 0;
  for (const { event } of from < 0 ? [] : entries.slice(from)) {
    if (event.type !== 'net.send' || event.to !== server) continue;
    if (event.name !== 'append' && event.name !== 'snapshot') continue;
    messages++;
    bytes += event.sizeBytes;
  }
  return { messages, bytes };
}
