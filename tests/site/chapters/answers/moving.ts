// Answers to the exercise about an overloaded server and monotonically increasing keys.

import {
  BALANCED,
  balances,
  SOLUTION,
} from '../../../../src/chapters/distribution/ranges/moving/check.ts';
import { balance } from '../../../../src/chapters/distribution/ranges/moving/scenario.ts';
import type { MovingAction } from '../../../../src/chapters/distribution/ranges/moving/world.ts';
import { answers, byRun } from './table.ts';

const wait: MovingAction = { do: 'wait' };
const turn: MovingAction = { do: 'load', load: 'orders' };
const split = (...keys: string[]) => keys.map((key): MovingAction => ({ do: 'split', key }));
const move = (key: string, to: number): MovingAction => ({ do: 'move', key, to });
const ahead = [...BALANCED, turn, ...split('order 275', 'order 500'), move('order 275', 12)];
const inVain = [turn, ...split('order 100', 'order 200')];

export const balanced = answers<readonly MovingAction[]>({
  id: 'moving/balance',
  judge: byRun(balance, balances),
  right: {
    'the solution': SOLUTION,
    'other places to split': [
      ...[wait, ...split('cod', 'eel', 'gnu'), move('cod', 12), move('eel', 13)],
      ...inVain,
    ],
    'split ahead of the load, and moved': [...ahead, wait],
  },
  wrong: {
    'nothing was done': [[wait], /^One server has (39|40) requests per second, more than 16\.$/],
    'splits without moves': [[wait, ...split('eel', 'dab', 'fly')], 'more than 16'],
    'halves of halves': [
      [wait, ...split('eel', 'dab', 'gnu'), move('eel', 12), move('gnu', 13)],
      /After 3 splits and 2 moves, one server has (1[789]|2\d) requests/,
    ],
    'a split too many': [
      [wait, ...split('bee', 'dab', 'eel', 'fly'), move('dab', 12), move('fly', 13)],
      '1 split too many',
    ],
    'a split too many, and then the workload switches': [
      [...BALANCED, ...split('bee'), turn],
      '1 split too many',
    ],
    'only the products are split after the switch': [
      [...BALANCED, turn, ...split('bee', 'cod')],
      'So far: 0',
    ],
    'the load turns too early': [
      [wait, ...split('eel'), ...inVain],
      'switched the workload too early',
    ],
    'the orders reach another server in this very second': [ahead, 'Wait another second'],
    'the load has turned, and nothing is tried': [[...BALANCED, turn], 'two or more order keys'],
  },
});
