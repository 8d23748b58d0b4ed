// Numbers and link targets for the compaction page, computed by running the engine.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { actionsAt, run, scriptOf } from '../../../kit/play/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import { measureAll, measureAt, type Values } from '../../../kit/sweep/sweep.ts';
import { entriesIn, factor, type TreesState } from './projection.ts';
import { BURST_BATCHES, CHOICES, compaction, treesAfter } from './scenario.ts';
import { againstRuns } from './sweep.ts';
import { BATCH_ENTRIES } from './workload.ts';
import type { TreesAction } from './world.ts';

export const KNOWN_RUNS = recorded('compaction/runs', () => measureAll(againstRuns));

const { script } = compaction;
const BURST: TreesAction = { do: 'burst', batches: BURST_BATCHES, hurried: false };
const HURRIED: TreesAction = { ...BURST, hurried: true };

const outcome = (actions: readonly TreesAction[]) => resultOfRun(compaction, actions);

/** Formats a policy's final write amplification: `4.2`. */
const writeOf = ({ points }: TreesState, policy: 'leveled' | 'tiered') =>
  factor(points.at(-1)?.[policy].write);

export const FIRST = recorded('compaction/first', () => {
  const { state } = outcome(script);
  return {
    puts: 3 * BURST_BATCHES * BATCH_ENTRIES,
    leveled: writeOf(state, 'leveled'),
    tiered: writeOf(state, 'tiered'),
  };
});

/** A sequential workload, for which leveled compaction moves tables without rewriting them. */
export const IN_ORDER = recorded('compaction/in-order', () => {
  const actions: readonly TreesAction[] = treesAfter({ workload: 'sequential' }, 3 * BURST_BATCHES);
  const { entries, state } = outcome(actions);
  return {
    actions,
    cursor: entries.findIndex(({ event }) => event.type === 'compaction.move') + 1,
    leveled: writeOf(state, 'leveled'),
    tiered: writeOf(state, 'tiered'),
    moves: state.leveled.tree.moves,
  };
});

/** A power cut between writing a compaction's outputs and its manifest edit, then a restart. */
export const CUT = recorded('compaction/cut', () => {
  const wholeRun = run(compaction, scriptOf(compaction));
  const actions: readonly TreesAction[] = [
    ...actionsAt(wholeRun, compaction.poster?.(wholeRun.entries) ?? 0, { do: 'cut' }),
    { do: 'restart', survive: 'everything' },
  ];
  const { entries } = outcome(actions);
  return {
    actions,
    cursor: entries.findIndex(({ event }) => event.type === 'power.cut') + 1,
    keys: entries.reduce(
      (keys, { event }) => (event.type === 'client.verify' ? Math.max(keys, event.keys) : keys),
      0,
    ),
  };
});

export const HELD: readonly TreesAction[] = [...script, { do: 'snapshot' }, BURST, BURST];
/** Entries in tables after two more bursts, with and without a snapshot taken before them. */
export const SNAPSHOT = recorded('compaction/snapshot', () => {
  const held = outcome(HELD).state;
  const free = outcome([...script, BURST, BURST]).state;
  return {
    keys: held.liveKeys,
    leveled: { held: entriesIn(held.leveled), free: entriesIn(free.leveled) },
  };
});

export const HURRY: readonly TreesAction[] = [...script, HURRIED, HURRIED];
/** The number of write stalls in `HURRY`, and the cursor at the first one. */
export const STALLS = recorded('compaction/stalls', () => {
  const types = outcome(HURRY).entries.map(({ event }) => event.type);
  return {
    count: types.filter((type) => type === 'store.stall').length,
    cursor: types.indexOf('store.stall') + 1,
  };
});

const numberOf = (values: Values | undefined, id: string) => values?.[id] ?? 0;

/** Formats one measurement of the `againstRuns` sweep: `atRuns(2, 'tiered.write')`. */
export function atRuns(runs: (typeof CHOICES.runs)[number], id: string): string {
  return factor(numberOf(KNOWN_RUNS[CHOICES.runs.indexOf(runs)], id));
}

/** The number of allowed runs from which tiered compaction always writes less than leveled. */
export const TIERED_WINS = CHOICES.runs.find((_, at) =>
  KNOWN_RUNS.slice(at).every(
    (values) => numberOf(values, 'tiered.write') < numberOf(values, 'leveled.write'),
  ),
);

/** The theoretical bound on write amplification and the measured value, for each fanout. */
export const FORMULA = recorded('compaction/fanout', () =>
  CHOICES.fanout.map((fanout) => {
    const values = measureAt(againstRuns, { fanout });
    const levels = numberOf(values, 'levels');
    return {
      fanout,
      levels,
      most: 2 + levels * (fanout + 1),
      measured: factor(numberOf(values, 'leveled.write')),
    };
  }),
);
