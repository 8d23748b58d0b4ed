// Tests calls in flight during a change of owner. Two `TabBackend`s simulate two tabs.

import { expect, onTestFinished, test, vi } from 'vitest';
import { Database } from '../../../../engine/api/database.ts';
import { chooseEncodings } from '../../../../engine/api/encoding.ts';
import { Session } from '../../../../engine/api/shared/session.ts';
import { TabBackend } from '../../../../engine/api/shared/tab-backend.ts';
import { memoryFiles } from '../../../../engine/env/files-memory.ts';
import { idbFiles } from '../../../../engine/env/idb/files-idb.ts';
import { BatchHeader } from '../../../../engine/lsm/batch.ts';
import { sqlDatabase } from '../../../../engine/sql/index.ts';
import { versionstampOf } from '../../../../engine/txn/versionstamp.ts';
import { openStore } from '../../../support/open-store.ts';

type Tab = Database<'utf8'>;

/** The number of times that a tab of the current test has started to open the store. */
let elected = 0;

/** @param delay awaited before a tab opens the store */
async function openTabs(delay?: () => unknown): Promise<{ owner: Tab; client: Tab }> {
  elected = 0;
  const files = idbFiles(crypto.randomUUID());
  const openTab = async (): Promise<Tab> => {
    const { backend } = await TabBackend.open({ files }, async (...args) => {
      elected++;
      await delay?.();
      return openStore(...args);
    });
    onTestFinished(() => backend.close());
    const session = new Session({ backend, lastWatchId: 0 }, 'full', backend);
    return new Database<'utf8'>(session, chooseEncodings({ encoding: 'utf8' }));
  };
  return { owner: await openTab(), client: await openTab() };
}

/** Starts a scan of several pages and reads its first entry. Returns a function to read the rest. */
async function startScan(db: Tab): Promise<() => Promise<string[]>> {
  for (const key of ['a', 'b', 'c', 'd']) await db.put(key, 'x'.repeat(100_000));
  const entries = db.scan()[Symbol.asyncIterator]();
  await entries.next();
  return async () => {
    const keys: string[] = [];
    for await (const [key] of entries) keys.push(key);
    return keys;
  };
}

test('after a crash, a read and a write that the owner never received are repeated', async () => {
  const { owner, client } = await openTabs();
  await client.put('a', '1');
  const read = client.get('a');
  const write = client.add('n', 1);
  await owner.crash();
  expect(await read).toBe('1');
  await write;
  expect(await client.getNumber('n')).toBe(1n);
});

test('a tab with stored data does not write to a new owner that has only memory', async () => {
  const files = idbFiles(crypto.randomUUID());
  const openTab = async (open: typeof openStore): Promise<Tab> => {
    const { backend } = await TabBackend.open({ files }, open);
    onTestFinished(() => backend.close());
    return new Database<'utf8'>(backend, 'utf8');
  };
  const owner = await openTab(openStore);
  const withoutStorage = await openTab(() => openStore({ files: memoryFiles(files.name) }));
  const client = await openTab(openStore);
  await owner.put('a', '1');
  await owner.close();
  await expect(client.put('a', '2')).rejects.toThrow('cannot use its storage');
  await withoutStorage.close();
  await expect.poll(() => client.get('a').catch(String)).toBe('1');
});

test('a change stream continues across a takeover, but a snapshot loses its position', async () => {
  const { owner, client } = await openTabs();
  await client.retainChanges();
  const snapshot = await client.snapshot();
  const stream = client.changes({ after: await snapshot.position() })[Symbol.asyncIterator]();
  await owner.put('a', '1');
  expect((await stream.next()).value?.changes).toMatchObject([{ key: 'a' }]);
  const waiting = stream.next();
  await client.get('a');
  await owner.crash();
  await client.put('b', '2');
  expect((await waiting).value?.changes).toMatchObject([{ key: 'b' }]);
  await expect(snapshot.position()).rejects.toThrow('FERRIS_TOO_OLD');
  const interrupted = stream.next();
  await client.close();
  expect(await interrupted).toMatchObject({ done: true });
});

test('after a crash, a commit that was applied but not answered succeeds once', async () => {
  const { owner, client } = await openTabs();
  // A watch fires when the write is applied, before it is durable and answered.
  const crashed = owner.watch('n', { seen: undefined }).then(() => owner.crash());
  let runs = 0;
  let versionstamp: unknown;
  await client.transact((tx) => {
    runs++;
    tx.add('n', 1);
    tx.onCommit((committed) => {
      versionstamp = committed.versionstamp;
    });
  });
  await crashed;
  expect([runs, await client.getNumber('n')]).toEqual([1, 1n]);
  expect(versionstamp).toEqual(versionstampOf(1));
});

test.each(['before', 'after'])(
  'a takeover that begins %s the first read does not count toward a transaction’s limits',
  async (when) => {
    let gate: Promise<void> | undefined;
    const { owner, client } = await openTabs(() => gate);
    const takeOver = async () => {
      gate = new Promise((resolve) => setTimeout(resolve, 1500));
      await owner.crash();
      await expect.poll(() => elected).toBe(2);
    };
    if (when === 'before') await takeOver();
    await client.transact(
      async (tx) => {
        await tx.get('a');
        if (gate === undefined) await takeOver();
        tx.put('b', (await tx.get('b')) ?? 'written');
      },
      { ageMsMax: 1000, triesMax: 1 },
    );
    expect(await client.get('b')).toBe('written');
  },
);

test('after a close, the writes in flight are applied once and in order', async () => {
  const { owner, client } = await openTabs();
  const closing = owner.close();
  const writes = [client.put('a', '1'), client.add('n', 1), client.put('a', '2')];
  await Promise.all([closing, ...writes]);
  expect([await client.get('a'), await client.getNumber('n')]).toEqual(['2', 1n]);
});

test('a transaction whose snapshot was lost runs again', async () => {
  const { owner, client } = await openTabs();
  await client.put('a', '1');
  let runs = 0;
  await client.transact(async (tx) => {
    const value = await tx.get('a');
    if (++runs === 1) {
      await owner.put('a', '2');
      await owner.crash();
    }
    await tx.get('b');
    tx.put('copy', value ?? '');
  });
  expect([runs, await client.get('copy')]).toEqual([2, '2']);
  expect((await client.stats()).snapshots).toBe(0);
});

test('a transaction never sees data from both sides of a takeover', async () => {
  const { owner, client } = await openTabs();
  const setBoth = (value: string) =>
    owner.batch(['a', 'b'].map((key) => ({ type: 'put', key, value })));
  await setBoth('1');
  const seen: unknown[] = [];
  await client.transact(async (tx) => {
    const a = await tx.get('a');
    if (a === '1') await setBoth('2').then(() => owner.crash());
    seen.push([a, await tx.get('b')]);
  });
  expect(seen).toEqual([['2', '2']]);
});

test('a scan continues if the entries that it has returned are unchanged', async () => {
  const { owner, client } = await openTabs();
  const rest = await startScan(client);
  await owner.crash();
  expect(await rest()).toEqual(['b', 'c', 'd']);
});

test('a scan fails rather than mix two states, and so does a snapshot', async () => {
  const { owner, client } = await openTabs();
  const rest = await startScan(client);
  const snapshot = await client.snapshot();
  await owner.put('a', 'changed');
  await owner.crash();
  await expect(rest()).rejects.toThrow('FERRIS_TOO_OLD');
  await expect(snapshot.get('a')).rejects.toThrow('FERRIS_TOO_OLD');
  await snapshot.release();
});

test('getSync is rejected, and SQL runs in any tab and after a takeover', async () => {
  const { owner, client } = await openTabs();
  expect(() => client.getSync('a')).toThrow('FERRIS_UNSUPPORTED');
  await sqlDatabase(owner).exec('CREATE TABLE t (a INTEGER); INSERT INTO t VALUES (1)');
  const sql = sqlDatabase(client);
  await sql`INSERT INTO t VALUES (2)`;
  await owner.crash();
  expect(await sql`SELECT sum(a) AS total FROM t`).toEqual([{ total: 3 }]);
});

test('watches and subscriptions resume', async () => {
  const { owner, client } = await openTabs();
  const changed = client.watch('a', { seen: undefined });
  let entries: unknown;
  client.subscribe({}, (current) => {
    entries = current;
  });
  await expect.poll(() => entries).toEqual([]);
  await owner.close();
  await client.put('a', '1');
  await changed;
  await expect.poll(() => entries).toEqual([['a', '1']]);
});

test('a live query misses no commit before, during or after a takeover', async () => {
  const { owner, client } = await openTabs();
  const sql = sqlDatabase(client);
  await sql.exec('CREATE TABLE t (n INTEGER)');
  const seen: unknown[] = [];
  const onError = vi.fn();
  const text = 'SELECT count(*) AS n FROM t';
  onTestFinished(sql.subscribe(text, ([row]) => seen.push(row?.n), { onError }));
  await sqlDatabase(owner)`INSERT INTO t VALUES (1)`;
  await expect.poll(() => seen.at(-1)).toBe(1);
  await Promise.all([sql`INSERT INTO t VALUES (2)`, owner.crash()]);
  await expect.poll(() => seen.at(-1)).toBe(2);
  await sql`INSERT INTO t VALUES (3)`;
  await expect.poll(() => seen.at(-1)).toBe(3);
  expect(onError).not.toHaveBeenCalled();
});

test.each([[['COMMIT']], [['DELETE FROM t', 'DROP TABLE t', 'COMMIT']]])(
  'after a takeover, a SQL connection reports a conflict for %j',
  async (texts) => {
    const { owner, client } = await openTabs();
    const connection = sqlDatabase(client).connect({ transaction: { ageMsMax: 60_000 } });
    await connection.exec('CREATE TABLE t (n INTEGER); BEGIN; INSERT INTO t VALUES (1)');
    await owner.crash();
    for (const text of texts)
      await expect(connection.query(text)).rejects.toThrow('FERRIS_CONFLICT');
    expect(await connection`SELECT * FROM t`).toEqual([]);
  },
);

test.each([1, 2, 3])('an index build survives a takeover before its commit %d', async (commit) => {
  const { owner, client } = await openTabs();
  const sql = sqlDatabase(client);
  await sql.exec('CREATE TABLE t (n INTEGER); INSERT INTO t VALUES (1), (2)');
  const backend = Database.backendOf(client);
  const send = backend.commit.bind(backend);
  let commits = 0;
  vi.spyOn(backend, 'commit').mockImplementation(async (...request) => {
    if (++commits === commit) await owner.crash();
    return send(...request);
  });
  await sql`CREATE INDEX by_n ON t (n)`;
  const { plan } = await sql.query('EXPLAIN ANALYZE SELECT n FROM t WHERE n > 0');
  expect(plan).toMatchObject({ operator: 'Index Only Scan', actual: { rows: 2 } });
});

test('ANALYZE survives a takeover before it stores the statistics', async () => {
  const { owner, client } = await openTabs();
  const sql = sqlDatabase(client);
  await sql.exec('CREATE TABLE t (n INTEGER); INSERT INTO t VALUES (1), (2)');
  const backend = Database.backendOf(client);
  const send = backend.commit.bind(backend);
  let writes = 0;
  vi.spyOn(backend, 'commit').mockImplementation(async (request, sync) => {
    if (request.writes.length > BatchHeader.size && ++writes === 1) await owner.crash();
    return send(request, sync);
  });
  await sql`ANALYZE`;
  expect(writes).toBeGreaterThan(0);
  expect(await sql`SELECT row_count FROM pragma_statistics`).toEqual([{ row_count: 2 }]);
});
