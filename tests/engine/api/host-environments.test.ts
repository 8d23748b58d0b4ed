// Frameworks and test runners replace globals and pass values between realms.

import { runInNewContext } from 'node:vm';
import { afterEach, expect, test, vi } from 'vitest';
import { memoryFiles, open, opfsFiles, restore, tuple } from '../../../engine/index.ts';
import { openEmpty } from './backends.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const ForeignBytes: Uint8ArrayConstructor = runInNewContext('Uint8Array');

test.each([
  ['a promise of another realm', `async (tx) => tx.put('b', await tx.get('a'))`],
  [
    'a thenable',
    `(tx) => ({ then: (...handlers) => tx.get('a').then((a) => tx.put('b', a)).then(...handlers) })`,
  ],
])('transact waits for %s', async (_name, source) => {
  const db = await openEmpty('local');
  await db.put('a', '1');
  await db.transact(runInNewContext(source));
  expect(await db.get('b')).toBe('1');
});

test('bytes of another realm are accepted wherever bytes are', async () => {
  const bytes = ForeignBytes.of(0x61);
  const db = await open({ files: memoryFiles(), encoding: 'utf8', merge: () => bytes });
  await db.put(bytes, bytes);
  await db.transact((tx) => tx.merge('b', 'own', bytes));
  expect(Object.fromEntries(await db.scan({ gte: bytes }).all())).toEqual({ a: 'a', b: 'a' });
  const toForeign = (chunk: Uint8Array): Uint8Array => new ForeignBytes(chunk);
  expect(await db.import((await Array.fromAsync(db.export())).map(toForeign))).toBe(2);
  await restore((await Array.fromAsync(db.backup())).map(toForeign), memoryFiles());
  expect(tuple.unpack(toForeign(tuple.pack([bytes])))).toEqual([Uint8Array.of(0x61)]);
  await db.close();
});

test('other values of another realm are rejected', async () => {
  const db = await openEmpty('local');
  await expect(db.put('a', runInNewContext('new Uint16Array(1)'))).rejects.toThrow('Uint16Array');
  await expect(db.put('a', runInNewContext('Promise.resolve()'))).rejects.toThrow('await it');
});

test('writes, retries and expiry work under fake timers', async () => {
  vi.useFakeTimers();
  const db = await open({ files: memoryFiles(), encoding: 'utf8' });
  await db.put('session', 'x', { ttlMs: 1000 });
  const increment = (): Promise<void> =>
    db.transact(async (tx) => tx.put('n', String(Number((await tx.get('n')) ?? 0) + 1)));
  await Promise.all(Array.from({ length: 6 }, increment));
  expect(await db.getMany(['session', 'n'])).toEqual(['x', '6']);
  vi.advanceTimersByTime(1001);
  expect(await db.has('session')).toBe(false);
  await db.close();
});

test('the fallback notice on a server does not mention a browser', async () => {
  vi.stubGlobal('navigator', undefined);
  const db = await open({ files: opfsFiles('server') });
  expect(db.notice).toContain('nodeFiles');
  expect(db.notice).not.toContain('browser');
  await db.close();
});
