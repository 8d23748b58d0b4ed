// Tests the storage lab's download, and what the inspector says about each download of the site.

import { strToU8, zipSync } from 'fflate';
import { afterEach, expect, test, vi } from 'vitest';
import { fixedClock } from '../../../engine/env/clock.ts';
import { MemoryFiles, Store, text, utf8 } from '../../../src/kit/engine.ts';
import { NO_PROGRESS, progressFile } from '../../../src/kit/exercise/progress.ts';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { describe } from '../../../src/labs/inspector/describe.ts';
import { storageLab } from '../../../src/systems/store/lsm/scenario.ts';
import type { LsmAction } from '../../../src/systems/store/lsm/world.ts';
import { filesInZip, saveStore } from '../../../src/systems/store/lsm/zip.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

async function downloaded(...position: Parameters<typeof saveStore>) {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  vi.stubGlobal('document', { createElement: () => ({ click() {} }) });
  const createUrl = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:');
  saveStore(...position);
  return filesInZip(await (createUrl.mock.lastCall![0] as Blob).bytes());
}

function runOf(...actions: LsmAction[]) {
  const script = scriptOf(storageLab);
  return run(storageLab, { ...script, actions: [...script.actions, ...actions] });
}

test('the lab’s files open as a database at every event', { tags: 'extended' }, async () => {
  const { entries, spans } = runOf(
    { do: 'put', key: 'crab', value: 'red' },
    { do: 'flush' },
    { do: 'sync', isOn: false },
    { do: 'put', key: 'eel', value: 'cave' },
    { do: 'cut' },
    { do: 'restart' },
    { do: 'compact' },
  );
  for (let cursor = spans[storageLab.script.length]!.end; cursor <= entries.length; cursor++) {
    const files = new MemoryFiles();
    for (const { name, read } of await downloaded(entries, cursor))
      files.create(name.replace('storage-lab/', '')).append(await read());
    const store = Store.open({ files, clock: fixedClock(0) });
    const values = ['crab', 'owl', 'ram'].map((key) => text(store.get(utf8(key))!));
    expect(values, `event ${cursor}`).toEqual(['red', 'barn', 'field']);
    if (cursor === entries.length) expect(store.get(utf8('eel'))).toBeUndefined();
    store.close();
  }
});

test('the inspector identifies each of the lab’s files', async () => {
  const { entries } = runOf();
  const files = await downloaded(entries, entries.length);
  const kinds = await Promise.all(
    files.map(async (file) => describe(file.name, await file.read())),
  );
  expect(new Set(kinds.map(({ name }) => name))).toEqual(
    new Set(['a write-ahead log', 'a sorted table', 'a manifest', 'a superblock']),
  );
});

const PROGRESS = progressFile(NO_PROGRESS);
const ZIP = zipSync({ project: { 'store.ts': strToU8('export {};\n'), empty: {} } });

test.for<[name: string, bytes: Uint8Array, kind: string]>([
  ['figure.png', Uint8Array.fromHex('89504e470d0a1a0a0000000d'), 'a PNG image'],
  ['renamed', ZIP, 'a ZIP archive'],
  ['progress.json', utf8(PROGRESS), 'your saved progress, as JSON text'],
  ['utf-16.json', Buffer.from(`\ufeff${PROGRESS}`, 'utf16le'), 'your saved progress, as JSON text'],
  ['project/store.ts', utf8('// é\r\n\tclass A {}'), 'text, not a database file'],
  ['PK.txt', utf8('PK\r\n'), 'text, not a database file'],
  ['noise', Uint8Array.of(1, 0, 200), 'not a database file'],
  ['empty', new Uint8Array(), 'not a database file'],
  ['console/sealed-4', new Uint8Array(), 'a seal'],
  ['console/superblock-0', Uint8Array.of(1), 'a superblock'],
  ['tabs/000001.rft', new Uint8Array(), 'a Raft log'],
  ['shared/receipts', new Uint8Array(8), 'the receipts of a shared database’s writes'],
])('the inspector names the kind of %s', ([name, bytes, kind]) => {
  expect(describe(name, bytes)).toMatchObject({ name: kind, offset: 0, size: bytes.length });
});

test('an archive is listed without its directories, and a truncated one is refused', async () => {
  const files = filesInZip(ZIP);
  expect(files).toMatchObject([{ name: 'project/store.ts', sizeBytes: 11 }]);
  expect(text(await files[0]!.read())).toBe('export {};\n');
  expect(() => filesInZip(ZIP.subarray(0, -30))).toThrow('invalid zip data');
});
