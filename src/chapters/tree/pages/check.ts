// Judges the exercise: fill the existing leaves and add another, without moving a row.

import type { Verdict } from '../../../kit/exercise/check.ts';
import type { HistoryResult } from '../../../kit/exercise/history.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import { plural } from '../../../kit/text/format.ts';
import { type Action, LEAF_ROWS, type PagesEvent, type PagesState } from './state.ts';

export function fillsLeaves({ entries }: HistoryResult<Action, PagesState, PagesEvent>): Verdict {
  const events = entries.map(({ event }) => event);
  const inserts = events.filter((event) => event.type === 'pages.insert');
  const mistake = inserts.find(({ moved }) => moved.length > 0);
  if (mistake) {
    const message = `A key belonged in a full leaf, so SQLite moved rows to make room. Step back to before that insert, and try another key.`;
    return incorrect(message);
  }
  const leaves = events.flatMap((event) => ('levels' in event ? [event.levels.at(-1)!.pages] : []));
  const counts = new Map(leaves.flat().map(({ number, count }) => [number, count]));
  const free = leaves[0]!.reduce((sum, { number }) => sum + LEAF_ROWS - counts.get(number)!, 0);
  if (free > 0) return undecided(`The original leaves still have room for ${plural(free, 'row')}.`);
  if (inserts.every(({ newLeaves }) => newLeaves.length === 0))
    return undecided('Every leaf is full. Now add a leaf without moving a row.');
  return correct(
    `Your ${inserts.length} inserts filled the leaves and added another, and no row moved.`,
  );
}
