// Runs the change stream suite in Node, and tests what is specific to one backend.

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  Database,
  memoryFiles,
  open,
  SimulatedCluster,
  TICKS_PER_MS,
} from '../../../engine/index.ts';
import { applySimulatedCommitPath } from '../../support/commit-path.ts';
import { openEmpty, outcomeOf } from '../api/backends.ts';
import { changeStreams, positionNow } from './changes.ts';

describe('this thread', () => changeStreams(() => openEmpty('local')));
describe('a worker', () => changeStreams(() => openEmpty('worker')));

describe('a shared database', { tags: 'extended' }, () =>
  changeStreams(async () => {
    const db = await open({ files: memoryFiles('changes'), shared: true, encoding: 'utf8' });
    onTestFinished(() => db.close().then(() => memoryFiles('changes').destroy()));
    return db;
  }),
);

describe('a cluster', { tags: 'extended' }, () => {
  let seed = 0;
  let cluster: SimulatedCluster;
  async function openCluster(): Promise<Database<'utf8'>> {
    cluster = new SimulatedCluster({ seed: ++seed, storage: 4 });
    applySimulatedCommitPath(cluster.world);
    const db = cluster.open('utf8');
    onTestFinished(() => db.close());
    return db;
  }
  changeStreams(openCluster);

  test('a stream outlasts an outage of all coordinators', async () => {
    const db = await openCluster();
    await db.retainChanges();
    await using stream = db.changes({ after: await positionNow(db) });
    const commits = stream[Symbol.asyncIterator]();
    await db.put('a', '1');
    await commits.next();
    const { admin } = Database.backendOf(db);
    const reads = vi.spyOn(admin, 'readChanges');
    for (const node of [1, 2, 3]) cluster.act({ do: 'crash', node });
    const second = commits.next();
    const hasFailed = () => reads.mock.settledResults.some(({ type }) => type === 'rejected');
    await expect.poll(hasFailed, { timeout: 60_000 }).toBe(true);
    for (const node of [1, 2, 3]) cluster.act({ do: 'restart', node });
    cluster.act({ do: 'run', ticks: 5000 * TICKS_PER_MS });
    await db.put('b', '2');
    expect((await second).value?.changes).toEqual([{ type: 'put', key: 'b', value: '2' }]);
  });

  test('leaving a copy releases its snapshot', async () => {
    const db = await openCluster();
    await db.retainChanges();
    for (const key of 'abcd') await db.put(key, 'x'.repeat(90_000));
    for await (const _ of db.changes()) {
      expect(cluster.openSnapshots).toBe(1);
      break;
    }
    expect(cluster.openSnapshots).toBe(0);
  });
});

test('the end of an import is reported to a range that it has passed', {
  tags: 'extended',
}, async () => {
  const [db, other] = [await openEmpty('local'), await openEmpty('local')];
  await db.retainChanges();
  const after = await positionNow(db);
  for (let i = 10; i < 50; i++) await other.put(`key/${i}`, 'x'.repeat(100_000));
  await db.import(other.export());
  const range = { lte: 'key/10', follow: false };
  const [first, ...rest] = await Array.fromAsync(db.changes({ ...range, after }));
  expect([first?.changes.length, first?.isPartial]).toEqual([1, true]);
  expect(rest).toMatchObject([{ changes: [], isPartial: false }]);
  expect(await Array.fromAsync(db.changes({ ...range, after: first?.position }))).toEqual(rest);
});

test('invalid arguments are rejected', async () => {
  const db = await openEmpty('local');
  const limits = [true, null, 5, { bytesMax: 512 }, { ageMsMax: 24 }, { bytesMax: 1 / 0 }];
  for (const given of limits)
    expect(await outcomeOf(() => db.retainChanges(given as never))).toBe('FERRIS_INVALID_ARGUMENT');
  expect(await db.changeLog()).toBeUndefined();
  const positions = ['', 'now', 7, {}, Promise.resolve('')].map((after) => ({ after }));
  const others = [{ follow: 'no' }, { progressMs: -1 }, { signal: {} }, { gt: 'a', gte: 'a' }];
  for (const given of [...positions, ...others])
    expect(await outcomeOf(() => db.changes(given as never))).toBe('FERRIS_INVALID_ARGUMENT');
});
