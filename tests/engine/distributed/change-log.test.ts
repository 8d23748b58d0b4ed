// The change log of a simulated cluster, on every commit path.

import { describe, expect, test } from 'vitest';
import { EMPTY_BYTES, equalBytes, utf8 } from '../../../engine/base/bytes.ts';
import { Random } from '../../../engine/base/random.ts';
import { HEADER_KEY, LOG_SPAN } from '../../../engine/distributed/change-log/keys.ts';
import { TOO_LARGE_TO_SPLIT } from '../../../engine/distributed/change-log/protection.ts';
import type { Decision } from '../../../engine/distributed/coordinator/state.ts';
import type { ReadPoint } from '../../../engine/distributed/messages.ts';
import { COMMIT_BYTES_MAX, COMMIT_PATHS, positionIn } from '../../../engine/distributed/records.ts';
import { TICKS_PER_MS } from '../../../engine/env/program.ts';
import { Batch, BatchHeader } from '../../../engine/lsm/batch.ts';
import type { LoggedCommit } from '../../../engine/lsm/change-log.ts';
import { ReadSet } from '../../../engine/txn/read-set.ts';
import { versionstampOf } from '../../../engine/txn/versionstamp.ts';
import {
  ALL,
  AMPLE,
  commitOf,
  keysOf,
  LoggingCluster,
  ok,
  putOf,
  TOP_KEY,
} from './logging-cluster.ts';

const EXTENDED = { tags: 'extended' };

describe.each(COMMIT_PATHS)('on the path %s', (path) => {
  test('each transaction is one commit, and a reader can resume after any of them', () => {
    const cluster = new LoggingCluster(path);
    const start = cluster.retain();
    const names = Array.from({ length: 8 }, (_, i) => `k${i}`);
    const responses = names.map((name) =>
      cluster.start(commitOf(new Batch().put(utf8(name), EMPTY_BYTES))),
    );
    cluster.until(() => responses.every((response) => response()));
    const commits = cluster.commitsAfter(start);
    const logged = commits.map((one) => [
      keysOf([one])[0],
      one.position.version,
      one.position.index,
    ]);
    const decided = responses.map((response, i) => {
      const { version, key } = response() as Decision;
      return [names[i], version, positionIn(key)];
    });
    expect(logged.toSorted()).toEqual(decided);
    const isBatched = commits.some(({ position }) => position.index > 0);
    expect(isBatched).toBe(path === 'proxies' || path === 'log-servers');
    for (const [i, { position }] of commits.entries())
      expect(cluster.commitsAfter(position)).toEqual(commits.slice(i + 1));
    expect(cluster.status().newest).toEqual(commits.at(-1)!.position);
  });

  test('applications can neither see nor delete the log', () => {
    const cluster = new LoggingCluster(path);
    const start = cluster.retain();
    const everything = new Batch().deleteRange(EMPTY_BYTES, utf8('\0'));
    cluster.ask(commitOf(everything, { openEnded: [0] }));
    cluster.ask(commitOf(new Batch().put(utf8('a'), EMPTY_BYTES).put(TOP_KEY, EMPTY_BYTES)));
    expect(cluster.keys()).toEqual(['61', 'ffffff']);
    expect(cluster.keys(true, 2)).toEqual(['ffffff', '61']);
    cluster.ask(commitOf(new Batch().delete(HEADER_KEY).deleteRange(utf8('b'), TOP_KEY)));
    expect(cluster.keys()).toEqual(['61', 'ffffff']);
    cluster.ask(commitOf(everything, { openEnded: [0] }));
    expect(cluster.keys()).toEqual([]);
    const commits = cluster.commitsAfter(start);
    expect(commits).toHaveLength(4);
    expect(commits[3]).toMatchObject({ writes: everything.bytes, openEnded: [0] });
  });

  test('aborted, duplicate and empty commits are not logged', () => {
    const cluster = new LoggingCluster(path, { network: { duplicatePpm: 300_000 } });
    const start = cluster.retain();
    const reads = new ReadSet();
    reads.addKey(utf8('n'));
    const stale = { readVersion: cluster.begin().version, reads: reads.bytes };
    const increment = new Batch().put(utf8('n'), utf8('1'));
    const responses = [1, 2, 3, 4].map(() => cluster.start(commitOf(increment, stale)));
    responses.push(cluster.start(putOf('last')), cluster.start(commitOf(new Batch())));
    cluster.until(() => responses.every((response) => response()));
    expect(keysOf(cluster.commitsAfter(start)).sort()).toEqual(['last', 'n']);
  });

  test('versionstamps and expiry times are resolved', () => {
    const cluster = new LoggingCluster(path);
    const start = cluster.retain();
    const writes = new Batch().putExpiring(new Uint8Array(10), EMPTY_BYTES, 5_000);
    cluster.ask(commitOf(writes, { stamps: [BatchHeader.size + 2] }));
    const [{ position, writes: logged }] = cluster.commitsAfter(start) as [LoggedCommit];
    const stamp = versionstampOf(position.version, position.index);
    expect(logged).toEqual(
      new Batch().putExpiring(stamp, EMPTY_BYTES, position.timeMs + 5_000).bytes,
    );
  });

  test.each([1, 2, 3])(
    'a reader misses nothing across crashes and moves, seed %i',
    EXTENDED,
    (seed) => {
      const coordinator = { snapshotEntries: 20, snapshotBytesMin: 0 };
      const cluster = new LoggingCluster(path, { storage: 5, coordinator }, seed);
      const { world } = cluster;
      const random = new Random(seed);
      const start = cluster.retain();
      const seen: LoggedCommit[] = [];
      const decisions = new Map<string, () => unknown>();
      for (let round = 0; round < 12; round++) {
        for (let i = 0; i < 5; i++)
          decisions.set(`${round}.${i}`, cluster.start(putOf(`${round}.${i}`)));
        world.run(random.below(6_000));
        const holders = cluster.view.ranges.at(-1)!.copies.map(({ node }) => node!);
        const [from, to] = [
          random.pick(holders),
          [11, 12, 13, 14, 15].find((one) => !holders.includes(one)),
        ];
        const node = round % 3 === 0 ? cluster.leader : from;
        if (round % 3 === 2) cluster.send({ admin: 'move', key: 'z', from, to });
        else world.act({ do: 'crash', node, survive: 'nothing' });
        seen.push(...cluster.commitsAfter(seen.at(-1)?.position ?? start));
        if (round % 3 !== 2) world.act({ do: 'restart', node });
        cluster.run(1_000);
      }
      seen.push(...cluster.commitsAfter(seen.at(-1)!.position));
      const acknowledged = [...decisions].map(([key, decision]) => [
        key,
        (decision() as Decision).version,
      ]);
      expect(seen.map((one) => [keysOf([one])[0], one.position.version]).sort()).toEqual(
        acknowledged.sort(),
      );
      expect(cluster.commitsAfter(start)).toEqual(seen);
      expect(cluster.ask({ type: 'compare', start: HEADER_KEY })).toMatchObject({
        differingKeys: 0,
        skipped: [],
      });
      expect(cluster.events('node.fail')).toEqual([]);
    },
  );
});

test('a position must be a commit of this log', () => {
  const cluster = new LoggingCluster();
  expect(cluster.ask({ type: 'change log' }).outcome).toBe('not retained');
  const start = cluster.retain();
  cluster.put('a', '1');
  const { newest } = cluster.status();
  for (const position of [start, newest])
    for (const field of ['log', 'version', 'index', 'timeMs'] as const) {
      const altered = { ...position, [field]: position[field] + 1000 };
      expect(cluster.changes(altered).outcome).toBe('unknown position');
    }
  cluster.call({ admin: 'retain' });
  expect(cluster.changes(newest).outcome).toBe('not retained');
  expect(cluster.view).not.toHaveProperty('changeLog');
  const restart = cluster.retain();
  expect(cluster.changes(newest).outcome).toBe('unknown position');
  expect(cluster.status().newest).toEqual(restart);
});

test('the position of a version is its last commit, or else the start of the log', () => {
  const cluster = new LoggingCluster();
  const before = cluster.begin();
  const start = cluster.retain();
  const idle = cluster.begin();
  const { version } = cluster.put('a', '1');
  cluster.ask(commitOf(new Batch()));
  const later = cluster.begin();
  cluster.put('b', '2');
  const at = (readPoint: ReadPoint) => cluster.ask({ type: 'position', readPoint });
  expect(at(before).outcome).toBe('not retained');
  expect(at(idle)).toMatchObject({ position: start });
  expect(at(later)).toMatchObject({ position: { version } });
});

test('a reader waits for the next commit, for its time limit, or for the end of the log', () => {
  const cluster = new LoggingCluster();
  const wait = () =>
    cluster.start({ type: 'changes', after: cluster.status().newest, waitMs: 500 });
  cluster.retain();
  let response = wait();
  cluster.run(450);
  expect(response()).toBeUndefined();
  cluster.run(100);
  expect(response()).toEqual({ outcome: 'ok', commits: [], more: false });
  response = wait();
  cluster.run(50);
  cluster.put('a', '1');
  cluster.run(20);
  expect(keysOf(ok(response()!).commits)).toEqual(['a']);
  response = wait();
  cluster.run(50);
  cluster.call({ admin: 'retain' });
  cluster.run(20);
  expect(response()).toEqual({ outcome: 'not retained' });
});

test('entries of the log neither wake a watch nor cause a conflict', () => {
  const cluster = new LoggingCluster();
  cluster.retain();
  const span = { start: utf8('m'), end: undefined };
  const readPoint = cluster.begin();
  cluster.put('a', 'before the watch');
  const fired = cluster.start({ type: 'watch', span, readPoint });
  cluster.run(50);
  cluster.put('a', 'during the watch');
  cluster.retain({ ...AMPLE, bytesMax: 1 });
  expect(fired()).toBeUndefined();
  const reads = new ReadSet();
  reads.addSpan(span);
  const writes = new Batch().put(TOP_KEY, EMPTY_BYTES);
  const commit = commitOf(writes, { readVersion: readPoint.version, reads: reads.bytes });
  expect(cluster.ask(commit)).toMatchObject({ outcome: 'done' });
  cluster.until(() => fired() === 'changed');
});

test('the size limit discards the oldest commits, and a reader behind it is told', () => {
  const cluster = new LoggingCluster();
  const start = cluster.retain({ ...AMPLE, bytesMax: 10_000 });
  for (let i = 10; i < 30; i++) cluster.put(`${i}`, 'v'.repeat(900));
  cluster.run(300);
  const { oldest, bytes } = cluster.status();
  expect(bytes).toBeLessThanOrEqual(10_000);
  expect(cluster.changes(start)).toEqual({ outcome: 'expired', oldest });
  expect(keysOf(cluster.commitsAfter(oldest))).toEqual(
    Array.from({ length: 10 }, (_, i) => `${20 + i}`),
  );
  cluster.until(() => cluster.view.tailBytes === 0);
});

test('the age limit holds in an idle cluster, which then appends nothing', () => {
  const cluster = new LoggingCluster();
  const start = cluster.retain({ ...AMPLE, ageMsMax: 1_000 });
  cluster.put('a', '1');
  const { newest } = cluster.status();
  cluster.run(850);
  expect(cluster.commitsAfter(start)).toHaveLength(1);
  cluster.run(300);
  expect(cluster.status()).toMatchObject({ oldest: newest, newest, bytes: 0 });
  expect(cluster.commitsAfter(newest)).toEqual([]);
  cluster.run(2_000);
  expect(
    cluster.events('coordinator.apply').filter(({ record }) => record === 'time'),
  ).toHaveLength(3);
});

test('retention starts only if every server responds, and a delayed record cannot end it', () => {
  const cluster = new LoggingCluster('direct', { storage: 4 });
  cluster.world.act({ do: 'crash', node: 14 });
  expect(cluster.call({ admin: 'retain', retention: AMPLE }).outcome).toBe('no effect');
  expect(cluster.call({ admin: 'retain' }).outcome).toBe('done');
  cluster.world.act({ do: 'restart', node: 14 });
  const { version } = cluster.retain();
  const delayed = { type: 'retain', basedOn: version - 1, log: 1, retention: undefined } as const;
  expect(cluster.state.apply(delayed, cluster.state.version + 1, 0)?.outcome).toBe('no effect');
});

test('a commit of the maximum size is read whole, and only once', EXTENDED, () => {
  const network = { queueBytesMax: 128 << 20 };
  const cluster = new LoggingCluster('direct', { network });
  const start = cluster.retain();
  const value = Uint8Array.from({ length: (COMMIT_BYTES_MAX >> 1) - 50 }, (_, i) => i % 251);
  const writes = new Batch().put(utf8('a'), value).put(utf8('b'), value);
  expect(cluster.ask(commitOf(writes))).toMatchObject({ outcome: 'done' });
  const [commit] = cluster.commitsAfter(start) as [LoggedCommit];
  expect(equalBytes(commit.writes, writes.bytes)).toBe(true);
  const reads = cluster.events('storage.read').length;
  expect(cluster.commitsAfter(commit.position)).toEqual([]);
  expect(cluster.events('storage.read').length - reads).toBe(4);
});

test('a commit with too many range deletes across the log is rejected', EXTENDED, () => {
  const cluster = new LoggingCluster();
  const start = cluster.retain();
  const writes = new Batch();
  for (let i = 0; i <= 100_000; i++) writes.deleteRange(EMPTY_BYTES, TOP_KEY);
  expect(cluster.ask(commitOf(writes))).toMatchObject({
    outcome: 'no effect',
    key: TOO_LARGE_TO_SPLIT,
  });
  expect(cluster.commitsAfter(start)).toEqual([]);
});

describe('a log that outgrows a range', EXTENDED, () => {
  const DATA_BYTES = 200_000;

  function filledCluster(): LoggingCluster {
    const windowTicks = 1_000 * TICKS_PER_MS;
    const server = { windowTicks, store: { memtableBytes: 8_192, tableBytes: 8_192 } };
    const coordinator = { windowTicks, balances: true, rangeBytesMax: 40_000 };
    const cluster = new LoggingCluster('direct', { server, coordinator });
    cluster.retain();
    for (let i = 0; i < 100; i++) cluster.put('k', 'x'.repeat(DATA_BYTES / 100));
    cluster.run(5_000);
    return cluster;
  }

  test('is split off whole, and stays hidden', () => {
    const cluster = filledCluster();
    const starts = cluster.state.map.ranges.map(({ start }) => start);
    expect(starts.slice(-2)).toEqual([LOG_SPAN.start, LOG_SPAN.end]);
    expect([cluster.keys(), cluster.keys(true)]).toEqual([['6b'], ['6b']]);
    const fired = cluster.start({
      type: 'watch',
      span: { ...ALL, start: utf8('m') },
      readPoint: cluster.begin(),
    });
    cluster.put('k', 'last');
    cluster.run(500);
    expect(fired()).toBeUndefined();
    expect(cluster.commitsAfter(cluster.status().oldest)).toHaveLength(101);
  });

  test.each([undefined, { ...AMPLE, ageMsMax: 1_000 }])(
    'frees its space with retention %o',
    (retention) => {
      const cluster = filledCluster();
      const usedBytes = () => cluster.world.node(11).disk.usedBytes;
      expect(usedBytes()).toBeGreaterThan(DATA_BYTES);
      cluster.call({ admin: 'retain', retention });
      cluster.until(() => usedBytes() < DATA_BYTES / 4 && cluster.view.ranges.length === 1);
    },
  );
});
