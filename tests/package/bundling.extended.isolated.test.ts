// Tests the import structure that determines what a bundler puts in a page and in its worker.

import ts from 'typescript';
import { expect, test, vi } from 'vitest';
import { openLazy } from '../../engine/api/open-lazy.ts';
import { memoryFiles } from '../../engine/env/files-memory.ts';
import { at, importsOf, type Source, sources, walk } from '../conventions/sources.ts';

vi.mock('../../engine/api/in-thread.ts', () => Promise.reject(new Error('Failed to fetch')));

/** Returns the modules that are loaded with `entry`, ignoring type-only and dynamic imports. */
function loadedWith(entry: string): Source[] {
  const loaded = new Set(sources(entry));
  for (const source of loaded) {
    const lines = source.text.split('\n');
    for (const { line, target } of importsOf(source)) {
      if (target === undefined || !/^(import|export) (?!type |.*import\()/.test(lines[line - 1]!))
        continue;
      for (const imported of sources(target)) loaded.add(imported);
    }
  }
  return [...loaded];
}

test('openLazy does not import the store statically', () => {
  const paths = loadedWith('engine/api/open-lazy.ts').map(({ path }) => path);
  expect(paths).toContain('engine/api/database.ts');
  // A bundler puts a whole module in the page's chunk if the page uses any of its exports.
  for (const name of ['store', 'scan', 'runs', 'manifest/manifest'])
    expect(paths).not.toContain(`engine/lsm/${name}.ts`);
});

test.each(['package/node.ts', 'engine/index.ts', 'engine/sim/database/database-world.ts'])(
  '%s does not load the SQL layer',
  { tags: 'extended' },
  (entry) => {
    expect(loadedWith(entry).filter(({ path }) => path.startsWith('engine/sql/'))).toEqual([]);
  },
);

test('the command loads no server, client, simulator or SQL until it needs one', () => {
  const paths = loadedWith('cli/start.ts').map(({ path }) => path);
  expect(paths).toContain('engine/lsm/store.ts');
  const slow = /^(package|engine\/(sim|raft|distributed\/(client|coordinator)|sql\/plan))\//;
  expect(paths.filter((path) => slow.test(path))).toEqual([]);
});

// Bundlers build a worker as one script by default, and some reject a dynamic import in it.
test.each(['worker', 'open'])('%s has no dynamic imports', (name) => {
  const found: string[] = [];
  for (const source of loadedWith(`engine/api/${name}.ts`))
    walk(source, (node) => {
      if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword)
        found.push(at(source, node));
    });
  expect(found).toEqual([]);
});

// Turbopack waits forever for a worker whose code refers to the worker itself.
test('no module that the worker imports starts a worker', () => {
  const starters = (entry: string) =>
    loadedWith(entry)
      .filter(({ text }) => text.includes('new Worker('))
      .map(({ path }) => path);
  expect(starters('package/browser.ts')).toContain('engine/api/worker/worker-client.ts');
  expect(starters('engine/api/worker.ts')).toEqual([]);
});

test('openLazy reports a failure to download the store', async () => {
  await expect(openLazy({ files: memoryFiles() })).rejects.toMatchObject({
    code: 'FERRIS_IO',
    message: expect.stringContaining('reload the page'),
  });
});
