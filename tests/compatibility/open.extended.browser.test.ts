// What a released version has left in a browser's storage opens: the same files as in
// open.test.ts, laid out as that version laid them out.

import { expect, test } from 'vitest';
import { idbFiles, open, opfsFiles } from '../../engine/index.ts';
import { useDeflate } from '../../engine/lsm/table/deflate.ts';
import { isSystemFile } from '../support/system-files.ts';
import { ownMerge } from './own-merge.ts';

const URLS = import.meta.glob<string>('../fixtures/released/*/{database,pool,*.json}{,/*}', {
  query: '?url&inline', // the server takes a file without an ending for a script
  import: 'default',
  eager: true,
});
const VERSIONS = new Set(Object.keys(URLS).map((path) => path.split('/')[3] as string));

type Entries = [key: string, value: string][];

const responseOf = (path: string) => fetch(URLS[`../fixtures/released/${path}`] as string);

/** Names and bytes of the files in a folder. */
async function filesIn(folder: string): Promise<[name: string, bytes: Uint8Array<ArrayBuffer>][]> {
  const prefix = `../fixtures/released/${folder}/`;
  const names = Object.keys(URLS).flatMap((path) =>
    path.startsWith(prefix) && !isSystemFile(path) ? [path.slice(prefix.length)] : [],
  );
  return Promise.all(
    names.map(async (name) => {
      const response = await responseOf(`${folder}/${name}`);
      return [name, new Uint8Array(await response.arrayBuffer())];
    }),
  );
}

function settled<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

/** The object stores of version 0.1.0: a name for each number, and pieces by number and place. */
async function layOutInIndexedDb(name: string, files: Awaited<ReturnType<typeof filesIn>>) {
  const request = indexedDB.open(`ferrisdb:${name}`, 1);
  request.onupgradeneeded = () => {
    request.result.createObjectStore('names', { keyPath: 'id' });
    request.result.createObjectStore('pieces');
  };
  const database = await settled(request);
  const transaction = database.transaction(['names', 'pieces'], 'readwrite');
  transaction.objectStore('names').put({ id: 0, name: '' });
  for (const [index, [file, bytes]] of files.entries()) {
    transaction.objectStore('names').put({ id: index + 1, name: file });
    for (let at = 0; at < bytes.length; at += 1000)
      transaction.objectStore('pieces').put(bytes.slice(at, at + 1000), [index + 1, at]);
  }
  await new Promise((resolve) => {
    transaction.oncomplete = resolve;
  });
  database.close();
}

test.each([...VERSIONS])('version %s in IndexedDB', async (version) => {
  useDeflate();
  const name = `released ${Date.now()}`;
  await layOutInIndexedDb(name, await filesIn(`${version}/database`));
  const contents = await (await responseOf(`${version}/contents.json`)).json();
  const clock = { nowMs: () => contents.writtenMs };
  const files = idbFiles(name);
  const db = await open({ files, clock, merge: ownMerge, fallback: false });
  const found = (await db.scan().all()).map(([key, value]) => [key.toHex(), value.toHex()]);
  await db.close();
  await files.destroy();
  expect(found).toEqual(contents.now);
});

test.each([...VERSIONS])('version %s in the private file system', async (version) => {
  const name = `released-${Date.now()}`;
  const origin = await navigator.storage.getDirectory();
  const root = await origin.getDirectoryHandle('ferrisdb', { create: true });
  const directory = await root.getDirectoryHandle(name, { create: true });
  for (const [entry, bytes] of await filesIn(`${version}/pool`)) {
    const writable = await (
      await directory.getFileHandle(entry, { create: true })
    ).createWritable();
    await writable.write(bytes);
    await writable.close();
  }
  const files = opfsFiles(name);
  const db = await open({ files, fallback: false });
  // Values that expire are gone by now, and a worker can't be given the merge function.
  const prefix = 'flushed/0';
  const found = (await db.scan({ prefix }).all()).map(([key, value]) => [
    key.toHex(),
    value.toHex(),
  ]);
  await db.close();
  await files.destroy();
  const all: Entries = await (await responseOf(`${version}/pool.json`)).json();
  const start = new TextEncoder().encode(prefix).toHex();
  const expected = all.filter(([key]) => key.startsWith(start));
  expect(expected.length).toBeGreaterThan(20);
  expect(found).toEqual(expected);
});
