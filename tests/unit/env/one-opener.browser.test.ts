// One opener of a database in IndexedDB, with Web Locks and without, as on pages that came over
// plain http from another machine.

import { afterEach, describe, expect, test, vi } from 'vitest';
import { idbFiles } from '../../../engine/env/idb/files-idb.ts';
import { rejects } from '../../conformance/assertions.ts';

let count = 0;
const fresh = () => `one opener ${Date.now()} ${count++}`;

/** A connection as the first release makes it, or somebody else who takes no notice of others. */
function connectAtVersion1(name: string): Promise<IDBDatabase> {
  const request = indexedDB.open(`ferrisdb:${name}`, 1);
  return new Promise((resolve, reject) => {
    request.onupgradeneeded = () => {
      request.result.createObjectStore('names', { keyPath: 'id' });
      request.result.createObjectStore('pieces');
    };
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

afterEach(() => vi.unstubAllGlobals());

describe.each(['with Web Locks', 'without Web Locks'])('%s', (locks) => {
  const open = async (name: string) => {
    if (locks === 'without Web Locks') vi.stubGlobal('navigator', {});
    return idbFiles(name).mount();
  };

  test('one opens it, the second and the third are refused, and the next gets in', async () => {
    const name = fresh();
    const first = await open(name);
    first.files.create('a').append(Uint8Array.of(1, 2, 3));
    await Promise.all([rejects('FERRIS_LOCKED', open(name)), rejects('FERRIS_LOCKED', open(name))]);
    await rejects('FERRIS_LOCKED', idbFiles(name).destroy());
    first.files.open('a').append(Uint8Array.of(4));
    await first.close();
    const next = await open(name);
    expect(next.files.open('a').size).toBe(4);
    await next.close();
    await idbFiles(name).destroy();
    const empty = await open(name);
    expect(empty.files.list()).toEqual([]);
    await empty.close();
  });

  test('of many who open it at once one gets it', async () => {
    const name = fresh();
    const openings = await Promise.allSettled(Array.from({ length: 5 }, () => open(name)));
    const opened = openings.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []));
    expect(opened).toHaveLength(1);
    await opened[0]?.close();
    await (await open(name)).close();
  });

  test('a database that is deleted under its opener says so, and the deletion is done', async () => {
    const name = fresh();
    const volume = await open(name);
    const file = volume.files.create('a');
    file.append(Uint8Array.of(1));
    await new Promise((resolve, reject) => {
      const deletion = indexedDB.deleteDatabase(`ferrisdb:${name}`);
      deletion.onsuccess = resolve;
      deletion.onerror = reject;
    });
    expect(volume.files.failure?.message).toMatch(/deleted/);
    expect(() => file.append(Uint8Array.of(2))).toThrow(/deleted/);
    await rejects('FERRIS_IO', volume.close());
    const again = await open(name);
    expect(again.files.list()).toEqual([]);
    await again.close();
  });
});

test('without Web Locks the first release is kept out, and keeps out', async () => {
  vi.stubGlobal('navigator', {});
  const name = fresh();
  const old = await connectAtVersion1(name);
  await rejects('FERRIS_LOCKED', idbFiles(name).mount());
  await rejects('FERRIS_LOCKED', idbFiles(name).destroy());
  old.close();
  const volume = await idbFiles(name).mount();
  await expect(connectAtVersion1(name)).rejects.toMatchObject({ name: 'VersionError' });
  await volume.close();
});

test('what was opened without Web Locks opens with them, and the other way round', async () => {
  const name = fresh();
  for (const navigator of [{}, globalThis.navigator, {}, globalThis.navigator]) {
    vi.stubGlobal('navigator', navigator);
    await (await idbFiles(name).mount()).close();
    vi.unstubAllGlobals();
  }
});

test('a deletion that somebody else holds up is said to be late', async () => {
  const name = fresh();
  const old = await connectAtVersion1(name);
  await rejects('FERRIS_LOCKED', idbFiles(name).destroy());
  old.close();
  await idbFiles(name).destroy();
});
