import { SOLUTION, twoInOneTerm } from '../../../../src/chapters/distribution/real-log/check.ts';
import { A, B, C, twoLeaders } from '../../../../src/chapters/distribution/real-log/scenario.ts';
import type { RaftAction } from '../../../../src/systems/raft/actions.ts';
import { answers, byRun } from './table.ts';

const run: RaftAction = { do: 'run', ticks: 400_000 };
const isolate = (node: number): RaftAction => ({ do: 'isolate', node, forTicks: 400_000 });
const crash = (node: number): RaftAction => ({
  do: 'crash',
  node,
  survive: 'nothing',
  forTicks: 60_000,
});
const restart = (node: number): RaftAction => ({ do: 'restart', node, forTicks: 400_000 });
const part = (...groups: number[][]): RaftAction => ({
  do: 'partition',
  groups,
  forTicks: 400_000,
});
const judging = byRun(twoLeaders, twoInOneTerm);

export const leadsTwice = answers<readonly RaftAction[]>({
  id: 'real-log/two-leaders',
  judge: (actions) => judging([...twoLeaders.script, ...actions]),
  right: {
    'the solution': SOLUTION.slice(twoLeaders.script.length),
    'by parting the ring twice': [part([A, B], [C]), crash(B), part([A], [B, C]), restart(B), run],
    'C is off while A is elected': [
      crash(C),
      run,
      crash(B),
      isolate(A),
      restart(B),
      restart(C),
      run,
    ],
  },
  wrong: {
    'time alone': [[run], 'Leaders so far:'],
    'a crash alone': [[run, crash(B), restart(B)], 'Leaders so far:'],
    'everything got to the disk by chance': [
      [isolate(C), { do: 'crash', node: B, survive: 'everything' }, isolate(A), restart(B), run],
      'Leaders so far:',
    ],
    'a second disk that lies': [
      [{ do: 'disk', node: A, fault: 'lie' }, ...SOLUTION.slice(twoLeaders.script.length)],
      'You used 2 lying disks, but one is enough.',
    ],
  },
});
