// Scenario that reproduces a fixed bug: a leader starts a membership change that can never commit.

import { swarmWorld } from 'virtual:engine-without/a-change-of-members-that-gets-no-majority';
import { TICKS_PER_MS } from '../../../kit/engine.ts';
import { CLIENT, pastBugScenario, put, START } from './past-bug-scenario.ts';

export const mistypedMember = pastBugScenario({
  id: 'mistyped-member',
  make: swarmWorld,
  opening: 'Three servers start. In this version, the leader accepts any membership change.',
  script: [
    ...START,
    { do: 'crash', node: 3, forTicks: 100 * TICKS_PER_MS },
    {
      do: 'command',
      node: CLIENT,
      command: { call: 'configure', voters: [1, 2, 3, 4] },
      forTicks: 400 * TICKS_PER_MS,
    },
    put('2', 3_900),
  ],
});
