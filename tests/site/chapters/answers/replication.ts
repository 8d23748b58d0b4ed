import { FIRST_CLIENT } from '../../../../engine/sim/cluster-world.ts';
import {
  KEEP_SOLUTION,
  keepsOne,
  LOSE_SOLUTION,
  losesOne,
} from '../../../../src/chapters/distribution/replication/check.ts';
import {
  keepOne,
  LOSE_STEP_TICKS,
  loseOne,
} from '../../../../src/chapters/distribution/replication/scenario.ts';
import type { RaftAction } from '../../../../src/systems/raft/actions.ts';
import { answers, byRun } from './table.ts';

const [A, B, C, D, E] = [1, 2, 3, 4, 5];

/** Returns the actions of the figure's buttons, each followed by its playback time. */
const hands = (forTicks: number) => {
  const to = (verb: 'crash' | 'restart' | 'isolate') => (node: number) =>
    ({ do: verb, node, forTicks }) as RaftAction;
  const call = { client: FIRST_CLIENT, key: 'x', forTicks };
  return {
    crash: to('crash'),
    restart: to('restart'),
    isolate: to('isolate'),
    put: (value = '1'): RaftAction => ({ do: 'put', value, ...call }),
    get: { do: 'get', ...call } as RaftAction,
    heal: { do: 'heal', forTicks } as RaftAction,
    run: { do: 'run', ticks: forTicks } as RaftAction,
    part: (...groups: number[][]): RaftAction => ({ do: 'partition', groups, forTicks }),
  };
};

const lose = hands(LOSE_STEP_TICKS);
const losing = byRun(loseOne, losesOne);

export const losesOneEntry = answers<readonly RaftAction[]>({
  id: 'replication/lose-one',
  judge: (actions) => losing([...loseOne.script, ...actions]),
  right: {
    'the solution': LOSE_SOLUTION.slice(loseOne.script.length),
    'cut off, write, heal, each seen to its end': [lose.isolate(C), lose.put(), lose.heal],
    'after a look around': [lose.isolate(C), lose.run, lose.put(), lose.run, lose.heal],
    'with a follower on its side': [
      lose.part([A, C], [B, D, E]),
      lose.put(),
      lose.run,
      lose.heal,
      lose.run,
    ],
    'the others crash, and come back when the leader is gone': [
      ...[A, B, D, E].map(lose.crash),
      lose.put(),
      lose.crash(C),
      ...[A, B, D, E].map(lose.restart),
      ...[lose.run, lose.run, lose.run],
      lose.restart(C),
      lose.run,
    ],
  },
  wrong: {
    'nothing is done': [[lose.run], 'everything that was appended is still there'],
    'a cut without a write': [
      [lose.isolate(C), lose.run, lose.run, lose.heal, lose.run],
      'it had no entry to lose',
    ],
    'written when the leader has given up': [
      [lose.isolate(C), lose.run, lose.run, lose.run, lose.put(), lose.heal],
      'C stepped down after losing its quorum',
    ],
    'written before the cut': [
      [lose.put(), lose.isolate(C), lose.run, lose.heal, lose.run],
      'The leader needs an entry',
    ],
    'not healed yet': [
      [lose.isolate(C), lose.put(), lose.run],
      'must then hear from the new leader',
    ],
  },
});

const keep = hands(400_000);
const keeping = byRun(keepOne, keepsOne);
const threeBlows = [keep.crash(D), keep.restart(D), keep.crash(D), keep.restart(D), keep.crash(D)];

export const keepsOneEntry = answers<readonly RaftAction[]>({
  id: 'replication/keep-one',
  judge: (actions) => keeping([...keepOne.script, ...actions]),
  right: {
    'the solution': KEEP_SOLUTION.slice(keepOne.script.length),
    'one server, three times': [keep.put(), ...threeBlows, keep.get],
    'and written again afterwards': [keep.put(), ...threeBlows, keep.get, keep.put('3')],
    'cuts alone': [
      keep.put(),
      keep.isolate(C),
      keep.heal,
      keep.part([A, B], [C, D, E]),
      keep.heal,
      keep.isolate(D),
      keep.get,
    ],
    'a second write before the blows': [keep.put(), keep.put('2'), ...threeBlows, keep.get],
  },
  wrong: {
    'nothing is written': [[keep.run], 'Write something first'],
    'nothing is destroyed': [
      [keep.put(), keep.get],
      'x = 1 is acknowledged. Failures since then: 0 of 3',
    ],
    'read before the blows': [
      [keep.put(), keep.get, ...threeBlows],
      'let a majority of the servers communicate',
    ],
    'read between the blows': [
      [keep.put(), keep.crash(D), keep.get, keep.restart(D), keep.crash(D)],
      'Failures since then: 2 of 3',
    ],
    'written again after the blows': [
      [keep.put(), ...threeBlows, keep.put('2'), keep.get],
      'x = 2 is acknowledged. Failures since then: 0 of 3',
    ],
    'a repaired link is not a failure': [
      [
        keep.put(),
        keep.isolate(D),
        { do: 'mend', from: D, to: A },
        { do: 'mend', from: A, to: D },
        keep.get,
      ],
      'Failures since then: 1 of 3',
    ],
  },
});
