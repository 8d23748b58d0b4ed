// Calls that still succeed but print a warning. Each warning is printed once per process.

import { afterEach, expect, test, vi } from 'vitest';
import { openEmpty } from './backends.ts';

const warn = vi.spyOn(console, 'warn').mockReturnValue(undefined);
afterEach(() => void warn.mockClear());

function expectWarning(text: string): void {
  expect(warn.mock.calls).toEqual([[expect.stringContaining(text)]]);
}

test('a read in a transaction that is not awaited', async () => {
  const db = await openEmpty('local');
  for (let i = 0; i < 2; i++) await db.transact((tx) => void tx.getMany([]));
  expectWarning('was not awaited');
});

test('ageMsMax above the version window of a cluster', async () => {
  const local = await openEmpty('local');
  const cluster = await openEmpty('cluster');
  await local.transact((tx) => tx.get('a'), { ageMsMax: 60_000 });
  await cluster.transact((tx) => tx.get('a'));
  expect(warn).not.toHaveBeenCalled();
  await cluster.transact((tx) => tx.get('a'), { ageMsMax: 60_000 });
  expectWarning('ageMsMax');
});

test('reading invalid UTF-8 as text, but not reading a stored U+FFFD', async () => {
  const db = await openEmpty('local');
  await db.put('text', '\ufeff\ufffd');
  await db.scan().all();
  expect(warn).not.toHaveBeenCalled();
  await db.put(Uint8Array.of(0x80), '1');
  expect(await db.scan({ gt: 'text' }).all()).toEqual([['\ufffd', '1']]);
  await db.transact((tx) => tx.scan().all());
  expectWarning("encoding: 'bytes'");
});
