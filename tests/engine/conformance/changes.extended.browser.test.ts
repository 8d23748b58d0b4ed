// Runs the change stream suite in a page. Two `TabBackend`s simulate two tabs.

import { describe, expect, onTestFinished, test } from 'vitest';
import { chooseEncodings } from '../../../engine/api/encoding.ts';
import { Session } from '../../../engine/api/shared/session.ts';
import { TabBackend } from '../../../engine/api/shared/tab-backend.ts';
import { Database, type FilesSource, idbFiles, open, opfsFiles } from '../../../engine/index.ts';
import { openStore } from '../../support/open-store.ts';
import { changeStreams } from './changes.ts';

async function openTab(files: FilesSource): Promise<Database<'utf8'>> {
  const { backend } = await TabBackend.open({ files }, openStore);
  onTestFinished(() => backend.close());
  const session = new Session({ backend, lastWatchId: 0 }, 'full', backend);
  return new Database<'utf8'>(session, chooseEncodings({ encoding: 'utf8' }));
}

async function openTabs(): Promise<Record<'owner' | 'client', Database<'utf8'>>> {
  const files = idbFiles(crypto.randomUUID());
  return { owner: await openTab(files), client: await openTab(files) };
}

describe('OPFS', () =>
  changeStreams(async () => {
    const db = await open({ files: opfsFiles(crypto.randomUUID()), encoding: 'utf8' });
    onTestFinished(() => db.close());
    return db;
  }));

describe('another tab', () => changeStreams(async () => (await openTabs()).client));

test.each(['close', 'crash'] as const)('a stream continues after the owner’s %s', async (end) => {
  const { owner, client } = await openTabs();
  await owner.retainChanges();
  const keys: string[] = [];
  for await (const { changes } of client.changes()) {
    for (const change of changes) if (change.type === 'put') keys.push(change.key);
    if (keys.length === 0) await owner.put('a', '1');
    else if (keys.length === 1) void owner[end]().then(() => client.put('b', '2'));
    else break;
  }
  expect(keys).toEqual(['a', 'b']);
});

test('a copy that loses its snapshot in a takeover starts again', async () => {
  const { owner, client } = await openTabs();
  await owner.retainChanges();
  for (const key of 'abcd') await owner.put(key, 'x'.repeat(100_000));
  const seen: string[] = [];
  for await (const { changes } of client.changes({ follow: false })) {
    if (seen.length === 0) await owner.crash();
    seen.push(...changes.map((change) => (change.type === 'put' ? change.key : '-')));
  }
  expect(seen.join('')).toMatch(/^-a.*-abcd$/);
});
