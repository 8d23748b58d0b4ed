// The conformance suite for transactions, which applies to both a single machine and a cluster.

import { expect, test } from 'vitest';
import {
  type Database,
  type Encoding,
  type FilesSource,
  isFerrisError,
  open,
  Subspace,
  tuple,
  withVersionstamp,
} from '../../../engine/index.ts';

const refusals: [string, string, (db: Database<'utf8'>) => Promise<unknown>][] = [
  [
    'a forgotten await',
    'put `await` before it',
    // The database may be closed before the read is answered.
    (db) => db.transact((tx) => void tx.get('a').catch(() => {})),
  ],
  [
    'a forgotten await on a scan of an empty range',
    'put `await` before it',
    async (db) => {
      // In a new task no yield is due, so a local scan finishes as early as it can.
      await new Promise((resolve) => setTimeout(resolve, 10));
      await db.transact(
        async (tx) =>
          void tx
            .scan({ prefix: 'none' })
            .all()
            .catch(() => {}),
      );
    },
  ],
  [
    'its use after the end',
    'this transaction has ended',
    async (db) => {
      const kept = await db.transact((tx) => tx);
      kept.put('a', '1');
    },
  ],
  ['nesting at once', 'use the outer tx', (db) => db.transact(() => db.transact(() => 1))],
  [
    'nesting after a read',
    'use the outer tx',
    (db) =>
      db.transact(async (tx) => {
        await tx.get('a');
        await db.transact(() => 1);
      }),
  ],
  [
    'a function that never ends',
    'longer than 30 ms',
    (db) => db.transact(() => new Promise(() => {}), { ageMsMax: 30 }),
  ],
  [
    'a value over the limit',
    'raise valueBytesMax',
    (db) => db.transact((tx) => tx.put('a', 'x'.repeat(100_001))),
  ],
  [
    'a key over the limit',
    'raise keyBytesMax',
    (db) => db.transact((tx) => tx.get('x'.repeat(10_001))),
  ],
  [
    'too much in all',
    'raise bytesMax',
    (db) => db.transact((tx) => tx.put('a', 'x'.repeat(99)), { bytesMax: 99 }),
  ],
  ['no function', 'needs a function', (db) => db.transact(undefined as never)],
  [
    'an isolation that does not exist',
    'isolation must be one of',
    (db) => db.transact(() => 1, { isolation: 'repeatable read' as never }),
  ],
  [
    'a limit below 1',
    'triesMax must be a number above 0',
    (db) => db.transact(() => 1, { triesMax: 0 }),
  ],
  [
    'an abort',
    'enough',
    (db) => {
      const controller = new AbortController();
      setTimeout(() => controller.abort(new Error('enough')), 10);
      return db.transact(() => new Promise(() => {}), { signal: controller.signal });
    },
  ],
];

/** A new database, on one machine or on several. */
export type Start = <D extends Encoding>(encoding: D) => Promise<Database<D>>;

/** What holds back old versions: nothing may be left when a transaction has ended. */
const snapshotsOf = async (db: Database<'utf8'>): Promise<number> => (await db.stats()).snapshots;

/** Databases on storage backends. */
export const startOn =
  (place: () => FilesSource): Start =>
  (encoding) =>
    open({ files: place(), encoding });

/** Registers the tests. */
export function transactions(startAs: Start, held = snapshotsOf): void {
  const start = () => startAs('utf8');

  test('reads and writes commit atomically, and the function’s value is returned', async () => {
    const db = await start();
    await db.put('stock', '3');
    const left = await db.transact(async (tx) => {
      const stock = Number(await tx.get('stock')) - 1;
      tx.put('stock', String(stock));
      return stock;
    });
    expect([left, await db.get('stock')]).toEqual([2, '2']);
    await db.close();
  });

  test('twenty concurrent read-modify-write increments lose no update', async () => {
    const db = await start();
    const increment = () =>
      db.transact(async (tx) => tx.put('n', String(Number((await tx.get('n')) ?? 0) + 1)));
    await Promise.all(Array.from({ length: 20 }, increment));
    expect(await db.get('n')).toBe('20');
    await db.close();
  });

  test('an exception aborts the transaction without writing or retrying', async () => {
    const db = await start();
    let runs = 0;
    const sold = db.transact((tx) => {
      runs++;
      tx.put('a', '1');
      throw new Error('sold out');
    });
    await expect(sold).rejects.toThrow('sold out');
    expect([runs, await db.get('a')]).toEqual([1, undefined]);
    expect(await held(db)).toBe(0);
    await db.close();
  });

  for (const [what, message, attempt] of refusals)
    test(`refused with a reason: ${what}`, async () => {
      const db = await start();
      await expect(attempt(db)).rejects.toThrow(message);
      expect(await held(db)).toBe(0);
      await db.close();
    });

  test('a persistent conflict fails with the key and the number of attempts', async () => {
    const db = await start();
    let runs = 0;
    const error = await db
      .transact(
        async (tx) => {
          await tx.get('hot');
          await db.put('hot', String(++runs));
          tx.put('b', '1');
        },
        { triesMax: 4, seed: 1 },
      )
      .catch((thrown: unknown) => thrown);
    expect(isFerrisError(error, 'FERRIS_CONFLICT')).toBe(true);
    expect(String(error)).toContain('aborted after 4 conflicts');
    expect(String(error)).toContain('"hot"');
    expect(runs).toBe(4);
    await db.close();
  });

  test('snapshot reads and merges do not conflict, but an explicit conflict range does', async () => {
    const db = await start();
    const meet = async (read: Parameters<typeof db.transact>[0]) => {
      let runs = 0;
      await db.transact(async (tx) => {
        await read(tx);
        if (++runs === 1) await db.put('a', String(Math.random()));
        tx.put('z', '1');
      });
      return runs;
    };
    expect(await meet((tx) => tx.get('a'))).toBe(2);
    expect(await meet((tx) => tx.snapshot.get('a'))).toBe(1);
    expect(await meet((tx) => tx.add('a', 1))).toBe(1);
    expect(await meet((tx) => tx.addReadConflict({ gte: 'a', lte: 'a' }))).toBe(2);
    expect(await meet((tx) => tx.scan({ lt: 'a' }).all())).toBe(1);
    expect(await meet((tx) => tx.scan({ lte: 'a' }).all())).toBe(2);
    await db.close();
  });

  test('a write conflict range conflicts with transactions that read from it', async () => {
    const db = await start();
    let runs = 0;
    await db.transact(async (tx) => {
      await tx.get('m');
      if (++runs === 1)
        await db.snapshot().then(async (held) => {
          await new Promise((resolve) => setTimeout(resolve, 1)); // not within this one
          await db.transact((other) => {
            other.addWriteConflict({ prefix: 'm' });
            other.put('elsewhere', '1');
          });
          await held.release();
        });
      tx.put('z', '1');
    });
    expect(runs).toBe(2);
    await db.close();
  });

  test('an after-commit callback runs once, so it can have side effects', async () => {
    const db = await start();
    const sent: string[] = [];
    let runs = 0;
    await db.transact(async (tx) => {
      await tx.get('a');
      if (++runs < 3) await db.put('a', String(runs));
      tx.put('b', '1');
      tx.onCommit(() => sent.push(`mail of run ${runs}`));
    });
    await Promise.resolve();
    expect(sent).toEqual(['mail of run 3']);
    await db.close();
  });

  test('a watch resolves only when the value changes', async () => {
    const db = await start();
    await db.put('a', '1');
    let changed = false;
    const watching = db.watch('a').then(() => {
      changed = true;
    });
    await db.put('a', '1');
    await db.put('b', '2');
    expect(changed).toBe(false);
    await db.deleteRange({ gte: 'a', lt: 'b' });
    await watching;
    await db.watch('a', { seen: 'something else' });
    const controller = new AbortController();
    const given = db.watch('a', { signal: controller.signal });
    controller.abort(new Error('enough'));
    await expect(given).rejects.toThrow('enough');
    const left = db.watch('a');
    left.catch(() => {});
    await db.close();
    await expect(left).rejects.toThrow('FERRIS_CLOSED');
  });

  test('a watch resolves without a write when the value expires, even under a merge', {
    tags: 'extended',
  }, async () => {
    const db = await start();
    await db.put('a', 'short', { ttlMs: 1000 }); // a slow machine watches it in time, too
    await db.put('b', '1', { ttlMs: 1000 });
    await db.transact((tx) => tx.merge('b', 'max', Uint8Array.of(48)));
    await Promise.all([db.watch('a'), db.watch('b')]);
    expect([await db.get('a'), await db.get('b')]).toEqual([undefined, '0']);
    await db.close();
  });

  test('versionstamps order concurrent appends to a log by commit', async () => {
    const db = await startAs('bytes');
    const log = new Subspace(['log']);
    const stamps: Uint8Array[] = [];
    const append = (text: string) =>
      db.transact((tx) => {
        tx.put(log.packStamped([new tuple.Versionstamp(undefined, 7)]), text);
        tx.put(withVersionstamp('last ', '!'), withVersionstamp(text));
        tx.deleteRange({ gte: 'x' }); // its end is filled in as well
        tx.onCommit(({ versionstamp }) => stamps.push(versionstamp as Uint8Array));
      });
    await append('one');
    await Promise.all([append('two'), append('three')]);
    const entries = await db.scan(log.range()).all();
    expect(entries.map(([, value]) => String.fromCharCode(...value))).toEqual([
      'one',
      'two',
      'three',
    ]);
    expect(entries.map(([key]) => log.unpack(key))).toEqual(
      stamps.map((stamp) => [new tuple.Versionstamp(stamp, 7)]),
    );
    const [key, value] = (await db.scan({ prefix: 'last ', limit: 1 }).all())[0] as [
      Uint8Array,
      Uint8Array,
    ];
    expect([key.subarray(5, 15), value.subarray(3)]).toEqual([stamps[0], stamps[0]]);
    await expect(
      db.transact(async (tx) => {
        tx.put(withVersionstamp('last '), '1');
        await tx.scan({ prefix: 'last' }).all();
      }),
    ).rejects.toThrow('unknown until the commit');
    await db.close();
  });
}
