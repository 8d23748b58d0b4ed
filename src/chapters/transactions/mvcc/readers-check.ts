// The check for the exercise on which versions a compaction can drop. It compares the reader's
// marks with a real compaction.

import type { Verdict } from '../../../kit/exercise/check.ts';
import type { HistoryResult } from '../../../kit/exercise/history.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import { listText } from '../../../kit/text/format.ts';
import {
  type Compacted,
  type ReadersAction,
  type ReadersEvent,
  type ReadersState,
  readers,
} from './readers-scenario.ts';

/** The version that two snapshots hold. */
const SHARED_VERSION = 3;

export function knowsWhatMayGo({
  state: { compactions, held },
}: HistoryResult<ReadersAction, ReadersState, ReadersEvent>): Verdict {
  const wrong = compactions.map(mistakeIn).find((message) => message !== undefined);
  if (wrong !== undefined)
    return incorrect(`${wrong} Rewind to before the compaction and try again.`);
  const last = compactions.at(-1);
  if (last === undefined) return undecided('Mark versions, then press Compact.');
  const readersOf = (at: readonly number[]) =>
    at.filter((version) => version === SHARED_VERSION).length;
  const right =
    last.dropped.length === 0 ? 'Correct: nothing.' : `Correct: ${listText(last.dropped)}.`;
  if (compactions.some((one) => readersOf(one.held) === 1)) {
    const why =
      readersOf(last.held) === 1
        ? `Closing one reader at ${SHARED_VERSION} freed nothing, because the other needed the same versions.`
        : `The versions at ${SHARED_VERSION} were needed until both of their readers had closed.`;
    return correct(`${right} ${why}`);
  }
  if (readersOf(held) === 0)
    return undecided(`Both readers at ${SHARED_VERSION} are closed. Rewind and close only one.`);
  const next =
    readersOf(held) === 2 ? `Now close one reader at ${SHARED_VERSION}, mark` : 'Now mark';
  return undecided(`${right} ${next} any versions that this frees, and compact again.`);
}

/** Describes a version that was marked but kept, or dropped but not marked. */
function mistakeIn({ marked, dropped, held }: Compacted): string | undefined {
  const kept = marked.filter((sequence) => !dropped.includes(sequence));
  const missed = dropped.filter((sequence) => !marked.includes(sequence));
  if (kept.length > 0) {
    const [version = 0] = kept;
    const reader = held.find((one) => one >= version);
    const readerText = reader === undefined ? 'a new reader' : `a reader at ${reader}`;
    return `The compaction kept ${listText(kept)}: ${readerText} sees version ${version}.`;
  }
  if (missed.length === 0) return undefined;
  return `The compaction also dropped ${listText(missed)}, which no reader can see.`;
}

export const SOLUTION: readonly ReadersAction[] = [
  ...readers.script,
  { do: 'compact', marked: [1, 4, 8] },
  { do: 'close', version: SHARED_VERSION },
  { do: 'compact', marked: [] },
];
