import { describe } from 'vitest';
import { memoryFiles, SimulatedCluster } from '../../../engine/index.ts';
import { applySimulatedCommitPath } from '../../support/commit-path.ts';
import { startOn, transactions } from './transactions.ts';

describe('one machine', () => {
  transactions(startOn(memoryFiles));
});

describe('a cluster', () => {
  let seed = 0;
  let cluster: SimulatedCluster;
  transactions(
    async (encoding) => {
      cluster = new SimulatedCluster({ seed: ++seed, storage: 4 });
      applySimulatedCommitPath(cluster.world);
      return cluster.open(encoding);
    },
    async () => cluster.openSnapshots,
  );
});
