// Counters and tuple keys in a database that was opened with `encoding: 'utf8'`.

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { Subspace, tuple } from '../../../package/node.ts';
import { BACKENDS, openEmpty } from './backends.ts';

beforeEach(() => void vi.spyOn(console, 'warn').mockReturnValue(undefined));
afterEach(() => vi.restoreAllMocks());

describe.each(BACKENDS)('%s', (backend) => {
  test.each(['get', 'scan'])('a watch on a counter read by %s waits for a change', async (read) => {
    const db = await openEmpty(backend);
    await db.add('revision', 128);
    const seen = read === 'get' ? await db.get('revision') : (await db.scan().all())[0]?.[1];
    const changed = vi.fn();
    const watch = db.watch('revision', { seen }).then(changed);
    for (let i = 0; i < 5; i++) await db.put('other', '1');
    expect(changed).not.toHaveBeenCalled();
    await db.add('revision');
    await watch;
  });

  test('a change between get and watch is reported although both values decode alike', async () => {
    const db = await openEmpty(backend);
    await db.add('revision', 128);
    const seen = await db.get('revision');
    await db.add('revision');
    await db.watch('revision', { seen });
    expect(await db.get('revision')).toBe(seen);
  });
});

test('unpacking a key that was read as text names the remedy', () => {
  const todos = new Subspace(['todos']);
  const key = new TextDecoder().decode(todos.pack([1])) as never;
  for (const call of [() => todos.unpack(key), () => todos.contains(key), () => tuple.unpack(key)])
    expect(call).toThrow(/FERRIS_INVALID_ARGUMENT.*encoding: 'bytes'/);
});
