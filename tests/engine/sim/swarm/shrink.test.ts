import { expect, test } from 'vitest';
import { at } from '../../../../engine/sim/database/operations-plan.ts';
import type { SwarmVerdict } from '../../../../engine/sim/run-swarm.ts';
import type { TimedRun } from '../../../../engine/sim/shrink.ts';
import type { SwarmRun } from '../../../../engine/sim/swarms.ts';
import { shrinkSwarm } from '../../../../scripts/sim/story.ts';

const RECOVERY = at(3_000, [{ do: 'heal' }]);
const whole: TimedRun = {
  actions: [
    ...at(100, [{ do: 'pause', node: 2 }]),
    ...at(200, [{ do: 'crash', node: 1 }]),
    ...at(300, [{ do: 'restart', node: 1 }]),
    ...RECOVERY,
  ],
  endTicks: 3_000_000,
};

/** A cluster that refuses a restarted node. As in a swarm, only a complete run checks progress. */
function verdictOf({ actions, endTicks }: TimedRun): SwarmVerdict {
  const has = (verb: string): boolean => actions.some(({ action }) => action.do === verb);
  if (endTicks < whole.endTicks || !has('crash')) return { kind: 'ok' };
  return { kind: 'no progress', message: `node 1 is ${has('restart') ? 'refused' : 'down'}` };
}

const COUNTS = { ticks: whole.endTicks, events: 0, steps: 0, operations: 0, delivered: [] };
const swarm: SwarmRun = {
  whole,
  run: ({ run = whole } = {}) => ({ ...COUNTS, verdict: verdictOf(run) }),
};

test('a shrunk liveness failure fails the same check when it is replayed', () => {
  expect(verdictOf(shrinkSwarm(swarm, false).run)).toEqual(verdictOf(whole));
});

test('a shrunk liveness failure keeps the actions that end the faults', () => {
  const { actions } = shrinkSwarm(swarm, false).run;
  expect(actions.map(({ action }) => action.do)).toEqual(['crash', 'restart', 'heal']);
  expect(actions.slice(-1)).toEqual(RECOVERY);
});
