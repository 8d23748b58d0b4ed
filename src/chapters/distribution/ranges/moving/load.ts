// The workloads of the rebalancing figure. They have a fixed rate and a fixed request mix, so each
// server's share is the same in every second.

import {
  crc32,
  FIRST_CLIENT,
  type ProgramCall,
  TICKS_PER_MS,
  utf8,
} from '../../../../kit/engine.ts';
import type { Load } from '../../../../systems/database/small-cluster.ts';

/** Requests per second for each product. */
const PRODUCTS = {
  ant: 1,
  bee: 6,
  cod: 1,
  dab: 12,
  eel: 6,
  fly: 8,
  gnu: 4,
  hen: 1,
  jay: 1,
} as const;
export const PRODUCT_KEYS: readonly string[] = Object.keys(PRODUCTS);
export const PER_SECOND = Object.values(PRODUCTS).reduce((sum, count) => sum + count, 0);

/** `products` reads and writes existing keys. `orders` inserts monotonically increasing keys. */
export const LOADS = ['products', 'orders', 'hashed orders', 'one key'] as const;
export type LoadName = (typeof LOADS)[number];

/** The number of orders between the keys at which their range can be split. */
const ORDER_STEP = 100;
const ORDER_KEY_COUNT = 6;
const orderKey = (number: number) => `order ${String(number).padStart(3, '0')}`;
export const ORDER_KEYS: readonly string[] = Array.from({ length: ORDER_KEY_COUNT }, (_, index) =>
  orderKey(index * ORDER_STEP),
);

export const CLIENTS = 2;
export const VALUE = '.'.repeat(1000);
/** One in this many product requests is a write. */
const WRITE_EVERY = 4;

/** One second of product requests, evenly interleaved. */
const SECOND: readonly string[] = Object.entries(PRODUCTS)
  .flatMap(([key, count]) =>
    Array.from({ length: count }, (_, i) => ({ key, at: (i + 0.5) / count })),
  )
  .sort((a, b) => a.at - b.at || (a.key < b.key ? -1 : 1))
  .map(({ key }) => key);

export function loadOf(name: LoadName): Load {
  let count = 0;
  return {
    everyTicks: (1000 * TICKS_PER_MS) / PER_SECOND,
    next: () => {
      const number = count++;
      return { client: FIRST_CLIENT + (number % CLIENTS), call: callOf(name, number) };
    },
  };
}

export function callOf(name: LoadName, number: number): ProgramCall & { readonly key: string } {
  switch (name) {
    case 'products': {
      const key = SECOND[number % SECOND.length] as string;
      return number % WRITE_EVERY === 0 ? { run: 'put', key, value: VALUE } : { run: 'get', key };
    }
    case 'one key':
      return { run: 'get', key: 'dab' };
    case 'orders':
      return { run: 'put', key: orderKey(number), value: VALUE };
    case 'hashed orders': {
      const key = orderKey(number);
      const bucket = crc32(utf8(key)) % PRODUCT_KEYS.length;
      return { run: 'put', key: `${PRODUCT_KEYS[bucket]} ${key}`, value: VALUE };
    }
  }
}
