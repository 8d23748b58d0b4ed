import { TICKS_PER_MS } from '../../../../engine/index.ts';
import {
  breaksLease,
  EXERCISE_LEADER,
  SOLUTION,
} from '../../../../src/chapters/distribution/linearizability/check.ts';
import {
  breakLease,
  SLOW_PPM,
} from '../../../../src/chapters/distribution/linearizability/lease-scenario.ts';
import type { RaftAction } from '../../../../src/systems/raft/actions.ts';
import { answers, byRun } from './table.ts';

const forTicks = 450 * TICKS_PER_MS;
const run: RaftAction = { do: 'run', ticks: forTicks };
const slow = (node: number): RaftAction => ({ do: 'clock', node, ratePpm: SLOW_PPM });
const isolate: RaftAction = { do: 'isolate', node: EXERCISE_LEADER, forTicks };
const put: RaftAction = { do: 'put', client: 100, key: 'x', value: '3', forTicks };
const get: RaftAction = { do: 'get', client: 101, key: 'x', forTicks };
const judging = byRun(breakLease, breaksLease);

export const breaks = answers<readonly RaftAction[]>({
  id: 'linearizability/break-a-lease',
  judge: (actions) => judging([...breakLease.script, ...actions]),
  right: {
    'the solution': SOLUTION.slice(breakLease.script.length),
    'each button seen to its end': [slow(EXERCISE_LEADER), isolate, put, get],
    'after a while': [run, slow(EXERCISE_LEADER), isolate, put, get],
    'and healed in the end': [slow(EXERCISE_LEADER), isolate, put, get, { do: 'heal', forTicks }],
  },
  wrong: {
    'time alone': [[run], 'No new value has been written'],
    'no read after the write': [[isolate, put], 'No read has returned since the last write'],
    'a healthy leader': [[put, get], 'B is still the leader'],
    'right clocks': [
      [isolate, put, get],
      'knew that it was no longer leader, or that its lease had expired',
    ],
    'a clock that is slowed too late': [
      [isolate, slow(EXERCISE_LEADER), put, get],
      'fit into one order',
    ],
    'the clock of another server': [[slow(1), isolate, put, get], 'fit into one order'],
    'a slow leader that is replaced before the cut': [
      [slow(EXERCISE_LEADER), run, isolate, put, get],
      'fit into one order',
    ],
    'nothing new to miss': [[slow(EXERCISE_LEADER), isolate, get], 'No new value has been written'],
  },
});
