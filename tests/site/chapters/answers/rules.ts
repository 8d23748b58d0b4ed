// Answers to the exercises in which the reader chooses policies and the engine measures their cost.

import {
  meetsP99,
  SOLUTION as RULES,
} from '../../../../src/chapters/durability/group-commit/check.ts';
import { loadUnder, meetP99 } from '../../../../src/chapters/durability/group-commit/scenario.ts';
import type { GroupAction } from '../../../../src/chapters/durability/group-commit/world.ts';
import {
  reachesOnePercent,
  SOLUTION as TEN_BITS,
} from '../../../../src/chapters/tree/bloom-and-compression/check.ts';
import {
  filterAsked,
  reachOnePercent,
} from '../../../../src/chapters/tree/bloom-and-compression/scenario.ts';
import type { FilterAction } from '../../../../src/chapters/tree/bloom-and-compression/world.ts';
import { answers, byRun } from './table.ts';

const CLIENTS = { clients: 60, everyTicks: 10 };
const under = (rules: Parameters<typeof loadUnder>[0]) => loadUnder(rules, CLIENTS);

export const p99 = answers<readonly GroupAction[]>({
  id: 'group-commit/meet-p99',
  judge: byRun(meetP99, meetsP99),
  right: {
    'the solution': RULES,
    'larger groups, which never fill': under({ groupMax: 64, waitTicks: 40 }),
  },
  wrong: {
    'what is there': [meetP99.script, 'the p99 must be at most'],
    'groups alone': [under({ groupMax: 64 }), 'you may use at most'],
    'too patient': [under({ groupMax: 64, waitTicks: 80 }), 'the p99 must be at most'],
    'groups of two': [under({ groupMax: 2, waitTicks: 40 }), 'However, '],
    'a smaller log': [
      under({ groupMax: 8, waitTicks: 40, logBytes: 4096 }),
      'The disk or the workload differs from the exercise.',
    ],
    'fewer clients': [
      loadUnder({ groupMax: 8, waitTicks: 40 }, { clients: 2, everyTicks: 10 }),
      'The disk or the workload differs from the exercise.',
    ],
  },
});

export const onePercent = answers<readonly FilterAction[]>({
  id: 'bloom/reach-one-percent',
  judge: byRun(reachOnePercent, reachesOnePercent),
  right: {
    'the solution': TEN_BITS,
    'asked in several goes': [
      ...filterAsked(1000, 10, 5000),
      { do: 'ask-many', there: false, count: 5000 },
    ],
    'asked for keys that are there as well': [
      ...TEN_BITS,
      { do: 'ask-many', there: true, count: 16 },
    ],
  },
  wrong: {
    'nine bits': [filterAsked(1000, 9, 10_000), 'That is more than 1%.'],
    'eleven bits': [filterAsked(1000, 11, 10_000), 'The size limit is 1300 bytes.'],
    'other keys': [filterAsked(100, 10, 10_000), 'the exercise requires 1000'],
    'hardly asked': [filterAsked(1000, 10, 100), 'Query at least 5000 missing keys'],
  },
});
