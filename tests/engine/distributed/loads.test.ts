// The key at which a storage server would split a hot range.

import { expect, test } from 'vitest';
import { text, utf8 } from '../../../engine/base/bytes.ts';
import { Loads } from '../../../engine/distributed/storage/loads.ts';
import { TICKS_PER_MS } from '../../../engine/env/program.ts';
import { MemoryFiles } from '../../../engine/index.ts';
import { Store } from '../../../engine/lsm/store.ts';

/** The range begins with `a`; each letter is a read. */
function cutOf(reads: string): string | undefined {
  const store = Store.open({ files: new MemoryFiles() });
  const loads = new Loads(store, () => {});
  for (const key of reads) loads.read(utf8(key));
  const [load] = loads.take([{ start: utf8('a'), end: undefined }], 1_000 * TICKS_PER_MS) ?? [];
  store.close();
  return load?.busyMiddle && text(load.busyMiddle);
}

test.each([
  ['aabbccdd', 'c'],
  ['dcba', 'c'],
  ['aaaaabcd', 'b'], // its first key alone has more than half
  ['bbbbbbbb', 'b'],
  ['aaaaaaaa', undefined],
  ['', undefined],
])('%s is split before %s', (reads, before) => {
  expect(cutOf(reads)).toBe(before);
});

test('load statistics are reported once per period, not with every request', () => {
  const store = Store.open({ files: new MemoryFiles() });
  const loads = new Loads(store, () => {});
  const all = [{ start: utf8(''), end: undefined }];
  const said = [1_000, 1_001, 1_999, 2_000].map((ms) => loads.take(all, ms * TICKS_PER_MS)?.length);
  store.close();
  expect(said).toEqual([1, undefined, undefined, 1]);
});
