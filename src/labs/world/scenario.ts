// The scenarios of the Raft lab, which links from the console also open.

import { buttonOf } from '../../systems/raft/actions.ts';
import { narrateLogMap } from '../../systems/raft/log-story.ts';
import { ELECT_A } from '../../systems/raft/moves.ts';
import {
  type RaftScenario,
  type RaftScenarioOptions,
  raftScenario,
} from '../../systems/raft/scenario.ts';
import { PRESETS } from './presets.ts';

export const SIZES = [1, 2, 3, 4, 5, 6, 7] as const;
/** The sizes that the page offers. A link can request any size. */
export const OFFERED_SIZES: readonly number[] = [3, 5, 7];
/** A smaller cluster has no majority without its leader. */
export const FAILOVER_SERVERS_MIN = 3;
/** The maximum length of a key or a value in a link. */
export const TEXT_LENGTH_MAX = 32;
/** Play runs virtual time this many times slower than real time. */
export const SLOWDOWN = 50;

/** Returns a scenario whose run can grow without a replay. */
export function labScenario(options: RaftScenarioOptions): RaftScenario {
  return raftScenario({ narrate: narrateLogMap, hasClock: true, ...options });
}

/** Returns a scenario with one client that matches `ferrisdb.cluster({ nodes })`. */
export function clusterOfSize(servers: number): RaftScenario {
  const unavailable =
    servers < FAILOVER_SERVERS_MIN ? 'This cluster is too small to replace its leader.' : undefined;
  return {
    ...labScenario({
      id: `world-${servers}`,
      seed: 7,
      servers,
      stages: PRESETS,
      // A link has all of its actions, so a link without this switch keeps the default options.
      script: [{ do: 'basic', isOn: true }, ...ELECT_A],
      opening: 'The servers are about to start.',
      prompt:
        'These are real Raft servers, led by A. Put a key, such as your name, or select a server to crash it, isolate it or time it out.',
    }),
    opensOlderLinks: true,
    buttons: () =>
      Object.keys(PRESETS).map((stage) => ({ ...buttonOf({ do: 'stage', stage }), unavailable })),
  };
}

/** The build finds the scenarios of the Code panel here. */
export const clusters: readonly RaftScenario[] = SIZES.map(clusterOfSize);
