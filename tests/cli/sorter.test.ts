import { readdirSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Sorter } from '../../cli/import/sorter.ts';
import { SpillFile } from '../../cli/import/spill-file.ts';
import { text } from '../../engine/base/bytes.ts';
import { sampleSize } from '../support/tiers.ts';
import { scratch } from './ferrisdb.ts';

test('sorts by bytes across runs and keeps the last value of each key', async () => {
  const directory = scratch();
  // UTF-16 and UTF-8 order the last two characters differently.
  const keys = fc.string({ unit: fc.constantFrom('\0', 'a', '\uffff', '\u{10000}'), maxLength: 3 });
  const valueSizes = fc.constantFrom(0, 10, 5000, 40_000);
  const inputs = fc.array(fc.tuple(keys, valueSizes), { maxLength: 80, size: 'max' });
  const property = fc.property(inputs, (entries) => {
    const file = new SpillFile([`${directory}/missing`, directory]);
    const sorter = new Sorter(file, 100_000);
    const model = new Map<string, string>();
    for (const [index, [key, size]] of entries.entries()) {
      const value = ''.padEnd(size, `${index},`);
      sorter.add({ key, value });
      model.set(Buffer.from(key).toHex(), value);
    }
    const sorted = Array.from(sorter.sorted(), ([key, value]) => [key.toHex(), text(value)]);
    expect(sorter.repeatedKey() !== undefined).toBe(model.size < entries.length);
    file.close();
    expect(sorted).toEqual([...model].sort(([a], [b]) => (a < b ? -1 : 1)));
  });
  await fc.assert(property, { seed: 27, numRuns: sampleSize(40, 500) });
  expect(readdirSync(directory)).toEqual([]);
});
