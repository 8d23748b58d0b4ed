// An application's worker, which writes a key through a wrapper and reports what it finds.

import { open, opfsFiles } from '../../../engine/index.ts';
import { scrambled, withOwnMount } from '../../support/wrappers.ts';

self.onmessage = async ({ data: { name, key, isDenied, hasOwnMount } }) => {
  if (isDenied)
    navigator.storage.getDirectory = () => Promise.reject(new DOMException('', 'SecurityError'));
  try {
    const files = scrambled(opfsFiles(name));
    const db = await open({ files: hasOwnMount ? withOwnMount(files) : files, encoding: 'utf8' });
    await db.put(key, '');
    const keys = (await db.scan().all()).map(([one]) => one);
    await db.close();
    self.postMessage({ kind: db.kind, keys });
  } catch (error) {
    self.postMessage(String(error));
  }
};
