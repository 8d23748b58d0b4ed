import {
  burst,
  SOLUTION,
  survives,
} from '../../../../src/chapters/operation/load/burst-scenario.ts';
import type { LoadAction } from '../../../../src/chapters/operation/load/scenario.ts';
import { answers, byRun } from './table.ts';

const limits = (connections: number, queueMax: number | null): readonly LoadAction[] => [
  { ...(burst.script[0] as LoadAction), connections, queueMax },
];

export const survivesBurst = answers<readonly LoadAction[]>({
  id: 'load/burst',
  judge: byRun(burst, survives),
  right: {
    'the solution': SOLUTION,
    'more connections, and no queue': limits(16, 0),
    'half as many, and a queue of ten': limits(4, 10),
  },
  wrong: {
    'a link to a run without the burst': [
      [{ do: 'run', perSecond: 300, connections: 8, queueMax: null }],
      'This run has a different load',
    ],
    'any number may wait': [limits(8, null), 'That is too slow'],
    'as many connections as there are': [limits(64, null), 'That is too slow'],
    'one request at a time': [limits(1, 0), 'too few were accepted'],
  },
});
