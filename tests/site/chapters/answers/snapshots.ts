import {
  catchesUpCheaply,
  SOLUTION,
} from '../../../../src/chapters/distribution/snapshots/check.ts';
import { catchUp } from '../../../../src/chapters/distribution/snapshots/scenario.ts';
import { stage } from '../../../../src/chapters/distribution/snapshots/stages.ts';
import type { RaftAction } from '../../../../src/systems/raft/actions.ts';
import { answers, byRun } from './table.ts';

const same = stage('Write x eight times', 100_000);
const keys = stage('Write eight new keys', 100_000);
const heal: RaftAction = { do: 'heal', forTicks: 500_000 };
const run: RaftAction = { do: 'run', ticks: 400_000 };
const put: RaftAction = { do: 'put', client: 100, key: 'x', value: '1', forTicks: 100_000 };
const judging = byRun(catchUp, catchesUpCheaply);

export const catchesUp = answers<readonly RaftAction[]>({
  id: 'snapshots/catch-up',
  judge: (actions) => judging([...catchUp.script, ...actions]),
  right: {
    'the solution': SOLUTION.slice(catchUp.script.length),
    'with pauses': [same, run, same, run, same, same, heal, run],
    'more writes after C has caught up': [same, same, same, heal, same, same, same],
    'a few keys among many writes': [keys, same, same, same, same, same, same, heal, run],
    'another leader in between, whose own entry is the last': [
      same,
      same,
      same,
      { do: 'crash', node: 1, forTicks: 400_000 },
      { do: 'restart', node: 1, forTicks: 400_000 },
      heal,
      run,
      run,
    ],
  },
  wrong: {
    'nothing is written': [[heal, run], 'C hasn’t missed anything.'],
    'still cut off': [[same, same, same], 'C is still partitioned.'],
    'new keys each time': [[keys, keys, keys, heal], 'The target is at most 50%.'],
    'a second outage that the log covers': [
      [same, same, same, heal, { do: 'isolate', node: 3, forTicks: 20_000 }, put, heal],
      'C caught up from the log',
    ],
    'one write, which the log still has': [[put, heal], 'C caught up from the log'],
  },
});
