// A counter reads as the arithmetic result or as an error, on every backend.

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { memoryFiles, open } from '../../../engine/index.ts';
import { VALUE_BYTES_MAX } from '../../../engine/lsm/entry.ts';
import { BACKENDS, openEmpty, openWith } from './backends.ts';

const UNSIGNED = { unsigned: true };

describe.each(BACKENDS)('%s', (backend) => {
  test('getNumber, min and max agree on the sign', async () => {
    const db = await openEmpty(backend);
    await db.add('n', 1);
    await db.add('n', -3);
    expect(await db.getNumber('n')).toBe(-2n);
    expect(await db.getNumber('n', UNSIGNED)).toBe(2n ** 64n - 2n);
    await db.min('n', 5);
    expect(await db.getNumber('n')).toBe(-2n);
    await db.transact(async (tx) => {
      tx.max('n', -1);
      expect(await tx.getNumber('n')).toBe(-1n);
      tx.max('n', 5, UNSIGNED);
      expect(await tx.getNumber('n', UNSIGNED)).toBe(2n ** 64n - 1n);
      tx.max('n', 5);
    });
    expect(await db.getNumber('n')).toBe(5n);
  });

  test('reads fail once add has met a JSON number, until the key is written again', async () => {
    const db = await openWith(backend, 'utf8', 'json');
    await db.put('n', 5);
    await expect(db.getNumber('n')).rejects.toThrow('holds "5", not a counter');
    await db.add('n', 1);
    await db.add('n', 1);
    const reads = [db.get('n'), db.getNumber('n'), db.getNumber('n', UNSIGNED), db.scan().all()];
    for (const read of await Promise.allSettled(reads))
      expect(String((read as PromiseRejectedResult).reason)).toContain('key "n", which held "5"');
    await db.put('n', 6);
    expect(await db.get('n')).toBe(6);
  });
});

test.each(['5', '12345678', 'abcdefgh', 'абвг', 'text that is longer than a counter'])(
  'the value %j survives add, min and max, and a compaction and an export',
  async (value) => {
    const db = await openEmpty('local');
    for (const operator of ['add', 'min', 'max'] as const) {
      await db.put(operator, value);
      await expect(db.getNumber(operator)).rejects.toThrow('not a counter');
      await db.merge(operator, operator, 1);
    }
    await db.compact();
    const copy = await openEmpty('local');
    await copy.import(db.export());
    for (const [key, bytes] of await copy.scan({ valueEncoding: 'bytes' }).all()) {
      expect(new TextDecoder().decode(bytes.subarray(1))).toBe(`not a counter: ${value}`);
      await expect(copy.getNumber(key)).rejects.toThrow('instead of a counter');
    }
  },
);

test('a value that has no room for the mark keeps its size', async () => {
  const db = await open({ files: memoryFiles() });
  await db.put('large', new Uint8Array(VALUE_BYTES_MAX));
  await db.add('large', 1);
  expect(await db.get('large')).toHaveLength(VALUE_BYTES_MAX);
  await db.close();
});

test('a bit mask or a sum of hashes may look like text', async () => {
  const db = await openEmpty('local');
  const letters = 0x6161616161616161n;
  await db.or('mask', letters);
  await db.or('mask', 2);
  await db.and('mask', ~1);
  await db.add('sum', letters);
  await db.add('sum', 2n ** 60n);
  expect(await db.getNumber('mask', UNSIGNED)).toBe(letters + 1n);
  expect(await db.getNumber('sum', UNSIGNED)).toBe(letters + 2n ** 60n);
});

test('an operand of another size is unsigned', async () => {
  const db = await openEmpty('local');
  for (let i = 0; i < 2; i++) await db.add('n', Uint8Array.of(0, 0x70));
  expect(await db.getNumber('n', UNSIGNED)).toBe(0xe000n);
  await expect(db.getNumber('n')).rejects.toThrow('{ unsigned: true }');
});

test('an operand that would be misread is refused', async () => {
  const db = await openEmpty('local');
  await expect(db.add('n', '5')).rejects.toThrow('not a string');
  await expect(db.max('n', '5')).rejects.toThrow('not a string');
  await expect(db.max('n', 2n ** 63n)).rejects.toThrow('pass { unsigned: true }');
  await expect(db.min('n', -1, UNSIGNED)).rejects.toThrow('omit { unsigned: true }');
  await expect(db.merge('n', 'add64' as never, 1)).rejects.toThrow('must be one of');
  expect(await db.has('n')).toBe(false);
});

const OPERATIONS = {
  add: (a: bigint, b: bigint) => a + b,
  min: (a: bigint, b: bigint) => (a < b ? a : b),
  max: (a: bigint, b: bigint) => (a > b ? a : b),
};

test('a database and its mirror have the arithmetic result, whenever merges are folded', () => {
  const operator = fc.constantFrom('add', 'min', 'max' as const);
  const step = fc.tuple(operator, fc.bigInt(-(2n ** 56n), 2n ** 56n), fc.boolean());
  return fc.assert(
    fc.asyncProperty(fc.array(step, { minLength: 1, maxLength: 8 }), async (steps) => {
      await using db = await open({ files: memoryFiles() });
      await using mirror = await open({ files: memoryFiles() });
      await db.retainChanges();
      const after = (await db.changeLog())?.newest;
      let expected: bigint | undefined;
      for (const [name, operand, flushes] of steps) {
        await db.merge('n', name, operand);
        expected = expected === undefined ? operand : OPERATIONS[name](expected, operand);
        if (flushes) await db.flush();
      }
      await db.add('unsigned', -1);
      await db.min('unsigned', 1, UNSIGNED);
      for (const { changes } of await Array.fromAsync(db.changes({ after, follow: false })))
        await mirror.batch(changes);
      expect(await db.getNumber('n')).toBe(expected);
      expect(await mirror.scan().all()).toEqual(await db.scan().all());
    }),
    { numRuns: 15 },
  );
});
