// Computes Lamport timestamps for a run. Each server counts its own events, and on receiving a
// message continues from the sender's timestamp if that is higher.
//
//     A  1 ────── 2 ──────────── 5
//          \                    /
//     B     2 ── 3 ────────── 4            A's 2 and B's 3 are concurrent
//
// If one event happened before another, its timestamp is smaller. The converse is false, as
// `crossing` shows: it finds two events whose timestamps contradict their real-time order.
// (Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978.)

import type { Recorded } from '../../../kit/engine.ts';
import type { MessagesEvent } from './world.ts';

/** A send event. */
export interface SendEvent {
  readonly from: number;
  readonly to: number;
  readonly timeTicks: number;
  readonly count: number;
}

/** Returns a run's send events in time order, with their Lamport timestamps. */
export function sendEvents(entries: readonly Recorded<MessagesEvent>[]): SendEvent[] {
  const clocks = new Map<number, number>();
  const sentAt = new Map<number, number>();
  const found: SendEvent[] = [];
  for (const { event, timeTicks } of entries) {
    if (event.type === 'net.send') {
      const count = (clocks.get(event.from) ?? 0) + 1;
      clocks.set(event.from, count);
      sentAt.set(event.message, count);
      found.push({ from: event.from, to: event.to, timeTicks, count });
    } else if (event.type === 'net.deliver') {
      const told = sentAt.get(event.message) ?? 0;
      clocks.set(event.to, Math.max(clocks.get(event.to) ?? 0, told) + 1);
    }
  }
  return found;
}

/** Finds the first two sends by different servers whose timestamps and times disagree. */
export function crossing(all: readonly SendEvent[]): readonly [SendEvent, SendEvent] | undefined {
  for (const later of all) {
    const earlier = all.find(
      (one) =>
        one.from !== later.from && one.timeTicks < later.timeTicks && one.count > later.count,
    );
    if (earlier) return [earlier, later];
  }
  return undefined;
}
