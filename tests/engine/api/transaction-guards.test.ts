// Failed calls, explicit conflict ranges and missing awaits inside a transaction.

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { SimulatedCluster, type Transaction, withVersionstamp } from '../../../engine/index.ts';
import { FIRST_CLIENT } from '../../../engine/sim/cluster-world.ts';
import { ISOLATIONS } from '../../../engine/txn/transaction-state.ts';
import { BACKENDS, nextTick, openEmpty, outcomeOf } from './backends.ts';

type Call = (tx: Transaction<'utf8'>) => unknown;

const LONG = 'k'.repeat(200);

beforeEach(() => void vi.spyOn(console, 'warn').mockReturnValue(undefined));
afterEach(() => vi.restoreAllMocks());

describe.each(BACKENDS)('%s', (backend) => {
  test.each<[string, Call]>([
    ['put', (tx) => tx.put(LONG, 'new')],
    ['put with a TTL', (tx) => tx.put(LONG, 'new', { ttlMs: 60_000 })],
    ['put with a versionstamp', (tx) => tx.put('a', withVersionstamp('', LONG))],
    ['delete', (tx) => tx.delete(LONG)],
    ['deleteRange', (tx) => tx.deleteRange({ gte: LONG })],
    ['add', (tx) => tx.add(LONG)],
    ['get', (tx) => tx.get(LONG)],
  ])('%s over bytesMax has no effect', async (_name, call) => {
    const db = await openEmpty(backend);
    await db.put(LONG, 'old');
    const run: Call = async (tx) => {
      tx.put('a', '1');
      expect(await outcomeOf(() => call(tx))).toBe('FERRIS_TOO_LARGE');
      tx.put('b', `${await tx.get('a')}2`);
    };
    await db.transact(run, { bytesMax: 100 });
    expect(Object.fromEntries(await db.scan().all())).toEqual({ a: '1', b: '12', [LONG]: 'old' });
  });

  describe.each(ISOLATIONS)('%s', (isolation) => {
    test('addReadConflict covers writes since the first read, in its range only', async () => {
      const db = await openEmpty(backend);
      const raceWith = (key: string): Promise<unknown> => {
        const run: Call = async (tx) => {
          await tx.get('schema');
          await db.put(key, 'changed');
          tx.addReadConflict({ prefix: 'schema' });
          tx.put('row', '1');
          return 'committed';
        };
        return outcomeOf(() => db.transact(run, { isolation, triesMax: 1 }));
      };
      expect(await raceWith('schema')).toBe('FERRIS_CONFLICT');
      expect(await raceWith('other')).toBe('committed');
    });

    test('a transaction that only writes never conflicts', async () => {
      const db = await openEmpty(backend);
      await db.put('a', '1');
      await db.transact((tx) => tx.put('a', '2'), { isolation, triesMax: 1 });
      expect(await db.get('a')).toBe('2');
    });
  });

  test('read committed still sees new commits after addReadConflict', async () => {
    const db = await openEmpty(backend);
    const run: Call = async (tx) => {
      tx.addReadConflict({ prefix: 'schema' });
      await tx.get('a');
      await db.put('a', '1');
      tx.put('b', '1');
      return [await tx.get('a'), await tx.scan({ prefix: 'a' }).all()];
    };
    const seen = await db.transact(run, { isolation: 'read committed', triesMax: 1 });
    expect(seen).toEqual(['1', [['a', '1']]]);
  });

  test.each<[string, Call]>([
    ['a stored key', (tx) => tx.get('price')],
    ['its own write', (tx) => tx.get('order')],
    ['its own write, then a stored key', (tx) => tx.has('order').then(() => tx.get('price'))],
    ['its own write through tx.snapshot', (tx) => tx.snapshot.get('order')],
    ['no keys', (tx) => tx.getMany([])],
    ['a range', (tx) => tx.scan().all()],
    ['a range with limit 0', (tx) => tx.scan({ limit: 0 }).all()],
    ['nothing', () => undefined],
  ])('a helper that is not awaited aborts the transaction: it reads %s', async (_name, read) => {
    const db = await openEmpty(backend);
    const addTotal: Call = async (tx) => {
      await read(tx);
      tx.put('total', '1');
    };
    const transaction = db.transact((tx) => {
      tx.put('order', '1');
      void outcomeOf(() => addTotal(tx));
    });
    await expect(transaction).rejects.toThrow(/FERRIS_INVALID_ARGUMENT.*await/);
    expect(await db.scan().all()).toEqual([]);
  });

  test('an unused read of its own write and an unfinished scan still commit', async () => {
    const db = await openEmpty(backend);
    await db.transact(async (tx) => {
      tx.put('a', '1');
      await tx.scan()[Symbol.asyncIterator]().next();
      void tx.get('a');
    });
    expect(await db.get('a')).toBe('1');
  });
});

test('a late write aborts a local commit that is still queued', async () => {
  const db = await openEmpty('local');
  const transaction = db.transact((tx) => {
    tx.put('order', '1');
    void outcomeOf(async () => {
      for (let i = 0; i < 50; i++) await undefined;
      tx.put('total', '1');
    });
  });
  await expect(transaction).rejects.toThrow('FERRIS_INVALID_ARGUMENT');
  expect(await db.has('order')).toBe(false);
});

test('read committed releases its snapshot', async () => {
  const db = await openEmpty('local');
  await db.transact((tx) => tx.get('a'), { isolation: 'read committed' });
  expect((await db.stats()).snapshots).toBe(0);
});

test('modifying a scanned value does not change what the transaction reads', async () => {
  const db = await openEmpty('local');
  await db.transact(async (tx) => {
    tx.put('a', '1');
    for await (const [, value] of tx.scan({ encoding: 'bytes' })) value.fill(0);
    expect(await tx.get('a')).toBe('1');
  });
});

test.each<[string, Call]>([
  ['onCommit needs a function', (tx) => tx.onCommit(undefined as never)],
  ['addReadConflict needs a range', (tx) => tx.addReadConflict(undefined as never)],
  ['addWriteConflict needs a range', (tx) => tx.addWriteConflict(null as never)],
  ['the operand of min is -1, so omit', (tx) => tx.min('a', -1, { unsigned: true })],
])('%s', async (message, call) => {
  const db = await openEmpty('local');
  await expect(db.transact(call)).rejects.toThrow(`FERRIS_INVALID_ARGUMENT: ${message}`);
});

test('a commit in flight when the cluster client stops has an unknown outcome', async () => {
  const cluster = new SimulatedCluster({ seed: 1 });
  const db = cluster.open('utf8');
  await db.put('a', '1');
  const write = outcomeOf(() => db.put('a', '2'));
  await nextTick();
  cluster.act({ do: 'crash', node: FIRST_CLIENT });
  cluster.act({ do: 'run', ticks: 60_000_000 });
  expect(await write).toBe('FERRIS_UNKNOWN_OUTCOME');
});
