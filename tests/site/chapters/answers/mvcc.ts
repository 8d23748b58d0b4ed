// Answers to the exercise about which versions a compaction may drop.

import {
  knowsWhatMayGo,
  SOLUTION,
} from '../../../../src/chapters/transactions/mvcc/readers-check.ts';
import {
  type ReadersAction,
  readers,
} from '../../../../src/chapters/transactions/mvcc/readers-scenario.ts';
import { answers, byRun } from './table.ts';

const drop = (...marked: number[]): ReadersAction => ({ do: 'compact', marked });
const close = (version: number): ReadersAction => ({ do: 'close', version });
const after = (...actions: ReadersAction[]) => [...readers.script, ...actions];

export const mayGo = answers<readonly ReadersAction[]>({
  id: 'mvcc/what-may-go',
  judge: byRun(readers, knowsWhatMayGo),
  right: {
    'the solution': SOLUTION,
    'marked in another order': after(drop(8, 1, 4), close(3), drop()),
    'the reader is closed first': after(close(3), drop(1, 4, 8)),
    'the reader of 7 is closed as well': after(drop(1, 4, 8), close(3), close(7), drop(5, 6)),
  },
  wrong: {
    'all but the newest': [
      after(drop(1, 2, 3, 4, 5, 6, 8)),
      'compaction kept 2, 3, 5 and 6: a reader at 3 sees version 2.',
    ],
    'what is older than the oldest reader': [
      after(drop(1, 2)),
      'compaction kept 2: a reader at 3 sees version 2.',
    ],
    'only what lies before all readers': [after(drop(1)), 'also dropped 4 and 8'],
    'the newest version': [after(drop(1, 4, 8, 10)), 'a new reader sees version 10'],
    'a reader that is closed frees its versions': [
      after(drop(1, 4, 8), close(3), drop(2, 3)),
      'compaction kept 2 and 3: a reader at 3 sees version 2.',
    ],
    'half of it': [after(drop(1, 4, 8)), 'Now close one reader at 3'],
    'both readers are closed': [
      after(drop(1, 4, 8), close(3), close(3)),
      'Rewind and close only one',
    ],
    'nothing was done': [readers.script, 'Mark versions'],
  },
});
