// Probes for the limits of keys, values, transactions and subscriptions.

import { expect, vi } from 'vitest';
import {
  type Database,
  memoryFiles,
  open,
  type TransactOptions,
} from '../../../../engine/index.ts';
import { nextTick, opener } from '../backends.ts';
import { type Probe, type Probes, times } from './probe.ts';

type Operation = (db: Database, size: number) => Promise<unknown>;

const bytes = (length: number): Uint8Array => new Uint8Array(length).fill(1);

/** Returns puts whose values have a total size. */
function puts(totalBytes: number, eachBytes: number) {
  const value = bytes(eachBytes);
  return times(Math.ceil(totalBytes / eachBytes), (i) => ({
    type: 'put' as const,
    key: `${i}`,
    value: value.subarray(0, totalBytes - i * eachBytes),
  }));
}

function embedded(message: string, operation: Operation, slack = 0): Probe {
  const attempt = async (size: number) => {
    await using db = await open({ files: memoryFiles() });
    await operation(db, size);
  };
  return { attempt, message, slack };
}

function everywhere(message: string, operation: Operation, slack = 0): Probe[] {
  const attempt = async (size: number) => {
    await using db = await opener('cluster', 'bytes')();
    await operation(db, size);
    await db.has('a'); // the storage servers apply a commit after it is acknowledged
  };
  return [embedded(message, operation, slack), { attempt, message, slack, position: 1 }];
}

export const SIZES: Probes = {
  'a key': [
    ...everywhere('a key of .* limit of #', async (db, size) => {
      const key = bytes(size);
      await db.put(key, '');
      expect(await db.has(key)).toBe(true);
      await db.deleteRange({ gte: '', lte: key });
      expect(await db.has(key)).toBe(false);
    }),
    // The error must not recommend an option that cannot help.
    embedded('a key of .* limit of #; split it$', (db, size) =>
      db.transact((tx) => tx.delete(bytes(size)), { keyBytesMax: 1 << 20 }),
    ),
  ],
  'a value': [
    ...everywhere('a value of .* limit of #', (db, n) => db.put('a', bytes(n - 8), { ttlMs: 1e9 })),
    embedded('a value of .* limit of #; split it$', (db, size) =>
      db.transact((tx) => tx.put('a', bytes(size)), { valueBytesMax: 10 << 20, bytesMax: 1e9 }),
    ),
  ],
  'a batch': everywhere(
    'a (batch|commit) of .* limit of #',
    // An embedded batch is measured only when its buffer has to grow.
    (db, size) => db.batch(puts(size > 64 << 20 ? 2 * size : size, 1 << 20)),
    1000,
  ),
};

async function inVirtualTime(run: () => Promise<unknown>): Promise<void> {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  let isSettled = false;
  const outcome = run().finally(() => (isSettled = true));
  outcome.catch(() => {});
  for (await nextTick(); !isSettled; await nextTick()) vi.advanceTimersToNextTimer();
  vi.useRealTimers();
  await outcome;
}

export function duration(options: TransactOptions): Probe {
  const wait: Operation = (db, ms) =>
    inVirtualTime(() => db.transact(() => new Promise((done) => setTimeout(done, ms)), options));
  return embedded('longer than # ms.*raise ageMsMax', wait, 1);
}

function conflictWhile(
  db: Database,
  holds: () => boolean,
  options: TransactOptions,
): Promise<void> {
  return inVirtualTime(() =>
    db.transact((tx) => {
      tx.put('b', tx.getSync('a') ?? '');
      if (holds()) void db.put('a', '');
    }, options),
  );
}

export const TRANSACTIONS: Probes = {
  duration: [duration({})],
  'keys read': [
    embedded(
      'limit of #.*raise bytesMax',
      (db, size) => db.transact((tx) => puts(size, 1e5).map((put) => tx.put(put.key, put.value))),
      1000,
    ),
  ],
  'a key': [
    embedded('limit of #.*raise keyBytesMax', (db, n) => db.transact((tx) => tx.get(bytes(n)))),
  ],
  'a written value': [
    embedded('limit of #.*raise valueBytesMax', (db, size) =>
      db.transact((tx) => tx.put('a', bytes(size))),
    ),
  ],
  attempts: [
    embedded('after # conflicts', (db, count) => {
      let attempts = 0;
      return conflictWhile(db, () => ++attempts < count, { retryMsMax: Infinity });
    }),
  ],
  'time for retries': [
    embedded(
      'conflicts .last on key',
      (db, ms) => conflictWhile(db, () => performance.now() < ms, { triesMax: Infinity }),
      256, // the longest pause
    ),
  ],
};

function subscribeTo(eachBytes: number): Operation {
  return async (db, size) => {
    await db.batch(puts(size, eachBytes));
    await new Promise((resolve, onError) => db.subscribe({}, resolve, { onError }));
  };
}

export const SUBSCRIPTIONS: Probes = {
  entries: [embedded('exceeds # entries;', subscribeTo(1))],
  'keys and values': [embedded('exceeds 16 MiB;', subscribeTo(1 << 20), 100)],
};
