// Figures quoted on the workshop pages, measured by running the solutions at build time.

import type { Program } from '../tools/runner/harness.ts';
import { programOf } from '../tools/runner/program-in-node.ts';
import { flush, many } from './checks/tables.ts';
import { type Cost, measured } from './judge/costs.ts';
import { compact, get } from './judge/lives.ts';
import { solutionOf } from './solutions.ts';

async function bytes(step: number, cost: Omit<Cost, 'bytesMax'>): Promise<string> {
  const program = (await programOf(solutionOf(step), 'open')) as Program;
  return measured(program, { ...cost, bytesMax: 0 }).toLocaleString('en');
}

const ENTRIES = 1_500;
const someKey = get('user-00700');
const oneGet = { call: someKey, warm: get('user-00001'), before: [...many(ENTRIES), flush] };
/** Bytes read by one get from a table, with and without an index. */
export const GET = {
  entries: ENTRIES.toLocaleString('en'),
  whole: await bytes(6, oneGet),
  indexed: await bytes(7, oneGet),
};

const ROUNDS = 20;
const KEYS = 100;
/** Overwrites the same keys repeatedly, with a flush after each round. */
const again = Array.from({ length: ROUNDS }, (_, round) => [
  ...many(KEYS, `${round}`),
  flush,
]).flat();
export const SIZE = {
  rounds: ROUNDS,
  keys: KEYS,
  before: await bytes(9, { call: 'size', before: again }),
  after: await bytes(9, { call: 'size', before: [...again, compact] }),
};

/** Lines of the last solution. */
export const LINES = solutionOf(12).trimEnd().split('\n').length;
