import { describe, expect, test } from 'vitest';
import {
  CHOICES,
  type ChoiceName,
  JOBS,
  meetsAll,
  resultOf,
  SOLUTION,
} from '../../../../src/chapters/tree/b-tree/choose.ts';
import {
  costOf,
  fullBarBytes,
  leafOf,
  parentOf,
} from '../../../../src/chapters/tree/b-tree/projection.ts';
import {
  atScale,
  both,
  loadOf,
  OPEN,
  SCALES,
  SIZES,
} from '../../../../src/chapters/tree/b-tree/scenario.ts';
import { BTreeSide, LsmSide } from '../../../../src/chapters/tree/b-tree/sides.ts';
import { KINDS, Workload } from '../../../../src/chapters/tree/b-tree/workload.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { liveTables } from '../../../../src/systems/store/projections/levels.ts';

describe('the figure of both trees', () => {
  test('rewinds', () => {
    checkRewind(both, {
      ...scriptOf(both),
      actions: [OPEN, loadOf('inserts', 48), loadOf('reads', 8)],
    });
  });

  test('the difference for one batch grows with the scale', { tags: 'extended' }, () => {
    const [small, medium, large] = SCALES.map((scale) => {
      const { state } = resultOfRun(both, atScale(scale));
      return costOf(state, 'btree') / costOf(state, 'lsm');
    });
    expect(small).toBeLessThan(8);
    expect(medium).toBeGreaterThan(10);
    expect(large).toBeGreaterThan(50);
  });

  test.each([
    ['batch sizes', [OPEN], [loadOf('inserts', 320, 0, 1), loadOf('inserts', 320, 0, 100)]],
    ['key orders', both.script, [loadOf('inserts', 8), loadOf('in order', 8)]],
    ['shares of reads', both.script, [loadOf('mixed', 100, 20), loadOf('mixed', 100, 95)]],
  ])('the bars for different %s have one scale', (_, given, loads) => {
    const [first, second] = loads.map((load) => resultOfRun(both, [...given, load]).state);
    expect(fullBarBytes(second!)).toBe(fullBarBytes(first!));
  });

  test.each([8, 48, 56, 320])('the log and the tables that are drawn hold all %i keys', (keys) => {
    const { levels, logged } = resultOfRun(both, [OPEN, loadOf('inserts', keys)]).state;
    expect(
      liveTables(levels).reduce((sum, { entries }) => sum + entries, logged.flat().length),
    ).toBe(keys);
  });

  test('the drawing matches the statistics of the tree', () => {
    const { state, entries, error } = resultOfRun(both, [
      OPEN,
      loadOf('inserts', 320),
      loadOf('overwrites', 160),
      loadOf('in order', 80),
    ]);
    expect(error).toBeUndefined();
    const leaves = [...state.tree.live.values()].filter(({ level }) => level === 0);
    expect(leaves.reduce((sum, { entries: count }) => sum + count, 0)).toBe(state.keys);
    expect(entries.some(({ event }) => event.type === 'btree.vacuum')).toBe(true);
    for (const { level, entries: children } of state.tree.live.values())
      if (level > 0) expect(children).toBeGreaterThan(1);
    const height = Math.max(...[...state.tree.live.values()].map(({ level }) => level));
    for (let level = 1; level <= height; level++) {
      const of = (at: number) => [...state.tree.live.values()].filter((page) => page.level === at);
      expect(of(level).reduce((sum, page) => sum + page.entries, 0)).toBe(of(level - 1).length);
    }
    const { btree } = state.counts ?? {};
    expect(btree?.spaceBytes).toBe(state.tree.pages * SIZES.pageBytes);
  });

  test('each key of a batch travels to a leaf that the batch rewrites', () => {
    for (const kind of ['inserts', 'in order'] as const) {
      const before = resultOfRun(both, both.script).state;
      const { tree, logged } = resultOfRun(both, [...both.script, loadOf(kind, 8)]).state;
      const replaced = [...before.tree.live.values()].filter(
        ({ page, level }) => level === 0 && !tree.live.has(page),
      );
      const targets = logged.at(-1)!.map((key) => leafOf(before.tree, tree, key));
      expect(new Set(targets)).toEqual(new Set(replaced.map(({ page }) => page)));
    }
  });

  test('the first leaf of a branch is drawn under that branch', () => {
    const { tree } = resultOfRun(both, [OPEN, loadOf('inserts', 400)]).state;
    const pages = [...tree.live.values()].sort((a, b) => (a.firstKey < b.firstKey ? -1 : 1));
    const branches = pages.filter(({ level }) => level === 1);
    const parents = pages.filter(({ level }) => level === 0).map((_, at) => parentOf(at, branches));
    expect(branches).toHaveLength(2);
    for (const [nth, { entries }] of branches.entries())
      expect(parents.filter((parent) => parent === nth)).toHaveLength(entries);
  });

  test('both trees find every written key, and their scans return equal counts', () => {
    const workload = new Workload(3);
    const lsm = new LsmSide(SIZES, () => {});
    const btree = new BTreeSide(SIZES, () => {});
    const keys = new Set<string>();
    for (const kind of ['inserts', 'in order', 'overwrites'] as const) {
      for (const step of workload.steps({ kind, operations: 200, batch: 7, reads: 0 })) {
        if (step.do !== 'write') throw new Error('only writes');
        for (const side of [lsm, btree]) side.write(step.operations);
        for (const [key] of step.operations) keys.add(key);
      }
    }
    for (const key of keys) expect([lsm.get(key), btree.get(key)]).toEqual([true, true]);
    expect([lsm.get('nothing'), btree.get('nothing')]).toEqual([false, false]);
    expect([lsm.scan('', 1000), btree.scan('', 1000)]).toEqual([keys.size, keys.size]);
  });

  test('links accept only known workloads', () => {
    for (const action of [
      { do: 'open', memtableBytes: 1, pageBytes: 512, memoryBytes: 16384 },
      { do: 'load', kind: 'bulk', operations: 8, batch: 8, reads: 0 },
      { do: 'load', kind: 'reads', operations: 1e9, batch: 8, reads: 0 },
    ])
      expect(both.parse(action)).toBeUndefined();
    for (const kind of KINDS) expect(both.parse(loadOf(kind, 16))).toEqual(loadOf(kind, 16));
  });
});

describe('the exercise: choose by workload', () => {
  const verdictOf = (choices: Readonly<Record<string, ChoiceName | undefined>>) =>
    meetsAll(
      JOBS.flatMap((job) => {
        const choice = choices[job.id];
        return choice ? [resultOf(job, choice)] : [];
      }),
    ).verdict;

  test('the solution is accepted, and an incomplete answer is not', () => {
    expect(verdictOf(SOLUTION)).toBe('right');
    expect(verdictOf({ ...SOLUTION, reports: undefined })).toBe('open');
  });

  test('each job has one choice within its limits, and no choice suits every job', {
    tags: 'extended',
  }, () => {
    for (const job of JOBS) {
      const fitting = CHOICES.filter((choice) => resultOf(job, choice).fits);
      expect(fitting, job.id).toEqual([SOLUTION[job.id]]);
    }
    for (const choice of CHOICES)
      expect(verdictOf({ sensors: choice, catalog: choice, reports: choice })).toBe('wrong');
  });
});
