// The cards that travel during a leg. A leg begins with an event, and a card that causes the next
// event travels until then, so a store changes only when its write has arrived.

import { dollarsText, type Price, priceText, type SyncEvent } from './world.ts';

export interface Flight {
  readonly text: string;
  /** The `data-part` names of the places through which the card passes. */
  readonly route: readonly string[];
}

/** Returns the cards of the leg that begins with the event before `cursor`. */
export function flightsAt(entries: readonly { event: SyncEvent }[], cursor: number): Flight[] {
  const [last, next] = [entries[cursor - 1]?.event, entries[cursor]?.event];
  if (last?.type === 'sync.commit' || last?.type === 'sync.cache') {
    const store = last.type === 'sync.commit' ? 'database' : 'cache';
    return [{ text: 'OK', route: [`${store}-door`, `for-${store}`] }];
  }
  const sent = last?.view.writes?.find(({ stage }) => stage === 'sent');
  if (sent) return [{ text: dollarsText(sent.price), route: [`for-${sent.to}`, `${sent.to}-tea`] }];
  if (next?.type !== 'sync.apply') return [];
  // The prices of one commit are applied in consecutive events.
  const first = entries.slice(0, cursor).findLastIndex(({ event }) => event.type !== next.type) + 1;
  const price = next.view.log[next.commit - 1]?.[cursor - first] as Price;
  const start = `below-${next.commit}`;
  if (next.view.writes)
    return [{ text: dollarsText(price), route: [start, 'out-cache', 'cache-tea'] }];
  return ['inbox', 'cache'].map((to) => ({
    text: priceText(price),
    route: [start, `out-${to}`, `${to}-door`],
  }));
}
