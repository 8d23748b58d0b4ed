// Answers to the exercise about servers that don't check range ownership.

import { readsOldValue, SOLUTION } from '../../../../src/chapters/distribution/ranges/check.ts';
import { unchecked } from '../../../../src/chapters/distribution/ranges/scenario.ts';
import type { RangesAction } from '../../../../src/chapters/distribution/ranges/world.ts';
import { answers, byRun } from './table.ts';

const read: RangesAction = { do: 'read' };
const write: RangesAction = { do: 'write' };
const move = (to: number): RangesAction => ({ do: 'move', to });

export const oldValue = answers<readonly RangesAction[]>({
  id: 'ranges/old-value',
  judge: byRun(unchecked, readsOldValue),
  right: {
    'the solution': SOLUTION,
    'a longer way round': [write, read, move(12), move(13), write, write, read],
    'and something after it': [...SOLUTION, write],
  },
  wrong: {
    'nothing is read': [[move(12), write], 'has to read'],
    'the client has no map yet': [
      [move(12), write, read],
      'read from the server that owns the range',
    ],
    'nothing is written after the move': [
      [read, write, move(12), read],
      'What would that server miss?',
    ],
    'nothing has moved': [[read, write, read], 'read from the server that owns the range'],
  },
});
