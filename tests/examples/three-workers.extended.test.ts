import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'vitest';
import { compiledUrl } from '../support/compiled.ts';
import { checkThreeWorkers } from './three-workers.ts';

const { startInNode } = await import(compiledUrl('examples/three-workers/node.ts'));

test('three Node worker threads form a cluster on files in directories', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'ferrisdb-three-'));
  try {
    await checkThreeWorkers(startInNode, (id) => join(directory, `${id}`));
  } finally {
    rmSync(directory, { recursive: true });
  }
});
