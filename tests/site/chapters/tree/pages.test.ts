// Compares the decoded B-tree with SQLite's own answers, and the captions with the tree.

import { beforeAll, expect, test } from 'vitest';
import { find, insert, open, STORIES } from '../../../../src/chapters/tree/pages/histories.ts';
import { linesOf, sidesWithLeaves } from '../../../../src/chapters/tree/pages/layout.ts';
import { pageTree } from '../../../../src/chapters/tree/pages/scenario.ts';
import { execute } from '../../../../src/chapters/tree/pages/session.ts';
import {
  type Action,
  LEAF_ROWS,
  type PagesEvent,
  type Table,
} from '../../../../src/chapters/tree/pages/state.ts';
import { numbersByLevel, pathTo } from '../../../../src/chapters/tree/pages/tree.ts';
import { planCue } from '../../../../src/kit/cue/cue.ts';
import { Random } from '../../../../src/kit/engine.ts';
import { checkRun } from '../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { DATABASE } from '../../../../src/systems/sql/sqlite/disk.ts';
import { decodePage, pageBytesOf, pageOf } from '../../../../src/systems/sql/sqlite/page.ts';
import { Results } from '../../../../src/systems/sql/sqlite/replay.ts';
import { connectSqlite, machine } from '../../../support/sqlite-figures.ts';

beforeAll(connectSqlite);

function randomInserts(length: number) {
  const random = new Random(length);
  return Array.from({ length }, () => insert(1 + random.below(999)));
}

function expectSameTree(table: Table, insertCount: number): void {
  execute(machine, [open(table), ...randomInserts(insertCount)]);
  const { disk } = machine;
  const file = disk.read(DATABASE)!;
  const pages = numbersByLevel(file)
    .flat()
    .map((number) => pageOf(file, number));
  const database = machine.boot(disk);
  expect(
    pages.map(({ number, kind, keys }) => [number, Number(kind === 'leaf'), keys.length]),
  ).toEqual(
    database.selectArrays(
      `SELECT pageno, pagetype = 'leaf', ncell FROM dbstat WHERE name = 'orders' ORDER BY length(path), path`,
    ),
  );
  const keys = pages.flatMap((page) => (page.kind === 'leaf' ? page.keys : []));
  expect(keys).toEqual(database.selectValues('SELECT id FROM orders'));
  const size = pageBytesOf(file);
  for (const key of [0, 50, 1e6, ...pages[0]!.keys.flatMap((bound) => [bound, bound + 1])]) {
    machine.boot(disk).exec(`SELECT * FROM orders WHERE id = ${key}`);
    const read = machine.reads
      .filter(({ offset }) => offset >= size)
      .map(({ offset }) => offset / size + 1);
    expect(pathTo(file, key).map(({ number }) => number)).toEqual(read);
  }
}

test.each(['small', 'full-leaf', 'full-root'] as const)(
  '%s: the pages, keys and reads are SQLite’s',
  (table) => expectSameTree(table, 40),
);

test('large: the pages, keys and reads are SQLite’s', { tags: 'extended' }, () =>
  expectSameTree('large', 0),
);

test('an insert changes other pages exactly if its leaf is full, and its key is always drawn', {
  tags: 'extended',
}, () => {
  for (const events of execute(machine, [open('full-leaf'), ...randomInserts(150)])) {
    const request = events.find((event) => event.type === 'pages.request')!;
    const leaf = events.findLast((event) => event.type === 'pages.visit')!;
    const result = events.at(-1);
    if (result?.type !== 'pages.insert') continue;
    const { count } = request.levels.at(-1)!.pages.find(({ number }) => number === leaf.page)!;
    expect(result.written.length > 1).toBe(count === LEAF_ROWS);
    expect(result.levels.at(-1)!.pages.flatMap(({ keys }) => keys)).toContain(request.request.key);
  }
});

test.for(['full-leaf', 'full-root'] as const)(
  '%s: random inserts are narrated',
  { tags: 'extended' },
  (table) => {
    const result = run(pageTree, {
      ...scriptOf(pageTree),
      actions: [open(table), ...randomInserts(40)],
    });
    expect(result.error).toBeUndefined();
    checkRun(pageTree, result);
  },
);

test('large: the drawing accounts for the rows and leaves that it omits', {
  tags: 'extended',
}, () => {
  const keys = [1, 37, 31_416, 31_430, 100_000];
  const [, ...lookups] = execute(machine, [open('large'), ...keys.map(find)]);
  const file = machine.disk.read(DATABASE)!;
  const sides = lookups.map((events, index) => {
    const { levels } = events.find((event) => event.type === 'pages.request')!;
    const leaves = levels.at(-1)!.pages;
    expect(leaves.flatMap((leaf) => linesOf(leaf, levels))).toContain(keys[index]);
    for (const leaf of leaves) {
      const rows = linesOf(leaf, levels).flatMap((line) =>
        typeof line === 'number' ? line : Array(Number(line.match(/\d+/))).fill(expect.anything()),
      );
      expect(pageOf(file, leaf.number).keys).toEqual(rows);
    }
    return sidesWithLeaves(levels).join();
  });
  expect(sides).toEqual(['right', 'right', 'left,right', 'left,right', 'left']);
});

test('a split highlights every page that it wrote', () => {
  const [given, play] = [STORIES.small.slice(0, 4), STORIES.small[4]!];
  const { focus } = planCue({ of: pageTree, given, play, outcome: 'wrote 5 pages' });
  expect(focus.toSorted()).toEqual([2, 4, 5, 6, 7].map((page) => `page-${page}`));
});

test('a long link stops at the limit', () => {
  const results = new Results<Action, PagesEvent>({}, () => expect.unreachable());
  results.execute = () => [[]];
  const scenario = { ...pageTree, ...results.startingWith(open('small')) };
  const { error } = run(scenario, { ...scriptOf(pageTree), actions: Array(2000).fill(find(1)) });
  expect(error).toMatchObject({ action: 200, message: 'It has reached the limit of 200 actions.' });
});

test('a damaged or truncated page is decoded without an exception', () => {
  execute(machine, [open('small')]);
  const leaf = machine.disk.read(DATABASE)!.slice(1024, 1536);
  const kinds = [...leaf.keys()].flatMap((at) =>
    [leaf.with(at, 255), leaf.subarray(0, at)].map((bytes) => decodePage(bytes, 3).kind),
  );
  expect(new Set(kinds)).toEqual(new Set(['leaf', 'corrupt']));
});
