// The actions of the compaction page's cues, and its numbers, which come from running the engine.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { run, scriptOf } from '../../../kit/play/history.ts';
import { recorded, recordedLong } from '../../../kit/recorded.ts';
import { type KeyOrder, measureStore } from '../../../systems/store/large.ts';
import type { MergeAction } from './merge-world.ts';
import { spaceOf, type TreesState } from './trees-projection.ts';
import { compaction, treesAfter } from './trees-scenario.ts';
import type { Policy, Setup } from './trees-world.ts';

export const DELETE_AFTER_SNAPSHOT: readonly MergeAction[] = [
  { do: 'flush', puts: ['egg', 'fig', 'jam'], deletes: [] },
  { do: 'snapshot' },
  { do: 'flush', puts: ['oat'], deletes: ['fig'] },
];
export const COMPACT_BOTH: MergeAction = { do: 'compact-newest', count: 2 };
export const RELEASE_AND_COMPACT: readonly MergeAction[] = [
  { do: 'release' },
  { do: 'flush', puts: ['ham', 'tea'], deletes: [] },
  COMPACT_BOTH,
];

/** Returns the properties of a cue that repeats the figure's writes with other settings. */
export function writesWith(setup: Partial<Setup>, batches?: number) {
  const [open, play] = treesAfter(setup, batches);
  return { of: compaction, given: [open], play };
}

/** The actions of the figure's first press. */
export const WRITTEN = treesAfter({});

/** Returns the outcome that a store's tables occupy `kibibytes`. */
export function spaceIs(policy: Policy, kibibytes: number) {
  return (state: TreesState) => Math.round(spaceOf(state[policy]) / 1024) === kibibytes;
}

/** The cursors at a typical compaction of each store, and after the last output of the largest. */
export const MOMENTS = recorded('compaction/moments', () => {
  const whole = run(compaction, { ...scriptOf(compaction), actions: WRITTEN });
  const lastInto = (level: number): number =>
    whole.entries.findLastIndex(
      ({ event }) => event.type === 'compaction.begin' && event.outputLevel === level,
    ) + 1;
  const largest = whole.entries.findIndex(
    ({ event, node, index }) => event.type === 'manifest.edit' && node === 2 && index > lastInto(6),
  );
  return { leveled: lastInto(2), tiered: lastInto(5), largest };
});

/** The theoretical bound on write amplification and the measured value, for each fanout. */
export const FORMULA = recorded('compaction/fanout', () =>
  [2, 4, 10].map((fanout) => {
    const { state } = resultOfRun(compaction, treesAfter({ fanout }, 120));
    const levels = state.leveled.tree.levels.slice(1).filter(({ length }) => length > 0).length;
    const measured = state.factors[0]!.toFixed(1);
    return { fanout, levels, most: 2 + levels * (fanout + 1), measured };
  }),
);

const strategiesOn = (order: KeyOrder) => ({
  leveled: measureStore('leveled', 4, order),
  tiered8: measureStore('tiered', 8, order),
  tiered4: measureStore('tiered', 4, order),
});

/** The costs of each strategy at the size `LARGE`. A name ends in its run limit. */
export const STRATEGY_COSTS = recordedLong('compaction/large', () => ({
  random: strategiesOn('random'),
  sequential: strategiesOn('sequential'),
}));

/** Returns one cost of each strategy, as a group of a `CostChart`. */
export function strategyBars(order: KeyOrder, cost: 'write' | 'read' | 'space') {
  const { leveled, tiered8, tiered4 } = STRATEGY_COSTS[order];
  return {
    Leveled: leveled[cost],
    'Tiered, limit 8': tiered8[cost],
    'Tiered, limit 4': tiered4[cost],
  };
}
