import { describe, expect, test } from 'vitest';
import {
  rowCountOf,
  shelvesBetween,
} from '../../../../src/chapters/tree/compaction/merge-layout.ts';
import {
  merge,
  PARTIAL_COMPACTION,
} from '../../../../src/chapters/tree/compaction/merge-scenario.ts';
import {
  CROWDED_TABLES_MAX,
  type MergeAction,
  TABLES_MAX,
} from '../../../../src/chapters/tree/compaction/merge-world.ts';
import {
  beatsThePicker,
  PICKER,
  SOLUTION,
} from '../../../../src/chapters/tree/compaction/picker-check.ts';
import {
  beatThePicker,
  type PickerState,
  RUNS_MAX,
  withOverlapping,
} from '../../../../src/chapters/tree/compaction/picker-scenario.ts';
import {
  type PickerAction,
  WRITES,
} from '../../../../src/chapters/tree/compaction/picker-world.ts';
import { slabsBetween } from '../../../../src/chapters/tree/compaction/slab-motion.ts';
import { slabsOf } from '../../../../src/chapters/tree/compaction/slabs.ts';
import {
  bytesOf,
  type SideState,
  spaceOf,
  tablesAt,
} from '../../../../src/chapters/tree/compaction/trees-projection.ts';
import {
  BURST,
  BURST_BATCHES,
  compaction,
  treesAfter,
} from '../../../../src/chapters/tree/compaction/trees-scenario.ts';
import {
  POLICIES,
  type TreesAction,
} from '../../../../src/chapters/tree/compaction/trees-world.ts';
import { trial } from '../../../../src/chapters/tree/compaction/trial.ts';
import { Random } from '../../../../src/kit/engine.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { liveTables } from '../../../../src/systems/store/projections/levels.ts';
import { sampleSize } from '../../../support/tiers.ts';
import { FRAME_MS, framesOf } from '../frames.ts';
import { sentencesAfter } from '../sentences.ts';

const entriesIn = ({ tree }: SideState) =>
  liveTables(tree).reduce((sum, { entries }) => sum + entries, 0);
const history = (actions: readonly TreesAction[]) => ({ ...scriptOf(compaction), actions });
const small = treesAfter({}, BURST_BATCHES);

describe('the figure of a merge', () => {
  type Press = 'write' | 'read' | 'compact';
  const actionsOf = (...names: Press[]): MergeAction[] => names.map((name) => ({ do: name }));
  const stateAfter = (...names: Press[]) => resultOfRun(merge, actionsOf(...names)).state;

  test('the output holds the newest value of each key that is not deleted, in every round', () => {
    for (const round of [['write'], ['write', 'compact', 'write']] as const) {
      const rows = stateAfter(...round).tables.flatMap((table) => table.rows);
      const newest = rows
        .filter((row) =>
          rows.every(({ key, sequence }) => key !== row.key || sequence <= row.sequence),
        )
        .filter(({ value }) => value !== null)
        .sort((a, b) => (a.key < b.key ? -1 : 1));
      const { tables, dropped, cost } = stateAfter(...round, 'read', 'compact');
      expect(tables.map((table) => table.rows)).toEqual([newest]);
      expect(dropped).toHaveLength(rows.length - newest.length);
      expect(cost).toEqual({ before: TABLES_MAX, after: 1 });
    }
  });

  test('a compaction shows the cost of the earlier read, even if the reader skipped it', {
    tags: 'extended',
  }, () => {
    const flush = (...puts: string[]): MergeAction => ({ do: 'flush', puts, deletes: [] });
    for (const given of [
      actionsOf('write'),
      actionsOf('write', 'compact', 'write'),
      [flush('jam'), flush('jam'), flush('egg', 'fig'), flush('egg', 'tea')],
      [flush('tea'), flush('egg', 'tea')],
      [flush('jam'), { do: 'flush', puts: [], deletes: [], adds: ['jam'] }],
      [{ do: 'write' }, { do: 'get', key: 'fig' }],
    ] satisfies MergeAction[][]) {
      const costAfter = (name: Press) => resultOfRun(merge, [...given, { do: name }]).state.cost;
      expect(costAfter('compact')).toEqual({ before: costAfter('read').before, after: 1 });
    }
  });

  test('newer tables are drawn above older ones at every moment, without overlapping', () => {
    const puts = [...'abcd'].map((key): MergeAction => ({ do: 'put', key }));
    for (const actions of [
      actionsOf('write', 'compact', 'write'),
      PARTIAL_COMPACTION,
      [...actionsOf('write'), ...puts, ...actionsOf('compact'), ...puts],
    ]) {
      let state = merge.initial;
      for (const entry of resultOfRun(merge, actions).entries) {
        const before = state;
        state = merge.project(state, entry);
        for (const progress of [0, 0.5, 1]) {
          const shelves = shelvesBetween(before, state, progress);
          const rows = [...shelves.sort((a, b) => b.number - a.number).map(({ row }) => row), 0];
          for (let i = 1; i < rows.length; i++)
            expect(rows[i - 1]! - rows[i]!).toBeGreaterThan(0.99);
          if (progress === 1) expect(rows[0]).toBeLessThanOrEqual(rowCountOf(state));
        }
      }
    }
  });

  const put = (key: string): MergeAction => ({ do: 'put', key });
  const remove = (key: string): MergeAction => ({ do: 'delete', key });
  const get = (key: string): MergeAction => ({ do: 'get', key });
  const COMPACT: MergeAction = { do: 'compact' };
  const told = (...actions: MergeAction[]) =>
    sentencesAfter(merge, (player) => player.actInstead([{ do: 'write' }, ...actions]));

  test('a read of any key states its result and its cost', () => {
    const keys = ['ham', 'egg', 'fig', 'kiwi', 'zoo'];
    expect(keys.map((key) => told(get(key)).at(-1))).toMatchInlineSnapshot(`
      [
        "The read of ham returns 68. It checked 1 table.",
        "The read of egg returns 95. It checked 1 table, and skipped 1 by key range.",
        "The read of fig returns nothing, because it stops at a tombstone. It checked 2 tables, and skipped 1 by key range.",
        "The read of kiwi returns nothing. It checked 6 tables.",
        "No table’s key range includes zoo, so the read returns nothing without checking a table.",
      ]
    `);
  });

  test('a put and a delete state what they hide', () => {
    const writes = [put('kiwi'), put('fig'), remove('jam'), remove('kiwi')];
    expect(writes.flatMap((write) => told(write))).toMatchInlineSnapshot(`
      [
        "The client puts kiwi. A flush writes table 16 with the new value, 28, which is the key’s only entry.",
        "The client puts fig. A flush writes table 16 with the new value, 28, which hides 3 older entries.",
        "Deleting jam erases nothing. A flush writes table 16 with a tombstone, which hides 1 older entry.",
        "Deleting kiwi erases nothing. A flush writes table 16 with a tombstone, which is the key’s only entry.",
      ]
    `);
  });

  test('a compaction narrates the reader’s keys', () => {
    const writes = [remove('apple'), put('fig'), remove('ham'), remove('jam')];
    expect(told(...writes, COMPACT)).toMatchInlineSnapshot(`
      [
        "apple was deleted, so nothing is copied. Its tombstone is dropped.",
        "The merge copies the newest value of egg, 95, to a new table, and 2 older entries are dropped.",
        "The merge continues in key order, and the newest entry of each key wins. It drops 2 deleted keys.",
        "The new table replaces the 10 inputs, which are deleted. Of their 21 entries, 5 remain.",
        "A read of jam now checks 1 table, as it did before.",
      ]
    `);
  });

  test('in any order of presses, reads return the last write and both costs are the engine’s', () => {
    const keys = ['Zoo', 'a b', 'egg', 'fig', 'jam', 'kiwi', 'é', '～', '😀'];
    for (let seed = 1; seed <= sampleSize(4, 60); seed++) {
      const random = new Random(seed);
      const presses = Array.from({ length: 8 }, () =>
        random.pick([put, remove, put, remove, () => COMPACT])(random.pick(keys)),
      );
      const given: MergeAction[] = [{ do: 'write' }, ...presses, put('tea')];
      const read = get(random.pick(keys));
      const before = resultOfRun(merge, [...given, read]).state;
      const actions = [...given, COMPACT, ...keys.map(get), read];
      const after = resultOfRun(merge, actions).state;
      expect(after.tables).toHaveLength(1);
      expect(after.value).toBe(before.value);
      expect(after.cost).toEqual({ before: before.checks.length, after: after.checks.length });
      expect(trial.check(run(merge, { ...scriptOf(merge), actions }))).toBeUndefined();
    }
  });

  test('a link cannot hold an empty or a long key, or overfill the drawing', () => {
    for (const key of ['', 'elevenchars', 7])
      expect(merge.parse({ do: 'put', key })).toBeUndefined();
    const actions = [...actionsOf('write'), ...[...'abcdef'].map(put)];
    expect(resultOfRun(merge, actions).state.tables).toHaveLength(CROWDED_TABLES_MAX);
  });

  test('a compaction plays within 15 seconds', () => {
    const frames = framesOf(merge, (player) => player.actInstead(actionsOf('write', 'compact')));
    expect(frames.length * FRAME_MS).toBeLessThan(15_000);
  });

  test('the suggested button moves on after each press', () => {
    const pressed: Press[] = ['write'];
    while (pressed.length < 5) {
      const available = merge.buttons(stateAfter(...pressed)).filter((one) => !one.unavailable);
      pressed.push((available.find((one) => one.isSuggested) ?? available[0]!).action.do as Press);
    }
    expect(pressed).toEqual(['write', 'read', 'compact', 'write', 'read']);
  });

  test('a link with actions in an impossible order stays within the drawing', () => {
    const actions = actionsOf(
      'compact',
      'read',
      'write',
      'write',
      'compact',
      'compact',
      'write',
      'write',
    );
    checkRewind(merge, { ...scriptOf(merge), actions });
    expect(resultOfRun(merge, actions).state.tables).toHaveLength(TABLES_MAX);
  });
});

describe('the figure of two trees', () => {
  const written = (setup: Parameters<typeof treesAfter>[0], batches?: number) =>
    resultOfRun(compaction, treesAfter(setup, batches));

  test('the first press shows the usual trade-off, and the piles hold the engine’s count', () => {
    const { leveled, tiered, readKey } = written({}).state;
    expect(bytesOf(leveled.outputs)).toBeGreaterThan(2 * bytesOf(tiered.outputs));
    expect(tablesAt(tiered, readKey!).length).toBeGreaterThan(tablesAt(leveled, readKey!).length);
    expect(spaceOf(tiered)).toBeGreaterThan(spaceOf(leveled));
    for (const { outputs, tree } of [leveled, tiered])
      expect(bytesOf(outputs)).toBe(tree.compactedBytes);
  });

  test('the first press plays within 15 seconds', { tags: 'extended' }, () => {
    const frames = framesOf(compaction, (player) => player.act(treesAfter({})[1]!));
    expect(frames.length * FRAME_MS).toBeLessThan(15_000);
  });

  test('with ascending keys, a get checks one table, and only the tiered store rewrites', () => {
    const { leveled, tiered, readKey } = written({ workload: 'sequential' }, 12).state;
    for (const side of [leveled, tiered]) expect(tablesAt(side, readKey!)).toHaveLength(1);
    expect(leveled.outputs).toEqual([]);
    expect(tiered.outputs).not.toEqual([]);
  });

  test('slabs never overlap, and each motion starts and ends on the tables of its states', () => {
    const floorOf = (level: number) => 100 * (7 - level);
    const placesOf = (before: SideState, after: SideState, progress: number) =>
      slabsBetween(before, after, progress, floorOf)
        .filter(({ opacity }) => opacity > 0)
        .map(({ number, y }) => `${number} at ${y.toFixed(3)}`)
        .sort();
    let [state, previous] = [compaction.initial, compaction.initial];
    for (const entry of written({}, 17).entries) {
      state = compaction.project(state, entry);
      if (entry.event.type !== 'client.measure') continue;
      for (const policy of POLICIES) {
        const [before, after] = [previous[policy], state[policy]];
        expect(placesOf(before, after, 0)).toEqual(placesOf(before, before, 1));
        expect(placesOf(before, after, 1)).toEqual(placesOf(after, after, 1));
        const slabs = slabsOf(after.tree);
        const overlapping = slabs.filter((a, index) =>
          slabs
            .slice(0, index)
            .filter((b) => a.level === b.level && a.start < b.end && b.start < a.end)
            .some((b) => a.bottom < b.bottom + b.height),
        );
        expect(overlapping).toEqual([]);
      }
      previous = state;
    }
  });

  test('rewinds through a snapshot, fast writes and a get', {
    tags: 'extended',
  }, () => {
    const actions: TreesAction[] = [
      ...small,
      { do: 'snapshot' },
      { do: 'burst', batches: 3, hurried: true },
      { do: 'get', key: 7 },
      { do: 'burst', batches: 2, hurried: false },
    ];
    checkRewind(compaction, history(actions));
  });

  test('a snapshot retains entries', { tags: 'extended' }, () => {
    const more = [BURST, BURST, BURST] as const;
    const free = resultOfRun(compaction, [...small, ...more, ...more]).state;
    const held = resultOfRun(compaction, [...small, { do: 'snapshot' }, ...more, ...more]).state;
    for (const policy of POLICIES)
      expect(entriesIn(held[policy])).toBeGreaterThan(entriesIn(free[policy]));
  });

  test('a link with sizes far beyond the menus is refused', () => {
    const [open] = compaction.script;
    expect(compaction.parse(open)).toEqual(open);
    expect(compaction.parse({ ...open, fanout: 1e9 })).toBeUndefined();
    expect(compaction.parse({ ...open, tieredRuns: 2.5 })).toBeUndefined();
    expect(compaction.parse({ ...open, workload: 'constructor' })).toBeUndefined();
    expect(compaction.parse({ ...BURST, batches: 1e6 })).toBeUndefined();
    expect(compaction.parse({ do: 'get', key: -1 })).toBeUndefined();
  });
});

describe('beat the picker', () => {
  const verdictOf = (actions: readonly PickerAction[]) =>
    beatsThePicker(resultOfRun(beatThePicker, actions));
  const NEXT: PickerAction = { do: 'next' };
  const NEXTS = WRITES.map(() => NEXT);

  /** Performs all writes; after each, `move` may compact. */
  function actionsWith(move: (state: PickerState) => readonly number[]): PickerAction[] {
    const actions: PickerAction[] = [];
    for (const next of NEXTS) {
      actions.push(next);
      const tables = move(resultOfRun(beatThePicker, actions).state);
      if (tables.length > 0) actions.push({ do: 'compact', tables, level: 1 });
    }
    return actions;
  }
  const numbers = ({ tree }: PickerState) => liveTables(tree).map(({ number }) => number);

  test('rewinds', () =>
    void checkRewind(beatThePicker, { ...scriptOf(beatThePicker), actions: SOLUTION }));

  test('the solution is right', () => {
    const made = resultOfRun(beatThePicker, SOLUTION);
    expect(made.entries.filter(({ event }) => event.type === 'picker.refused')).toEqual([]);
    expect(beatsThePicker(made)).toMatchObject({ verdict: 'right' });
    expect(made.state.tree.compactedBytes * 3).toBeLessThan(PICKER.bytes);
  });

  test('never merging leaves too many runs', () => {
    expect(verdictOf(NEXTS)).toMatchObject({ verdict: 'wrong' });
  });

  test('merging everything whenever the limit is reached rewrites too much', {
    tags: 'extended',
  }, () => {
    const actions = actionsWith((state) => (state.runs >= RUNS_MAX ? numbers(state) : []));
    expect(verdictOf(actions)).toMatchObject({ verdict: 'wrong' });
  });

  test('merging everything after each write rewrites too much', { tags: 'extended' }, () => {
    expect(verdictOf(actionsWith(numbers))).toMatchObject({ verdict: 'wrong' });
  });

  test('merging all of level 0, as the picker does, rewrites too much', {
    tags: 'extended',
  }, () => {
    const actions = actionsWith(({ tree }) => {
      const level0 = (tree.levels[0] ?? []).map(({ number }) => number);
      if (level0.length < 4) return [];
      const below = (tree.levels[1] ?? []).map(({ number }) => number);
      return [...level0, ...below];
    });
    expect(verdictOf(actions)).toMatchObject({ verdict: 'wrong' });
  });

  test('an unfinished run does not count as an attempt', () => {
    expect(verdictOf(NEXTS.slice(0, 3))).toMatchObject({ verdict: 'open' });
  });

  test('an illegal choice is refused with an explanation and changes nothing', () => {
    const three = NEXTS.slice(0, 3);
    const { tree } = resultOfRun(beatThePicker, [...three, NEXT]).state;
    const newestHot = tree.levels[0]?.[0]?.number as number;
    const made = resultOfRun(beatThePicker, [
      ...three,
      NEXT,
      { do: 'compact', tables: [newestHot], level: 1 },
    ]);
    expect(made.entries.at(-1)?.event).toMatchObject({
      type: 'picker.refused',
      message: expect.stringContaining('overlaps the inputs'),
    });
    expect(made.state.tree.levels).toEqual(tree.levels);
    expect(withOverlapping(tree, [newestHot])).toHaveLength(2);
  });

  test('the output of a partial merge keeps its position in level 0', () => {
    const all = [...NEXTS.slice(0, 4)];
    const { tree } = resultOfRun(beatThePicker, all).state;
    const [newest, , third, oldest] = tree.levels[0] ?? [];
    const tables = [third?.number, oldest?.number] as number[];
    const after = resultOfRun(beatThePicker, [...all, { do: 'compact', tables, level: 0 }]).state;
    const level0 = after.tree.levels[0] ?? [];
    expect(level0[0]).toEqual(newest);
    expect(level0).toHaveLength(3);
    expect(level0[2]?.number).toBeGreaterThan(newest?.number ?? 0);
  });
});
