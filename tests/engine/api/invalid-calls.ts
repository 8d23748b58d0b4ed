// Invalid calls that a database and a transaction both have.

import type { Database, Transaction } from '../../../engine/index.ts';

export const INVALID_CALLS: readonly ((target: Database | Transaction) => unknown)[] = [
  (target) => target.put(1 as never, 'v'),
  (target) => target.put('a', null as never),
  (target) => target.put('\ud800', 'v'),
  (target) => target.put('a', 'v', { ttlMs: 0 }),
  (target) => target.put(new Uint8Array(2 << 20), 'v'),
  (target) => target.delete(undefined as never),
  (target) => target.deleteRange({}),
  (target) => target.deleteRange(undefined as never),
  (target) => target.deleteRange({ gte: new Uint8Array(2 << 20) }),
  (target) => target.merge('a', 'multiply' as never, 2),
  (target) => target.min('a', 2n ** 63n),
  (target) => target.add('a', 0.5),
  (target) => target.get({} as never),
  (target) => target.getMany('ab'),
  (target) => target.scan({ limit: -1 }).all(),
  (target) => target.scan({ gte: 'a', gt: 'a' }).all(),
  (target) => target.scan({ prefix: 'a', lt: 'b', lte: 'b' }).all(),
  (target) => target.scan({ encoding: 'hex' as never }).all(),
  (target) => target.scan({ signal: {} as never }).all(),
];
