// Cluster scenarios on an engine with a past bug reintroduced. The bug is a mutant from the test
// suite, which engine-without.mjs applies to the engine's source.

import {
  drawSwarm,
  nameSent,
  type Recorded,
  SWARM_SCENARIOS,
  type swarmWorld,
  TICKS_PER_MS,
  type WorldEvent,
} from '../../../kit/engine.ts';
import type { RaftAction } from '../../../systems/raft/actions.ts';
import {
  type RaftScenario,
  type RaftScenarioOptions,
  raftScenario,
} from '../../../systems/raft/scenario.ts';

const isUnanswered = ({ event }: Recorded<WorldEvent>) =>
  event.type === 'client.return' && event.outcome === 'unknown';

const THREE = { ...SWARM_SCENARIOS.get('raft-3')!, clients: 1 };

export const CLIENT = 100;

export const put = (value: string, forMs: number): RaftAction => ({
  do: 'put',
  client: CLIENT,
  key: 'x',
  value,
  forTicks: forMs * TICKS_PER_MS,
});

/** Three servers elect A and perform a write. */
export const START: readonly RaftAction[] = [
  { do: 'run', ticks: 400 * TICKS_PER_MS },
  put('1', 50),
];

export interface PastBugOptions extends Pick<RaftScenarioOptions, 'id' | 'script' | 'opening'> {
  /** Creates a world on the engine with the bug. */
  readonly make: typeof swarmWorld;
}

export function pastBugScenario({ make, ...options }: PastBugOptions): RaftScenario {
  return raftScenario({
    ...options,
    seed: 6, // A becomes leader, and followers redirect clients to it
    servers: THREE.servers,
    clients: THREE.clients,
    make: (context) =>
      make(THREE, drawSwarm(context.seed, THREE), { ...context, describe: nameSent }),
    buttons: ['run', 'put', 'get'],
    forTicks: 1_000 * TICKS_PER_MS,
    poster: (entries) => entries.findLastIndex(isUnanswered) + 1,
  });
}
