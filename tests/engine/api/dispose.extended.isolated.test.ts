// `await using`, as a bundler compiles it for a browser that lacks Symbol.asyncDispose.

import { expect, onTestFinished, test, vi } from 'vitest';

test('a database and what it opens have the method under the registered symbol', async () => {
  const original = Symbol;
  const without = new Proxy(Symbol.bind(null), {
    get: (_, name) => (name === 'asyncDispose' ? undefined : Reflect.get(original, name)),
  });
  vi.stubGlobal('Symbol', without);
  onTestFinished(() => void vi.unstubAllGlobals());
  const { memoryFiles, open } = await import('../../../engine/index.ts');
  const { sqlDatabase } = await import('../../../engine/sql/index.ts');
  const db = await open({ files: memoryFiles() });
  const scan = db.scan()[Symbol.asyncIterator]();
  for (const resource of [scan, db.changes(), await db.snapshot(), sqlDatabase(db).connect(), db])
    await Reflect.get(resource, Symbol.for('Symbol.asyncDispose')).call(resource);
  await expect(db.get('a')).rejects.toThrow('FERRIS_CLOSED');
});
