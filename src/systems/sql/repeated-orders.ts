// Additional orders that expose an answer that is correct only for the sample rows.

import { type Order, orderRows, type ShopSize } from './shop.ts';

export const REJECTS_REPEAT =
  'The unique index fits the current rows, but the insert fails when a customer repeats an order. Remove UNIQUE.';

/** Returns a copy of each of a customer's orders, with a new ID. */
export function repeatedOrders(size: ShopSize, customerId: number): Order[] {
  return orderRows(size)
    .filter((order) => order[1] === customerId)
    .map(([id, ...rest]) => [size.orders + id, ...rest]);
}
