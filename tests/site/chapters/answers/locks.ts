// Answers to the exercise about three transfers that must never deadlock.

import {
  CHECK,
  neverDeadlocks,
  SOLUTION,
  swap,
  switchMode,
  type ThreeAction,
  threeTransfers,
} from '../../../../src/chapters/sql/locks/three-scenario.ts';
import { answers, byRun } from './table.ts';

const FOR_UPDATE = [switchMode(0), switchMode(2)];
const ANN_BEFORE_CY = [swap(2, 0), swap(2, 1)];

export const deadlockFree = answers<readonly ThreeAction[]>({
  id: 'locks/three-transfers',
  judge: byRun(threeTransfers, neverDeadlocks),
  right: {
    'the solution': SOLUTION,
    'another order: Cy, Ann, Bob': [...FOR_UPDATE, swap(1, 0), CHECK],
    'only one transaction upgrades': [...ANN_BEFORE_CY, switchMode(0), CHECK],
    'the exclusive read comes first, and its update last': [...FOR_UPDATE, swap(2, 0), CHECK],
  },
  wrong: {
    'nothing is changed': [[CHECK], 'interleavings deadlock'],
    'only the order': [[...ANN_BEFORE_CY, CHECK], 'both need to upgrade their shared locks'],
    'only the modes': [[...FOR_UPDATE, CHECK], /waits for T\d(, which waits for T\d){2}\./],
    'the update comes before the check': [
      [...ANN_BEFORE_CY, swap(0, 0), CHECK],
      'T1 updates Ann’s row before it has checked her credit',
    ],
    'an edit after the check': [[...SOLUTION, swap(1, 0)], 'Check every interleaving'],
  },
});
