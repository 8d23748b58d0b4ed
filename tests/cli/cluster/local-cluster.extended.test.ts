// Restarting `ferrisdb cluster DIR`, and killing it.

import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { planCluster } from '../../../cli/local-cluster-plan.ts';
import { applyCommitPath } from '../../support/commit-path.ts';
import { scratch } from '../ferrisdb.ts';
import { cli } from '../in-process.ts';
import { freeFirstPort, launch, POLL } from './launcher.ts';

test('a restart keeps the ports and the data, and a wiped server is refused', async () => {
  const directory = join(scratch(), 'demo');
  const port = await freeFirstPort();
  const flag = `--cluster=${port},${port + 1},${port + 2}`;
  const first = await launch(directory, '--port', `${port}`);
  await expect.poll(async () => (await cli([flag, 'put', 'a', '1'])).status, POLL).toBe(0);
  await applyCommitPath(`${port}`);
  first.child.kill('SIGINT');
  await once(first.child, 'close');

  rmSync(join(directory, 'c'), { recursive: true });
  const second = await launch(directory);
  await expect.poll(() => second.output.stderr, POLL).toContain('Server c exited with code 2');
  await expect.poll(async () => (await cli([flag, 'get', 'a'])).stdout, POLL).toBe('1\n');

  // The servers release their ports even if the launcher is killed.
  second.child.kill('SIGKILL');
  await expect.poll(() => planCluster(directory).then(Boolean, () => false), POLL).toBe(true);
});
