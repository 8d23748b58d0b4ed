// Five simulated Raft servers that run an edited engine. They are named V to Z, so that a reader
// does not mistake them for the servers A to E of the figure in the margin.

import { type Edit, importEdited } from '../../kit/edited.ts';
import type { clusterWorld } from '../../kit/engine.ts';
import { resultOfRun } from '../../kit/exercise/history.ts';
import type { RaftAction } from './actions.ts';
import { raftScenario } from './scenario.ts';

export const SERVERS = [1, 2, 3, 4, 5];
export const serverName = (id: number): string => 'VWXYZ'.charAt(id - 1);

/** Returns a function that performs actions on a new cluster, in the paper's basic Raft. */
export async function editedRaft(edit: Edit) {
  type Module = { clusterWorld: typeof clusterWorld };
  const { clusterWorld: make } = await importEdited<Module>('engine/sim/cluster-world.ts', edit);
  const raft = { preVote: false, checkQuorum: false };
  return (seed: number, actions: readonly RaftAction[]) =>
    resultOfRun(raftScenario({ id: 'what-if', seed, make, raft }), actions);
}
