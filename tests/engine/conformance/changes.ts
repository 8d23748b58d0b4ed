// The conformance suite for change streams, which every backend must pass.

import { expect, onTestFinished, test } from 'vitest';
import {
  type Change,
  type ChangeCommit,
  type Database,
  memoryFiles,
  open,
  tuple,
  utf8,
  withVersionstamp,
} from '../../../engine/index.ts';

type Db = Database<'utf8'>;

export async function positionNow(db: Db): Promise<string> {
  await using snapshot = await db.snapshot();
  return await snapshot.position();
}

const put = (key: string, value: string) => ({ type: 'put', key, value }) as const;
const changesOf = <C>(commits: ChangeCommit<C>[]): C[][] => commits.map(({ changes }) => changes);
const failsWith = (promise: Promise<unknown>, code: string) =>
  expect(promise).rejects.toMatchObject({ code });

/** Returns puts that fill several pages of a scan. */
function manyPuts(prefix: string) {
  return Array.from({ length: 600 }, (_, i) => put(prefix + (1000 + i), 'x'.repeat(1000)));
}

async function openMemory(): Promise<Db> {
  const db = await open({ files: memoryFiles(), encoding: 'utf8' });
  onTestFinished(() => db.close());
  return db;
}

/** @param openEmpty opens an empty database, and closes it after the test */
export function changeStreams(openEmpty: () => Promise<Db>): void {
  async function start(): Promise<{ db: Db; after: string }> {
    const db = await openEmpty();
    await db.retainChanges();
    return { db, after: await positionNow(db) };
  }

  test('retention is off until it is turned on, and keeps an omitted limit', async () => {
    const db = await openEmpty();
    expect(await db.changeLog()).toBeUndefined();
    await failsWith(Array.fromAsync(db.changes()), 'FERRIS_NOT_FOUND');
    await failsWith(positionNow(db), 'FERRIS_NOT_FOUND');
    await db.retainChanges({ ageMsMax: 60_000 });
    expect((await db.changeLog())?.retention).toEqual({ bytesMax: 2 ** 30, ageMsMax: 60_000 });
    await db.put('a', '1');
    const before = await db.changeLog();
    await db.retainChanges({ bytesMax: 1 << 20 });
    expect(await db.changeLog()).toMatchObject({
      retention: { bytesMax: 1 << 20, ageMsMax: 60_000 },
      oldest: before?.oldest,
    });
    await db.retainChanges(false);
    expect(await db.changeLog()).toBeUndefined();
    expect(await db.scan().all()).toEqual([['a', '1']]);
  });

  test('a stream yields whole commits in order, and resumes after any of them', async () => {
    const { db, after } = await start();
    await db.put('a', '1');
    await db.transact((tx) => {
      tx.delete('a');
      tx.put('b', '2');
    });
    await db.transact((tx) => tx.get('b'));
    await Promise.all([db.put('c', '3', { sync: 'none' }), db.put('c', '3', { sync: 'none' })]);
    const commits = await Array.fromAsync(db.changes({ after, follow: false }));
    expect(changesOf(commits)).toEqual([
      [put('a', '1')],
      [{ type: 'delete', key: 'a' }, put('b', '2')],
      [put('c', '3')],
      [put('c', '3')],
    ]);
    for (const [i, { position, timeMs, isPartial }] of commits.entries()) {
      expect(position > (commits[i - 1]?.position ?? after)).toBe(true);
      expect([timeMs >= (commits[i - 1]?.timeMs ?? 0), isPartial]).toEqual([true, false]);
      const rest = await Array.fromAsync(db.changes({ after: position, follow: false }));
      expect(rest).toEqual(commits.slice(i + 1));
    }
    expect((await db.changeLog())?.newest).toBe(commits.at(-1)?.position);
  });

  test('a snapshot and the changes after it fit together', async () => {
    const { db } = await start();
    const adding = Promise.all(Array.from({ length: 10 }, () => db.add('n')));
    await using snapshot = await db.snapshot();
    await Promise.all([adding, db.add('n')]);
    const commits = await Array.fromAsync(
      db.changes({ after: await snapshot.position(), follow: false }),
    );
    expect(Number((await snapshot.getNumber('n')) ?? 0) + commits.length).toBe(11);
  });

  test('batch applies a copy and every change to a mirror', { tags: 'extended' }, async () => {
    const { db } = await start();
    const mirror = await openMemory();
    await mirror.put('left over', 'from an interrupted copy');
    // The clock of a simulated cluster starts at 0, so a shorter TTL would expire in the mirror.
    const ttlMs = 2 * Date.now();
    const expiresMs = Date.now() + ttlMs;
    await db.batch([...manyPuts('old/'), { ...put('session/1', 'Ada'), expiresMs }]);
    const seen: ChangeCommit<Change>[] = [];
    const catchUp = async (): Promise<void> => {
      const after = seen.at(-1)?.position;
      for await (const commit of db.changes({ after, encoding: 'bytes', follow: false })) {
        if (seen.push(commit) === 1) await db.add('visits', 2);
        await mirror.batch(commit.changes);
      }
    };
    await catchUp();
    expect(seen.length).toBeGreaterThan(1);
    expect(seen.findIndex(({ isPartial }) => !isPartial)).toBe(seen.length - 1);
    await db.batch([put('y', '1'), { type: 'deleteRange', gte: 'x' }, put('z', '2')]);
    await db.deleteRange({ gt: 'old/1010', lte: 'old/1190' });
    await db.batch([{ ...put('session/2', 'Bob'), expiresMs }]);
    await db.max('visits', 7);
    await db.transact((tx) => tx.put(withVersionstamp('log/'), 'stamped'));
    const other = await openMemory();
    await other.batch(manyPuts('imported/'));
    await db.import(other.export());
    await catchUp();
    const bytes = { encoding: 'bytes' } as const;
    expect(await mirror.scan(bytes).all()).toEqual(await db.scan(bytes).all());
    const [copied, logged] = seen.flatMap(({ timeMs, changes }) =>
      changes.flatMap((change) => ('expiresMs' in change ? { ...change, timeMs } : [])),
    );
    const toTheHour = -7;
    expect(copied?.expiresMs).toBeCloseTo(expiresMs, toTheHour);
    expect(logged!.expiresMs! - logged!.timeMs).toBeCloseTo(ttlMs, toTheHour);
  });

  test('a batch accepts an absolute expiry time', async () => {
    const db = await openEmpty();
    await db.batch([
      { ...put('past', '1'), expiresMs: Date.now() - 1000 },
      { ...put('future', '1'), expiresMs: Date.now() + 3_600_000 },
    ]);
    expect(await db.scan().all()).toEqual([['future', '1']]);
    await failsWith(db.batch([{ ...put('a', '1'), expiresMs: -1 }]), 'FERRIS_INVALID_ARGUMENT');
  });

  test('an interrupted copy starts again', async () => {
    const { db } = await start();
    await db.batch(manyPuts('a/'));
    const stream = db.changes({ prefix: 'a/' });
    for await (const _ of stream) break;
    const again = db.changes({ prefix: 'a/', after: stream.position, follow: false });
    expect(changesOf(await Array.fromAsync(again)).flat()).toEqual([
      { type: 'deleteRange', gte: utf8('a/'), lt: utf8('a0') },
      ...manyPuts('a/'),
    ]);
  });

  test('a range omits other keys and clips range deletes', async () => {
    const { db, after } = await start();
    await db.batch([put('a', '1'), put('b/1', '2'), put('c', '3')]);
    await db.deleteRange({ gte: 'a', lt: 'b/' });
    await db.deleteRange({ gte: 'a', lt: 'b/5' });
    await db.batch([put('z', '1'), { type: 'deleteRange', gte: 'b/7' }]);
    await db.put('c', '4');
    const stream = db.changes({ after, prefix: 'b/', follow: false });
    const commits = await Array.fromAsync(stream);
    expect(changesOf(commits)).toEqual([
      [put('b/1', '2')],
      [{ type: 'deleteRange', gte: utf8('b/'), lt: utf8('b/5') }],
      [{ type: 'deleteRange', gte: utf8('b/7'), lt: utf8('b0') }],
    ]);
    const clipped = commits[1]?.changes[0] as Change<string> & { type: 'deleteRange' };
    expect(['a', 'b/1', 'b/5'].map(clipped.includes)).toEqual([false, true, false]);
    expect(stream.position).toBe(await positionNow(db));
  });

  test('an empty commit reports progress past other keys', async () => {
    const { db, after } = await start();
    await db.put('other', '1');
    for await (const commit of db.changes({ after, prefix: 'idle/', progressMs: 0 })) {
      expect(commit).toMatchObject({ position: await positionNow(db), changes: [] });
      break;
    }
  });

  test('a commit that cannot be decoded fails without being passed', async () => {
    const { db, after } = await start();
    await db.put(tuple.pack(['todo', 1]), '{"done":true}');
    const good = await positionNow(db);
    await db.put(Uint8Array.of(0xfe), '1');
    const typed = { after, keyEncoding: 'tuple', valueEncoding: 'json', follow: false } as const;
    const stream = db.changes(typed);
    await failsWith(Array.fromAsync(stream), 'FERRIS_INVALID_ARGUMENT');
    expect(stream.position).toBe(good);
    expect(changesOf(await Array.fromAsync(db.changes({ ...typed, prefix: ['todo'] })))).toEqual([
      [{ type: 'put', key: ['todo', 1], value: { done: true } }],
    ]);
  });

  test('the caller owns the bytes of a change', async () => {
    const { db, after } = await start();
    await db.put('a', '1');
    const read = async () =>
      changesOf(
        await Array.fromAsync(db.changes({ after, encoding: 'bytes', follow: false })),
      ).flat();
    for (const change of await read()) if (change.type === 'put') change.value.fill(0);
    expect(await read()).toEqual([{ type: 'put', key: utf8('a'), value: utf8('1') }]);
  });

  test('without follow, the loop ends although it keeps writing', async () => {
    const { db, after } = await start();
    await db.put('a', '1');
    let count = 0;
    for await (const _ of db.changes({ after, follow: false })) await db.put('a', `${++count}`);
    expect(count).toBe(1);
  });

  test.each(['close', 'abort', 'db.close'])('%s ends a loop that is waiting', async (ending) => {
    const { db, after } = await start();
    const controller = new AbortController();
    const stream = db.changes({ after, signal: controller.signal });
    const commits = stream[Symbol.asyncIterator]();
    const first = commits.next();
    await db.put('a', '1');
    expect((await first).value).toMatchObject({ changes: [put('a', '1')] });
    const outcome = commits.next().catch((reason: unknown) => reason);
    await db.get('a');
    if (ending === 'abort') controller.abort('stopped');
    else await (ending === 'close' ? stream : db).close();
    expect(await outcome).toEqual(ending === 'abort' ? 'stopped' : { done: true });
    await failsWith(Array.fromAsync(stream), 'FERRIS_CLOSED');
  });

  test('a position of another database or of a discarded log is refused', async () => {
    const { db, after } = await start();
    const other = await openMemory();
    await other.retainChanges();
    await failsWith(Array.fromAsync(other.changes({ after })), 'FERRIS_POSITION_UNKNOWN');
    await db.retainChanges(false);
    await db.put('missed', '1');
    await db.retainChanges();
    await failsWith(Array.fromAsync(db.changes({ after })), 'FERRIS_POSITION_UNKNOWN');
  });

  test('lowering the size limit keeps the position of a consumer that is nearly up to date', async () => {
    const { db } = await start();
    await db.batch(manyPuts('a/'));
    const after = await positionNow(db);
    await db.put('b', '1');
    await db.retainChanges({ bytesMax: 1 << 16 });
    const commits = await Array.fromAsync(db.changes({ after, follow: false }));
    expect(changesOf(commits)).toEqual([[put('b', '1')]]);
  });

  test('a consumer that falls behind gets an error', async () => {
    const { db, after } = await start();
    await db.retainChanges({ bytesMax: 1 << 16 });
    const { oldest } = (await db.changeLog())!;
    for (let i = 0; i < 200 && (await db.changeLog())?.oldest === oldest; i++)
      await db.batch(manyPuts('a/'));
    await failsWith(Array.fromAsync(db.changes({ after })), 'FERRIS_POSITION_EXPIRED');
  });
}
