// The cards that travel when the shop changes. A card's name is its holder's, and then its order's.

import type { Trip } from '../../../kit/draw/travel.svelte.ts';
import { changedIds, type ShopView } from './view.ts';

export function tripsBetween(before: ShopView, now: ShopView): Trip[] {
  const { replicas, copy, log } = now;
  if (copy && copy !== before.copy)
    return copy.orders.map(({ id }, nth, { length }) => ({
      part: `copy-${id}`,
      from: `entry-${log.findIndex(({ ids }) => ids.includes(id))}`,
      span: [nth / length / 2, 0.5 + (nth + 1) / length / 2],
    }));
  if (now.mistake !== before.mistake)
    return replicas.map((_, index) => ({ part: `${index}-delete`, from: 'statement' }));
  return replicas.flatMap((orders, index) =>
    changedIds(before.replicas[index] ?? [], orders)
      .filter((id) => orders.some((order) => order.id === id))
      .map((id) => ({ part: `${index}-${id}`, from: now.isRepaired ? `copy-${id}` : 'statement' })),
  );
}
