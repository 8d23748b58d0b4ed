// The calls that a client tab makes in the recording of the shared-tab protocol. They send every
// request of the `Database` API. Recordings depend on these exact calls, so do not change them.

import type { Database } from '../../engine/api/database.ts';

/** Makes the calls on an empty database, and returns their results as JSON values. */
export async function makeCalls(db: Database<'utf8'>): Promise<Record<string, unknown>> {
  const results: Record<string, unknown> = { runsIn: db.runsIn, kind: db.kind };
  const bytesOf = (stream: ReadableStream) => new Response(stream).arrayBuffer();
  results.hasBackup = (await bytesOf(db.backup())).byteLength > 0;

  await Promise.all([db.put('a', '1'), db.put('b', '2'), db.put('z', '3')]);
  await db.deleteRange({ gte: 'y' });
  await db.add('n', 5);
  results.get = await db.get('a');
  results.joinedGets = await Promise.all([db.get('b'), db.get('z')]);
  results.getMany = await db.getMany(['z', 'a']);
  results.has = await db.has('b');
  results.number = Number(await db.getNumber('n'));

  const snapshot = await db.snapshot();
  await db.put('a', 'after the snapshot');
  results.snapshot = await snapshot.get('a');
  await snapshot.release();

  results.attempts = await countAttempts(db);
  results.scan = await db.scan({ lt: 'n', reverse: true }).all();
  Object.assign(results, await watchKeys(db));

  const exported = await bytesOf(db.export({ lt: 'c' }));
  await db.deleteRange({ lt: 'c' });
  results.imported = await db.import(new Blob([exported]).stream());
  const truncated = new Blob([exported.slice(0, -1)]).stream();
  results.truncatedImport = await db.import(truncated).catch(({ code }) => code);

  for (const key of ['page/1', 'page/2', 'page/3']) await db.put(key, 'x'.repeat(70_000));
  results.pages = (await db.scan({ prefix: 'page/' }).all()).map(([, value]) => value.length);
  for await (const _ of db.scan({ prefix: 'page/' })) break;
  await db.deleteRange({ prefix: 'page/' });

  results.option = (await db.setOptions({ logBytes: 1 << 20 })).logBytes;
  results.ownerError = await db.setOptions({ logBytes: -1 }).catch(({ code }) => code);
  await db.flush();
  await db.compact();
  results.problems = (await db.verify()).problems;
  results.hasProperties = Object.keys(await db.properties()).length > 0;
  return JSON.parse(JSON.stringify(results));
}

/** Runs a transaction whose first attempt conflicts. */
async function countAttempts(db: Database<'utf8'>): Promise<number> {
  let attempts = 0;
  await db.transact(async (tx) => {
    const [entry] = await tx.scan({ prefix: 'b' }).all();
    if (++attempts === 1) await db.put('b', 'conflict');
    tx.put('c', `copy of ${entry?.[1]}`);
  });
  return attempts;
}

async function watchKeys(db: Database<'utf8'>): Promise<Record<string, unknown>> {
  const changed = db.watch('w', { seen: undefined });
  await db.has('w'); // the watch has reached the owner when this returns
  await db.put('w', 'watched');
  await changed;

  const updates: unknown[] = [];
  let onUpdate = (): void => {};
  const nextUpdate = () => new Promise<void>((resolve) => (onUpdate = resolve));
  const unsubscribe = db.subscribe({ prefix: 'w' }, (entries) => {
    updates.push(entries);
    onUpdate();
  });
  await nextUpdate();
  await Promise.all([nextUpdate(), db.put('w', 'subscribed')]);
  unsubscribe();
  return { updates };
}
