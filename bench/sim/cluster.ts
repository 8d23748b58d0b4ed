// Benchmarks five simulated Raft servers, from idle to busy, with and without a listener.

import { clusterWorld, FIRST_CLIENT } from '../../engine/sim/cluster-world.ts';
import type { Listening } from '../../engine/sim/kernel.ts';
import type { World } from '../../engine/sim/world.ts';
import { CLUSTER_CODEC } from '../../engine/teaching/raft-kv/codec.ts';
import type { ReplicaView } from '../../engine/teaching/raft-kv/replica.ts';
import type { WorldEvent } from '../../engine/trace/events.ts';
import { Recorder } from '../../engine/trace/recorder.ts';
import { type Traffic, trafficOf, type Watching } from './floor.ts';
import { secondsOf } from './timing.ts';

const SECOND = 1_000_000;
const SLICES_PER_SECOND = 10;

/** A client has one request in flight, so 100 writes per second need several clients. */
export interface Load {
  readonly clients: number;
  readonly putsPerSlice: number;
  /** Virtual seconds. */
  readonly seconds: number;
}

export const LOADS = {
  idle: { clients: 5, putsPerSlice: 0, seconds: 300 },
  '10 writes a second': { clients: 5, putsPerSlice: 1, seconds: 150 },
  '100 writes a second': { clients: 5, putsPerSlice: 10, seconds: 60 },
} satisfies Record<string, Load>;

/**
 * Ways to handle events: not creating them, dropping them, or keeping them.
 */
const LISTENERS = {
  silent: () => ({}),
  told: () => ({ trace() {}, stamp() {} }),
  recorded: recording,
} satisfies Record<string, () => Listening>;

export type Listener = keyof typeof LISTENERS;

/** CPU seconds and completed writes per virtual second. */
export interface Cost {
  readonly seconds: number;
  readonly writes: number;
}

export function costOf(load: Load, listener: Listener): Cost {
  const world = withLeader(load, LISTENERS[listener]());
  const before = appliedIn(world);
  const seconds = secondsOf(() => work(world, load));
  const writes = appliedIn(world) - before;
  return { seconds: seconds / load.seconds, writes: writes / load.seconds };
}

/** The traffic of the busiest load. */
export function clusterTraffic(): Traffic {
  const load = { ...LOADS['100 writes a second'], seconds: 1 };
  const begin = (watching: Watching) => withLeader(load, watching);
  return trafficOf(CLUSTER_CODEC, begin, (world) => work(world, load));
}

function recording(): Listening {
  const recorder = new Recorder<WorldEvent>();
  const stamp = (node: number, timeTicks: number) => {
    recorder.node = node;
    recorder.timeTicks = timeTicks;
  };
  return { trace: recorder.trace, stamp };
}

function withLeader({ clients }: Load, watching: Watching): World {
  const world = clusterWorld({ seed: 7, servers: 5, clients, ...watching });
  world.run(2 * SECOND);
  return world;
}

function work(world: World, { clients, putsPerSlice, seconds }: Load): void {
  for (let slice = 0; slice < seconds * SLICES_PER_SECOND; slice++) {
    for (let i = 0; i < putsPerSlice; i++) {
      const command = { call: 'put', key: `key ${i}`, value: `value ${slice}` };
      const node = FIRST_CLIENT + ((slice * putsPerSlice + i) % clients);
      world.act({ do: 'command', node, command });
    }
    world.run(SECOND / SLICES_PER_SECOND);
  }
}

/** The number of entries that server 1 has applied. */
function appliedIn(world: World): number {
  return (world.node(1).program as ReplicaView).machine?.appliedIndex ?? 0;
}
