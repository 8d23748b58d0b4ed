// Tests the saved versions of the reader's code, with a real IndexedDB and without one.

import { deleteDB, openDB } from 'idb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { hasPassed, passedOf, type Version, Versions } from '../../../src/workshop/versions.ts';
import raftWorkshop from '../../fixtures/released/9ec5d873/raft-workshop.json';
import storageWorkshop from '../../fixtures/released/11223b8/workshop.json';

const version = (atMs: number, fields: Partial<Version> = {}): Version => ({
  step: 1,
  code: `code ${atMs}`,
  outcome: 'failed',
  atMs,
  ...fields,
});

beforeEach(() => deleteDB('ferrisdb-workshop'));
afterEach(() => vi.restoreAllMocks());

test('code that was run is restored, newest first', async () => {
  const versions = new Versions();
  await versions.add(version(1));
  await versions.add(version(2, { step: 2, outcome: 'passed' }));
  expect(await new Versions().all()).toEqual([
    version(2, { step: 2, outcome: 'passed' }),
    version(1),
  ]);
  expect(versions.kept).toBe(true);
});

test('each workshop has its own versions', async () => {
  await deleteDB('ferrisdb-raft-workshop');
  await new Versions('storage').add(version(1));
  await new Versions('raft').add(version(2));
  expect(await new Versions('storage').all()).toEqual([version(1)]);
  expect(await new Versions('raft').all()).toEqual([version(2)]);
});

test('unchanged code creates no new version, but its result is recorded', async () => {
  const versions = new Versions();
  await versions.add(version(1, { code: 'same' }));
  await versions.add(version(2, { code: 'same', outcome: 'passed' }));
  await versions.add(version(3, { code: 'same', outcome: 'not run' }));
  expect(await versions.all()).toEqual([version(2, { code: 'same', outcome: 'passed' })]);
});

test('a pass is kept when the same code fails stricter tests', async () => {
  const versions = new Versions();
  await versions.add(version(1, { code: 'same', outcome: 'passed' }));
  for (const atMs of [2, 3]) await versions.add(version(atMs, { code: 'same' }));
  const all = await versions.all();
  expect(all.map(({ outcome }) => outcome)).toEqual(['failed', 'passed']);
  expect(hasPassed(all, 1, 'same')).toBe(true);
  expect(hasPassed(all, 1, 'edited')).toBe(false);
  expect(hasPassed(all, 2, 'same')).toBe(false);
});

test('code that was never run is saved once, before it is replaced', async () => {
  const versions = new Versions();
  for (const [atMs, code] of ['one', 'two', 'one', 'two'].entries())
    await versions.add(version(atMs, { code, outcome: 'not run' }));
  expect((await versions.all()).map(({ code }) => code)).toEqual(['two', 'one']);
});

test('a step begins with the newest code that passed the one before', async () => {
  const versions = new Versions();
  await versions.add(version(1, { outcome: 'passed' }));
  await versions.add(version(2, { outcome: 'passed' }));
  await versions.add(version(3));
  const all = await versions.all();
  expect(passedOf(all, 1)).toBe('code 2');
  expect(passedOf(all, 2)).toBeUndefined();
});

test('two tabs add to the same list', async () => {
  const [here, there] = [new Versions(), new Versions()];
  await Promise.all([1, 2, 3, 4].map((n) => (n % 2 ? here : there).add(version(n))));
  expect(await here.all()).toHaveLength(4);
  expect(await there.all()).toEqual(await here.all());
});

test('full storage is reported, and the page keeps its versions', async () => {
  const versions = new Versions();
  await versions.add(version(1));
  vi.spyOn(IDBObjectStore.prototype, 'add').mockImplementation(() => {
    throw new DOMException('The quota has been exceeded.', 'QuotaExceededError');
  });
  await versions.add(version(2));
  expect(versions.kept).toBe(false);
  expect(await versions.all()).toEqual([version(2), version(1)]);
});

test('without storage, versions are kept in memory', async () => {
  vi.spyOn(IDBFactory.prototype, 'open').mockImplementation(() => {
    throw new DOMException('Not allowed here.', 'SecurityError');
  });
  const versions = new Versions();
  await versions.add(version(1, { outcome: 'passed' }));
  expect(passedOf(await versions.all(), 1)).toBe('code 1');
  expect(versions.kept).toBe(false);
});

test.each([
  ['storage', 'ferrisdb-workshop', storageWorkshop.versions],
  ['raft', 'ferrisdb-raft-workshop', raftWorkshop.versions],
] as const)('versions that a release saved in the %s workshop load', async (id, name, versions) => {
  await deleteDB(name);
  // The released schema. Do not update it when the current schema changes.
  const database = await openDB(name, 1, {
    upgrade: (db) =>
      db.createObjectStore('versions', { autoIncrement: true }).createIndex('step', 'step'),
  });
  for (const saved of versions) await database.add('versions', saved);
  database.close();
  expect(await new Versions(id).all()).toEqual(versions.toReversed());
});
