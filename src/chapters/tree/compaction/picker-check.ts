// The check for the "Beat the picker" exercise. For the same writes, the reader must stay within
// the limits on runs and rewrite at most half as many bytes as leveled compaction.

import type { Verdict } from '../../../kit/exercise/check.ts';
import type { HistoryResult } from '../../../kit/exercise/history.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import { runCount } from '../../../systems/store/projections/levels.ts';
import { beatThePicker, type PickerState, RUNS_MAX } from './picker-scenario.ts';
import { leveledResult, type PickerAction, type PickerEvent, WRITES } from './picker-world.ts';

/** The maximum number of runs at the end. */
export const RUNS_LEFT_MAX = 2;

const leveled = leveledResult(beatThePicker.seed);
/** The bytes that leveled compaction rewrites, and the number of runs that it leaves. */
export const PICKER = { bytes: leveled.compactedBytes, runs: runCount(leveled) - 1 };

/** The limit on rewritten bytes: half of what leveled compaction rewrites. */
export const BYTES_MAX = Math.floor(PICKER.bytes / 2);

export function beatsThePicker({
  state,
}: HistoryResult<PickerAction, PickerState, PickerEvent>): Verdict {
  const { writes, runs, runsMax, tree } = state;
  const bytes = tree.compactedBytes;
  const found = `You have rewritten ${bytes} bytes, and the limit is ${BYTES_MAX}.`;
  if (runsMax > RUNS_MAX)
    return incorrect(`The store reached ${runsMax} runs, but the limit is ${RUNS_MAX}.`);
  if (bytes > BYTES_MAX) return incorrect(`${found} Rewind or start over, and rewrite less.`);
  if (writes < WRITES.length)
    return undecided(`${writes} of ${WRITES.length} writes are done. ${found}`);
  if (runs > RUNS_LEFT_MAX)
    return undecided(`All writes are done, but ${runs} runs remain. ${found}`);
  return correct(`${runs} runs remain. ${found}`);
}

/** Moves tables of new keys down without rewriting them, and merges the hot tables only once. */
export const SOLUTION: readonly PickerAction[] = [
  { do: 'next' },
  { do: 'compact', tables: [4], level: 1 },
  { do: 'next' },
  { do: 'next' },
  { do: 'compact', tables: [8], level: 1 },
  { do: 'next' },
  { do: 'next' },
  { do: 'compact', tables: [12], level: 1 },
  { do: 'next' },
  { do: 'next' },
  { do: 'compact', tables: [16], level: 1 },
  { do: 'next' },
  { do: 'compact', tables: [6, 10, 14, 18], level: 1 },
  { do: 'next' },
  { do: 'compact', tables: [4, 21], level: 1 },
  { do: 'next' },
];
