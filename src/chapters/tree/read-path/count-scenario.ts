// The scenario and check for the "Count block reads" exercise. The correct counts come from running
// the engine.

import type { Verdict } from '../../../kit/exercise/check.ts';
import { resultOfRun } from '../../../kit/exercise/history.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import { costOf } from '../../../systems/store/reads/projection.ts';
import type { ReadAction } from '../../../systems/store/reads/world.ts';
import { get, KEYS, readPath, scanOne } from './scenario.ts';

/** Opens the store with an empty cache that is large enough for every block. */
const OPEN: ReadAction = { do: 'open', cacheBlocks: 32, bitsPerKey: 16 };

export const countReads: typeof readPath = {
  ...readPath,
  id: 'count-reads',
  script: [OPEN],
  opening: 'A store is about to open with a cache large enough for all its blocks.',
  prompt:
    'Enter the number of blocks that each request reads from disk. The figure then plays your first mistake, if any.',
  buttons: () => [],
};

export interface Question {
  readonly id: string;
  readonly ask: string;
  /** The history. The question is about its last action. */
  readonly actions: readonly ReadAction[];
  /** Shown after a wrong answer. */
  readonly hint: string;
}

/** The requests, which run in order against the same store. */
const STEPS: readonly (readonly [id: string, ask: string, action: ReadAction, hint: string])[] = [
  [
    'fresh',
    `get ${KEYS.fresh}, which is in the memtable`,
    get(KEYS.fresh),
    'A key in a memtable needs no block read.',
  ],
  [
    'deep',
    `get ${KEYS.deep}, which is only in level 2`,
    get(KEYS.deep),
    'Filters rule out every newer table, and a lookup reads at most one block per table.',
  ],
  [
    'again',
    `get ${KEYS.deep} again`,
    get(KEYS.deep),
    'The block that the previous get read is in the cache.',
  ],
  [
    'rewritten',
    `get ${KEYS.rewritten}, which is in levels 0 and 2`,
    get(KEYS.rewritten),
    'The first value ends the lookup, so older runs are not checked.',
  ],
  [
    'missing',
    `get ${KEYS.missing}, which doesn’t exist`,
    get(KEYS.missing),
    'No filter gives a false positive for this key. If every filter rules it out, what is left to read?',
  ],
  [
    'counter',
    `get ${KEYS.counter}, a value with operands in two newer runs`,
    get(KEYS.counter),
    'A merge operand doesn’t end the lookup, which continues until it finds the base value.',
  ],
  [
    'scan',
    'scan one key, starting at order 110, for which no run needs a second block',
    scanOne('order 110'),
    'Filters don’t help a scan. It seeks in every run on disk, and the earlier gets have cached none of the blocks that it needs.',
  ],
];

export const QUESTIONS: readonly Question[] = STEPS.map(([id, ask, , hint], index) => ({
  id,
  ask,
  hint,
  actions: [OPEN, ...STEPS.slice(0, index + 1).map(([, , action]) => action)],
}));

/** The reader's count for each question ID, or undefined if it has not been answered. */
export type Counts = Readonly<Record<string, number | undefined>>;

/** Parses the counts that the reader typed. */
export function countsIn(typed: Readonly<Record<string, string>>): Counts {
  const numberIn = (text = '') => (/^\s*\d+\s*$/.test(text) ? Number(text) : undefined);
  return Object.fromEntries(QUESTIONS.map(({ id }) => [id, numberIn(typed[id])]));
}

/** Returns the number of blocks that a question's last action reads from files. */
export function readsOf({ actions }: Question): number {
  return costOf(resultOfRun(countReads, actions).state.reading).reads;
}

export function firstWrong(counts: Counts): Question | undefined {
  return QUESTIONS.find((question) => counts[question.id] !== readsOf(question));
}

export function checkCounts(counts: Counts): Verdict {
  const open = QUESTIONS.find(({ id }) => counts[id] === undefined);
  if (open)
    return undecided(['Enter an integer for every read, including “', { code: open.ask }, '”.']);
  const wrong = firstWrong(counts);
  if (wrong === undefined) {
    const all = QUESTIONS.map(readsOf);
    const sum = all.reduce((total, reads) => total + reads, 0);
    return correct(`The engine’s counts match: ${all.join(', ')}, for a total of ${sum}.`);
  }
  return incorrect([
    `${counts[wrong.id]} is incorrect for “`,
    { code: wrong.ask },
    `”. ${wrong.hint}`,
  ]);
}
