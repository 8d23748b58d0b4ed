import { TICKS_PER_MS } from '../../../../engine/index.ts';
import { SOLUTION, splitsThrice } from '../../../../src/chapters/distribution/election/check.ts';
import { latency, threeSplits } from '../../../../src/chapters/distribution/election/scenario.ts';
import type { RaftAction } from '../../../../src/systems/raft/actions.ts';
import { answers, byRun } from './table.ts';

const run = (ms: number): RaftAction => ({ do: 'run', ticks: ms * TICKS_PER_MS });
const slow = latency(150, 300);
const splitting = byRun(threeSplits, splitsThrice);

export const splits = answers<readonly RaftAction[]>({
  id: 'election/three-splits',
  judge: (actions) => splitting([...threeSplits.script, ...actions]),
  right: {
    'the solution': SOLUTION.slice(threeSplits.script.length),
    'in many small steps': [slow, run(400), run(400), run(400), run(400), run(400)],
    'and quick again in the end': [slow, run(2000), latency(6, 14), run(400)],
    'parted so that nobody has a majority, then healed': [
      { do: 'partition', groups: [[1, 2], [3, 4], [5]], forTicks: 2_000_000 },
      { do: 'heal', forTicks: 400_000 },
    ],
  },
  wrong: {
    'time alone': [[run(3000)], 'You need three in a row'],
    'a network that is a little slower': [[latency(30, 60), run(3000)], 'You need three in a row'],
    'the leader cut off once': [
      [{ do: 'isolate', node: 1, forTicks: 400_000 }],
      'You need three in a row',
    ],
  },
});
