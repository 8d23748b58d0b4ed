// The claim of each what-if figure. recorded.extended.test.ts and recorded.long.test.ts repeat the runs.

import { expect, test } from 'vitest';
import * as commit from '../../../src/chapters/distribution/commit/what-if.ts';
import * as election from '../../../src/chapters/distribution/election/what-if.ts';
import * as replication from '../../../src/chapters/distribution/replication/what-if.ts';
import * as log from '../../../src/chapters/durability/log-bytes/what-if.ts';
import * as recovery from '../../../src/chapters/durability/recovery/what-if.ts';
import * as indexes from '../../../src/chapters/sql/indexes/what-if.ts';
import * as mvcc from '../../../src/chapters/transactions/mvcc/what-if.ts';
import { BTREE_COSTS } from '../../../src/chapters/tree/b-tree/facts.ts';
import * as rowSize from '../../../src/chapters/tree/b-tree/what-if.ts';
import * as bloom from '../../../src/chapters/tree/bloom-and-compression/what-if.ts';
import { STRATEGY_COSTS } from '../../../src/chapters/tree/compaction/facts.ts';
import * as compaction from '../../../src/chapters/tree/compaction/what-if.ts';
import * as memtable from '../../../src/chapters/tree/memtable/what-if.ts';
import * as pages from '../../../src/chapters/tree/pages/what-if.ts';
import * as table from '../../../src/chapters/tree/table/what-if.ts';
import { importEdited } from '../../../src/kit/edited.ts';

const SEEDS = [2, 3, 4, 5, 6];

test('durability/log-bytes: a cut corrupts an overwrite, but an append at no byte', () => {
  for (const { overwritten } of log.RUNS.slice(1, -1))
    expect([log.BEFORE, log.AFTER]).not.toContainEqual(overwritten);
  for (let percent = 0; percent < 100; percent++)
    expect(log.append(percent / 100)).toEqual(log.BEFORE);
  expect(log.append(1)).toEqual(log.AFTER);
});

test('durability/recovery: only a replay that stops at the gap leaves a prefix', () => {
  expect(recovery.RUNS).toMatchObject([
    { replayed: [true, false, true], balance: -80 },
    { replayed: [true, false, false], balance: 0 },
  ]);
});

test('tree/memtable: a key behind the flush is lost, unless the memtable is frozen', () => {
  const lost = memtable.RUNS.filter(({ table }) => !table.includes(memtable.NEW_KEY));
  expect(lost.map(({ copied }) => copied)).toEqual([3, 4]);
  expect(memtable.RUNS.every(({ isKeptIfFrozen }) => isKeptIfFrozen)).toBe(true);
});

test('tree/table: a sparse index finds the same block in one read, with under a twelfth of the memory', () => {
  const [, sparse, dense] = table.RUNS;
  expect(table.RUNS.map(({ reads }) => reads.length)).toEqual([9, 1, 1]);
  expect(new Set(table.RUNS.map(({ reads }) => reads.at(-1)!.block)).size).toBe(1);
  expect(sparse!.indexBytes).toBeLessThan(dense!.indexBytes / 12);
});

test('tree/bloom-and-compression: the rates follow the formula, and are lowest with half of the bits set', () => {
  for (const { probes, passed } of bloom.RUNS) {
    const expected = (1 - Math.exp(-probes / bloom.BITS_PER_KEY)) ** probes;
    expect(Math.abs(passed / bloom.QUERIES / expected - 1)).toBeLessThan(0.1);
  }
  const [best] = bloom.RUNS.toSorted((a, b) => a.passed - b.passed);
  expect(best).toMatchObject({ probes: 4, setPercent: 49, passed: 559 }); // as in the text
});

test('tree/compaction: the runs differ only in the tombstone, without which the key returns', () => {
  const [dropped, kept] = compaction.RUNS;
  expect([dropped!.value, kept!.value]).toEqual(['49', null]);
  expect(dropped!.tables).toEqual(
    kept!.tables.map((one) => ({ ...one, rows: one.rows.filter(({ value }) => value !== null) })),
  );
});

test('tree/pages: wider nodes need fewer reads for the same rows', () => {
  expect(pages.RUNS.map(({ path }) => path.length)).toEqual([16, 4, 3]);
  for (const { path } of pages.RUNS) expect(path.at(-1)!.choices).toBe(0);
});

test('tree/b-tree: the B-tree writes two pages for any row, and so wins only with large rows', () => {
  for (const { rowBytes, btree, btreeLog } of rowSize.RUNS) {
    expect((btree * rowBytes) / 4096).toBeCloseTo(2, 1);
    expect((btreeLog * rowBytes) / 4096).toBeCloseTo(1, 1);
  }
  expect(rowSize.RUNS.map(({ lsm, btree }) => lsm < btree)).toEqual([true, true, true, false]);
});

test('tree/b-tree: the figure, the chart and the verdict agree about the shop’s rows', () => {
  const { lsm, btree } = rowSize.RUNS.find(({ rowBytes }) => rowBytes === 200)!;
  expect(lsm).toBe(STRATEGY_COSTS.random.leveled.write);
  expect(btree).toBe(BTREE_COSTS.random.sqlite.write);
  expect([lsm + 2 * 6, btree].map((factor) => (factor * 0.2).toFixed(1))).toEqual(['5.4', '8.0']);
});

test('transactions/mvcc: only a snapshot gives an interrupted report one price list', () => {
  for (const { newest } of mvcc.RUNS.slice(1, -1))
    expect([mvcc.OLD_PRICES, mvcc.NEW_PRICES]).not.toContainEqual(newest);
  for (const { snapshot } of mvcc.RUNS) expect(snapshot).toEqual(mvcc.OLD_PRICES);
});

test('distribution/election: only three votes elect exactly one leader', () => {
  expect(election.RUNS.map(({ leaders }) => leaders.toSorted())).toEqual([[2, 4], [4], [], []]);
  // The drawing has one candidate on each side.
  for (const { votes } of election.RUNS) expect(votes).toEqual([2, 2, 4, 4, 4]);
});

test('distribution/election: other seeds elect as many leaders', { tags: 'extended' }, async () => {
  for (const { needed, leaders } of election.RUNS)
    for (const seed of SEEDS)
      expect((await election.elect(needed, seed)).leaders).toHaveLength(leaders.length);
});

function expectOnlyThreeCopiesToWork(run: (typeof replication.RUNS)[number]) {
  const { copies, isAcknowledged, before, after, acceptsWrites } = run;
  expect(isAcknowledged).toBe(true);
  expect(before.filter(({ hasWrite }) => hasWrite)).toHaveLength(copies);
  expect(after.find(({ isLeader }) => isLeader)!.hasWrite).toBe(copies >= 3);
  expect(acceptsWrites).toBe(copies <= 3);
}

test('distribution/replication: fewer than three copies lose a write, and more block the next', () => {
  for (const run of replication.RUNS) expectOnlyThreeCopiesToWork(run);
});

test('distribution/replication: other seeds have the same outcomes', {
  tags: 'extended',
}, async () => {
  for (const { copies } of replication.RUNS)
    for (const seed of SEEDS)
      expectOnlyThreeCopiesToWork(await replication.replicate(copies, seed));
});

test('distribution/replication: without the term check, Figure 8 overwrites a committed entry', () => {
  const holders = (servers: readonly { id: number; hasWrite: boolean }[]) =>
    servers.flatMap(({ id, hasWrite }) => (hasWrite ? id : []));
  expect(replication.OLD_TERM_RUNS.map(({ checksTerm }) => checksTerm)).toEqual([false, true]);
  for (const { checksTerm, isCommitted, before, after } of replication.OLD_TERM_RUNS) {
    expect(isCommitted).toBe(!checksTerm);
    expect(holders(before)).toEqual([1, 2, 3]);
    expect(holders(after)).toEqual([1]);
    expect(after.find(({ isLeader }) => isLeader)?.id).toBe(5);
  }
});

test('distribution/commit: money is missing between the requests, and a crash loses it', () => {
  expect(commit.RUNS.map(({ between }) => between.total)).toEqual([170, 170]);
  expect(commit.RUNS.map(({ after }) => after.total)).toEqual([170, 200]);
});

test.each(['no such text', 'probes'])('all chapters: an edit of "%s" is rejected', async (find) => {
  const file = 'engine/lsm/table/bloom.ts';
  await expect(importEdited(file, { file, find, replace: '' })).rejects.toThrow('Update the edit');
});

test('sql/indexes: 100 rows take 3, 83 or none of 196 pages', () => {
  const count = (leaves: string, letter: string) => leaves.split(letter).length - 1;
  expect(
    indexes.RUNS.map(({ rowCount, leaves }) => [
      rowCount,
      leaves.length,
      count(leaves, 'r'),
      count(leaves, 'm'),
    ]),
  ).toEqual([
    [100, 196, 3, 0],
    [100, 196, 83, 0],
    [100, 196, 0, 83],
  ]);
});
