// Tests that two processes never hold a directory at once, while several processes, some in
// separate containers, repeatedly open and close it.
//
//     STRESS_SECONDS=60 npx vitest run directory-lock.extended

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { compiledUrl } from '../../support/compiled.ts';

const SECONDS = Number(process.env['STRESS_SECONDS'] ?? 3);
const MODULE = compiledUrl('package/node.ts');

/** Whoever has the directory makes a file beside it, which must not be there. */
const OPENER = (directory: string) => `
  import { closeSync, openSync, unlinkSync } from 'node:fs';
  import { nodeFiles } from ${JSON.stringify(MODULE)};
  const directory = ${JSON.stringify(directory)};
  const pause = () => new Promise((resolve) => setTimeout(resolve, Math.random() * 5));
  let opened = 0;
  for (const endMs = Date.now() + ${SECONDS * 1000}; Date.now() < endMs; await pause()) {
    const volume = await nodeFiles(directory + '/db').mount().catch((error) => {
      if (error.code !== 'FERRIS_LOCKED') throw error;
    });
    if (volume === undefined) continue;
    closeSync(openSync(directory + '/mine', 'wx'));
    await pause();
    unlinkSync(directory + '/mine');
    await volume.close();
    opened++;
  }
  console.log(opened);
`;

test(
  'one opener at a time, within and between containers',
  async () => {
    const directory = mkdtempSync(join(tmpdir(), 'ferrisdb-'));
    const container = ['unshare', '--pid', '--fork', '--kill-child', '--mount-proc'];
    const hasContainers = spawnSync(container[0]!, [...container.slice(1), 'true']).status === 0;
    const openers = Array.from({ length: 5 }, async (_, i) => {
      const node = [process.execPath, '--input-type=module', '-e', OPENER(directory)];
      const [command = '', ...rest] = hasContainers && i > 1 ? [...container, ...node] : node;
      const child = spawn(command, rest, { stdio: ['ignore', 'pipe', 'inherit'] });
      let said = '';
      child.stdout.on('data', (data) => {
        said += data;
      });
      const [code] = await once(child, 'close');
      return { code, opened: Number(said) };
    });
    const ended = await Promise.all(openers);
    rmSync(directory, { recursive: true });
    expect(ended.map(({ code }) => code)).toEqual([0, 0, 0, 0, 0]);
    expect(ended.reduce((sum, { opened }) => sum + opened, 0)).toBeGreaterThan(5);
  },
  (SECONDS + 60) * 1000,
);
