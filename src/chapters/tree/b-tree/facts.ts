// The measurements of the page that compares both trees.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { recorded, recordedLong } from '../../../kit/recorded.ts';
import type { KeyOrder } from '../../../systems/store/large.ts';
import { measureBTree, measureSqlite } from './large.ts';
import { costOf } from './projection.ts';
import { both, loadOf, OPEN } from './scenario.ts';

/** The bytes that the figure's trees write for 320 random keys, in batches of 1 and of 100. */
export const BATCH_COSTS = recorded('b-tree/batches', () =>
  [1, 100].map((batch) => {
    const { state } = resultOfRun(both, [OPEN, loadOf('inserts', 320, 0, batch)]);
    return { 'LSM tree': costOf(state, 'lsm'), 'B-tree': costOf(state, 'btree') };
  }),
);

const bTreesOn = async (order: KeyOrder) => ({
  sqlite: await measureSqlite(order),
  copyOnWrite: measureBTree(order),
});

/** The B-trees' costs at the size `LARGE`. */
export const BTREE_COSTS = await recordedLong('b-tree/large', async () => ({
  random: await bTreesOn('random'),
  sequential: await bTreesOn('sequential'),
}));

type Costs = Record<'write' | 'diskReads', number>;

/** Returns one cost of each tree, as a group of a `CostChart`. */
export function treeBars(
  { leveled, tiered8 }: Record<'leveled' | 'tiered8', Costs>,
  { sqlite, copyOnWrite }: Record<'sqlite' | 'copyOnWrite', Costs>,
  cost: keyof Costs,
) {
  return {
    'LSM tree, leveled': leveled[cost],
    'LSM tree, tiered': tiered8[cost],
    'B-tree, SQLite': sqlite[cost],
    'B-tree, copy-on-write': copyOnWrite[cost],
  };
}
