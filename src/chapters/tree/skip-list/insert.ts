// The check for the "Insert by hand" exercise. It compares the reader's links with those that an
// insert changes in a real list.

import type { Verdict } from '../../../kit/exercise/check.ts';
import { resultOfRun } from '../../../kit/exercise/history.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import type { Column } from './layout.ts';
import { skipList } from './scenario.ts';
import { KEYS, LEVELS } from './world.ts';

const HEIGHTS: readonly number[] = [2, 1, 3, 1, 2, 1, 1, 4, 1, 2, 1, 2];

/** The initial list, and the node to insert. */
export const TOWERS: readonly Column[] = KEYS.map((name, i) => ({
  name,
  height: HEIGHTS[i] as number,
}));
export const NEW_NODE: Column = { name: 'm', height: 3 };

/** The answer for a level on which no link changes. */
export const NOTHING = 'none';

/** The new node's predecessor and successor on one level. */
export interface Answer {
  readonly from: string;
  readonly to: string;
}
export type Answers = readonly Partial<Answer>[];

export const NO_ANSWERS: Answers = Array.from({ length: LEVELS }, () => ({}));

/** Performs the insert with the engine and returns the change on each level. */
export function realAnswers(): Answer[] {
  const { entries } = resultOfRun(skipList, [
    { do: 'build', heights: HEIGHTS },
    { do: 'insert', key: NEW_NODE.name, height: NEW_NODE.height },
  ]);
  const links = entries.flatMap(({ event }) => (event.type === 'list.link' ? [event] : []));
  return Array.from({ length: LEVELS }, (_, level) => {
    const { from = NOTHING, to = NOTHING } = links[level] ?? {};
    return { from, to };
  });
}

export function checkInsert(given: Answers): Verdict {
  const real = realAnswers();
  const isOpen = given.some(({ from, to }) => !from || (from !== NOTHING && !to));
  if (isOpen) return undecided('Give an answer for every level first.');
  const wrong = real.findIndex(({ from, to }, level) => {
    const answer = given[level];
    return answer?.from !== from || (from !== NOTHING && answer.to !== to);
  });
  if (wrong >= 0) return incorrect(whyWrong(wrong, real, given[wrong] ?? {}));
  const changed = real.filter(({ from }) => from !== NOTHING).length;
  return correct(
    `The engine agrees: it changed ${changed} existing links and wrote ${changed} in the new node.`,
  );
}

function whyWrong(level: number, real: readonly Answer[], { from }: Partial<Answer>): string {
  const is = real[level] as Answer;
  const on = `Look at level ${level}:`;
  if (is.from === NOTHING) return `${on} ${NEW_NODE.name} doesn’t reach that level.`;
  if (from === NOTHING)
    return `${on} ${NEW_NODE.name} has height ${NEW_NODE.height}, so it is linked on that level too.`;
  if (from !== is.from)
    return `${on} the link from ${from} doesn’t change. Which is the last node before ${NEW_NODE.name} on that level?`;
  return `${on} ${from} is the right predecessor, and ${NEW_NODE.name} must point to its old successor.`;
}

/** Formats the correct answers as one sentence per level. */
export function solutionLines(): string[] {
  return realAnswers().map(({ from, to }, level) =>
    from === NOTHING
      ? `Level ${level}: nothing changes.`
      : `Level ${level}: ${from} points to ${NEW_NODE.name}, and ${NEW_NODE.name} points to ${to}.`,
  );
}
