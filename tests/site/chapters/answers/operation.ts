import { isAnsweredInTime } from '../../../../src/chapters/operation/one-put/ack-check.ts';
import type { Phase } from '../../../../src/chapters/operation/one-put/events.ts';
import { whenToAnswer } from '../../../../src/chapters/operation/one-put/scenario.ts';
import type { PutAction } from '../../../../src/chapters/operation/one-put/world.ts';
import { type Flips, flipsRight } from '../../../../src/chapters/operation/where-next/flips.ts';
import {
  type DecisionId,
  PRODUCTS,
  type Product,
} from '../../../../src/chapters/operation/where-next/products.ts';
import { answers, byRun, judged } from './table.ts';

const at = (piece: Phase, key = 'crab'): PutAction[] => [{ do: 'answer', key, piece }];

export const placesFlag = answers<readonly PutAction[]>({
  id: 'one-put/place-flag',
  judge: byRun(whenToAnswer, isAnsweredInTime),
  right: { 'a majority has it': at('majority'), 'another key': at('majority', 'eel') },
  wrong: {
    'nothing is done': [[], 'Choose a point at which to acknowledge'],
    'it was sent': [at('message'), 'but its write is lost'],
    'the leader has written it': [at('log'), 'but its write is lost'],
    'the leader has synced it': [at('sync'), 'but its write is lost'],
    'a storage server has it': [at('memtable'), 'Nothing is lost, but'],
    'a storage server has synced it': [at('group'), /safe \d+ ms earlier/],
  },
});

function flip(name: string, flips: DecisionId[], broken: DecisionId[] = flips): Flips {
  return { product: PRODUCTS.find((one) => one.name === name) as Product, flips, broken };
}

export const flipsTwo = answers<Flips>({
  id: 'where-next/flip-two',
  judge: (made) => judged(flipsRight(made)),
  right: {
    PostgreSQL: flip('PostgreSQL', ['copies', 'isolation']),
    'in another order': flip('PostgreSQL', ['tree', 'cut'], ['cut', 'tree']),
    'all that differs': flip('FoundationDB', ['tree', 'files']),
  },
  wrong: {
    'only one': [flip('SQLite', ['cut']), 'Select two decisions. You have selected one.'],
    'no promise': [flip('SQLite', ['cut', 'copies'], []), 'you would lose. You have selected 0.'],
    'they agree in one': [flip('RocksDB', ['log', 'tree']), 'same choice for one of these'],
    'they agree in both': [flip('CockroachDB', ['log', 'tree']), 'same choice for both of these'],
    'another promise': [
      flip('PostgreSQL', ['copies', 'isolation'], ['copies', 'log']),
      'Neither decision affects this guarantee: “An acknowledged write survives a power cut',
    ],
  },
});
