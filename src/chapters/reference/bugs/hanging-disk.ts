// Scenario that reproduces a fixed bug: a leader with a hung disk stays leader, and its clients
// wait.

import { swarmWorld } from 'virtual:engine-without/a-leader-whose-disk-hangs-leads-on';
import { TICKS_PER_MS } from '../../../kit/engine.ts';
import { pastBugScenario, put, START } from './past-bug-scenario.ts';

export const hangingDisk = pastBugScenario({
  id: 'hanging-disk',
  make: swarmWorld,
  opening: 'Three servers start. In this version, the leader doesn’t monitor its own disk.',
  script: [
    ...START,
    { do: 'disk', node: 1, fault: 'stuck', forTicks: 10 * TICKS_PER_MS },
    put('2', 2_100),
  ],
});
