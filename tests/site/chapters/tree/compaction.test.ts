import { describe, expect, test } from 'vitest';
import { Random } from '../../../../engine/index.ts';
import { KNOWN_RUNS } from '../../../../src/chapters/tree/compaction/facts.ts';
import { merge } from '../../../../src/chapters/tree/compaction/merge-scenario.ts';
import {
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
import { entriesIn, garbageOf } from '../../../../src/chapters/tree/compaction/projection.ts';
import { judge } from '../../../../src/chapters/tree/compaction/retention-model.ts';
import {
  RETENTION_KEYS,
  retention,
} from '../../../../src/chapters/tree/compaction/retention-scenario.ts';
import type { RetentionAction } from '../../../../src/chapters/tree/compaction/retention-world.ts';
import {
  BURST_BATCHES,
  compaction,
  treesAfter,
} from '../../../../src/chapters/tree/compaction/scenario.ts';
import { againstRuns, measureTrees } from '../../../../src/chapters/tree/compaction/sweep.ts';
import { POLICIES, type TreesAction } from '../../../../src/chapters/tree/compaction/world.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { actionsAt, run, scriptOf } from '../../../../src/kit/play/history.ts';
import { encodeLink } from '../../../../src/kit/play/link.ts';
import { historyAt, initialSettings, placesOf } from '../../../../src/kit/sweep/sweep.ts';
import { liveTables } from '../../../../src/kit/worlds/projections/levels.ts';
import { sentencesAfter } from '../sentences.ts';

const BURST: TreesAction = { do: 'burst', batches: BURST_BATCHES, hurried: false };
const history = (actions: readonly TreesAction[]) => ({ ...scriptOf(compaction), actions });
const small = treesAfter({ keys: 256, levelBytes: 4096 }, BURST_BATCHES);

describe('the figure of a merge', () => {
  type Press = 'write' | 'read' | 'compact';
  const actionsOf = (...names: Press[]): MergeAction[] => names.map((name) => ({ do: name }));
  const stateAfter = (...names: Press[]) => resultOfRun(merge, actionsOf(...names)).state;

  test('the compaction explains an overwritten key and a deleted key, and ends on the gain', () => {
    const sentences = sentencesAfter(merge, (player) => {
      player.act({ do: 'read' });
      player.act({ do: 'compact' });
    });
    expect(sentences).toEqual([
      'The merge copies the newest value of egg, 95, to a new table. 2 overwritten values are dropped.',
      'fig was deleted, so nothing is copied. Its tombstone is dropped, along with 2 older values.',
      'The merge continues in key order, and the newest value of each key wins.',
      'The new table replaces all 6 inputs, which are deleted. Of their 17 entries, 6 remain.',
      'A read of jam now checks 1 table instead of 6.',
    ]);
  });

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
  test('rewinds through snapshots, range deletes, fast writes and a power cut', () => {
    const actions: TreesAction[] = [
      ...small,
      { do: 'snapshot' },
      { do: 'burst', batches: 3, hurried: true },
      { do: 'delete-range' },
      { do: 'release' },
      { do: 'cut' },
      { do: 'restart', survive: 'nothing' },
      { do: 'burst', batches: 2, hurried: false },
    ];
    checkRewind(compaction, history(actions));
  });

  test('both stores receive the same writes at different costs', () => {
    const { state } = resultOfRun(compaction, compaction.script);
    expect(state.points).toHaveLength(3 * BURST_BATCHES);
    for (const policy of POLICIES) {
      expect(entriesIn(state[policy])).toBeGreaterThanOrEqual(state.liveKeys - 100);
      expect(garbageOf(state[policy])).toEqual([]);
    }
    expect(state.points.at(-1)?.leveled).not.toEqual(state.points.at(-1)?.tiered);
  });

  test('the poster shows pending outputs and inputs that are still live', () => {
    const { entries } = run(compaction, scriptOf(compaction));
    const shown = entries.slice(0, compaction.poster?.(entries));
    const { tree } = shown.reduce(compaction.project, compaction.initial).leveled;
    expect(tree.waiting.length).toBeGreaterThan(0);
    const live = liveTables(tree).map(({ number }) => number);
    expect(live).toEqual(expect.arrayContaining([...(tree.compaction?.inputs ?? [0])]));
  });

  test('a power cut at any moment loses nothing, and both stores continue', {
    tags: 'extended',
  }, () => {
    const whole = run(compaction, history(small));
    for (let cursor = 1; cursor < whole.entries.length; cursor += 11) {
      for (const survive of ['nothing', 'everything'] as const) {
        const cut = actionsAt(whole, cursor, { do: 'cut' });
        const actions: TreesAction[] = [...cut, { do: 'restart', survive }, BURST];
        const { entries, error } = run(compaction, history(actions));
        expect(error).toBeUndefined();
        const verified = entries.flatMap(({ event }) =>
          event.type === 'client.verify' ? [event.wrong] : [],
        );
        expect(verified, `cut at ${cursor}, ${survive}`).toEqual([0, 0]);
      }
    }
  });

  test('a snapshot retains entries until it is released', { tags: 'extended' }, () => {
    const more = [BURST, BURST, BURST] as const;
    const free = resultOfRun(compaction, [...small, ...more, ...more]).state;
    const held = resultOfRun(compaction, [...small, { do: 'snapshot' }, ...more, ...more]).state;
    const gone = resultOfRun(compaction, [
      ...small,
      { do: 'snapshot' },
      ...more,
      { do: 'release' },
      ...more,
    ]).state;
    for (const policy of POLICIES) {
      expect(entriesIn(held[policy])).toBeGreaterThan(entriesIn(free[policy]));
      expect(entriesIn(gone[policy])).toBeLessThan(entriesIn(held[policy]));
    }
  });

  test('sequential keys are moved by leveled compaction and rewritten by tiered compaction', () => {
    const ordered = treesAfter({ workload: 'sequential' }, 3 * BURST_BATCHES);
    const { state, entries } = resultOfRun(compaction, ordered);
    const values = measureTrees(entries);
    expect(state.leveled.tree.moves).toBeGreaterThan(10);
    expect(values['tiered.write']).toBeGreaterThan(2 * (values['leveled.write'] ?? 0));
  });

  test('a fast client is throttled', () => {
    const hurry = { ...BURST, hurried: true };
    const { entries } = run(compaction, history([...small, hurry, hurry]));
    expect(entries.some(({ event }) => event.type === 'store.stall')).toBe(true);
  });

  test('a link with sizes far beyond the menus is refused', () => {
    const [open] = compaction.script;
    expect(compaction.parse(open)).toEqual(open);
    expect(compaction.parse({ ...open, keys: 1e9 })).toBeUndefined();
    expect(compaction.parse({ ...open, runs: 2.5 })).toBeUndefined();
    expect(compaction.parse({ ...open, workload: 'constructor' })).toBeUndefined();
    expect(compaction.parse({ ...BURST, batches: 1e6 })).toBeUndefined();
    expect(compaction.parse({ do: 'restart', survive: 'half' })).toBeUndefined();
  });
});

describe('the sweep', () => {
  test('every point has a link that the figure opens', () => {
    for (const place of placesOf(againstRuns, initialSettings(againstRuns))) {
      const opened = historyAt(againstRuns, place);
      expect(encodeLink(compaction.id, { history: opened, cursor: 0 }).length).toBeLessThan(500);
      for (const action of opened.actions) expect(compaction.parse(action)).toEqual(action);
    }
  });

  test('more runs cost fewer bytes written, and more reads', () => {
    const few = KNOWN_RUNS[againstRuns.x.values.indexOf(2)]!;
    const many = KNOWN_RUNS[againstRuns.x.values.indexOf(10)]!;
    for (const policy of POLICIES) {
      expect(many[`${policy}.write`]).toBeLessThan(few[`${policy}.write`] ?? 0);
      expect(many[`${policy}.read`]).toBeGreaterThan(few[`${policy}.read`] ?? 0);
    }
    expect(many['tiered.write']).toBeLessThan(many['leveled.write'] ?? 0);
  });
});

describe('the retention figure', () => {
  test('a tombstone is kept only if an older run may hold its key', () => {
    const { entries } = run(retention, scriptOf(retention));
    const judged = entries.flatMap(({ event }) =>
      event.type === 'keeper.ran' && event.outputLevel === 1 ? event.judged : [],
    );
    const deletes = judged.filter(({ isDelete }) => isDelete);
    expect(deletes.map(({ key, isKept }) => [key, isKept])).toEqual([
      ['b', true],
      ['d', false],
    ]);
  });

  test('the stated reasons agree with the engine for any actions (the world throws otherwise)', {
    tags: 'extended',
  }, () => {
    for (let seed = 1; seed <= 60; seed++) {
      const { error } = resultOfRun(retention, anything(new Random(seed)));
      expect(error, `seed ${seed}`).toBeUndefined();
    }
  });

  test('a snapshot from before the first write keeps no tombstone (seed 25)', () => {
    const entries = [{ key: 'd', sequence: 1, isDelete: true }];
    expect(judge(entries, [0], () => false)[0]?.isKept).toBe(false);
  });

  test('the newest entry of each stratum is kept', () => {
    const entries = [2, 4, 5, 7].map((sequence) => ({ key: 'k', sequence, isDelete: false }));
    const kept = judge(entries, [4], () => false).filter(({ isKept }) => isKept);
    expect(kept.map(({ sequence }) => sequence)).toEqual([4, 7]);
  });
});

function anything(random: Random): RetentionAction[] {
  const others: readonly RetentionAction[] = [
    { do: 'snapshot' },
    { do: 'release' },
    { do: 'flush' },
    { do: 'flush' },
    { do: 'compact', what: 'level0' },
    { do: 'compact', what: 'everything' },
  ];
  return Array.from({ length: 60 }, (): RetentionAction => {
    const key = RETENTION_KEYS[random.below(RETENTION_KEYS.length)] as string;
    if (random.chance(2, 3)) return { do: random.chance(1, 3) ? 'delete' : 'put', key };
    return others[random.below(others.length)] as RetentionAction;
  });
}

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

  test('merging everything whenever the limit is reached rewrites too much', () => {
    const actions = actionsWith((state) => (state.runs >= RUNS_MAX ? numbers(state) : []));
    expect(verdictOf(actions)).toMatchObject({ verdict: 'wrong' });
  });

  test('merging everything after each write rewrites too much', () => {
    expect(verdictOf(actionsWith(numbers))).toMatchObject({ verdict: 'wrong' });
  });

  test('merging all of level 0, as the picker does, rewrites too much', () => {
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
