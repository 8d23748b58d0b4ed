// `ferrisdb --cluster ADDRESS verify` on real servers, and the remedy that it gives.

import { renameSync } from 'node:fs';
import { expect, test } from 'vitest';
import { utf8 } from '../../../engine/base/bytes.ts';
import { PROGRESS_KEY, userKey } from '../../../engine/distributed/storage/keys.ts';
import { nodeFiles, open } from '../../../engine/node.ts';
import { cli } from '../in-process.ts';
import { Servers } from './servers.ts';

const POLL_OPTIONS = { timeout: 30_000 };

/** Changes a value in a stopped server's store, in a way that the server cannot detect. */
async function tamper(directory: string, key: string, value: string): Promise<void> {
  const store = await open({ files: nodeFiles(directory) });
  await store.put(userKey(utf8(key)), utf8(value));
  await store.put(PROGRESS_KEY, (await store.get(PROGRESS_KEY))!);
  await store.close();
}

test('verify names a replica that differs, and its remedy repairs it', async () => {
  const servers = await Servers.create();
  const db = await servers.foundAll();
  const command = ['--cluster', servers.ports[0]!, 'verify'];
  const verify = () => cli(command);
  const valid = { status: 0, stderr: 'sound: 3 replicas of 1 range, 1 entry\n' };
  await expect.poll(verify, POLL_OPTIONS).toMatchObject(valid);

  await servers.stop('c');
  const incomplete = await verify();
  expect(incomplete.stderr).toContain(`server 13 (127.0.0.1:${servers.ports[2]}) was not compared`);
  expect(incomplete.status).toBe(2);

  await tamper(servers.path('c', 'storage'), 'founded', 'no');
  await servers.found('c', 2);
  await expect.poll(verify, POLL_OPTIONS).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(/server 13 \S+ differs .* "founded"; stop that server/),
  });
  expect(JSON.parse((await cli([...command, '--json'])).stdout)).toMatchObject({
    valid: false,
    problems: [{ code: 'FERRIS_CORRUPTION' }],
    ranges: [{ start: '', end: null, groups: [[11, 12], [13]], firstDifferingKey: 'founded' }],
  });

  await servers.stop('c');
  renameSync(servers.path('c', 'storage'), servers.path('c-storage'));
  await servers.found('c', 2);
  await expect.poll(verify, POLL_OPTIONS).toMatchObject(valid);
  expect(await db.get('founded')).toBe('yes');
});
