// The files of a store with a plain table, a compressed table and a long log, for the inspector.

import { MemoryFiles, utf8 } from '../../../engine/index.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import { Store } from '../../../engine/lsm/store.ts';
import { useDeflate } from '../../../engine/lsm/table/deflate.ts';

export function orderFiles(): Map<string, Uint8Array> {
  useDeflate();
  const files = new MemoryFiles();
  const store = Store.open({ files, blockBytes: 1024 });
  for (let order = 1; order <= 700; order++) {
    const key = utf8(`order ${String(order).padStart(5, '0')}`);
    store.write(new Batch().put(key, utf8(`${order % 7} x crab cake`)));
    if (order % 300 !== 0) continue;
    store.flush();
    store.setOptions({ codec: 'deflate' });
  }
  store.write(new Batch().delete(utf8('order 00001')));
  return new Map(
    files.list().map((name) => {
      const file = files.open(name);
      const bytes = new Uint8Array(file.size);
      file.read(0, bytes);
      return [name, bytes];
    }),
  );
}
