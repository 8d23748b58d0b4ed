// A cluster whose engine has a bug again that was found and mended: a deliberate bug of the tests,
// put into the engine's own source by engine-without.mjs.

import {
  drawSwarm,
  nameSent,
  type Recorded,
  SWARM_SCENARIOS,
  type swarmWorld,
  TICKS_PER_MS,
  type WorldEvent,
} from '../../../../engine/index.ts';
import type { ClusterAction } from '../../shared/cluster/actions.ts';
import {
  type ClusterOptions,
  type ClusterScenario,
  clusterScenario,
} from '../../shared/cluster/world.ts';

const gaveUp = ({ event }: Recorded<WorldEvent>) =>
  event.type === 'client.return' && event.outcome === 'unknown';

const THREE = { ...SWARM_SCENARIOS.get('raft-3')!, clients: 1 };

export const CLIENT = 100;

export const put = (value: string, forMs: number): ClusterAction => ({
  do: 'put',
  client: CLIENT,
  key: 'x',
  value,
  forTicks: forMs * TICKS_PER_MS,
});

/** Three servers elect A, and write something. */
export const START: readonly ClusterAction[] = [
  { do: 'run', ticks: 400 * TICKS_PER_MS },
  put('1', 50),
];

export interface FoundOptions extends Pick<ClusterOptions, 'id' | 'script' | 'opening'> {
  /** Makes the world of the engine with the bug. */
  readonly make: typeof swarmWorld;
}

export function foundScenario({ make, ...options }: FoundOptions): ClusterScenario {
  return clusterScenario({
    ...options,
    seed: 6, // A leads, and servers that don’t lead send clients to it
    servers: THREE.servers,
    clients: THREE.clients,
    make: (context) =>
      make(THREE, drawSwarm(context.seed, THREE), { ...context, describe: nameSent }),
    offers: ['run', 'put', 'get'],
    forTicks: 1_000 * TICKS_PER_MS,
    ticksPerMs: 400,
    poster: (entries) => entries.findLastIndex(gaveUp) + 1,
  });
}
