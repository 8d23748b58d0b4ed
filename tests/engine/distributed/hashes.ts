// The same seed gives the same run of the distributed database in Node and in every browser:
// coordinators, storage servers with their stores, clients, faults, moves.

import { swarmRun } from '../../../engine/sim/swarms.ts';
import type { WorldEvent } from '../../../engine/trace/events.ts';
import { Recorder } from '../../../engine/trace/recorder.ts';
import { behaviorHash } from '../../support/behavior-hash.ts';

export const SEEDS = [1, 2, 3, 4];

/** Stands for every event of a swarm run. */
export function databaseHash(seed: number): string {
  const recorder = new Recorder<WorldEvent>();
  const name = seed < 4 ? 'database' : 'database-batches';
  const { verdict } = swarmRun(name, seed).run({
    onEntry({ node, timeTicks, event }) {
      recorder.node = node;
      recorder.timeTicks = timeTicks;
      recorder.trace(event);
    },
  });
  return `${name}, seed ${seed}: ${verdict.kind}, ${behaviorHash(recorder.entries)} of ${recorder.entries.length} events`;
}
