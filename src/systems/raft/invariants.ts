// Checks Raft's invariants after every event in a figure's world.
//
//     raftScenario({ ..., watch: raftInvariants() })
//
// The first violation stops the world. Its `entries` are indexes into the run, so the reader can
// seek to them.

import { type InvariantsOptions, RaftInvariants } from '../../kit/engine.ts';
import type { Watch } from './world.ts';

export function raftInvariants(options: InvariantsOptions = {}): () => Watch {
  return () => {
    const invariants = new RaftInvariants(options);
    let index = 0;
    return (event, node, timeTicks) => invariants.see({ index: index++, node, timeTicks, event });
  };
}
