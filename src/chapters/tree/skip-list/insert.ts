// The check for the "Insert by hand" exercise. It finds the links that an insert changes by
// comparing every link of a real list before and after the insert.

import { KIND_PUT, NO_NODE, SharedSkipList, text, utf8 } from '../../../kit/engine.ts';
import type { Verdict } from '../../../kit/exercise/check.ts';
import type { Tower } from './projection.ts';
import { END, HEAD, KEYS, LEVELS } from './world.ts';

const HEIGHTS: readonly number[] = [2, 1, 3, 1, 2, 1, 1, 4, 1, 2, 1, 2];

/** The initial list, and the node to insert. */
export const TOWERS: readonly Tower[] = KEYS.map((name, i) => ({
  name,
  height: HEIGHTS[i] as number,
}));
export const COMING: Tower = { name: 'm', height: 3 };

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
  const all = [...TOWERS, COMING];
  const heights = (nth: number) => (all[nth] as Tower).height;
  const list = SharedSkipList.create(4096, { levels: LEVELS, heights, shared: false });
  for (const [i, { name }] of TOWERS.entries()) list.insert(utf8(name), i + 1, KIND_PUT, utf8(''));
  const before = linksOfAll(list);
  const node = list.insert(utf8(COMING.name), all.length, KIND_PUT, utf8(''));
  const after = linksOfAll(list);
  return Array.from({ length: LEVELS }, (_, level) => {
    const found = [...(before[level] as Map<string, string>)].find(
      ([from, to]) => after[level]?.get(from) !== to,
    );
    if (!found) return { from: NOTHING, to: NOTHING };
    return { from: found[0], to: nameOf(list, list.next(node, level)) };
  });
}

/** Returns each node's successor on each level. */
function linksOfAll(list: SharedSkipList): Map<string, string>[] {
  const { head } = list.entries;
  return Array.from({ length: LEVELS }, (_, level) => {
    const links = new Map<string, string>();
    for (let node = head; node !== NO_NODE; node = list.next(node, level))
      links.set(nameOf(list, node), nameOf(list, list.next(node, level)));
    return links;
  });
}

function nameOf(list: SharedSkipList, node: number): string {
  if (node === NO_NODE) return END;
  return node === list.entries.head ? HEAD : text(list.entries.key(node));
}

export function checkInsert(given: Answers): Verdict {
  const real = realAnswers();
  const isOpen = given.some(({ from, to }) => !from || (from !== NOTHING && !to));
  if (isOpen) return { verdict: 'open', message: 'Give an answer for every level first.' };
  const wrong = real.findIndex(({ from, to }, level) => {
    const answer = given[level];
    return answer?.from !== from || (from !== NOTHING && answer.to !== to);
  });
  if (wrong >= 0) return { verdict: 'wrong', message: whyWrong(wrong, real, given[wrong] ?? {}) };
  const changed = real.filter(({ from }) => from !== NOTHING).length;
  return {
    verdict: 'right',
    message: `The engine agrees: it changed ${changed} existing links and wrote ${changed} in the new node.`,
  };
}

function whyWrong(level: number, real: readonly Answer[], { from }: Partial<Answer>): string {
  const is = real[level] as Answer;
  const on = `Look at level ${level}:`;
  if (is.from === NOTHING) return `${on} ${COMING.name} doesn’t reach that level.`;
  if (from === NOTHING)
    return `${on} ${COMING.name} has height ${COMING.height}, so it is linked on that level too.`;
  if (from !== is.from)
    return `${on} the link from ${from} doesn’t change. Which is the last node before ${COMING.name} on that level?`;
  return `${on} ${from} is the right predecessor, and ${COMING.name} must point to its old successor.`;
}

/** Formats the correct answers as one sentence per level. */
export function solutionLines(): string[] {
  return realAnswers().map(({ from, to }, level) =>
    from === NOTHING
      ? `Level ${level}: nothing changes.`
      : `Level ${level}: ${from} points to ${COMING.name}, and ${COMING.name} points to ${to}.`,
  );
}
