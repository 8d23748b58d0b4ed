// Cuts the power during a sale, in a file that is overwritten and in the engine's log. In both, the
// disk keeps only the first part of the write, whose size is the fraction `written`.

import { MemoryFiles, Store, text, utf8 } from '../../../kit/engine.ts';
import { recorded } from '../../../kit/recorded.ts';
import { logBytesOf, withLog } from '../../../systems/store/what-if.ts';
import { readText, toBatch } from '../../../systems/store/world.ts';

export const BEFORE = { order: 'none', stock: '2000' };
export const AFTER = { order: 'paid', stock: '1999' };

/** The naive design: each key has four bytes in a data file. */
function overwrite(written: number) {
  const file = Uint8Array.from(utf8(BEFORE.order + BEFORE.stock));
  const sale = utf8(AFTER.order + AFTER.stock);
  file.set(sale.subarray(0, written * sale.length));
  return { order: text(file.subarray(0, 4)), stock: text(file.subarray(4)) };
}

export function append(written: number) {
  const files = new MemoryFiles();
  const store = Store.open({ files, seed: 1 });
  store.write(toBatch(Object.entries(BEFORE)), 'full');
  const start = logBytesOf(files, store).length;
  store.write(toBatch(Object.entries(AFTER)), 'full');
  const log = logBytesOf(files, store);
  const kept = log.subarray(0, start + written * (log.length - start));
  const restarted = Store.open({ files: withLog(files, store, kept), seed: 1 });
  return { order: readText(restarted, 'order'), stock: readText(restarted, 'stock') };
}

export const RUNS = recorded('what-if/log', () =>
  [0, 0.25, 0.5, 0.75, 1].map((written) => ({
    written,
    overwritten: overwrite(written),
    appended: append(written),
  })),
);
