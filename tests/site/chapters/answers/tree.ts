// Answers to the exercises on the tree pages, where the reader fills in a form or picks tables.

import {
  CHOICES,
  type ChoiceName,
  JOBS,
  SOLUTION as JOBS_DONE,
  meetsAll,
  resultOf,
} from '../../../../src/chapters/tree/b-tree/choose.ts';
import {
  allPlaces,
  askedFor,
  checkOrders,
  type Orders,
  SOUGHT,
} from '../../../../src/chapters/tree/memtable/probe-scenario.ts';
import {
  checkCounts,
  countsIn,
  QUESTIONS,
  readsOf,
} from '../../../../src/chapters/tree/read-path/count-scenario.ts';
import {
  type Answers,
  checkInsert,
  NO_ANSWERS,
  NOTHING,
  realAnswers,
} from '../../../../src/chapters/tree/skip-list/insert.ts';
import {
  chooseBlocks,
  fitsBoth,
  SOLUTION as ONE_KIB,
} from '../../../../src/chapters/tree/table/choose-blocks-scenario.ts';
import {
  orderKey,
  type TablesAction,
} from '../../../../src/chapters/tree/table/compression-world.ts';
import {
  checkDecoded,
  type Decoded,
  puzzle,
  type Typed,
} from '../../../../src/chapters/tree/table/decode.ts';
import { answers, byRun, judged } from './table.ts';

/** The link of the last smaller node of each level, where `level` is answered otherwise. */
const inserting = (level: number, from: string, to = from): Answers =>
  realAnswers().map((answer, at) => (at === level ? { from, to } : answer));

export const inserts = answers<Answers>({
  id: 'skip-list/insert-by-hand',
  judge: (given) => judged(checkInsert(given)),
  right: {
    'the solution': realAnswers(),
    '“no link”, after another choice had been made': inserting(3, NOTHING, 'end'),
  },
  wrong: {
    'no answers': [NO_ANSWERS, 'Give an answer for every level first.'],
    'the neighbors of level 0 on every level': [
      NO_ANSWERS.map(() => ({ from: 'l', to: 'n' })),
      'Look at level 1',
    ],
    'a link that is too high': [inserting(3, 'h', 'end'), 'm doesn’t reach that level'],
    'a level left out': [
      inserting(2, NOTHING),
      'm has height 3, so it is linked on that level too',
    ],
    'the right link, and a wrong end': [
      inserting(1, realAnswers()[1]?.from ?? '', 'n'),
      'j is the right predecessor, and m must point to its old successor.',
    ],
  },
});

const probed: Orders = Object.fromEntries(
  SOUGHT.map((key) => [key, askedFor(key).map(({ place }) => place)]),
);
const placesOf = (key: string) => probed[key] ?? [];

export const probes = answers<Orders>({
  id: 'memtable/probe-order',
  judge: (orders) => judged(checkOrders(orders)),
  right: { 'the solution': probed },
  wrong: {
    'no sources selected': [{}, 'Select at least one source for eel.'],
    'one key is left out': [{ ...probed, ray: [] }, 'Select at least one source for ray.'],
    'every place for every key': [
      Object.fromEntries(SOUGHT.map((key) => [key, allPlaces()])),
      'For eel',
    ],
    'the oldest first': [
      { ...probed, shrimp: placesOf('shrimp').toReversed() },
      'For shrimp, the lookup does not start at',
    ],
    'on past a tombstone': [
      { ...probed, ray: [...placesOf('ray'), 'table 1'] },
      'For ray, the lookup ends at',
    ],
    'given up too early': [
      { ...probed, shrimp: placesOf('shrimp').slice(0, -1) },
      'For shrimp, the lookup continues',
    ],
  },
});

const decoded = puzzle().answer;
const typed = Object.fromEntries(
  Object.entries(decoded).map(([field, value]) => [field, String(value)]),
) as Typed;
const typing = (change: Partial<Record<keyof Decoded, string>>): Typed => ({ ...typed, ...change });

export const decodes = answers<Typed>({
  id: 'table/decode-restart',
  judge: (given) => judged(checkDecoded(given)),
  right: {
    'the solution': typed,
    'hexadecimal, as the grid shows it': typing({ at: decoded.at.toString(16) }),
    'hexadecimal, as code has it': typing({ at: `0x${decoded.at.toString(16).toUpperCase()}` }),
    'the four bytes as they stand': typing({ at: `${decoded.at.toString(16)} 00 00 00` }),
    'bytes with their zero, keys in quotes': typing({
      shared: '00',
      unshared: `0${decoded.unshared}`,
      key: `"${decoded.key}" `,
      next: `“${decoded.next}”`,
    }),
  },
  wrong: {
    'a field is empty': [typing({ next: ' ' }), 'Fill in all six fields: “next key” is empty.'],
    'the first restart point': [typing({ at: '0' }), 'The entry starts at a different offset'],
    'the bytes read in the wrong order': [
      typing({ at: `00 00 00 ${decoded.at.toString(16)}` }),
      'the lowest byte first',
    ],
    'the decimal offset marked as hexadecimal': [
      typing({ at: `0x${decoded.at}` }),
      'The entry starts at a different offset',
    ],
    'no number': [typing({ at: 'keel' }), 'The entry starts at a different offset'],
    'lengths mixed up': [typing({ shared: typed.unshared }), 'The first byte of the entry'],
    'the length of the whole key': [typing({ unshared: '8' }), 'The second byte of the entry'],
    'another key': [typing({ key: 'hull' }), 'The key is incorrect.'],
    'only what is stored of the next key': [
      typing({ next: decoded.next.slice(decoded.key.length) }),
      'shares a prefix with its key',
    ],
  },
});

const reads = Object.fromEntries(
  QUESTIONS.map((question) => [question.id, String(readsOf(question))]),
);
const everywhere = (count: string) => Object.fromEntries(QUESTIONS.map(({ id }) => [id, count]));

export const counts = answers<Readonly<Record<string, string>>>({
  id: 'read-path/count-reads',
  judge: (given) => judged(checkCounts(countsIn(given))),
  right: {
    'the solution': reads,
    'with spaces and zeros': Object.fromEntries(
      Object.entries(reads).map(([id, count]) => [id, ` 0${count} `]),
    ),
  },
  wrong: {
    'nothing is typed': [everywhere(''), 'Enter an integer for every read'],
    'a word': [{ ...reads, scan: 'two' }, 'including “scan one key'],
    'none for each': [everywhere('0'), 'which is only in level 2”'],
    'one for each': [everywhere('1'), 'A key in a memtable needs no block read.'],
    'the cache forgotten': [{ ...reads, again: '1' }, 'is in the cache'],
    'a merge operand mistaken for a value': [
      { ...reads, counter: '1' },
      'A merge operand doesn’t end the lookup',
    ],
  },
});

type Chosen = Readonly<Record<string, ChoiceName | undefined>>;
const forAll = (choice: ChoiceName) => Object.fromEntries(JOBS.map(({ id }) => [id, choice]));

export const chooses = answers<Chosen>({
  id: 'b-tree/choose-by-workload',
  judge(choices) {
    const results = JOBS.flatMap((job) => {
      const choice = choices[job.id];
      return choice ? [resultOf(job, choice)] : [];
    });
    return judged(meetsAll(results));
  },
  right: { 'the solution': JOBS_DONE },
  wrong: {
    'one is left out': [
      { ...JOBS_DONE, reports: undefined },
      'Choose a structure for all 3 workloads.',
    ],
    ...Object.fromEntries(
      CHOICES.map((choice) => [`${choice} for all`, [forAll(choice), 'but the limit is'] as const]),
    ),
  },
});

const blocksOf = (blockBytes: number, values: 'orders' | 'noise' = 'orders'): TablesAction => ({
  do: 'write',
  values,
  blockBytes,
});
const look = (key: string): TablesAction => ({ do: 'get', key });

export const choosesBlocks = answers<readonly TablesAction[]>({
  id: 'compressed-blocks/choose-size',
  judge: byRun(chooseBlocks, fitsBoth),
  right: {
    'the solution': ONE_KIB,
    'another key': [blocksOf(1024), look(orderKey(90))],
  },
  wrong: {
    'blocks that hardly shrink': [[blocksOf(512), look(orderKey(40))], 'The size limit is 1600'],
    'blocks that are large to read': [
      [blocksOf(2048), look(orderKey(40))],
      'The read limit is 300',
    ],
    'nothing is looked up': [[blocksOf(1024)], 'Look up an order'],
    'a key that isn’t there': [[blocksOf(1024), look('ghost 1')], 'Look up an order'],
    'other values': [
      [blocksOf(1024, 'noise'), look(orderKey(40))],
      'this exercise uses the orders',
    ],
  },
});
